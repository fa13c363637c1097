"""``sightline join``: runs some peers of a team on this host, for the main launcher on another host.

This launcher waits for the main launcher, and starts the peers when the run begins. It follows the main launcher's
clock and commands, and ends with the run. If the main host is out of reach, the peers go on, because the team does not
depend on a launcher. This launcher also forwards the requests of hosts that do not reach the main launcher directly.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
import secrets
import time
from collections.abc import Callable, Sequence
from functools import partial
from importlib.metadata import version
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeAlias

import msgspec
from rich.console import Console

from agents.core.plug_ins import LOADED, UnfitPlugIn
from agents.hardware.loading import NEEDED, POSE, RANGES, check
from agents.mission import Mission
from agents.peer.floor_files import load_floors
from agents.peer.mission_clock import since_start_s
from agents.peer.peer_sensors import sensor_team
from agents.peer.runtime import import_all
from agents.peer.sensor_loading import check_sensor
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.kernels import load, warm_up
from launcher.lasting_output import LastingOutput
from launcher.run.hosts.clock_match import ClockMatch
from launcher.run.hosts.host_folder import (
    check_keys,
    digest_mission,
    digest_router_folder,
    find_host_folder,
    read_host_folder,
)
from launcher.run.hosts.host_messages import (
    ANSWER_WITHIN_S,
    ASK_EVERY_S,
    CALM_S,
    GONE_AFTER_S,
    PARTING_S,
    HostReport,
    HostWord,
    PeerThere,
    meeting_key,
)
from launcher.run.hosts.kit.surveyor import Surveyor
from launcher.run.hosts.knocking import SILENT_S, distrust
from launcher.run.hosts.parcels import parcel_key, send
from launcher.run.hosts.places import address_of, are_routers, elsewhere
from launcher.run.hosts.sounding import Sounding
from launcher.run.hosts.uplink import Uplink
from launcher.run.live.clean_server import CleanServer, Team
from launcher.run.live.fork_server import ForkServer
from launcher.run.live.guest_team import GuestTeam
from launcher.signals import ending_signals
from launcher.terminal import busy, tell_wrapped
from protocol.buses.zenoh_settings import BusUnavailable

if TYPE_CHECKING:
    from agents.peer.composition import Casting

LATE_S = 10.0
"""If a host is not told that the run has ended, it stops this long after the run's planned end."""


Beside: TypeAlias = Callable[[RunFolder], contextlib.AbstractContextManager[None]]
"""Returns a context that is open from the start of a run's peers to their end."""


def join_team(
    folder: Path, names: Sequence[str], console: Console, beside: Beside = lambda _: contextlib.nullcontext()
) -> int:
    """Run these peers of a prepared folder until the run is over, or a signal comes. Return the exit status.

    The context ``beside`` is open while the peers run, if a person is among them.

    Raises:
        ScenarioFault: the folder, a name or a driver does not fit.
        BusUnavailable: a port is taken, or the address is not this machine's.
    """
    home = find_host_folder(folder, names[0])
    mission = read_host_folder(home)
    for name in names:
        if name not in elsewhere(mission):
            raise ScenarioFault(f"{name} is not a peer of another host: choose one of {', '.join(elsewhere(mission))}")
    check_keys(mission, names)

    with LastingOutput() as output:
        if are_routers(mission, names):
            _check_plug_ins(home, mission, names)
            casting = None
            team = None
        else:
            casting, team = _load_casting(home, mission, names, console)

        import_all(routers_only=casting is None)
        forks = CleanServer(team, len(names)) if LOADED else ForkServer(casting)  # before there are threads
        output.stop_waiting()
        try:
            return asyncio.run(_Guest(home, mission, casting, names, console, beside).take_part(forks))
        finally:
            forks.close()


def _check_plug_ins(home: Path, mission: Mission, names: Sequence[str]) -> None:
    """Raise ScenarioFault if a driver or a sensor of these peers cannot be used on this host."""
    for name in names:
        if (choice := mission.drivers.get(name)) is not None:
            is_read = name in mission.person_traits and mission.person_traits[name].is_robot
            try:
                check(choice, name, POSE if is_read else NEEDED if mission.entry(name).role == "robot" else RANGES)
            except UnfitPlugIn as problem:
                raise ScenarioFault(f"{home}: the driver of {name}, '{choice.driver}', {problem}") from problem
        for sensor, line in mission.sensors.get(name, {}).items():
            try:
                check_sensor(line, name, sensor_team(mission, sensor))
            except UnfitPlugIn as problem:
                raise ScenarioFault(f"{home}: the sensor {sensor} of {name} {problem}") from problem


