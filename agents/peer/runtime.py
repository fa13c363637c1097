"""One peer as a process: ``python -m agents.peer.runtime MISSION.json NAME``. Started by the launcher's supervisor.

One thread runs the role (:mod:`agents.peer.peer_loop`), and another relays messages. The main thread runs computations
while these two threads are idle (:mod:`agents.peer.worker`). A further thread waits for SIGTERM or SIGINT
(:mod:`agents.peer.stop_signals`), so even a process that hangs ends within two seconds. If the launcher dies, the
kernel kills this process at once.

The module imports little before the peer is tied to its launcher (:func:`tie_to`). :func:`live` imports the rest. A
process that is forked from a launcher may have inherited those imports.
"""

from __future__ import annotations

import argparse
import ctypes
import gc
import os
import signal
import sys
import threading
import time
import traceback
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from importlib import import_module
from pathlib import Path
from queue import SimpleQueue
from typing import TYPE_CHECKING, Final

from agents.peer.stop_signals import Ending

if TYPE_CHECKING:
    from agents.core.role import Called, JobDone, Role, Written
    from agents.mission import Mission
    from agents.peer.composition import Casting, PeerBody
    from agents.peer.worker import Worker
    from agents.reporting.recording.recorder import Recorder
    from protocol.buses.bus import BusEvent

LINGER_S: Final = 0.15
"""Time for which a peer stays on the bus after its last work. Otherwise peers that end at the same time would report it
as lost."""

_PR_SET_PDEATHSIG = 1
_PR_SET_NAME = 15


WOULD_JOIN_WRONGLY: Final = 2
"""Exit status of a peer that must not take part; its log says why. Restarting it does not help."""


class AlreadyRun(Exception):
    """An earlier process had the same incarnation. The text says what to do."""


def tie_to(launcher: int) -> None:
    """Make the kernel kill this process when its launcher dies. If the launcher is dead already, exit now.

    The signal must be SIGKILL, because a paused process would never receive any other signal.
    """
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.prctl(_PR_SET_PDEATHSIG, signal.SIGKILL, 0, 0, 0) != 0:
        raise OSError(ctypes.get_errno(), "cannot tie this process to its launcher")
    if os.getppid() != launcher:
        os._exit(1)


def call_oneself(name: str) -> None:
    """Set the name that ``ps``, ``top`` and ``pgrep`` show. A forked process would show its launcher's name."""
    ctypes.CDLL(None).prctl(_PR_SET_NAME, name.encode(), 0, 0, 0)


def import_all(*, routers_only: bool = False) -> None:
    """Import everything that a peer needs, so that forked processes inherit it. The recorder takes half a second."""
    for module in (
        *(() if routers_only else ("agents.peer.composition", "agents.peer.sliced_role")),
        "agents.core.call_status",
        "agents.peer.equipment",
        "agents.peer.live_relay",
        "agents.peer.peer_loop",
        "agents.peer.real_router",
        "agents.reporting.recording.recorder",
        "agents.peer.shell",
        "agents.peer.user_data",
        "agents.peer.worker",
        "protocol.buses.inbox",
        "protocol.buses.zenoh_bus",
    ):
        import_module(module)


