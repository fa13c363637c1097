"""When nothing goes wrong any more the team goes on: soon somebody leads whom all obey, and then there is a plan."""

from __future__ import annotations

import math
from typing import Final

from agents.mission import Mission
from agents.team.standing_orders import StandingOrders
from launcher.simulate.rules.violation import BrokenRule
from launcher.simulate.virtual_team import SimulatedTeam
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer, holds_lease
from protocol.election import LEASE_S, REST_AFTER_FAILURE_S
from protocol.election.ballot import CLOCK_DRIFT
from protocol.election.membership import SILENT_AFTER, Presence

LOOK_S: Final = 0.05

LED_S: Final = 3.0 * LEASE_S / (1.0 - CLOCK_DRIFT)
"""By then all obey somebody, even if all clocks are slow."""

JOBS: Final = 4
"""Computations that follow each other before a plan is in force: the plan, its links as the leader foresees them, its
certificate, and the links as their ends judge them."""

PLANNED_S: Final = 1.0
"""Time that the robots have to get a plan once all follow a leader, besides the time of the :data:`JOBS`."""


class RecoveryRules:
    """Looks twenty times a second, from when the last fault is over.

    Args:
        mission: of the team.
        team: has not begun.
        full_disks: whether any disk is full in between: a voter tries again a while after that.
        way_back_s: how long robots may take to go back to where they are heard, once they do. Where radio ends at
            walls, the light planner may send some behind them again, while others are on their way back. So it is only
            looked for that everybody is led once.
    """

    def __init__(
        self, mission: Mission, team: SimulatedTeam, *, full_disks: bool = False, way_back_s: float = 0.0
    ) -> None:
        self.led_after_s = self.planned_after_s = math.nan
        """How long it took since the last fault; not a number if that has not been seen."""
        self._mission = mission
        self._team = team
        self._begins_s = 1.0 / mission.control_hz
        """By then all processes have begun."""
        self._known_after_s = 0.0
        """As long after that fault a leader has counted on a robot that had died; no longer than it takes to notice."""
        self._noticed_within_s = SILENT_AFTER / mission.heartbeat_hz / (1.0 - CLOCK_DRIFT)
        self._planning_s = JOBS * mission.planning_delay_s
        self._led_within_s = LED_S + (REST_AFTER_FAILURE_S / (1.0 - CLOCK_DRIFT) if full_disks else 0.0)
        self._parts = way_back_s > 0.0
        self._led = set[str]()
        """Who has been led since the last fault, if there are parts."""
        if self._parts:
            # A robot that steers itself retreats only a little, so it may stay cut off. Then the time is only measured.
            self._led_within_s += mission.retreat_after_s + way_back_s if mission.motion == "stages" else math.inf
        team.time.call_at(LOOK_S, self._look)

    def _look(self) -> None:
        time = self._team.time
        quiet_s = max(self._team.faults.quiet_since_s, self._begins_s)
        if time.now_s > quiet_s:
            if math.isnan(self.led_after_s):
                self._look_whether_led(time.now_s - quiet_s)
            elif math.isnan(self.planned_after_s) and not self._parts:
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
        """Who is there and not led. A process that has begun anew does not know which way its robot came."""
        if self._parts:
            self._led |= {peer.name for peer in self._voters() if peer.incarnation > 0 or self._is_led(peer)}
        return [peer.name for peer in self._voters() if peer.name not in self._led and not self._is_led(peer)]

    def _is_majority_stranded(self) -> bool:
        """Whether every majority needs a robot that has begun anew out of the base station's reach, and so stays."""
        if not self._parts or (base := self._team.peers[self._mission.base_station.name].allegiance) is None:
            return False
        restarted = {peer.name for peer in self._voters() if peer.incarnation > 0} - {base.name}
        stranded = {name for name in restarted if base.presence(name) is not Presence.PRESENT}
        return not self._mission.voters.is_majority([peer.name for peer in self._voters() if peer.name not in stranded])

    def _is_led(self, peer: SimulatedPeer) -> bool:
        """Whether a peer obeys somebody who leads: it may obey who has died for some moments more."""
        term = None if peer.allegiance is None else peer.allegiance.obeyed(peer.now_s)
        if term is None:
            return False
        leader = self._team.peers[term.leader]
        return leader.allegiance is not None and leader.allegiance.term == term and holds_lease(leader)

    def _look_whether_planned(self, after_s: float) -> None:
        if after_s <= self._led_within_s and self._lost():
            self.led_after_s = math.nan  # a lease that the faults have left without enough votes has ended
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
        """Whether who leads has yet to notice that somebody has died, and waits for an answer."""
        leader = next((peer.allegiance for peer in self._voters() if holds_lease(peer)), None)
        dead = [peer.name for peer in self._team.peers.values() if peer.shell is None]
        return leader is not None and any(leader.presence(name) is Presence.PRESENT for name in dead)

    def _has_plan(self, peer: SimulatedPeer) -> bool:
        """Whether orders are in force at a peer that come from a plan of who leads now."""
        part = peer.part(StandingOrders)
        orders = None if part is None else part.in_force(peer.now_s)
        if orders is None or self._mission.motion == "stages":
            return orders is not None and orders.motion is not None
        return bool(orders.tasks)

    def _voters(self) -> list[SimulatedPeer]:
        """Those that are there, and have a radio."""
        return [peer for peer in self._team.peers.values() if peer.allegiance is not None and peer.has_radio]
