"""The rule on estimates: a person who announces nothing is inside each peer's feasible set for that person.

The ranges to a worn tag have no strict bound, so a person with such a tag may be outside the set for a moment.
"""

from __future__ import annotations

from typing import Final

import shapely

from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.locating.target_set import MISSED_S
from agents.mission import Mission, brief
from launcher.review.trace.shown_positions import tell_position
from launcher.simulate.virtual_team import SimulatedTeam
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer
from launcher.wording import is_named
from planning.building import Building
from planning.space import Space
from protocol.messages import Envelope, Point
from tests.faults.invariants.person_rules import is_inside
from tests.faults.invariants.violation import BrokenRule

EVERY: Final = 8
"""Of the events that bring a newer range, only one in this many is checked. A check costs as much as all other
processing of a range."""

LOOK_S: Final = 1.0
"""Time between two checks of all peers' sets. These checks are needed because a set also grows while nothing is
measured."""

TOLERANCE_M: Final = 1e-6
"""Tolerance for rounding errors in outlines."""


def may_be_at(estimate: SharedEstimate, point: Point, now_s: float) -> bool:
    """Whether a point is in a peer's feasible set. Before the first range, the person may be anywhere."""
    region = estimate.ranges.state_at(now_s).region
    return region is None or bool(shapely.dwithin(region, shapely.Point(point), TOLERANCE_M))


def estimates_of(peer: SimulatedPeer) -> list[SharedEstimate]:
    """Return a peer's estimates.

    A running voter has one for each person who announces nothing, and other peers have none.
    """
    return [part for part in getattr(peer.role, "parts", ()) if isinstance(part, SharedEstimate)]


class SetRules:
    """Compares sets with the true positions of the persons who are inside.

    Args:
        mission: a mission in which at least one person does not announce.
        team: a team that has not started yet.
        building: the building; None on a single floor.
    """

    def __init__(self, mission: Mission, team: SimulatedTeam, building: Building | None = None) -> None:
        self._space = Space.of(building)
        self._team = team
        self._persons = brief(mission).team.persons
        self._estimates: dict[str, tuple[object, dict[str, SharedEstimate]]] = {}
        """Peer → its present role, and that role's estimates."""
        self._newest_s: dict[tuple[str, str], float] = {}
        """(Peer, person) → the time of the newest range that the peer had at its last event."""
        self._news = 0
        self._is_strict = mission.ranging.tag is None
        self._missed_s: dict[tuple[str, str], float] = {}
        """(Peer, person) → the time since which every check has found the person outside the set."""
        team.time.call_at(LOOK_S, self._look_at_all)

    def hear(self, peer: SimulatedPeer, envelope: Envelope) -> None:
        """Do nothing, because other rules judge the messages."""

    def look(self, peer: SimulatedPeer) -> None:
        """Check a peer's set. Of the events that bring a newer range, only one in :data:`EVERY` is checked."""
        for person, estimate in self._of(peer).items():
            if estimate.newest_s != self._newest_s.get((peer.name, person)):
                self._newest_s[peer.name, person] = estimate.newest_s
                self._news += 1
                if self._news % EVERY == 0:
                    self._judge(peer, person, estimate)

    def _look_at_all(self) -> None:
        for peer in self._team.peers.values():
            for person, estimate in self._of(peer).items():
                self._judge(peer, person, estimate)
        self._team.time.call_at(self._team.time.now_s + LOOK_S, self._look_at_all)

    def _of(self, peer: SimulatedPeer) -> dict[str, SharedEstimate]:
        role, estimates = self._estimates.get(peer.name, (None, {}))
        if role is not peer.role:
            estimates = {estimate.agent: estimate for estimate in estimates_of(peer)}
            self._estimates[peer.name] = peer.role, estimates
        return estimates

    def _judge(self, peer: SimulatedPeer, person: str, estimate: SharedEstimate) -> None:
        x, y = self._team.peers[person].place
        now_s = self._team.time.now_s
        if not is_inside(self._team, self._persons[person]) or may_be_at(estimate, (x, y), peer.now_s):
            self._missed_s.pop((peer.name, person), None)
        elif self._is_strict or now_s > self._missed_s.setdefault((peer.name, person), now_s) + MISSED_S:
            who = f"{person} at " if is_named(person) else ""
            where = tell_position((x, y), self._space, unit="")
            raise BrokenRule("the person is inside every estimate", f"{who}{where} is outside that of {peer.name}")