def live(
    mission: Mission,
    folder: Path,
    name: str,
    incarnation: int,
    ending: Ending,
    casting: Casting | None,
    serve: Callable[[Worker], None],
) -> None:
    """Run the peer until a signal ends it.

    Args:
        mission: the mission, whose roster holds ``name``.
        folder: folder of the run. It holds the map; the recording goes to its subfolder ``recordings/``.
        name: the peer's name.
        incarnation: number of earlier processes of this name.
        ending: tells when to end.
        casting: the team's factory, if one exists already. Otherwise the map is read from the folder.
        serve: makes the main thread run the peer's worker.
    """
    from agents.core.call_status import CALLS, post_calls
    from agents.core.composite_role import Mind
    from agents.core.role import Called
    from agents.peer.equipment import Equipment
    from agents.peer.live_relay import LiveRelay
    from agents.peer.load import LoadGauge
    from agents.peer.mission_clock import MissionClock
    from agents.peer.passing_on import heard_kinds
    from agents.peer.peer_loop import LaterRecords, PeerLoop
    from agents.peer.real_router import compose_router
    from agents.peer.right_of_way import RightOfWay
    from agents.peer.shell import PeerShell
    from agents.peer.team_identity import identity_of
    from agents.peer.user_data import carry_data
    from agents.peer.voter_file import VoterFile
    from agents.peer.worker import Worker
    from agents.simulated.bodies.battery import SimulatedBattery
    from agents.simulated.bodies.body_places import BODIES, BodyPlaces
    from agents.user_logs import recording_user_logs
    from protocol.buses.inbox import Inbox
    from protocol.buses.link_faults import LINKS, RADIO_LINKS, LinkFilter, LinkTable
    from protocol.buses.zenoh_bus import ZenohBus

    # Imported modules are never freed. Scanning them for garbage would stop everything for a fifth of a second, and
    # would copy the memory that forks share.
    gc.freeze()
    post_calls(folder / CALLS / name)

    clock = MissionClock(folder, mission.epoch_unix_s, mission.real_time_factor)
    now = clock.now_s
    identity = identity_of(mission, name, clock.unix_s)
    bodies = BodyPlaces(folder / BODIES, mission.bodies) if (folder / BODIES).exists() else None
    peers = [entry.name for entry in mission.roster]
    table = LinkTable(folder / LINKS, peers) if (folder / LINKS).exists() else None
    voter_file = VoterFile(folder, name)
    right_of_way = RightOfWay()
    load = LoadGauge()

    is_router = name in mission.router_traits
    role: Role
    driver: PeerBody
    devices = ExitStack()
    if is_router and mission.meeting:  # a router with a real radio needs neither a map nor the imports of a planner
        casting = None
        equipment = Equipment(mission, name, None, folder)
        role, driver = compose_router(mission, name, equipment.sensors, now())
    else:
        from agents.hardware.checked_driver import CheckedDriver
        from agents.peer.composition import Casting
        from agents.peer.sliced_role import SlicedMind

        casting = (Casting.load(mission, folder) if casting is None else casting.recast(mission)).staged(
            now,
            lambda body: None if bodies is None else bodies.locate(body, mission.carriers),
            has_radio=lambda peer: table is None or table.has_radio(peer),
            put_down_at=lambda router: None if bodies is None else bodies.get(router),
        )
        casting.simulator = clock.simulator
        votes = name in mission.voters.voters
        promise = voter_file.read(team=mission.team, incarnation=incarnation) if votes else None
        equipment = casting.equipment(name, folder)
        role, driver = casting.cast(
            name,
            incarnation=incarnation,
            promise=promise,
            instructed=voter_file.instructed,
            now_s=now(),
            witness=None if identity is None else identity.witness,
            equipment=equipment,
            load=load.share,
        )
        role = SlicedMind(role.parts, now) if isinstance(role, Mind) else role
        if isinstance(driver, CheckedDriver):
            devices.callback(driver.close)

    file = folder / "recordings" / f"{name}.{incarnation}.rrd"
    recorder = open_recorder(file, mission, name, incarnation, casting)
    devices.enter_context(recording_user_logs(recorder, now))

    records = LaterRecords(recorder, name)
    inbox: Inbox[JobDone | Written | Called] = Inbox()
    worker = Worker(right_of_way, inbox.put, now, records.record)
    serve(worker)
    voter_file.serve(inbox.put)
    ending.wakes(inbox)
    relaying: LiveRelay | None = None

    def arrive(event: BusEvent) -> None:
        (inbox.put if relaying is None else relaying.take)(event)

    links = None
    if table is not None:
        radio = LinkTable(folder / RADIO_LINKS, peers) if (folder / RADIO_LINKS).exists() else None
        is_remote = mission.entry(name).role in ("robot", "router")
        links = LinkFilter(table, name, arrive, mission.seed, is_remote=is_remote, radio=radio)
    bus = ZenohBus.open(
        mission.team,
        name,
        mission.entry(name).endpoint,
        () if mission.is_relayed else mission.endpoints,
        arrive if links is None else links.deliver,
        kinds=heard_kinds(mission, role.hears),
        identity=identity,
        polls=False,
    )
    if links is not None:
        bus.may_send = links.reaches_operators
    if mission.is_relayed:
        relaying = LiveRelay(
            mission,
            incarnation,
            bus,
            role,
            deliver=inbox.put,
            now=now,
            record=records.record,
            identity=identity,
            passes=(lambda _: True) if links is None else links.passes,
            wait_s=clock.wait_s,
            right_of_way=right_of_way,
        )

    # A router only relays users' data, and takes none from programs.
    data = (
        None
        if is_router
        else carry_data(
            mission,
            folder,
            role,
            bus,
            incarnation=incarnation,
            identity=identity,
            links=links,
            now=now,
            record=records.record,
            called=lambda person: inbox.put(Called(person)),
            relay=relaying,
        )
    )

    battery = SimulatedBattery.of(mission, name, None if bodies is None else bodies.charge(name))

    def poll() -> None:
        bus.poll()
        if links is not None:
            links.look(now())

    def wake() -> None:
        if bodies is not None:
            driver.pace = bodies.pace(name)
        shell.wake(scans=not getattr(role, "is_interrupted", False))
        if bodies is not None and name not in mission.carriers:  # the carrier sets a carried router's position
            bodies.put(name, driver.place)
            if battery is not None:
                bodies.set_charge(name, battery.charge)

    try:
        shell = PeerShell(
            role,
            driver,
            relaying or bus,
            name=name,
            team=mission.team,
            incarnation=incarnation,
            peers=peers,
            now=now,
            wall_clock=clock.unix_s,
            record=records.record,
            execute=worker.execute,
            persist=voter_file.write,
            truth=None if is_router else lambda: driver.place,
            drop=lambda node: None if bodies is None else bodies.put(node.name, node.position or driver.place),
            hears=lambda: None if relaying is None else relaying.neighbours,
            repeat=(relaying or bus).repeat,
            delivery=lambda: None if relaying is None else relaying.delivery,
            send_data=lambda channel, payload: None if data is None else data.put(channel, payload),
            battery=battery,
            building=None if casting is None else casting.environment.building,
            sensors=equipment.sensors,
        )
        shell.start()
        loop = PeerLoop(
            shell, relaying, inbox, records, now, wake, wait_s=clock.wait_s, right_of_way=right_of_way, load=load
        )
        while not ending.wished.is_set():
            loop.turn(poll, bus.poll_every_s, ending.wished.is_set)
        time.sleep(LINGER_S)
    finally:
        devices.close()
        equipment.close()
        if relaying is not None:
            relaying.close()
        bus.close()
        records.write()
        recorder.close()
        for (speaker, why), count in bus.refused.items():
            print(
                f"{now():8.3f} refused {count} messages in the name of {speaker or 'an unknown peer'}: {why}",
                file=sys.stderr,
            )
        if inbox.dropped:
            print(f"{now():8.3f} {inbox.dropped} messages were dropped unread", file=sys.stderr)


