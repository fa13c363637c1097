"""Estimates a person's position and velocity from *sightings*: the positions at which robots' scanners see them.

A straight walk, position + velocity · (t − now), is fitted to the recent sightings by least squares. The result is far
sharper than what ranges from one corridor give.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Sequence
from typing import Final, NamedTuple, Protocol

import numpy as np

from agents.belief.tracking.empty_floor import EmptyFloor
from agents.belief.tracking.track import PARTICLES, ParticleTrack
from planning.arrays import Floats
from planning.samples.particles import scatter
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

_NOISE: Final[Floats] = np.random.default_rng(0).normal(size=(2, PARTICLES // 2, 2))
_PLACE_ERRORS, _VELOCITY_ERRORS = np.concatenate([_NOISE, -_NOISE], axis=1)
"""Each (PARTICLES, 2): standard normal errors of the particles, with the mean 0. All measurements share them, because
each measurement replaces the track."""


class SeenPerson(NamedTuple):
    """A person whom a robot's scan shows, and their centre in metres in the map frame."""

    name: str
    position: Point

    @property
    def is_named(self) -> bool:
        """Whether messages name the person. They do not name the one of a scenario's ``[agent]``."""
        return self.name != AGENT


class SeenWalk(NamedTuple):
    """The straight walk that fits the recent sightings; map frame."""

    position: Point
    """Metres."""
    velocity: Point
    """Metres per second; zero for a person who stands."""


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
        self._seen: deque[tuple[float, complex]] = deque(maxlen=64)
        """The time of each sighting, and its position as x + iy."""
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
            self._seen.append((now_s, complex(*seen.position)))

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
        places = (last[1].real, last[1].imag) + SCATTER_M * noise[:, :2]
        return ParticleTrack(last[0], places, np.column_stack([turned.real, turned.imag]))

    def fit(self, now_s: float) -> SeenWalk | None:
        """The person's walk at ``now_s``; None unless the recent sightings lie on one straight walk."""
        seen = [sighting for sighting in self._seen if sighting[0] > now_s - WINDOW_S]
        if not seen or seen[-1][0] < now_s - FRESH_S or seen[-1][0] - seen[0][0] < LEAST_S:
            return None

        position, velocity = _fit_walk(seen, now_s)
        speed_m_s = abs(velocity)
        off_m = max(abs(position + velocity * (time_s - now_s) - place) for time_s, place in seen)
        if off_m > OFF_M or speed_m_s > 1.5 * self._speed_m_s:
            return None

        self._has_seen_walk |= speed_m_s >= STANDS_M_S
        velocity *= speed_m_s >= STANDS_M_S
        return SeenWalk((position.real, position.imag), (velocity.real, velocity.imag))


def _fit_walk(seen: Sequence[tuple[float, complex]], now_s: float) -> tuple[complex, complex]:
    """The position at ``now_s`` and the velocity that fit some times and positions best. A vector is x + iy."""
    times_s, places = zip(*seen, strict=True)
    mean_s = sum(times_s) / len(seen)
    middle = sum(places) / len(seen)

    squares = 0.0
    products = 0j
    for time_s, place in seen:
        squares += (time_s - mean_s) ** 2
        products += (time_s - mean_s) * (place - middle)
    velocity = products / squares
    return middle + velocity * (now_s - mean_s), velocity


def scatter_around(
    position: Point | Floats, velocity: Point | Floats, now_s: float, top_m_s: float, spread_m: float = 0.0
) -> ParticleTrack:
    """A track whose particles scatter around a measured position (2,), metres, and velocity (2,), m/s.

    If the velocity is 0, all particles stand. No particle is faster than ``top_m_s``. The standard deviation of the
    position is the greater of ``spread_m`` and ``SCATTER_M``.
    """
    x, y = position
    u, v = velocity
    places = scatter(x, y, max(SCATTER_M, spread_m), _PLACE_ERRORS, math.inf)
    velocities = scatter(u, v, SCATTER_M_S if u or v else 0.0, _VELOCITY_ERRORS, top_m_s)
    return ParticleTrack(now_s, places, velocities)
