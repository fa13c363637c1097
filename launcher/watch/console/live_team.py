"""Shows a running team to pages. Like any program outside the team, it knows only the team's messages."""

from __future__ import annotations

import secrets
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

import msgspec
from msgspec import structs

from agents.mission import Mission, read_mission
from agents.peer.mission_clock import MissionClock
from agents.peer.team_identity import identity_of
from agents.reporting.map_report import rebuild
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.fault_order import FaultOrder, give_order
from launcher.run.live.observer import UNLINKED_S
from launcher.run.live.order_words import why_no_goal
from launcher.run.live.watching import watch_team
from launcher.watch.console.call_places import CallPlaces
from launcher.watch.console.contact_log import ContactLog
from launcher.watch.console.expected_reach import ExpectedReach
from launcher.watch.console.fault_log import FaultLog
from launcher.watch.console.feed import KINDS, PAST_S, Feed, Past, PeersUp
from launcher.watch.console.frames import (
    AnswerFrame,
    Ask,
    ConsoleFrame,
    EndedFrame,
    MapFrame,
    MessagesFrame,
    MissionFrame,
    PastFrame,
    PeersFrame,
    Play,
    SimulatorFrame,
    WantedFault,
    describe_mission,
)
from launcher.watch.console.mission_end import MissionEnd
from launcher.watch.console.requests import Requests
from launcher.watch.console.revisions import RevisionLog
from launcher.watch.console.saved_map import read_saved_map
from launcher.watch.console.source import Reply
from launcher.watch.console.talk import Talk
from planning.environment import Environment
from protocol.buses.inbox import Inbox
from protocol.credentials.holders import LAUNCHER

if TYPE_CHECKING:
    from protocol.credentials.identity import Identity

UNREACHABLE_AFTER_S: Final = 3.0
"""A team counts as unreachable when none of its peers has been up for this long."""


@dataclass(frozen=True)
class Operator:
    """The operator under whose name the console sends, in a team that has credentials."""

    name: str = LAUNCHER
    keys: Path | None = None
    """The folder with the operator's credentials; None for the mission's own folder."""

    def identity(self, mission: Mission, clock: Callable[[], float]) -> Identity | None:
        """Return the operator's identity; None if the team has no credentials. Raises KeyFault."""
        if self.keys is not None:
            mission = structs.replace(mission, keys=str(self.keys))
        return identity_of(mission, self.name, clock)


