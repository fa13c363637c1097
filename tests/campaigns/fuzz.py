"""Campaign: peers with real minds that are told anything: noise, confused types, mutants, replays, nonsense.

    make fuzz
    python -m tests.campaigns.fuzz --inputs 1000000 --seed 0

Every peer lives for some thousand inputs in virtual time; then it must still say that it lives, must not have failed on
anything, must have counted what it did not hear, and must not have grown or logged without bound. The campaign ends
with status 1 and prints seed, input and traceback if one of that does not hold.

Half of the peers belong to a team whose agent announces, the others to one whose agent is only ranged and whose trees
are auctioned. Together they hear every kind of message except those for operators.
"""

from __future__ import annotations

import argparse
import resource
import sys
import time
import traceback
from collections import Counter, deque
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Final, Literal

import msgspec
from msgspec import structs

from agents.core.plug_ins import SensorChoice
from agents.core.records import AnyRecord, LogLine, TermChange
from agents.core.role import Compute, Effect, Event, Heard, JobDone, Persist, Written
from agents.mission import Mission, RangingModel
from agents.peer.composition import Casting
from agents.peer.shell import MAXIMUM_OPERATORS, PeerShell
from planning.environment import Environment
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack
from planning.radio.radio_model import RadioModel
from protocol.buses.bus import BusEvent, Received
from protocol.keys import Address
from protocol.messages import Point, TreeMethod, addressee_of, decode, kind_of
from tests.campaigns.arbitrary_messages import Mischief
from tests.missions import make_mission

NAMES: Final = ("base", "agent", "robot1", "robot2")
CARD: Final = "wifi"
"""The sensor whose addresses the peers of one team exchange."""
LIFE: Final = 4000
"""Inputs that one peer gets."""
STEP_S: Final = 0.01
"""Mission time between two inputs."""
JOBS_EVERY: Final = 100
"""After this many inputs one of the jobs that wait is done, whichever it is."""
MOST_JOBS: Final = 8
"""If more wait, the oldest never end, as if the machine were busy."""
MOST_LINES: Final = 1500
"""Log lines of a life; noise of one kind is logged once, but a peer may well say whom it obeys, again and again."""

ROOMS = Environment([(0, 0), (8, 0), (8, 3), (9, 3), (9, 0), (17, 0), (17, 6), (0, 6)], name="two rooms")


def make_team(*, announces: bool = True, topology: TreeMethod = "optimum") -> Mission:
    """A small team in two rooms."""
    made = make_mission((1.0, 1.0), (3.0, 3.0), [(2.0, 1.0), (1.0, 2.0)], announces=announces, topology=topology)
    return structs.replace(made, nodes=1)


class Witnessed(PeerShell):
    """A shell that keeps the traceback of what its role failed on."""

    traceback = ""

    def _complain(self, level: Literal["warning", "error"], what: tuple[str, str], text: str) -> None:
        if level == "error" and not self.traceback:
            self.traceback = traceback.format_exc()
        super()._complain(level, what, text)


