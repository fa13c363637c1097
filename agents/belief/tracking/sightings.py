"""Estimates a person's position and velocity from *sightings*: the positions at which robots' scanners see them.

A straight walk, position + velocity · (t − now), is fitted to the recent sightings by least squares. The result is far
sharper than what ranges from one corridor give.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import Final, NamedTuple, Protocol

import numpy as np

from agents.belief.tracking.empty_floor import EmptyFloor
from agents.belief.tracking.track import PARTICLES, ParticleTrack
from planning.arrays import Floats
from protocol.keys import AGENT
from protocol.messages import Point

WINDOW_S: Final = 0.7
"""Time over which the sightings are fitted. The person is assumed to walk straight for this long."""

FRESH_S: Final = 0.3
"""Greatest age of the newest sighting, and of a scan that shows empty floor."""

LEAST_S: Final = 0.3
"""Least time that the fitted sightings have to span."""

OFF_M: Final = 0.25
"""If a sighting lies farther than this from the fitted walk, the sightings show different bodies."""

SCATTER_M: Final = 0.06
"""Standard deviation of the fitted position."""

SCATTER_M_S: Final = 0.12
"""Standard deviation of the fitted velocity."""

TURNS_RAD: Final = 1.2
"""Standard deviation of the turn of a person who vanishes from the scans."""

STANDS_M_S: Final = 0.3
"""A fitted speed below this is noise, and the person counts as standing."""


class SeenPerson(NamedTuple):
    """A person whom a robot's scan shows, and their centre in metres in the map frame."""

    name: str
    position: Point

    @property
    def is_named(self) -> bool:
        """Whether messages name the person. They do not name the one of a scenario's ``[agent]``."""
        return self.name != AGENT


class Watcher(Protocol):
    """The robot of this peer, which tells whom its scanner sees."""

    seen_person: SeenPerson | None


class Sightings:
    """Collects the recent sightings of one person.

    Args:
        person: the person's name.
        speed_m_s: the person's top speed.
    """

    def __init__(self, person: str, speed_m_s: float) -> None:
        self._person = person
        self._speed_m_s = speed_m_s
        self._seen: deque[tuple[float, float, float]] = deque(maxlen=64)
        self._last: dict[str, Point] = {}
        self._own: Watcher | None = None
        self.scanned: Callable[[], EmptyFloor | None] = lambda: None
        """Returns this peer's last scan."""
        self._has_seen_walk = False

    def watch(self, own: Watcher) -> None:
        """Count this peer's own scanner, too."""
        self._own = own

    def look(self, now_s: float) -> None:
        """Note what this peer's own scanner shows."""
        if self._own is not None and self._own.seen_person is not None:
            self.note("", self._own.seen_person, now_s)

    def note(self, robot: str, seen: SeenPerson, now_s: float) -> None:
        """Note a robot's sighting, if it is of this person. Its repetitions until the robot's next scan are ignored."""
        if seen.name == self._person and seen.position != self._last.get(robot):
            self._last[robot] = seen.position
            self._seen.append((now_s, *seen.position))

    def empty_floor(self, now_s: float) -> EmptyFloor | None:
        """The last scan of this peer, if it is fresh.

        The result is None until scanners have seen the person walk, because a simulated person may be in no scan.
        """
        scan = self.scanned() if self._has_seen_walk else None
        return scan if scan is not None and scan.time_s > now_s - FRESH_S else None

    def rewind(self, track: ParticleTrack) -> ParticleTrack:
        """Move a track that was fitted to sightings back to its last sighting, after the person has vanished.

        People mostly vanish because they turn round a corner, so every second particle takes a new direction there.
        """
        if (last := next((one for one in reversed(self._seen) if one[0] <= track.time_s), None)) is None:
            return track
        noise = np.random.default_rng(abs(round(1e3 * last[0]))).normal(size=(len(track.places), 3))
        noise[::2, 2] = 0.0
        turned = (track.velocities @ (1.0, 1.0j)) * np.exp(1j * TURNS_RAD * noise[:, 2])
        return ParticleTrack(last[0], last[1:] + SCATTER_M * noise[:, :2], np.column_stack([turned.real, turned.imag]))

    def track(self, now_s: float) -> ParticleTrack | None:
        """The fitted track at ``now_s``; None unless the recent sightings lie on one straight walk."""
        seen = np.array([one for one in self._seen if one[0] > now_s - WINDOW_S]).reshape(-1, 3)
        if not len(seen) or seen[-1, 0] < now_s - FRESH_S or np.ptp(seen[:, 0]) < LEAST_S:
            return None

        times = np.column_stack([seen[:, 0] - now_s, np.ones(len(seen))])
        line = np.linalg.lstsq(times, seen[:, 1:])[0]
        velocity, position = line
        speed_m_s = float(np.hypot(*line[0]))
        if np.hypot(*(times @ line - seen[:, 1:]).T).max() > OFF_M or speed_m_s > 1.5 * self._speed_m_s:
            return None

        self._has_seen_walk |= speed_m_s >= STANDS_M_S
        return scatter_around(position, velocity * (speed_m_s >= STANDS_M_S), now_s, self._speed_m_s)


def scatter_around(
    position: Floats, velocity: Floats, now_s: float, top_m_s: float, spread_m: float = 0.0
) -> ParticleTrack:
    """A track whose particles scatter around a measured position (2,), metres, and velocity (2,), m/s.

    If the velocity is 0, all particles stand. No particle is faster than ``top_m_s``. The standard deviation of the
    position is the greater of ``spread_m`` and ``SCATTER_M``.
    """
    noise = np.random.default_rng(abs(round(1e3 * now_s))).normal(size=(2, PARTICLES, 2))
    velocities = (velocity + SCATTER_M_S * noise[1]) * velocity.any()
    velocities /= np.maximum(np.hypot(*velocities.T) / top_m_s, 1.0)[:, None]
    return ParticleTrack(now_s, position + max(SCATTER_M, spread_m) * noise[0], velocities)
