"""Decides which robots take part: those that are present, have reported their positions, and answer the leader.

A robot that publishes but does not hear the leader would keep everybody waiting. So a robot that does not answer an
order to hold is left out until it has answered.
"""

from __future__ import annotations

from collections.abc import Iterable

from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.surroundings import OwnBody
from agents.leader.orders import has_heard
from agents.thesis.stages.dispatcher import Dispatcher
from protocol.messages import Authority, State


class RollCall:
    """Tells which robots take part in the next plan.

    Args:
        robots: all robots of the roster.
        name: name of the leader.
        reports: the latest reports of the others.
        body: the leader's own body, if it is a robot.
        dispatcher: the dispatcher that is told of every change.
    """

    def __init__(
        self, robots: Iterable[str], name: str, reports: LatestReports, body: OwnBody | None, dispatcher: Dispatcher
    ) -> None:
        self.states: dict[str, State] = {}
        """Latest report of each robot that takes part."""
        self._robots = tuple(robots)
        self._name = name
        self._reports = reports
        self._body = body
        self._dispatcher = dispatcher
        self._deaf: dict[str, Authority] = {}
        """The robots that are left out because they do not answer → the authority of the last order before they were
        left out."""

    @property
    def missing(self) -> tuple[str, ...]:
        """Robots of the roster that do not take part."""
        return tuple(robot for robot in self._robots if robot not in self.states)

    def hold(self, authority: Authority, now_s: float) -> tuple[bool, tuple[str, ...]]:
        """Check all robots once.

        Args:
            authority: authority of the last order.
            now_s: the present time.

        Returns:
            Whether a robot has joined or left; and which robots were left out just now since they do not answer.
        """
        before = self.states.keys() | ()
        for robot in self._robots:
            own = self._body if robot == self._name else None
            state = self._reports.state(robot) if own is None else own.state
            if state is not self.states.get(robot) or robot in self._deaf:
                self._look_at(robot, state, now_s)
        given_up = self._dispatcher.deaf(now_s)
        for robot in given_up:
            self._deaf[robot] = authority
            self._lose(robot, now_s)
        return before != self.states.keys(), given_up

    def _look_at(self, robot: str, state: State | None, now_s: float) -> None:
        """Note a new report of a robot, or that it is gone, or that it answers again."""
        if robot in self._deaf and (state is None or has_heard(state, self._deaf[robot])):
            del self._deaf[robot]
        if state is None or robot in self._deaf:
            self._lose(robot, now_s)
        elif state is not self.states.get(robot):
            self.states[robot] = state
            self._dispatcher.hear(robot, state, now_s)

    def _lose(self, robot: str, now_s: float) -> None:
        if self.states.pop(robot, None) is not None:
            self._dispatcher.lose(robot, now_s)