def _load_casting(home: Path, mission: Mission, names: Sequence[str], console: Console) -> tuple[Casting, Team]:
    """Read the map, and load the kernels and planners that these peers need. A router's host skips this step."""
    from agents.peer.composition import Casting
    from launcher.describe.scenario_file.preparation import rehearse_planning
    from launcher.run.hosts.host_kernels import MAP_PARTS, compile_lacking, parts_of_host, use_kernels

    use_kernels(home)
    _check_plug_ins(home, mission, names)
    warm_up(lambda text: tell_wrapped(text, console), MAP_PARTS)
    parts = parts_of_host(mission, load_floors(home, mission)[0], names)
    compile_lacking(home, parts, lambda text: tell_wrapped(text, console))
    with busy("Preparing ..."):
        casting = Casting.load(mission, home)
        plans = parts != MAP_PARTS
        if plans:
            rehearse_planning(mission, casting)
        load(() if LOADED else parts)  # with a user's code, the fork server loads the kernels
    return casting, Team.of(casting, parts, plans=plans)


class _Guest:
    """The launcher of a joining host."""

    def __init__(
        self,
        home: Path,
        mission: Mission,
        casting: Casting | None,
        names: Sequence[str],
        console: Console,
        beside: Beside,
    ) -> None:
        self._home = home
        self._accompany = beside
        self._mission = mission
        self._casting = casting
        self._names = names
        self._console = console

        self._joined = secrets.token_hex(8)
        floor = None if casting is None else casting.environment
        self._digest = digest_router_folder(mission, home) if floor is None else digest_mission(mission, floor)
        self._clock = ClockMatch()
        self._team: GuestTeam | None = None
        self._sounding: Sounding | None = None
        self._surveyor = Surveyor(mission, floor, names)
        self._uplink: Uplink | None = None

        self._meeting = ""
        self._reports = 0
        self._answered_s = self._changed_s = -math.inf
        self._state: object = None
        """The state of this host's peers in the last report."""
        self._host = address_of(mission.meeting)[0]

        self._said = ""
        self._delivered = False
        self._beside = contextlib.ExitStack()
        """Holds the context ``beside`` while the peers run."""

    async def take_part(self, forks: ForkServer) -> int:
        """Wait for the run, take part in it, and return the exit status."""
        stop = asyncio.Event()
        loop = asyncio.get_running_loop()
        for number in ending_signals():
            loop.add_signal_handler(number, stop.set)
        stopping: asyncio.Future[Any] = asyncio.ensure_future(stop.wait())

        try:
            self._sounding = Sounding(self._mission, self._names)
            self._uplink = Uplink(self._mission, self._names)
            self._tell(f"Waiting for `sightline run` at {self._host}, with {' and '.join(self._names)}.")
            knocks_s = since_start_s() + SILENT_S
            while not stop.is_set():
                asked_s = since_start_s()
                asking = loop.run_in_executor(None, partial(self._ask, may_wait=True))
                await asyncio.wait([asking, stopping], return_when=asyncio.FIRST_COMPLETED)
                if stop.is_set():
                    break
                reply = await asking

                if self._sounding is not None:
                    self._sounding.rest(reply is None or reply.gauges)
                    self._gauge(self._sounding, reply, asked_s)
                if reply is not None and await self._obey(reply, forks):
                    return 0

                if reply is None and self._team is None and asked_s > knocks_s:
                    knocks_s = asked_s + SILENT_S
                    if why := await loop.run_in_executor(None, distrust, self._mission):
                        self._tell(f"{why}.")
                if reply is None and self._is_overdue():
                    self._tell("The run's duration is over, and its launcher is unreachable.")
                    return 0

                with contextlib.suppress(TimeoutError):
                    await asyncio.wait_for(stop.wait(), max(asked_s + ASK_EVERY_S - since_start_s(), 0.01))
            return 130
        finally:
            stopping.cancel()
            self._surveyor.work(False)
            if self._team is not None:
                self._tell("Stopping ...")
                await self._meanwhile(asyncio.ensure_future(self._team.stop()))
                await self._meanwhile(loop.run_in_executor(None, self._beside.close))
                self._tell(
                    f"The recordings of this host are in {self._team.folder}{await self._deliver(self._team.folder)}."
                )
                if self._delivered:
                    await self._stay_for_others(stop)
            for connection in (self._sounding, self._uplink):
                if connection is not None:
                    connection.close()

    def _gauge(self, sounding: Sounding, reply: HostWord | None, asked_s: float) -> None:
        """Measure the links and the kit while ``doctor`` asks for that. A single lost reply does not stop the work."""
        if reply is not None or asked_s > self._answered_s + GONE_AFTER_S:
            self._surveyor.work(reply is not None and reply.surveys)  # so the devices are free before a run begins
            try:
                sounding.gauge(reply is not None and reply.gauges)
            except BusUnavailable as problem:
                self._tell(f"The links cannot be measured, because the {problem}.")

    async def _deliver(self, folder: Path) -> str:
        """Send the recordings to the main host if it is in reach. Return a clause on the result, for the user."""
        assert self._uplink is not None
        reply = await self._ask_patiently()
        if reply is None or reply.begins is None:  # without begins, the main launcher serves another run
            return ""
        ask = partial(self._uplink.ask, parcel_key(self._mission.team, reply.meeting))
        sending = asyncio.get_running_loop().run_in_executor(None, send, ask, folder, self._names)
        await self._meanwhile(sending)
        self._delivered = sending.result()
        return f", and at {self._host}" if self._delivered else f"; it could not be sent to {self._host}"

    async def _stay_for_others(self, stop: asyncio.Event) -> None:
        """Report the delivery. After a run, keep relaying until the other hosts have sent their recordings."""
        while (reply := await self._ask_patiently()) is not None and reply.over and not stop.is_set():
            await asyncio.sleep(ASK_EVERY_S if reply.awaited else PARTING_S)
            if not reply.awaited:
                return

    async def _ask_patiently(self) -> HostWord | None:
        """Repeat the report until a reply comes, as the route may have changed. None: the main host is out of reach."""
        loop = asyncio.get_running_loop()
        while (reply := await loop.run_in_executor(None, self._ask)) is None:
            if since_start_s() > self._answered_s + 2 * GONE_AFTER_S:
                break
            await asyncio.sleep(ASK_EVERY_S)
        return reply

    async def _meanwhile(self, work: asyncio.Future[Any]) -> None:
        """Keep reporting until ``work`` is done, because a host that does not report counts as gone."""
        while not work.done():
            await asyncio.wait([work], timeout=ASK_EVERY_S)
            await asyncio.get_running_loop().run_in_executor(None, self._ask)
        await work

    async def _obey(self, reply: HostWord, forks: ForkServer) -> bool:
        """Act on a reply of the main launcher. Return whether the run is over."""
        if reply.refused:
            if self._team is not None:  # this is another run
                return True
            self._tell(f"{self._host} refuses: {reply.refused}.")
            return False

        if self._team is not None:
            if reply.over or reply.begins is None or reply.begins.run != self._team.run:
                return True
            self._team.follow(reply, self._clock)
        elif reply.begins is not None and not reply.over and self._clock.is_settled(since_start_s()):
            assert self._sounding is not None
            self._sounding.close()  # the peers need these ports
            self._sounding = None
            self._team = GuestTeam(
                mission=self._mission,
                begins=reply.begins,
                names=self._names,
                home=self._home,
                clock=self._clock,
                console=self._console,
                forks=forks,
                casting=self._casting,
            )
            self._team.launch()
            self._tell(f"The run has begun, with {' and '.join(self._names)} here, for {self._team.folder}.")
            if any(person.name in self._names for person in self._mission.persons):
                self._beside.enter_context(self._accompany(RunFolder(self._team.folder)))
        elif reply.missing:
            self._tell(f"{self._host} is reachable, and waits for {', '.join(reply.missing)}.")
        return False

    def _ask(self, *, may_wait: bool = False) -> HostWord | None:
        """Report to the main launcher, and return its reply; None if there is none. Also compare the clocks.

        With ``may_wait``, the main launcher may hold its reply back until there is news. This applies only if the state
        of this host's peers has not changed for a while.
        """
        assert self._uplink is not None
        route = self._uplink.find_route()
        team = self._team
        asked_s = since_start_s()
        self._reports += 1

        error_s = None
        if self._clock.is_settled(asked_s):
            error_s = self._clock.ahead_s(asked_s)[1] + (abs(team.behind_s) if team is not None else 0.0)

        peers = team.peers() if team is not None else tuple(PeerThere(name=name) for name in self._names)
        state = [(one.runs, one.gone, one.incarnation) for one in peers], None if team is None else team.done
        if state != self._state:
            self._state = state
            self._changed_s = asked_s
        is_calm = team is not None and asked_s - self._answered_s < ANSWER_WITHIN_S < asked_s - self._changed_s

        report = HostReport(
            waits_s=CALM_S if may_wait and is_calm else 0.0,
            links=None if self._sounding is None else self._sounding.links(),
            kit=self._surveyor.survey(),
            joined=self._joined,
            peers=peers,
            version=version("sightline"),
            mission=self._digest,
            unix_s=time.time(),
            clock_error_s=error_s,
            unheard=self._sounding.unheard() if self._sounding is not None else (),
            run=team.run if team is not None else "",
            delivered=self._delivered or team is None,
            done=team.done if team is not None else None,
            over=route,
            meeting=self._meeting,
            number=self._reports,
        )

        asked_s = since_start_s()
        question = msgspec.json.encode(report)
        answer = self._uplink.ask(meeting_key(self._mission.team), question, ANSWER_WITHIN_S + 1.5 * report.waits_s)
        if answer is None:
            return None

        self._answered_s = since_start_s()
        try:
            reply = msgspec.json.decode(answer, type=HostWord)
        except msgspec.DecodeError:
            return HostWord(heard_s=0.0, said_s=0.0, refused="install the same version of Sightline on all hosts")
        self._meeting = reply.meeting
        self._clock.learn(asked_s, reply.heard_s, reply.said_s, self._answered_s)
        return reply

    def _is_overdue(self) -> bool:
        return self._team is not None and self._team.is_overdue(LATE_S)

    def _tell(self, text: str) -> None:
        """Print a line, unless it repeats the last line."""
        if text != self._said:
            self._said = text
            tell_wrapped(text, self._console)
