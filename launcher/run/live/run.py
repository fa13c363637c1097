"""A live run: check the scenario, start the team, watch it, and stop it.

During the run, faults can kill peers, pause peers and cut links. They come from the scenario's timetable, from keys on
the terminal, and from ``sightline fault``.
"""

from __future__ import annotations

import asyncio
import contextlib
import signal
import threading
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from msgspec import structs
from rich.console import Console

from agents.core.plug_ins import LOADED
from agents.core.records import Mishap
from agents.mission import Mission
from agents.peer.mission_clock import MissionClock
from agents.peer.runtime import import_all
from agents.peer.team_identity import identity_of
from agents.simulated.bodies.body_places import BODIES, BodyPlaces
from launcher.describe.scenario_file.drivers import check_real_time
from launcher.describe.scenario_file.fault_timetable import FaultyTimetable, describe, read_timetable
from launcher.describe.scenario_file.fleet_reach import warn_of_doors
from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.preparation import Preparation, kernel_parts, prepare
from launcher.describe.scenario_file.run_folder import RUNS, RunFolder
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.kernels import load
from launcher.run.hosts.kit.processor import measure_speed, usable_cores
from launcher.run.hosts.meeting import Meeting
from launcher.run.hosts.places import elsewhere
from launcher.run.live.admission import check_network_table, on_network
from launcher.run.live.all_peers import AllPeers
from launcher.run.live.chaos import Chaos, LiveFault, check_live
from launcher.run.live.chaos_control import KEYS, listening, obey, order_of_key
from launcher.run.live.clean_server import CleanServer, Team
from launcher.run.live.clock_process import ClockProcess
from launcher.run.live.disk_room import RoomWatch, check_room
from launcher.run.live.fault_order import FaultOrder, FaultReply
from launcher.run.live.fork_server import ForkServer
from launcher.run.live.gathering import begin, dismiss, gather
from launcher.run.live.guest_watch import GuestWatch
from launcher.run.live.journal import OBSERVER, Journal
from launcher.run.live.keyboard import Keyboard
from launcher.run.live.lasting_objects import lasting_objects
from launcher.run.live.observer import HEARD_KINDS, Status, TeamView
from launcher.run.live.puppeteer import Puppeteer
from launcher.run.live.radio_process import RADIO_LOG, RadioProcess
from launcher.run.live.real_time_factor import choose_factor, simulator_domain, unfollowed_simulator
from launcher.run.live.replacement import Replacements
from launcher.run.live.status import shown
from launcher.run.live.supervisor import PeerProcesses, Supervisor
from launcher.run.live.true_roles import TrueRoles
from launcher.run.live.watching import watch_team
from launcher.signals import ending_signals, on_ending
from launcher.terminal import busy, tell, tell_event, tell_wrapped, warn
from launcher.wording import counted
from planning.environment.named_rooms import Room
from protocol.buses.bus import Bus, Refused
from protocol.buses.inbox import Inbox
from protocol.buses.link_faults import LINKS, LinkTable

LOOK_S = 0.2
"""Time between two passes in which the launcher processes the messages that it has received."""


@dataclass
class RunOutcome:
    """The result of a run."""

    folder: RunFolder
    lock: contextlib.AbstractContextManager[object]
    """Keeps ``sightline review`` from concluding the run. Leave this context when the run is concluded."""
    interrupted: bool = False
    failure: str = ""
    """The reason why the run had to end early; empty if it did not."""