class LiveTeam:
    """Follows a running team by its messages, as a source for the console.

    See also :class:`~launcher.watch.console.source.Source`.

    Args:
        mission: the team's mission.
        now_s: returns the mission time.
        identity: the identity under which to send, in a team that has credentials.
        cause: causes or ends a fault, and returns what was done. It may raise ScenarioFault, and may take seconds. None
            if this is not the launcher's machine.
        map_file: the team's map. It need not be on this machine.
        clock: the run's clock, which may follow a simulator; None if the run's folder is not on this machine.
        is_over: returns whether the launcher has ended the mission. It also ends at its duration.
    """

    def __init__(
        self,
        mission: Mission,
        now_s: Callable[[], float],
        identity: Identity | None,
        cause: Callable[[FaultOrder], str] | None,
        map_file: Path,
        clock: MissionClock | None = None,
        is_over: Callable[[], bool] = lambda: False,
    ) -> None:
        saved = read_saved_map(map_file)
        self.has_keys = identity is not None
        """Whether the team accepts only senders with credentials."""
        self._mission = mission
        self._now_s = now_s
        self._cause = cause
        self._plans = saved.plans
        self._end = MissionEnd(mission, now_s, is_over, "The run has ended.")

        self._feed = Feed([entry.name for entry in mission.roster])
        self._past = Past()
        self._feed.map = saved.map
        self._revisions = RevisionLog(PAST_S)
        self._contacts = ContactLog(mission, PAST_S)
        self._faults = FaultLog(mission)
        self._calls = CallPlaces(mission, PAST_S)
        self._reach = ExpectedReach(mission, partial(Environment.load, map_file))
        self._up = PeersUp(UNLINKED_S if mission.meeting else 0.0)

        self._is_watched = False
        """Whether a page has opened yet."""
        self._told_map = False
        self._told_up = frozenset[str]()
        self._gone_s: float | None = None
        """The time since which no peer has been up. None if a peer is up, or if pages have already been told."""

        name = f"console_{secrets.token_hex(4)}" if identity is None else identity.name
        self._inbox: Inbox[None] = Inbox()
        self._bus = watch_team(mission, name, self._inbox.put, KINDS, identity)
        self._factor = mission.real_time_factor
        self._simulator = None if clock is None else clock.simulator
        self._told_stands = False
        self._requests = Requests(
            team=mission.team,
            operator=name,
            publish=self._bus.publish,
            unix_s=lambda: mission.epoch_unix_s + now_s(),
            run=mission.recording_id,
            naming=mission.naming,
        )

        has_peer = any(person in mission.processes for person in mission.persons)
        self.talk = Talk(mission, mission.base_station, now_s, identity) if has_peer else None
        """The pages' link to the base station, for texts and voice; None if no person carries a peer."""
        self._launcher = ThreadPoolExecutor(1, "console faults")
        self._causing: list[tuple[int, Future[str], Reply]] = []

    def greeting(self) -> list[ConsoleFrame]:
        """Return the frames that a new page needs first."""
        self._is_watched = True
        orders = ("order", *(["goal"] if self._mission.agent_simulated else []), *(["fault"] if self._cause else []))
        return [
            MissionFrame(mission=describe_mission(self._mission), source="live", orders=orders),
            *([] if self._feed.map is None else [MapFrame(map=self._feed.map)]),
            *self._plans,
            *self._revisions.frames,
            *self._contacts.frames,
            *self._faults.frames,
            self._calls.frame,
            self._reach.frame,
            *([SimulatorFrame(stands=True)] if self._told_stands else []),
            PastFrame(frames=tuple(self._past.frames)),
            PeersFrame(up=tuple(sorted(self._told_up))),
            MessagesFrame(time_s=self._end.shown_s, messages=tuple(self._feed.latest.values()), is_recap=True),
            *self._end.greeting(),
        ]

    def _steady_s(self) -> float:
        """Return the time of a steady clock that passes at the rate of mission time."""
        return self._factor * time.monotonic() if self._simulator is None else self._simulator.now_s()

    def look(self) -> list[ConsoleFrame]:
        """Return the frames that are new since the last call."""
        events = self._inbox.wait(0.0)
        if (last := self._end.look()) is not None:
            return last

        for event in events:
            if event is not None:
                envelope = self._feed.hear(event)
                self._up.note(event, envelope, self._now_s())
                if envelope is not None:
                    self._requests.hear(envelope)
        self._requests.repeat(self._steady_s())
        self._answer_faults()

        now_s = self._now_s()
        said = self._feed.take()
        frames = list[ConsoleFrame]()
        self._past.keep(now_s, said)

        if self._feed.map is not None and not self._told_map:
            self._told_map = True
            if self._feed.map.building is not None:
                self._requests.building = rebuild(self._feed.map.building)
            frames.append(MapFrame(map=self._feed.map))
        if (revision := self._revisions.add(now_s, self._feed.corrections)) is not None:
            frames.append(revision)
        if (up := self._up.at(now_s, self._feed.up)) != self._told_up:
            self._gone_s = None if up else now_s
            self._told_up = up
            frames.append(PeersFrame(up=tuple(sorted(up))))
        if self._simulator is not None and (stands := self._simulator.pace == 0.0) != self._told_stands:
            self._told_stands = stands
            frames.append(SimulatorFrame(stands=stands))

        self._calls.hear(said)
        frames += self._calls.look(() if self.talk is None else self.talk.lines, self._requests.building)
        if self._is_watched:
            frames += self._reach.look(self._feed.latest.values())
        frames += self._faults.add(now_s, said, up)
        changes = self._contacts.add(now_s, said, self._feed.up)
        if said or changes:
            frames += [*changes, MessagesFrame(time_s=now_s, messages=said)]

        if self._gone_s is not None and now_s > self._gone_s + UNREACHABLE_AFTER_S:
            self._gone_s = None
            frames.append(EndedFrame(text="No peer of the team is reachable."))
        return frames

    def ask(self, ask: Ask, reply: Reply) -> None:
        """Send a page's request to the team."""
        if self._end.has_come:
            reply(AnswerFrame(id=ask.id, accepted=False, text="the mission is over"))
        elif ask.order is not None:
            self._requests.order(
                ask.id,
                ask.order,
                reply,
                self._steady_s(),
                ask.area,
                keeps_walls=ask.keeps_walls,
                only_seen=ask.only_seen,
                ends=ask.ends,
            )
        elif ask.goal is not None and not why_no_goal(self._mission, ask.goal.agent):
            self._requests.send_agent(ask.id, ask.goal.position, reply, self._steady_s(), ask.goal.agent)
        elif ask.fault is not None and self._cause is not None:
            self._causing.append((ask.id, self._launcher.submit(self._cause, as_fault_order(ask.fault)), reply))
        else:
            reply(AnswerFrame(id=ask.id, accepted=False, text="this console cannot send that request"))

    def play(self, wish: Play) -> None:
        """Do nothing, because a running team has no playback."""

    def close(self) -> None:
        """Leave the team."""
        self._launcher.shutdown(wait=False, cancel_futures=True)
        self._bus.close()
        if self.talk is not None:
            self.talk.close()

    def _answer_faults(self) -> None:
        """Tell the pages which faults the launcher has caused."""
        for entry in [entry for entry in self._causing if entry[1].done()]:
            self._causing.remove(entry)
            number, cause, reply = entry
            try:
                reply(AnswerFrame(id=number, accepted=True, text=cause.result()))
            except ScenarioFault as problem:
                reply(AnswerFrame(id=number, accepted=False, text=str(problem)))


