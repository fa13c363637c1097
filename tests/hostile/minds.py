"""What runs in one robot of a hostile scene: its real senses, scene, guard and ground, and the hostile pilot.

The parts are joined as :mod:`agents.peer.voter_factory` joins them. There is no election, tracker or planner.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from types import SimpleNamespace
from typing import Final
from unittest.mock import patch

from agents.briefing import Briefing
from agents.mapping.known_bodies import KnownBodies
from agents.mapping.map_tables import Atlas
from agents.mapping.surveyor import Surveyor
from agents.peer.person_senses import PersonSenses
from agents.peer.planners import roadmap_for
from agents.role import Event, Heard, Publish, Scanned, Woken
from agents.steering.driver_seat import DriverSeat
from agents.steering.held_ground import HeldGround
from agents.team.latest_reports import LatestReports
from protocol.messages import AnyBody, State, Term
from tests.hostile.floors import Floor

TERM: Final = Term(epoch=1, leader="base", incarnation=0)

ABSENT_S: Final = 1.0
"""A peer that has not been heard for so long is absent."""


class SceneTables:
    """The tables of a floor for one team. Those that depend on no team are the floor's own."""

    destinations = None

    def __init__(self, floor: Floor, briefing: Briefing) -> None:
        self._shared, self._robots = floor.tables, briefing.team.robots
        self._own = Atlas(roadmap_for(briefing, floor.world)).plan

    def steered_floor(self, robot: str):
        return self._shared.steered_floor("robot2" if self._robots[robot].climb_m_s is None else "robot1")

    def __getattr__(self, name: str):
        return getattr(self._own if name in ("sight_of", "hidden") else self._shared, name)


class RobotMind:
    """The components of one robot.

    Args:
        briefing: of the scene.
        name: of this robot.
        tables: of the scene.
        pilot: makes the pilot, given the arguments of the real one.
        has_person: whether the person is in the building.
        is_split: whether it hears no teammate.
    """

    def __init__(
        self, briefing: Briefing, name: str, tables: SceneTables, pilot: Callable, *, has_person: bool, is_split: bool
    ) -> None:
        team, own, person = briefing.team, briefing.team.robots[name], briefing.team.first_person
        self.is_led, self._now_s, self._heard_s = True, 0.0, {}
        self.unheard = frozenset(team.robots.keys() - {name} if is_split else ())
        members = SimpleNamespace(name=name, is_there=lambda peer, _: self._now_s < self._heard_s[peer] + ABSENT_S)
        reports = LatestReports(members, person.name, space=tables.world.free.space)
        senses = PersonSenses(briefing, person, name, lambda: tables, reports, 0, 0.0, lambda _: False)
        watched = senses.watched(lambda _: self.is_led, lambda _: has_person)
        watched = watched._replace(lookout=SimpleNamespace(forecast=lambda *_: None))
        self.ranger, held = senses.ranger, HeldGround(name, 0, lambda: TERM, drives_in_parts=is_split)
        if senses.estimate is not None:
            senses.estimate.is_wanted = lambda _: False
        with patch("agents.steering.driver_seat.Pilot", pilot):
            self.seat = DriverSeat(
                briefing, name, lambda: tables, held, {person.name: watched}, needs_scans=own.steers_by_walls
            )
        bodies = KnownBodies(team, briefing.rates, briefing.radio, name, reports, [senses.located])
        self._surveyor = Surveyor(
            own, lambda: tables, bodies, self.seat.scans, SimpleNamespace(), lambda *_: None, lambda: self.unheard
        )
        self._surveyor._added_s = math.inf  # nobody revises the map, so no scan has to enter the grid
        self._parts = [reports, held, *([self.ranger] if self.ranger else []), senses.source]

    def handle(self, event: Event, now_s: float) -> list[AnyBody]:
        """Take a scan, a message or the time. Returns the messages for the other robots."""
        self._now_s = now_s
        if isinstance(event, Scanned):
            _published(self._surveyor.handle(event, now_s))
            return []
        if isinstance(event, Heard):
            self._heard_s[event.envelope.sender] = now_s
            if isinstance(state := event.envelope.body, State):
                self.seat.teammates.hear(event.envelope.sender, state.position, None, now_s)
        parts = (one for one in self._parts if isinstance(event, Woken) or event.address.kind in one.hears)
        return [body for part in parts for body in _published(part.handle(event, now_s))]

    @property
    def next_s(self) -> float:
        """When a component wants to be woken."""
        return min(part.next_s for part in self._parts)


def _published(effects: Iterable[object]) -> list[AnyBody]:
    return [one.body for one in effects if isinstance(one, Publish) and not one.repeats]