def run(
    file: Path,
    read: tuple[Scenario, Ground],
    name: str | None,
    duration_s: float | None,
    console: Console,
    timetable: Path | None,
    beside: Callable[[RunFolder], contextlib.AbstractContextManager[None]] = lambda _: contextlib.nullcontext(),
    scenario_text: str | None = None,
    real_time_factor: float | None = None,
) -> RunOutcome:
    """Run a scenario with real processes. It ends after its duration, on Ctrl-C, or when no person is left to follow.

    The handlers of :func:`~launcher.signals.ending_signals` are replaced. They do nothing once the run has ended. The
    run's folder stays locked until the caller leaves the outcome's ``lock``.

    Args:
        file: the scenario file.
        read: the parsed scenario, and its map.
        name: the name of the run; None: the team's name and the time.
        duration_s: replaces the scenario's duration, unless it is None.
        console: the terminal to print on.
        timetable: file of further faults, or None.
        beside: returns a context that stays open while the team's processes run.
        scenario_text: the scenario that the run's folder keeps, if ``file`` is a bare map.
        real_time_factor: seconds of mission time in a real second; None: as many as this host can sustain.

    Raises:
        ScenarioFault: the scenario or the timetable cannot be run. Nothing has been started then.
        FaultyTimetable: the timetable does not fit.
    """
    check_real_time(read[0], f"{file}: ")
    check_network_table(file, read[0])
    with busy("Checking ..."), lasting_objects():
        preparation = prepare(file, lambda text: tell_wrapped(text, console), read, asks_policy=False)
        import_all()  # before mission time begins
        parts = kernel_parts(preparation.mission, preparation.environment)
        load(() if LOADED else parts)
    for warning in (*preparation.warnings, *warn_of_doors(preparation)):
        warn(warning, console)

    mission = on_network(file, preparation)
    network = preparation.scenario.network
    here = [entry.name for entry in mission.processes if entry.name not in elsewhere(mission)]
    cores = usable_cores()
    has_storeys = preparation.environment.building is not None
    factor = choose_factor(mission, cores * measure_speed(), real_time_factor, has_storeys=has_storeys)
    mission = structs.replace(mission, duration_s=duration_s or mission.duration_s, real_time_factor=factor)
    if factor < 1.0 and real_time_factor is None:
        plural = "s" if cores != 1 else ""
        text = f"{counted(len(here), 'peer')} share {cores:g} core{plural}, so mission time passes"
        tell(f"{text} at {100.0 * factor:.0f} % of real time.", console)
        tell("For real time, add --real-time-factor 1.", console)
    if (domain := simulator_domain(mission)) is not None:
        tell("Mission time follows the simulator's /clock.", console)
    elif unfollowed := unfollowed_simulator(mission):
        warn(unfollowed, console)

    faults = _faults(file, preparation, timetable)
    for fault in faults:
        if mission.duration_s is not None and fault.at_s >= mission.duration_s:
            text = f"the run is over at {mission.duration_s:g} s, before {describe(fault)} at {fault.at_s:g} s"
            warn(text, console)
    if scarce := check_room(RUNS if RUNS.is_dir() else Path(), len(here), mission.duration_s):
        warn(scarce, console)

    # Between hosts the radios are real, and [radio] only describes the radios to the planner.
    is_modelled = mission.radio.model != "ideal" and not network.hosts
    forks: ForkServer | None = None
    if LOADED:
        tell("Loading your code in each peer ...", console)
        forks = CleanServer(Team.of(preparation.casting, parts), len(here) + is_modelled)
    folder = RunFolder.create(name, mission.team)
    meeting = None
    if network.hosts:  # this process has threads from now on, so a server forks this host's peers
        forks = forks or ForkServer(preparation.casting)
        meeting = _gather(mission, preparation, folder, console, forks)

    mission = structs.replace(mission, epoch_unix_s=time.time())
    casting = preparation.casting
    simulator = None
    if domain is not None:  # before others can find the run
        simulator = ClockProcess(domain, folder.path, Puppeteer(mission, casting.truth, folder.path))
    folder.write(file, mission, preparation.environment, casting.true_floor, casting.scenery, scenario_text)

    outcome = RunOutcome(folder, folder.lock() or contextlib.nullcontext())
    names = [entry.name for entry in mission.roster]
    bodies = BodyPlaces(folder.path / BODIES, mission.bodies, create=True)
    links = LinkTable(folder.path / LINKS, names, create=True)
    view = TeamView(mission, building=preparation.environment.building)
    clock = MissionClock(folder.path, mission.epoch_unix_s, mission.real_time_factor)
    journal = Journal(mission, folder.path, console, clock.now_s)
    supervisor = Supervisor(
        mission,
        folder.path,
        preparation.casting,
        announce=journal.tell,
        crashed=journal.crashed,
        find=bodies.get,
        revived=journal.revived,
        first=dict.fromkeys(here, 0),
        forks=forks,
        sleep=clock.sleep,
        blame=journal.blame,
    )

    if meeting is not None:
        meeting.take_parcels(folder.path)
        begin(meeting, mission, folder.path.name, clock, links, bodies)
    stop = threading.Event()
    radio = RadioProcess(casting.truth, mission, folder.path, forks) if is_modelled else None
    _launch(supervisor, stop)
    plural = "es" if len(here) != 1 else ""
    tell(f"Started {len(here)} process{plural} ({_list_team(mission)}); Ctrl-C stops them.", console)
    tell(f"Folder     {folder.path}", console)

    peers = supervisor if meeting is None else AllPeers(supervisor, meeting)
    replacements = Replacements(mission, preparation.open_ground, peers, bodies.get)
    roles = TrueRoles(mission, casting)
    running = RunningTeam(
        mission=mission,
        clock=clock,
        view=view,
        supervisor=supervisor,
        links=links,
        bodies=bodies,
        journal=journal,
        replacements=replacements,
        roles=roles,
        peers=peers,
        meeting=meeting,
        simulator=simulator,
    )
    try:
        with beside(folder):
            asyncio.run(_accompany(running, faults, outcome, stop, console, preparation.environment.rooms))
    finally:
        if simulator is not None:
            simulator.stop()
            tell(f"{clock.now_s():.1f} s of the simulator's time passed in {clock.real_s():.1f} s.", console)
        if radio is not None and not radio.stop():
            warn(f"the simulated radio stopped, so no link changed: see {folder.path / RADIO_LOG}.", console)
        journal.close()
    return outcome


