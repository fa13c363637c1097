"""Gives a stand-in the ranges that its kit would measure in the true world."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping
from random import Random
from typing import Final

from agents.core.periodic import Rhythm
from agents.core.records import LogLine
from agents.core.role import Effect, Event, Record, Woken
from agents.hardware.uwb.kit import Role
from agents.mission import Mission
from agents.simulated.kits.firmware import FIRMWARE, Firmware
from agents.simulated.transponder import Transponder
from protocol.messages import Point

JITTER_M: Final = 0.01
"""Distance by which two reports may differ even while nothing moves."""


class PlayedKit:
    """One peer's kit, played by a stand-in. As a component of the peer, it draws the errors of the ranges.

    The walls are not thread-safe, so the stand-in's thread does not use them. That thread only adds the drawn errors to
    the present distances.

    Args:
        mission: gives the heights of the antennas, and the times at which a cable is unplugged.
        sensor: the name of the kit's entries in ``mission.sensors``.
        role: this kit's role.
        radio_of: returns the simulated radio of a person, which knows the true floor.
        place_of: returns a body's true position; None if it is unknown, or the body is a person outside the building.
        now_s: returns the mission time.
    """

    hears = frozenset[str]()

    def __init__(
        self,
        mission: Mission,
        sensor: str,
        role: Role,
        radio_of: Callable[[str], Transponder],
        place_of: Callable[[str], Point | None],
        now_s: Callable[[], float],
    ) -> None:
        self._lines = {peer: mission.sensors[peer][sensor] for peer in (*role.anchors, *role.tags)}
        self._kit = self._lines[role.peer].driver
        self._place_of = place_of
        self._pairs = {
            address: (far, role.peer) if role.is_tag else (role.peer, far)
            for far, address in (role.anchors if role.is_tag else role.tags).items()
        }
        """The address of each other kit → the names of the radio and the person at the two ends of that range."""
        self._radios = {person: radio_of(person) for _, person in self._pairs.values()}
        self._errors_m: Mapping[str, float] = {}
        """The range error of each address that answers. The mapping is replaced as a whole, because the stand-in's
        thread reads it."""
        self._rhythm = Rhythm(1.0 / mission.ranging.rate_hz, 0.0)
        self._is_logged = False
        self._role = role
        self._now_s = now_s
        self._jitter = Random(f"{mission.seed}/{role.peer}/{sensor}")
        self._unplugged_s = mission.ranging.simulated.unplugged_s.get(role.peer, (math.inf, math.inf))

    @property
    def next_s(self) -> float:
        """The time at which the errors are drawn next."""
        return self._rhythm.next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Find out which other kits answer, and with what error."""
        if not isinstance(event, Woken) or not self._rhythm.due(now_s):
            return ()

        errors_m = {}
        for address, (radio, person) in self._pairs.items():
            anchor = self._place_of(radio)
            position = self._place_of(person)
            answering = self._radios[person]
            if anchor and position and (read_m := answering.read_m(radio, anchor, position)) is not None:
                errors_m[address] = read_m - answering.slant_m(anchor, position)
        self._errors_m = errors_m

        was_logged = self._is_logged
        self._is_logged = True
        text = f"a stand-in plays the {self._kit}, because the person is simulated"
        return () if was_logged else (Record(LogLine(level="info", text=text)),)

    def boot(self) -> Firmware:
        """Return the kit's firmware with its factory settings."""
        return FIRMWARE[self._kit](self._role)

    def is_plugged(self) -> bool:
        """Whether the kit's cable is plugged in."""
        return not self._unplugged_s[0] <= self._now_s() < self._unplugged_s[1]

    def ranges_m(self) -> dict[str, float]:
        """Each address that answers → the distance in space, with its error and the scenario's offsets."""
        ranges_m = {}
        for address, error_m in self._errors_m.items():
            radio, person = self._pairs[address]
            if (anchor := self._place_of(radio)) and (position := self._place_of(person)):
                low = self._lines[radio]
                high = self._lines[person]
                slant_m = self._radios[person].slant_m(anchor, position, (low.height_m or 0.0, high.height_m or 0.0))
                jitter_m = self._jitter.uniform(-JITTER_M, JITTER_M)
                ranges_m[address] = slant_m + error_m + jitter_m + low.offset_m + high.offset_m
        return ranges_m