def _read_mission(file: Path, name: str, position: str | None) -> Mission:
    """Read the mission from a file. If ``position`` is given, it replaces the peer's start."""
    from msgspec import structs

    from agents.mission import read_mission

    mission = read_mission(file)
    if position is None:
        return mission
    x, y = map(float, position.split(","))
    moved = structs.replace(mission.entry(name), start=(x, y))
    return structs.replace(mission, roster=tuple(moved if entry.name == name else entry for entry in mission.roster))


def open_recorder(file: Path, mission: Mission, name: str, incarnation: int, casting: Casting | None) -> Recorder:
    """Open a peer's recorder. The base station's recorder also draws the map and sets the recording's layout.

    Drawing takes a third of a second. It runs in a separate thread, and only in the first process of the base station.
    On a full disk the peer works all the same, and its records wait until there is room.

    Raises:
        AlreadyRun: an earlier process of this incarnation has left a recording.
    """
    from agents.reporting.recording.recorder import RerunRecorder

    if file.exists():
        raise AlreadyRun(
            f"{file} exists: an earlier process of {name} had this incarnation, and peers would confuse the two; "
            f"start {name} with a greater --incarnation than all before"
        )

    recorder = RerunRecorder(file, team=mission.team, recording_id=mission.recording_id, peer=name, spooled=True)
    if casting is None:
        recorder.know(mission)
        return recorder
    recorder.know(mission, casting.environment)
    recorder.know_truth(mission, casting.true_floor, draws=name == mission.base_station.name and incarnation == 0)

    def draw() -> None:
        graph = casting.roadmap.graph
        recorder.log_map(casting.environment, graph.outlines, graph.positions)
        recorder.log_blueprint(mission)

    if mission.entry(name).role == "base_station" and incarnation == 0:
        threading.Thread(target=draw, name="drawing", daemon=True).start()
    return recorder


