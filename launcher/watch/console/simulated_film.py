"""A simulation as pages see it.

The simulation runs only as far as pages have played it, and takes their requests at that point.
"""

from __future__ import annotations

import pickle
import time
from typing import Final, Literal

from agents.mission import Mission
from agents.reporting.map_report import describe_map
from launcher.describe.scenario_file.fault_timetable import Cut, DeadRadio, Kill, Partition
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.fault_order import FaultOrder, check_order, describe_done, faults_of, role_of, why_no_cut
from launcher.run.live.order_words import why_no_goal
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from launcher.watch.console.expected_reach import ExpectedReach
from launcher.watch.console.feed import KINDS, Feed
from launcher.watch.console.frames import AnswerFrame, Ask
from launcher.watch.console.live_team import as_fault_order
from launcher.watch.console.original_plan import plan_frames
from launcher.watch.console.player import Player
from launcher.watch.console.reel import MOMENT_S, Instant, Reel
from launcher.watch.console.requests import Requests
from launcher.watch.console.showing import show
from launcher.watch.console.source import Reply
from launcher.wording import counted
from planning.environment import Environment
from protocol.buses.bus import BusEvent

NAME: Final = "console"

PATIENCE_S: Final = 0.08
"""Longest time for which the simulation runs without a pause. Pages wait for their next frame meanwhile."""


class SimulatedFilm:
    """Runs a simulation as far as the console's player needs it.

    See also :class:`~launcher.watch.console.player.Film`.

    Args:
        mission: the team's mission.
        environment: the team's map.
        team: the simulated team, before it has started.
        duration_s: mission time at which the mission ends.
    """

    source: Literal["simulation", "recording"] = "simulation"

    def __init__(self, mission: Mission, environment: Environment, team: SimulatedTeam, duration_s: float) -> None:
        self.mission = mission
        self.map = describe_map(environment)
        self.reel = Reel()
        self.duration_s = duration_s
        self.plans = plan_frames(environment)
        self.orders: tuple[str, ...] = ("order", "goal", "fault") if mission.agent_simulated else ("order", "fault")
        self._team = team
        self._feed = Feed(list(team.peers))
        bus = team.network.attach(NAME, self._hear, operator=True, kinds=KINDS)
        self._requests = Requests(
            mission.team, NAME, bus.publish, lambda: mission.epoch_unix_s + team.time.now_s, naming=mission.naming
        )
        self._requests.building = environment.building

    def go_on(self, time_s: float) -> None:
        """Simulate up to a mission time. Stop earlier if pages would have to wait too long."""
        begun_s = time.monotonic()
        while self.reel.ends_s + MOMENT_S < time_s + 1e-6 and time.monotonic() < begun_s + PATIENCE_S:
            ends_s = round(self.reel.ends_s + MOMENT_S, 3)
            self._requests.repeat(ends_s)
            known = len(self._team.carried)
            self._team.time.run_until(ends_s)
            for arrived_s, peer, text in self._team.carried[known:]:
                self.reel.add_arrival(arrived_s, peer, text, self.mission)
            peers = self._team.peers
            places = {name: peers[name].place for name in self.mission.person_traits if name in peers}
            self.reel.revisions.add(ends_s, self._feed.corrections)
            self.reel.add(Instant.of(ends_s, self._feed.take(), self._feed.up, places))

    def ask(self, ask: Ask, reply: Reply) -> None:
        """Send a page's request to the simulated team."""
        if ask.order is not None:
            self._requests.order(
                ask.id,
                ask.order,
                reply,
                self.reel.ends_s,
                ask.area,
                keeps_walls=ask.keeps_walls,
                only_seen=ask.only_seen,
                ends=ask.ends,
            )
        elif ask.goal is not None and not why_no_goal(self.mission, ask.goal.agent):
            self._requests.send_agent(ask.id, ask.goal.position, reply, self.reel.ends_s, ask.goal.agent)
        elif ask.fault is not None:
            try:
                answer = AnswerFrame(id=ask.id, accepted=True, text=self._cause(as_fault_order(ask.fault)))
            except ScenarioFault as problem:
                answer = AnswerFrame(id=ask.id, accepted=False, text=str(problem))
            reply(answer)
        else:
            reply(AnswerFrame(id=ask.id, accepted=False, text="this console cannot send that request"))

    def _hear(self, event: BusEvent) -> None:
        if (envelope := self._feed.hear(event)) is not None:
            self._requests.hear(envelope)

    def _cause(self, order: FaultOrder) -> str:
        """Cause or end a fault, and return a text on what was done. Raises ScenarioFault."""
        check_order(order, self.mission)
        who = [self._find(name) for name in order.who]
        if problem := why_no_cut(order, who):
            raise ScenarioFault(problem)
        if order.action == "heal":
            healed = self._team.faults.end((DeadRadio, Partition, Cut), who[0] if who else None)
            return f"{counted(healed, 'link fault')} ended"
        if order.action == "start":
            if not self._team.faults.end((Kill,), who[0]):
                raise ScenarioFault(f"{who[0]} is already running")
            return f"{who[0]} was started"
        if order.action in ("kill", "pause") and not self._team.peers[who[0]].runs:
            raise ScenarioFault(f"{who[0]} is not running")
        for fault in faults_of(order, who):
            self._team.faults.cause(fault, role_of(order, who))
        return describe_done(order, who)

    def _find(self, who: str) -> str:
        """Return the peer that a name or a role stands for. Raises ScenarioFault."""
        if (peer := self._team.faults.find(who)) is None:
            raise ScenarioFault(f"the team has no {who} at the moment; try again in a second")
        return peer


def show_simulation(mission: Mission, environment: Environment, team: SimulatedTeam, duration_s: float) -> float:
    """Show a simulation until a signal ends this process. Return the mission time that it has reached.

    Args:
        mission: the team's mission.
        environment: the team's map.
        team: the simulated team, before it has started.
        duration_s: mission time at which the mission ends.
    """
    film = SimulatedFilm(mission, environment, team, duration_s)
    # Unlike deepcopy, this keeps arrays read-only, so that no kernel is compiled anew.
    plan = pickle.loads(pickle.dumps(environment, protocol=5))
    show(Player(film, reach=ExpectedReach(mission, lambda: plan)))
    return film.reel.ends_s
