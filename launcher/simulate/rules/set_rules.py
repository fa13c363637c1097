"""Rule on what peers know of persons who announce nothing: each of them is inside each peer's set of that person.

The ranges to a worn tag have no strict bound, so a set may miss its wearer for a moment.
"""

from __future__ import annotations

from typing import Final

import shapely

from agents.mission import Mission, brief
from agents.sensing.shared_estimate import SharedEstimate
from agents.sensing.target_set import MISSED_S
from launcher.review.trace.shown_positions import tell_position
from launcher.simulate.rules.person_rules import is_inside
from launcher.simulate.rules.violation import BrokenRule
from launcher.simulate.virtual_team import SimulatedTeam
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer
from launcher.wording import is_named
from planning.building import Building
from planning.space import Space
from protocol.messages import Envelope, Point

EVERY: Final = 8
"""One in this many events after which a peer knows of a newer range is looked at: a look costs as much as all else that
comes of a range."""

LOOK_S: Final = 1.0
"""All peers' sets are looked at after this, too: they grow when nothing is measured."""

TOLERANCE_M: Final = 1e-6
"""Rounding in outlines."""


def may_be_at(estimate: SharedEstimate, point: Point, now_s: float) -> bool:
    """Whether a peer knows of nothing against the agent's being at a point; before any range it may be anywhere."""
    region = estimate.ranges.state_at(now_s).region
    return region is None or bool(shapely.dwithin(region, shapely.Point(point), TOLERANCE_M))


def estimates_of(peer: SimulatedPeer) -> list[SharedEstimate]:
    """A peer's estimates: one for each person who announces nothing, if it is a voter that runs."""
    return [part for part in getattr(peer.role, "parts", ()) if isinstance(part, SharedEstimate)]


class SetRules:
    """Compares sets with the true positions of the persons who are inside.

    Args:
        mission: of the team; at least one person does not announce.
        team: has not begun.
        building: if the floor has storeys.
    """

    def __init__(self, mission: Mission, team: SimulatedTeam, building: Building | None = None) -> None:
        self._space = Space.of(building)
        self._team = team
        self._persons = brief(mission).team.persons
        self._estimates: dict[str, tuple[object, dict[str, SharedEstimate]]] = {}
        """By peer: its present role, and the estimates in that."""
        self._newest_s: dict[tuple[str, str], float] = {}
        """By peer and person: when the newest range was measured that it knew of when that was looked at last."""
        self._news = 0
        self._is_strict = mission.ranging.tag is None
        self._missed_s: dict[tuple[str, str], float] = {}
        """By peer and person: since when each look has found the person outside."""
        team.time.call_at(LOOK_S, self._look_at_all)

    def hear(self, peer: SimulatedPeer, envelope: Envelope) -> None:
        """Nothing: what is said is for other rules."""

    def look(self, peer: SimulatedPeer) -> None:
        """Look at the set of who has learned of a newer range, every now and then."""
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