@dataclass(frozen=True)
class RunningTeam:
    """A running team with everything that the launcher has for it."""

    mission: Mission
    clock: MissionClock
    view: TeamView
    supervisor: Supervisor
    links: LinkTable
    bodies: BodyPlaces
    journal: Journal
    replacements: Replacements
    roles: TrueRoles
    peers: PeerProcesses
    """Controls the processes on all hosts."""
    meeting: Meeting | None
    """The server for the other hosts, if there are any."""
    simulator: ClockProcess | None
    """Writes mission time, if the team follows a simulator."""


def _list_team(mission: Mission) -> str:
    """The members of a team by their kind: "base station, person, 2 robots, 1 router"."""
    persons = len(mission.person_traits)
    followed = mission.naming.noun if persons == 1 else counted(persons, mission.naming.noun)
    counts = {"robot": len(mission.robots), "router": len(mission.router_traits)}
    return ", ".join(("base station", followed, *(counted(count, what) for what, count in counts.items() if count)))


def _faults(file: Path, preparation: Preparation, timetable: Path | None) -> tuple[LiveFault, ...]:
    """Read the faults of the scenario and of a file."""
    names = [entry.name for entry in preparation.mission.processes]
    faults: tuple[LiveFault, ...] = ()
    place = file
    try:
        faults = check_live(preparation.scenario.faults)
        if timetable is not None:
            place = timetable
            faults += check_live(read_timetable(timetable, names, preparation.mission.person_traits).faults)
    except FaultyTimetable as problem:  # names its file already
        raise ScenarioFault(str(problem)) from problem
    except ScenarioFault as problem:
        raise ScenarioFault(f"{place}: {problem}") from problem
    return faults


def _launch(supervisor: Supervisor, stop: threading.Event) -> None:
    """Start the processes. A signal to stop is only noted, so that all started processes get an orderly stop.

    Signals are blocked during the start. Otherwise a fork would inherit the launcher's handlers, and would lose a
    signal that arrives before the fork has installed its own handlers.
    """
    on_ending(lambda *_: stop.set())
    signal.pthread_sigmask(signal.SIG_BLOCK, ending_signals())
    try:
        supervisor.launch()
    finally:
        signal.pthread_sigmask(signal.SIG_UNBLOCK, ending_signals())


def _gather(
    mission: Mission, preparation: Preparation, folder: RunFolder, console: Console, forks: ForkServer
) -> Meeting:
    """Wait for the other hosts. If that fails, end the fork server, and remove the run's folder."""
    on_ending(signal.default_int_handler)  # raises KeyboardInterrupt
    try:
        return gather(mission, preparation.environment, console)
    except BaseException:
        forks.close()
        folder.path.rmdir()
        raise