class Life:
    """One peer with its mind, from its birth on; what it publishes goes to whoever makes mischief of it."""

    def __init__(self, casting: Casting, name: str, seed: int = 0) -> None:
        self.name = name
        self.now_s = 0.0
        self.lines = self.published = self.given = 0
        self.led = False
        """Whether it was ever elected."""
        self.heard: Counter[str] = Counter()
        """Kinds of messages that its mind was given, and how many."""
        self.done: Counter[str] = Counter()
        """Names of jobs that were done beside it, and how many."""
        self._jobs: deque[Compute] = deque(maxlen=MOST_JOBS)
        self._promises: list[Persist] = []
        equipment = casting.equipment(name, Path())  # the shell does not get the sensors, so none is opened
        if equipment.sensors is not None:
            equipment.sensors.address_book.note_own(CARD, (f"02:00:00:00:00:0{NAMES.index(name)}",))
        role, driver = casting.cast(name, equipment=equipment)
        self._role = role
        self.hears = role.hears
        self.mischief = Mischief(seed, "team", NAMES, name, role.hears)
        self.shell = Witnessed(
            self,
            driver,
            self,
            name=name,
            team="team",
            incarnation=0,
            peers=NAMES,
            now=lambda: self.now_s,
            wall_clock=lambda: self.now_s,
            record=self._record,
            execute=self._jobs.append,
            persist=self._promises.append,
        )
        self.shell.start()

    def start(self, now_s: float, position: Point) -> Iterable[Effect]:
        """Of the role."""
        return self._role.start(now_s, position)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Of the role: counts what is heard."""
        if isinstance(event, Heard):
            self.heard[kind_of(event.envelope.body)] += 1
        return self._role.handle(event, now_s)

    def publish(self, key: str, payload: bytes) -> None:
        """Of the bus: what the peer says is well-formed, whatever it was told."""
        envelope = decode(payload)
        assert key == Address("team", self.name, envelope.kind, to=addressee_of(envelope.body)).key
        self.published += 1
        self.mischief.overhear(envelope)

    def close(self) -> None:
        """Of the bus."""

    def give(self, event: BusEvent) -> None:
        """Let something happen to the peer, and a little time pass."""
        self.given += 1
        self.shell.take(event)
        while self._promises:
            self.shell.written(Written(self._promises.pop(0).token, "disk full" if self.given % 97 == 0 else ""))
        if self.given % JOBS_EVERY == 0 and self._jobs:
            job = self.mischief.chance.choice(self._jobs)
            self._jobs.remove(job)
            self.done[job.job] += 1
            try:
                result = job.function(*job.arguments)
                failure = ""
            except Exception as problem:
                result, failure = None, f"{type(problem).__name__}: {problem}"
                self.shell.traceback = self.shell.traceback or traceback.format_exc()
            self.shell.finish(JobDone(job.job, result, 0.1, failure))
        self.now_s += STEP_S
        if self.now_s >= self.shell.wake_at_s:
            self.shell.wake()

    def complaint(self) -> str:
        """What is wrong with the peer by now; empty if all is well."""
        if self.shell.traceback:
            return f"failed:\n{self.shell.traceback}"
        published = self.published
        for _ in range(round(2.0 / STEP_S)):
            self.give(Received("team/v1/nobody/heartbeat", b""))
        if self.published == published:
            return "says nothing any more"
        if self.lines > MOST_LINES:
            return f"logged {self.lines} lines"
        if len(self.shell.refused) > 6 or len(self.shell._operators) > MAXIMUM_OPERATORS:
            return "remembers without bound"
        return ""

    def _record(self, _: float, record: AnyRecord) -> None:
        self.lines += isinstance(record, LogLine)
        self.led |= isinstance(record, TermChange) and record.leads is not None


def make_castings() -> tuple[Casting, ...]:
    """Who makes the peers of all kinds of teams; the planners are compiled once.

    One agent announces its way, and its robots steer themselves. The second is measured, its trees are auctioned, and
    its robots drive in stages. The third team is the first with links by radio, on hosts with Wi-Fi cards. In the
    fourth, the person's tag measures the ranges. The fifth is the fourth in a building, with links by radio and steps.
    """
    steering = msgspec.structs.replace(make_team(), motion="steering")
    cards = {name: {CARD: SensorChoice(driver=CARD)} for name in NAMES}
    radio = RadioModel(model="path-loss", links="radio")
    by_radio = msgspec.structs.replace(steering, radio=radio, sensors=cards, meeting="tcp/127.0.0.1:17451")
    at_tag = RangingModel(tag="body", at_tag=True, radios_at_once=2)
    tagged = msgspec.structs.replace(steering, announces=False, ranging=at_tag)
    missions = steering, make_team(announces=False, topology="auction"), by_radio, tagged
    storeys = DrawnStorey("ground", 0.0, ROOMS), DrawnStorey("first", 3.5, ROOMS)
    building = stack(
        DrawnBuilding("house", storeys, (DrawnStairs(ends=((16.0, 1.5, "ground"), (16.0, 4.5, "first"))),))
    )
    climbing = msgspec.structs.replace(tagged, radio=radio, climb_m_s=0.5, barometer=True, steps=True)
    castings = (*(Casting(mission, ROOMS) for mission in missions), Casting(climbing, building))
    for casting in castings:
        casting.team_planner()
    return castings


def fuzz(
    inputs: int,
    first_seed: int,
    castings: Sequence[Casting],
    names: Iterable[str] = NAMES[:3],
    life: int = LIFE,
    heard: Counter[str] | None = None,
) -> list[str]:
    """Give the given number of inputs to one peer after the other, of one team and the other; what went wrong.

    Args:
        inputs: in all.
        first_seed: of the first peer; the next has the next.
        castings: make the peers.
        names: of the peers, in turn.
        life: inputs to each.
        heard: is told which kinds of messages minds were given.
    """
    complaints: list[str] = []
    refused: Counter[str] = Counter()
    heard = Counter() if heard is None else heard
    done: Counter[str] = Counter()
    given = 0
    led = 0
    seed = first_seed
    shown = time.monotonic()
    order = tuple((casting, name) for casting in castings for name in names)
    while given < inputs:
        casting, name = order[seed % len(order)]
        peer = Life(casting, name, seed)
        for _ in range(min(life, inputs - given)):
            peer.give(peer.mischief.event())
            if peer.shell.traceback:
                break
        given += peer.given
        led += peer.led
        if complaint := peer.complaint():
            complaints.append(f"seed {seed}, {name}, input {peer.given}: {complaint}")
        refused += peer.shell.refused
        heard += peer.heard
        done += peer.done
        seed += 1
        if time.monotonic() - shown > 5.0:
            shown = time.monotonic()
            print(f"{given:,} of {inputs:,} inputs, {resident_mb():.0f} MB", file=sys.stderr, flush=True)
    reasons = ", ".join(f"{count:,} {reason}" for reason, count in refused.most_common())
    peers = f"{seed - first_seed} peers in turn, of which {led} were made to lead"
    print(f"{given:,} inputs to {peers}; refused: {reasons}; {len(complaints)} complaints")
    for what, counts in (("heard", heard), ("done", done)):
        print(f"{what}: " + ", ".join(f"{count:,} {name}" for name, count in counts.most_common()))
    return complaints


def resident_mb() -> float:
    """The most memory that this process has had, MB."""
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024.0


def main() -> int:
    """Give the inputs; 1 if anything went wrong."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--inputs", type=int, default=1_000_000)
    parser.add_argument("--seed", type=int, default=0, help="of the first peer")
    options = parser.parse_args()
    castings = make_castings()
    begun = time.perf_counter()
    # What is loaded and cached on first use is there after a tenth.
    fuzz(options.inputs // 10, options.seed + 1_000_000, castings)
    before_mb = resident_mb()
    complaints = fuzz(options.inputs, options.seed, castings)
    grown_mb = resident_mb() - before_mb
    if grown_mb > 50.0:
        complaints.append(f"{grown_mb:.0f} MB more after {options.inputs:,} inputs")
    for complaint in complaints[:20]:
        print(complaint)
    print(f"{time.perf_counter() - begun:.0f} s, {grown_mb:.0f} MB more than after the first tenth")
    return int(bool(complaints))


if __name__ == "__main__":
    sys.exit(main())
