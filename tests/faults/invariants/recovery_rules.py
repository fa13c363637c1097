"""The rules of recovery: soon after the last fault, all voters follow one leader, and then they get a plan."""

from __future__ import annotations

import math
from typing import Final

from agents.belief.team.standing_orders import StandingOrders
from agents.mission import Mission
from launcher.simulate.virtual_team import SimulatedTeam
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer, holds_lease
from protocol.election import LEASE_S, REST_AFTER_FAILURE_S
from protocol.election.ballot import CLOCK_DRIFT
from protocol.election.membership import SILENT_AFTER, Presence
from tests.faults.invariants.violation import BrokenRule

LOOK_S: Final = 0.05

LED_S: Final = 3.0 * LEASE_S / (1.0 - CLOCK_DRIFT)
"""Time within which all voters have to follow a leader, even if all clocks are slow."""

JOBS: Final = 4
"""Number of successive computations before a plan is in force. They compute the plan, the leader's forecast of its
links, the plan's certificate, and the check of each link by the peers at its ends."""

PLANNED_S: Final = 1.0
"""Time that the robots have to get a plan, after all of them follow a leader. The time for the :data:`JOBS` is
added."""


class RecoveryRules:
    """Checks the team's recovery twenty times a second, from the end of the last fault.

    Args:
        mission: the team's mission.
        team: a team that has not started yet.
        full_disks: whether any disk is full for a time. A voter with a full disk waits before it tries again.
        way_back_s: the time that retreating robots may take until they are heard again. If radio ends at walls, the
            light planner may send some robots out of reach again while others still return. So the rule then demands
            only that each voter has followed a leader once.
    """

    def __init__(
        self, mission: Mission, team: SimulatedTeam, *, full_disks: bool = False, way_back_s: float = 0.0
    ) -> None:
        self.led_after_s = self.planned_after_s = math.nan
        """The times from the last fault until there was a leader, and a plan; NaN until that has happened."""
        self._mission = mission
        self._team = team
        self._begins_s = 1.0 / mission.control_hz
        """The time by which all processes have started."""
        self._known_after_s = 0.0
        """How long the leader still counted on a dead robot after the last fault. This is at most the time that the
        leader needs to notice a death."""
        self._noticed_within_s = SILENT_AFTER / mission.heartbeat_hz / (1.0 - CLOCK_DRIFT)
        self._planning_s = JOBS * mission.planning_delay_s
        self._led_within_s = LED_S + (REST_AFTER_FAILURE_S / (1.0 - CLOCK_DRIFT) if full_disks else 0.0)
        self._has_partitions = way_back_s > 0.0
        self._led = set[str]()
        """The voters that have followed a leader since the last fault, if the team can split into partitions."""
        if self._has_partitions:
            # A robot that steers itself retreats only a little, so it may stay cut off. For such robots, the time is
            # measured but has no limit.
            self._led_within_s += mission.retreat_after_s + way_back_s if mission.motion == "stages" else math.inf
        team.time.call_at(LOOK_S, self._look)

    def _look(self) -> None:
        time = self._team.time
        quiet_s = max(self._team.faults.quiet_since_s, self._begins_s)
        if time.now_s > quiet_s:
            if math.isnan(self.led_after_s):
                self._look_whether_led(time.now_s - quiet_s)
            elif math.isnan(self.planned_after_s) and not self._has_partitions:
                self._look_whether_planned(time.now_s - quiet_s)
            else:
                return
        time.call_at(time.now_s + LOOK_S, self._look)

    def _look_whether_led(self, after_s: float) -> None:
        if not self._mission.voters.is_majority([peer.name for peer in self._voters()]):
            self.led_after_s = self.planned_after_s = math.inf  # no majority is left
            return
        lost = self._lost()
        if not lost:
            self.led_after_s = after_s
        elif after_s > self._led_within_s and self._is_majority_stranded():
            self.led_after_s = self.planned_after_s = math.inf
        elif after_s > self._led_within_s:
            text = f"{after_s:.1f} s after the last fault {', '.join(lost)} follow no current leader"
            raise BrokenRule("the team has a leader soon after the last fault", text)

    def _lost(self) -> list[str]:
        """List the live voters that follow no leader. A restarted robot does not know its path back, and is excused."""
        if self._has_partitions:
            self._led |= {peer.name for peer in self._voters() if peer.incarnation > 0 or self._is_led(peer)}
        return [peer.name for peer in self._voters() if peer.name not in self._led and not self._is_led(peer)]

    def _is_majority_stranded(self) -> bool:
        """Whether a majority is impossible without a stranded robot.

        Such a robot has restarted out of the base's reach, and stays there.
        """
        if not self._has_partitions or (base := self._team.peers[self._mission.base_station.name].allegiance) is None:
            return False
        restarted = {peer.name for peer in self._voters() if peer.incarnation > 0} - {base.name}
        stranded = {name for name in restarted if base.presence(name) is not Presence.PRESENT}
        return not self._mission.voters.is_majority([peer.name for peer in self._voters() if peer.name not in stranded])

    def _is_led(self, peer: SimulatedPeer) -> bool:
        """Whether a peer follows a leader that still leads. A peer may follow a dead leader for a moment."""
        term = None if peer.allegiance is None else peer.allegiance.obeyed(peer.now_s)
        if term is None:
            return False
        leader = self._team.peers[term.leader]
        return leader.allegiance is not None and leader.allegiance.term == term and holds_lease(leader)

    def _look_whether_planned(self, after_s: float) -> None:
        if after_s <= self._led_within_s and self._lost():
            self.led_after_s = math.nan  # a lease has ended, because the faults left it too few votes
            return
        idle = [peer.name for peer in self._voters() if not self._has_plan(peer)]
        if not idle:
            self.planned_after_s = after_s
        elif after_s <= self._noticed_within_s and self._counts_on_the_dead():
            self._known_after_s = after_s
        elif after_s > (known_s := max(self.led_after_s, self._known_after_s)) + PLANNED_S + self._planning_s:
            text = f"{after_s - known_s:.1f} s after all follow a leader, {', '.join(idle)} have no plan"
            raise BrokenRule("a team with a leader soon has a plan", text)

    def _counts_on_the_dead(self) -> bool:
        """Whether the leader still waits for the answer of a peer, because it has not noticed that peer's death."""
        leader = next((peer.allegiance for peer in self._voters() if holds_lease(peer)), None)
        dead = [peer.name for peer in self._team.peers.values() if peer.shell is None]
        return leader is not None and any(leader.presence(name) is Presence.PRESENT for name in dead)

    def _has_plan(self, peer: SimulatedPeer) -> bool:
        """Whether a peer has valid orders from a plan of the present leader."""
        part = peer.part(StandingOrders)
        orders = None if part is None else part.in_force(peer.now_s)
        if orders is None or self._mission.motion == "stages":
            return orders is not None and orders.motion is not None
        return bool(orders.tasks)

    def _voters(self) -> list[SimulatedPeer]:
        """List the voters that have a process and a working radio."""
        return [peer for peer in self._team.peers.values() if peer.allegiance is not None and peer.has_radio]
