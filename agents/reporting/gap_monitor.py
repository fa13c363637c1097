"""Gathers what one voter can report of a split team: the acting leader, the gap, and the unheard robots."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from agents.belief.links.silences import Silences, Unheard
from agents.belief.team.direction import KEPT_S, Direction
from agents.belief.team.election import Allegiance
from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.standing_orders import StandingOrders
from agents.core.briefing import Team
from protocol.election.membership import Presence
from protocol.messages import Gap, Instruction, UnheardRobot

TOGETHER_S: Final = 2.0
"""Voters that fall silent within this time of each other may be beyond one gap."""


class GapWatch:
    """Reads what the other components of this voter (the base station or a robot) know.

    If the robots drive in stages (stop and go), no robot becomes an acting leader, and none counts as cut off.

    Args:
        team: has the voters.
        allegiance: says which voters are present.
        orders: has the operators' instructions.
        reports: has the last position of each robot.
        direction: says which voter is the acting leader, and has the gap.
        silences: knows which voters should be heard; None: no gap stops messages, or silences are not followed.
        router_failures_s: returns when each failed router fell silent.
    """

    def __init__(
        self,
        team: Team,
        allegiance: Allegiance,
        orders: StandingOrders,
        reports: LatestReports,
        direction: Direction,
        silences: Silences | None,
        router_failures_s: Callable[[], Sequence[float]] = tuple,
    ) -> None:
        self.drives_in_parts = direction.drives_in_parts
        self._team = team
        self._allegiance = allegiance
        self._orders = orders
        self._reports = reports
        self._direction = direction
        self._silences = silences
        self._router_failures_s = router_failures_s

    def acts_for_base(self, now_s: float) -> bool:
        """Whether this voter is the acting leader of the base station's partition."""
        if not self._direction.acts or self._is_silent(self._team.base):
            return False
        # A robot starts to act before the election counts the base station as absent, so check the silences too.
        return self._silences is None or not self._silences.lacks_base(now_s)

    def follows_acting(self, now_s: float) -> bool:
        """Whether this voter has fresh tasks of an acting leader."""
        last = self._direction.last
        return last is not None and last.term.epoch == 0 and now_s < last.given_s + KEPT_S

    def gap(self, now_s: float) -> Gap | None:
        """The gap for which this voter plans; None if there is no gap, or an operator holds the robots."""
        last = self._direction.last
        is_held = Instruction(what="hold") in self._orders.instructions
        return None if last is None or is_held or not self._direction.directs(now_s) else last.gap

    def unheard(self, now_s: float) -> tuple[UnheardRobot, ...]:
        """The robots with which contact is lost, except those that an operator has taken out."""
        left = {order.robot for order in self._orders.instructions if order.what in ("leave", "free")}
        silent = [robot for robot in self._team.robots if robot not in left and self._is_silent(robot)]
        unheard = self._silences.unheard(now_s) if silent and self._silences is not None else {}
        cut_off = find_cut_off(unheard, self._router_failures_s())
        return tuple(
            UnheardRobot(robot=robot, position=self._reports.heard_at(robot), is_cut_off=robot in cut_off)
            for robot in silent
        )

    def _is_silent(self, voter: str) -> bool:
        return voter != self._allegiance.name and self._allegiance.presence(voter) is not Presence.PRESENT


def find_cut_off(unheard: Mapping[str, Unheard], router_failures_s: Sequence[float] = ()) -> set[str]:
    """The unheard voters whose silence a gap explains.

    Such a voter fell silent together with another voter or a router. Also, no member has since missed that voter from a
    position that should have a link to it.
    """
    times_s = [*(voter.heard_s for voter in unheard.values()), *router_failures_s]
    return {
        name
        for name, voter in unheard.items()
        if not voter.missed_from and sum(abs(time_s - voter.heard_s) < TOGETHER_S for time_s in times_s) > 1
    }
