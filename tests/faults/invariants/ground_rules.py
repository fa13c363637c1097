"""Rules for robots that steer themselves.

They stay in their reserved areas, and move without a valid task only to retreat.
"""

from __future__ import annotations

from agents.belief.team.direction import EXPIRES_S, Direction
from agents.robot.steering.steered_robot import SteeredRobot
from launcher.simulate.virtual_team import SimulatedTeam
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer, holds_lease
from protocol.messages import ActingGrants, ActingTasks, Envelope, Grants
from tests.faults.invariants.order_rules import ROUNDING_S
from tests.faults.invariants.violation import BrokenRule


class GroundRules:
    """Checks that robots stay in their reserved areas.

    Without a leader or an acting leader, they may move only to retreat.

    The simulation itself checks the reserved areas (:mod:`launcher.review.trace.ground_ledger`).

    Args:
        team: a team that has not started yet.
        keeps_disks: whether no disk is lost. After such a loss, a voter does not know that it has forgotten grants.
        in_parts: whether the team may drive in partitions.
    """

    def __init__(self, team: SimulatedTeam, keeps_disks: bool, in_parts: bool = False) -> None:
        self._in_parts = in_parts
        self._breaches = team.breaches if keeps_disks else {}
        self._retreats_until_s: dict[str, float] = {}
        """Robot → the true time at which the last command of its retreat runs out."""

    def hear(self, peer: SimulatedPeer, envelope: Envelope) -> None:
        """Check that a leader grants areas only within its lease, and that no acting leader appears unless allowed."""
        if isinstance(envelope.body, ActingTasks | ActingGrants) and not self._in_parts:
            raise BrokenRule("only a team with scanners drives in partitions", f"{peer.name} acts as a leader")
        if isinstance(envelope.body, Grants) and not holds_lease(peer):
            raise BrokenRule("orders are given within a lease", f"{peer.name} publishes grants without a lease")

    def look(self, peer: SimulatedPeer) -> None:
        """Check that a robot stops when it no longer follows a leader, unless it retreats."""
        for (_, rule), text in self._breaches.items():
            raise BrokenRule(rule, text)
        robot = peer.part(SteeredRobot)
        until_s = peer.drives_until_s
        if robot is None or robot.said is None or peer.allegiance is None or until_s <= peer.true_s:
            return
        if robot.said.mode == "retreating":
            self._retreats_until_s[peer.name] = until_s
        may_s = max(peer.clock.when(peer.allegiance.obeyed_until_s), self._retreats_until_s.get(peer.name, 0.0))
        if self._in_parts and (direction := peer.part(Direction)) is not None and direction.last is not None:
            may_s = max(may_s, peer.clock.when(direction.last.given_s + EXPIRES_S))
        if (late_s := until_s - may_s) > ROUNDING_S:
            text = f"{peer.name} is commanded to drive {late_s:.3f} s longer"
            raise BrokenRule("no robot moves without a leader", text)