def join_run(folder: RunFolder, operator: Operator, *, leads: bool) -> LiveTeam:
    """Join the team of a run on this machine.

    Args:
        folder: the folder of the run.
        operator: the operator under whose name to send, in a team that has credentials.
        leads: whether the run's launcher is here, which can cause faults.

    Raises:
        ScenarioFault: the folder is not that of a run.
        KeyFault: the operator's keys are missing or void.
    """
    mission = folder.read_mission()
    clock = MissionClock(folder.path, mission.epoch_unix_s, mission.real_time_factor)
    cause = partial(give_order, folder, mission) if leads else None
    identity = operator.identity(mission, clock.unix_s)
    return LiveTeam(
        mission, clock.now_s, identity, cause, folder.path / mission.map_path, clock, lambda: folder.is_over
    )


def join_from_elsewhere(file: Path, operator: Operator) -> LiveTeam:
    """Join a team, given a copy of its ``mission.json``. A copy of its map beside that file adds the original plan.

    Args:
        file: the copy of ``mission.json``.
        operator: the operator under whose name to send, in a team that has credentials.

    Raises:
        ScenarioFault: the file is not a mission.
        KeyFault: the operator's keys are missing or void.
    """
    try:
        mission = read_mission(file)
    except (OSError, msgspec.DecodeError) as problem:
        raise ScenarioFault(f"{file} is not a mission file of this version: {problem}") from problem
    identity = operator.identity(mission, time.time)
    map_file = file.parent / mission.map_path
    factor = mission.real_time_factor
    return LiveTeam(mission, lambda: factor * (time.time() - mission.epoch_unix_s), identity, None, map_file)


def as_fault_order(fault: WantedFault) -> FaultOrder:
    """Convert a page's request for a fault into an order for the launcher."""
    who = (fault.who,) if isinstance(fault.who, str) else fault.who or ()
    return FaultOrder(action=fault.action, who=who, for_s=fault.for_s)