async def _accompany(
    team: RunningTeam,
    faults: Sequence[LiveFault],
    outcome: RunOutcome,
    stop: threading.Event,
    console: Console,
    rooms: Sequence[Room],
) -> None:
    """Watch the team until its end or a signal, then stop it."""
    loop = asyncio.get_running_loop()
    mission = team.mission
    view = team.view
    supervisor = team.supervisor
    mission_time = team.clock.now_s
    inbox: Inbox[None] = Inbox()
    bus: Bus | None = None
    is_deployed = False

    def leader() -> str | None:
        return view.leader(mission_time())

    chaos = Chaos(
        mission,
        processes=team.peers,
        links=team.links,
        bodies=team.bodies,
        leader=leader,
        roles=team.roles,
        now=mission_time,
        note=team.journal.note,
        sleep=team.clock.sleep,
    )
    room = RoomWatch(outcome.folder.path, lambda text: warn(text, console))
    guests = None
    if team.meeting is not None:
        guests = GuestWatch(
            mission, team.meeting, team.bodies, lambda text: tell_event(mission_time(), "Host", text, console)
        )

    try:
        supervisor.watch()
        identity = identity_of(mission, OBSERVER, team.clock.unix_s)
        bus = watch_team(mission, OBSERVER, inbox.put, HEARD_KINDS, identity)
        chaos.play(faults)
        async with contextlib.AsyncExitStack() as stack:
            obey_keys = await _take_orders(stack, chaos, team, outcome.folder.path, console)
            show = stack.enter_context(shown(mission, console, rooms))
            while not stop.is_set():
                now_s = mission_time()
                for event in inbox.wait(0.0):
                    if isinstance(event, Refused):
                        warn(f"refused a message under {event.key}: {event.why}", console)
                    elif event is not None:
                        view.handle(event, now_s)

                status = view.status(now_s)
                show(status, now_s)
                if not is_deployed and (is_deployed := _do_all_obey(status, mission)):
                    tell_event(now_s, "Robots", "all follow the leader's orders", console)

                obey_keys()
                room.look()
                _note_step(team)
                if guests is not None:
                    guests.look()
                outcome.failure = _watch_simulator(team, console) or _irreplaceable_loss(team.peers, mission)
                if outcome.failure:
                    team.journal.note(Mishap(kind="abort", who=(), text=outcome.failure))
                if outcome.failure or (mission.duration_s is not None and now_s >= mission.duration_s):
                    break
                await asyncio.sleep(LOOK_S)
    finally:
        outcome.folder.mark_over()
        outcome.interrupted = stop.is_set()
        chaos.close()
        tell("Stopping ...", console)

        # Closing the bus takes a while; the processes stop meanwhile.
        closing = loop.run_in_executor(None, bus.close) if bus is not None else None
        dismissing = loop.run_in_executor(None, dismiss, team.meeting, outcome.folder.path)
        await supervisor.stop()
        if closing is not None:
            await closing
        if text := await dismissing:
            warn(text, console)


async def _take_orders(
    stack: contextlib.AsyncExitStack, chaos: Chaos, team: RunningTeam, folder: Path, console: Console
) -> Callable[[], None]:
    """Obey ``sightline fault`` until the stack is closed. Return a function that obeys the keys pressed meanwhile."""
    keyboard = stack.enter_context(Keyboard())
    robots = [entry.name for entry in team.mission.robots]

    def carry_out(order: FaultOrder) -> FaultReply:
        return obey(order, chaos, team.replacements, team.mission)

    def obey_keys() -> None:
        for key in keyboard.read() if console.is_terminal else "":
            order = order_of_key(key, robots)
            if order is not None and not (answer := carry_out(order)).done:
                tell_wrapped(answer.text[:1].upper() + answer.text[1:], console)

    try:
        await stack.enter_async_context(listening(folder, carry_out))
    except OSError as problem:
        warn(f"`sightline fault` will not reach this run: {problem.strerror}", console)
    if console.is_terminal and keyboard.is_present:
        for line in KEYS:
            tell(line, console)
    return obey_keys


def _do_all_obey(status: Status, mission: Mission) -> bool:
    """Whether the team has robots, and all of them follow a deployment."""
    robots = {entry.name for entry in mission.robots}
    return bool(robots) and all(peer.obeying for peer in status.peers if peer.name in robots)


def _note_step(team: RunningTeam) -> None:
    """Record that the wall clock was set. The run is not affected, but the record explains timestamps elsewhere."""
    step_s = team.clock.find_step_s()
    if step_s:
        direction = "forward" if step_s > 0.0 else "back"
        text = f"the wall clock was set {abs(step_s):.1f} s {direction}; mission time is not affected"
        team.journal.note(Mishap(kind="clock", who=(), text=text))


def _watch_simulator(team: RunningTeam, console: Console) -> str:
    """Print the news of the simulator's clock. Return the reason why the team can no longer follow it, if any."""
    if team.simulator is None:
        return ""
    for text in team.simulator.news():
        tell_event(team.clock.now_s(), "Clock", text, console)
    return team.simulator.failure


def _irreplaceable_loss(peers: PeerProcesses, mission: Mission) -> str:
    """Return the reason to end the run if no person will come back; otherwise empty. Other peers are dispensable."""
    fates = {name: peers.gone(name) if traits.simulated else "" for name, traits in mission.person_traits.items()}
    if not all(fates.values()):
        return ""
    why = " and ".join(f"{name} {fate}" for name, fate in fates.items())
    return f"the run ended because {why}, so there is no {mission.naming.noun} to follow"