def main(arguments: Sequence[str] | None = None, casting: Casting | None = None) -> None:
    """Run one peer as this process. The function does not return.

    Args:
        arguments: the command line's arguments.
        casting: the team's factory, which a fork inherits from its launcher.
    """
    parser = argparse.ArgumentParser(prog="python -m agents.peer.runtime", description="One peer of a mission.")
    parser.add_argument("mission", type=Path, help="mission.json in the folder of a run")
    parser.add_argument("name", help="name of the peer, as on the roster")
    parser.add_argument("--incarnation", type=int, default=0, help="number of earlier processes of this name")
    parser.add_argument("--launcher", type=int, help="process id of the launcher, with which this peer exits")
    parser.add_argument("--position", metavar="X,Y", help="current position of the robot or person; default: its start")
    options = parser.parse_args(arguments)

    ending = Ending()
    if options.launcher is not None:
        tie_to(options.launcher)
    call_oneself(options.name)
    # The line is written in a single call, because the previous process may still write to the same log.
    with suppress(OSError):  # the disk may be full
        os.write(1, f"--- {options.name}, incarnation {options.incarnation}, process {os.getpid()}\n".encode())

    workers: SimpleQueue[Worker] = SimpleQueue()
    threading.Thread(target=_control, args=(options, ending, casting, workers.put), name="control").start()
    worker = workers.get()
    ending.claim_signals()  # the driver and the sensors are built, and their libraries may have taken the signals
    worker.serve()


def _control(
    options: argparse.Namespace, ending: Ending, casting: Casting | None, serve: Callable[[Worker], None]
) -> None:
    """Run the peer, and then end the process."""
    from protocol.credentials.holders import KeyFault
    from protocol.election.promises import VoterFileFault
    from protocol.election.roster import RosterFault

    status = 1
    try:
        mission = _read_mission(options.mission, options.name, options.position)
        live(mission, options.mission.parent, options.name, options.incarnation, ending, casting, serve)
        status = 0
    except (AlreadyRun, KeyFault, RosterFault, VoterFileFault) as fault:
        print(f"{options.name} cannot join the team: {fault}", file=sys.stderr)
        status = WOULD_JOIN_WRONGLY
    except Exception:
        traceback.print_exc()
    finally:
        with suppress(OSError):  # the disk may be full
            sys.stderr.flush()
        # Everything is closed. Do not wait for the worker or for zenoh's threads: they might never end.
        os._exit(status)


if __name__ == "__main__":
    main()
