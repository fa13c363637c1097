"""What runs in one robot of a hostile scene: its real senses, scene, guard and ground, and the hostile pilot.

The code of a mission joins them. The scene plays the leader: there is no election, tracker or planner.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from types import SimpleNamespace
from typing import Final
from unittest.mock import patch

import numpy as np

from agents.belief.links.silences import Silences
from agents.belief.team.direction import Directive
from agents.belief.team.latest_reports import LatestReports
from agents.belief.tracking.track import ParticleTrack
from agents.core.briefing import Briefing
from agents.core.role import Drive, Event, Heard, Publish, Scanned, Woken
from agents.mapping.map_tables import Atlas
from agents.peer.person_senses import PersonSenses
from agents.peer.planners import roadmap_for
from agents.peer.robot_assembly import build_steered_robot
from agents.robot.steering.held_ground import HeldGround
from protocol.messages import AnyBody, RobotTask, State, Term
from tests.hostile.floors import Floor

TERM: Final = Term(epoch=1, leader="base", incarnation=0)

ABSENT_S: Final = 1.0
"""A peer that has not been heard for this long is absent."""


class SceneTables:
    """The tables of a floor for one team. Those that depend on no team are the floor's own."""

    destinations = None

    def __init__(self, floor: Floor, briefing: Briefing) -> None:
        self._shared = floor.tables
        self._robots = briefing.team.robots
        self._own = Atlas(roadmap_for(briefing, floor.world)).plan
        self._has_zones = bool(floor.zones)

    def steered_floor(self, robot: str):
        if self._has_zones:  # the distance from a zone depends on the team's errors
            return self._own.steered_floor(robot)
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
        term: of the voter whose grants it takes. Only the base station is an elected leader.
    """

    def __init__(
        self, briefing: Briefing, name: str, tables: SceneTables, pilot: Callable, term: Term, *, has_person: bool
    ) -> None:
        person = briefing.team.first_person
        self.term = term
        self._now_s = 0.0
        self._heard_s = {}
        self._tasks = ()
        self._lease_s = math.inf
        self._is_held = False
        members = SimpleNamespace(
            followed=None, name=name, is_there=lambda peer, _: self._now_s < self._heard_s[peer] + ABSENT_S
        )
        reports = LatestReports(members, person.name, space=tables.world.free.space)
        senses = PersonSenses(briefing, person, name, lambda: tables, reports, 0, 0.0, lambda _: False)
        watched = senses.watched(lambda _: self._lease_s > 0.0, lambda _: has_person)
        watched = watched._replace(lookout=SimpleNamespace(forecast=lambda *_: None))
        self.ranger = senses.ranger
        held = HeldGround(name, 0, lambda: term, drives_in_parts=briefing.drives_in_parts)
        if senses.estimate is not None:
            senses.estimate.is_wanted = lambda _: False
        direction = SimpleNamespace(
            current=lambda now_s: (Directive(term, self._tasks, None, now_s), self._lease_s) if self._lease_s else None,
            is_led=lambda _: term == TERM and self._lease_s > 0.0,
            drives_in_parts=briefing.drives_in_parts,
        )
        orders = SimpleNamespace(latest=None, instructions=(), holds=lambda _: self._is_held, is_calm=lambda _: False)
        self._silences = Silences(briefing, name, lambda: tables.nominal_links, 0.0)
        with patch("agents.robot.steering.control_step.Pilot", pilot):
            self._robot, self._surveyor = build_steered_robot(
                briefing,
                name,
                SimpleNamespace(tables=tables, revision=tables.corrections.revision),
                held,
                {person.name: watched},
                [senses],
                reports,
                direction,
                self._silences,
                orders,
                0.0,
                observe=lambda *_: None,
                measure=lambda links, _: links,
            )
        self._surveyor._added_s = math.inf  # nobody revises the map, so no scan has to enter the grid
        self._tracker = senses.tracker
        self._hazards = watched.hazards
        self._parts = [reports, held, *([self.ranger] if self.ranger else []), senses.source]

    def mislead(self, *, by_steps: bool) -> None:
        """The robot has seen the person before, and its track, which never grows old, expects them far away."""
        self._hazards._scanned._is_visible = True
        self._tracker.track = ParticleTrack(math.inf, np.full((16, 2), 100.0), np.zeros((16, 2)), is_stepped=by_steps)

    def handle(self, event: Event, now_s: float) -> list[AnyBody]:
        """Take a scan, a message or the time. Returns the messages for the other robots."""
        self._now_s = now_s
        if isinstance(event, Scanned):
            _published(self._surveyor.handle(event, now_s))
            return []
        if isinstance(event, Heard):
            self._heard_s[event.envelope.sender] = now_s
            self._silences.handle(event, now_s)
            self._robot.handle(event, now_s)
        parts = (one for one in self._parts if isinstance(event, Woken) or event.address.kind in one.hears)
        return [body for part in parts for body in _published(part.handle(event, now_s))]

    def steer(
        self, woken: Woken, tasks: tuple[RobotTask, ...], lease_s: float, now_s: float, *, is_held: bool
    ) -> tuple[Drive, State]:
        """The command and the report of one control period."""
        self._tasks = tasks
        self._lease_s = lease_s
        self._is_held = is_held
        return self._robot.steer(woken, now_s)[0], self._robot.said

    @property
    def next_s(self) -> float:
        """When a component wants to be woken."""
        return min(part.next_s for part in self._parts)


def _published(effects: Iterable[object]) -> list[AnyBody]:
    return [one.body for one in effects if isinstance(one, Publish) and not one.repeats]
