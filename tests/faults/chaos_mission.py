"""Missions in which much goes wrong, drawn from a seed."""

from __future__ import annotations

from collections.abc import Sequence
from random import Random
from typing import Final, Literal

import msgspec

from agents.core.briefing import Tag
from agents.mission import Mission, RangingModel, RosterEntry, Scripted
from agents.simulated.scenery import Thing
from launcher.describe.scenario_file.fault_timetable import (
    LEADER,
    Clock,
    Corrupt,
    Cut,
    Delay,
    Disk,
    Duplicate,
    Fault,
    Kill,
    Loss,
    Partition,
    Pause,
    Slow,
    Stuck,
    Timetable,
)
from planning.radio.radio_model import RadioModel
from protocol.election.ballot import CLOCK_DRIFT
from tests.faults.light_team import DEPTH_M, RADIUS_M, WIDTH_M, lane
from tests.launcher.describe.scenario_file.written_timetable import write_timetable

QUIET_S: Final = 8.0
"""Time at the end of each mission in which nothing goes wrong any more."""

LONGEST_FAULT_S: Final = 6.0

SOON_S: Final = 3.0
"""Where radio ends at walls, robots go back after this time without a leader."""

WAY_BACK_S: Final = WIDTH_M / 1.2
"""Then they need no longer than this, however far they went."""

ALONE_S: Final = 30.0
"""There nothing goes wrong for this long at the end: who is cut off has the time to come back."""

RETREATS_AFTER_S: Final = (5.0, 10.0, 86400.0)
"""Times without a leader after which robots go back; the last of these is never."""

BLEEDINGS: Final = 0.2
"""Share of the missions in which so many voters die early that with one more there is no majority, and then one more
does for long: what is left of the team may go back."""

LEAST_BLEEDING_S: Final = 28.0
"""In shorter missions nobody would have the time to go back."""

BLACKOUTS: Final = 0.04
"""Share of the occasions on which all voters, or most of them, are killed at about the same time."""


SIZES: Final = (56, 22, 11, 6, 5)
"""How often teams have the least number of robots, one more, and so on: what breaks a rule breaks it in small teams
too, mostly, and of these many can be looked at."""

MORE_S: Final = 4.0
"""Mean time by which missions are longer than the shortest."""

PLANNING_PERIODS_S: Final = (0.5, 1.0, 2.0)

RANGING: Final = RangingModel(noise_m=RangingModel().bound_m)
"""Ranges are as wrong as they may be."""


class ChaosCase(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """A mission and what goes wrong in it; the same case has the same history, to the last bit."""

    seed: int
    """Of the mission, and of all that is left to chance in it."""
    robots: int
    duration_s: float
    ends_s: float | None = None
    """When it is broken off; the end if not given."""
    announces: bool = True
    """Whether the agent does."""
    retreat_after_s: float = 10.0
    """When robots that nobody leads go back."""
    planning_period_s: float = 1.0
    """How often the leader plans anew."""
    map: str = ""
    """A packaged map, with the full planner; none: the open room, with the light one."""
    inexact: bool = False
    """On such a map: whether robots have wheels, and know only about where they are."""
    walls: bool = False
    """Whether radio ends at walls. The open room then has some between its lanes."""
    steers: bool = False
    """On a map: whether the robots steer themselves; otherwise they drive in stages."""
    things: tuple[Thing, ...] = ()
    """On a map: what comes and goes there. Robots then have scanners."""
    scanners: bool = False
    """On a map: whether robots have scanners even without things."""
    bystanders: int = 0
    goal: tuple[float, float] | None = None
    """On a map: the person walks there and stands. The mission then ends once contact has returned."""
    tag: Tag | None = None
    """On a map: where the persons wear their tags, whose ranges are then as wrong as in a real building."""
    persons: int = 0
    """On a map: how many are drawn by :mod:`tests.faults.crew_team`; none: the next two do not count."""
    mixed: bool = False
    """Whether the robots differ."""
    batteries: bool = False
    profile: str = ""
    """Of the robots, if :mod:`tests.faults.profile_team` casts them on one of its floors."""
    faults: tuple[Fault, ...] = ()

    @property
    def has_scanners(self) -> bool:
        """Whether the robots do."""
        return self.scanners or bool(self.things)

    @property
    def timetable(self) -> Timetable:
        """What goes wrong."""
        return Timetable(faults=self.faults)

    def mission(self) -> Mission:
        """What all peers know, in the open room."""
        chance = Random(f"{self.seed}/mission")
        goals = tuple(
            (round(chance.uniform(2.0, WIDTH_M - 1.0), 2), DEPTH_M - 1.0) for _ in range(int(self.duration_s / 8.0) + 1)
        )
        return Mission(
            team="team",
            map_path="",
            roster=(
                RosterEntry(name="base", role="base_station", start=(1.0, DEPTH_M / 2 + 4.5)),
                RosterEntry(name="agent", role="tracked_agent", start=(3.0, DEPTH_M - 1.0)),
                *(
                    RosterEntry(name=name, role="robot", start=lane(n))
                    for n, name in enumerate(robot_names(self.robots))
                ),
            ),
            behaviour=Scripted(goals=goals, pause_s=1.0, start_after_s=2.0),
            robot_radius_m=RADIUS_M,
            agent_radius_m=RADIUS_M,
            robot_speed_m_s=1.2,
            agent_speed_m_s=0.8,
            control_hz=2.0,
            heartbeat_hz=1.0,
            planning_period_s=self.planning_period_s,
            decomposition="inflection",
            motion="stages",
            duration_s=self.duration_s,
            seed=self.seed,
            announces=self.announces,
            retreat_after_s=self.retreat_after_s,
            ranging=RANGING,
            epoch_unix_s=0.0,
            radio=RadioModel(model="sight" if self.walls else "ideal"),
            planning_delay_s=round(chance.choice((0.0, 0.02, 0.1, 0.3)), 3),
        )


def robot_names(count: int) -> tuple[str, ...]:
    """The names in a team of ``count`` robots."""
    return tuple(f"robot{number}" for number in range(1, count + 1))


def draw_case(
    seed: int, robots: tuple[int, int] = (3, 7), duration_s: tuple[int, int] = (30, 60), *, clocks: bool = True
) -> ChaosCase:
    """A mission with faults of all kinds, several of them at a time.

    Args:
        seed: of everything.
        robots: least and greatest number of them, at most five sizes; base station and agent come on top.
        duration_s: least and greatest, seconds.
        clocks: whether they may differ by more than those can that share an estimate.
    """
    chance = Random(f"{seed}/case")
    sizes = range(robots[0], robots[1] + 1)
    (count,) = chance.choices(sizes, SIZES[: len(sizes)])
    ends_s = float(min(duration_s[0] + int(chance.expovariate(1.0 / MORE_S)), duration_s[1]))
    retreat_after_s = chance.choice(RETREATS_AFTER_S)
    planning_period_s = chance.choice(PLANNING_PERIODS_S)
    voters = ("base", *robot_names(count))
    loses_disks = chance.random() < 0.15
    faults: list[Fault] = []
    if chance.random() < 0.5:
        faults += draw_clocks(chance, voters) if clocks else draw_close_clocks(chance, voters)
    bleeds = draw_bleeding(chance, voters, ends_s) if chance.random() < BLEEDINGS and ends_s >= LEAST_BLEEDING_S else []
    begins_s = 0.0
    while True:
        begins_s += chance.expovariate(1.0 / chance.choice((0.3, 2.5)))
        for_s = _round(min(chance.expovariate(0.5) + 0.05, LONGEST_FAULT_S, ends_s - QUIET_S - begins_s))
        if for_s < 0.05:
            break
        if chance.random() < BLACKOUTS:
            faults += draw_blackout(chance, voters, begins_s, for_s)
        else:
            faults.append(draw_fault(chance, voters, _round(begins_s), for_s, loses_disks=loses_disks))
    if chance.random() < 0.1:
        faults.append(Kill(at_s=_round(chance.uniform(3.0, ends_s - QUIET_S)), who=chance.choice(voters)))
    if bleeds:  # whoever else died or hung then would keep all others from going back
        faults = [fault for fault in faults if not isinstance(fault, Kill | Pause)]
    faults = sorted(faults + bleeds, key=lambda fault: fault.at_s)
    return ChaosCase(
        seed=seed,
        robots=count,
        duration_s=ends_s,
        retreat_after_s=retreat_after_s,
        planning_period_s=planning_period_s,
        faults=tuple(faults),
    )


def draw_ranged_case(seed: int, robots: tuple[int, int] = (3, 7), duration_s: tuple[int, int] = (30, 60)) -> ChaosCase:
    """The same with an agent that tells nobody where it is: ranges, and an estimate that all share."""
    return msgspec.structs.replace(draw_case(seed, robots, duration_s, clocks=False), announces=False)


def draw_walled_case(seed: int, robots: tuple[int, int] = (3, 7), duration_s: tuple[int, int] = (50, 70)) -> ChaosCase:
    """A mission with faults of all kinds in a room with walls, at which radio ends."""
    case = draw_case(seed, robots, duration_s)
    last_s = case.duration_s - ALONE_S
    faults = tuple(fault for fault in case.faults if fault.at_s + (fault.for_s or 0.0) <= last_s)
    return msgspec.structs.replace(case, walls=True, retreat_after_s=SOON_S, faults=faults)


def draw_cut_case(seed: int, robots: tuple[int, int] = (3, 5), duration_s: float = 30.0) -> ChaosCase:
    """A mission in which a minority with the base station, which mostly leads, is cut off from the others now and then.

    In every other one, messages are lost or late, too.

    Args:
        seed: of everything.
        robots: least and greatest number of them.
        duration_s: of the mission.
    """
    chance = Random(f"{seed}/cut")
    names = robot_names(chance.randint(*robots))
    faults: list[Fault] = []
    if chance.random() < 0.5:
        share = chance.choice((0.05, 0.2, 0.4))
        mean_s = chance.choice((0.01, 0.1, 0.3))
        faults.append(Loss(at_s=0.0, for_s=duration_s - QUIET_S, share=share, burst=chance.choice((1.0, 5.0))))
        faults.append(Delay(at_s=0.0, for_s=duration_s - QUIET_S, mean_s=mean_s))
    at_s = chance.uniform(3.0, 7.0)
    while at_s < duration_s - QUIET_S - LONGEST_FAULT_S:
        for_s = chance.uniform(1.5, LONGEST_FAULT_S)
        group = ("base", *chance.sample(names, chance.randint(1, max(1, len(names) // 2 - 1))))
        noticed_after_s = chance.choice((0.0, 0.5, 1.0, 3600.0))
        faults.append(Partition(at_s=_round(at_s), for_s=_round(for_s), group=group, noticed_after_s=noticed_after_s))
        at_s += for_s + chance.uniform(2.0, 4.0)
    return ChaosCase(
        seed=seed,
        robots=len(names),
        duration_s=duration_s,
        retreat_after_s=chance.choice(RETREATS_AFTER_S),
        planning_period_s=chance.choice(PLANNING_PERIODS_S),
        faults=tuple(faults),
    )


def hamper(case: ChaosCase) -> ChaosCase:
    """The same mission, in which bodies are stuck or slow now and then, too."""
    chance = Random(f"{case.seed}/bodies")
    faults = list(case.faults)
    for _ in range(chance.randint(1, 3)):
        who = chance.choice(robot_names(case.robots))
        at_s = _round(chance.uniform(2.0, case.duration_s - QUIET_S))
        for_s = None if chance.random() < 0.3 else _round(min(chance.uniform(1.0, 15.0), case.duration_s - at_s))
        if chance.random() < 0.5:
            faults.append(Stuck(at_s=at_s, for_s=for_s, who=who))
        else:
            faults.append(Slow(at_s=at_s, for_s=for_s, who=who, pace=chance.choice((0.05, 0.2, 0.5))))
    return msgspec.structs.replace(case, faults=tuple(sorted(faults, key=lambda fault: fault.at_s)))


def draw_clocks(chance: Random, voters: Sequence[str]) -> list[Fault]:
    """Clocks of other zeros, and of rates up to the limits that the election allows."""
    rates = (1.0 - CLOCK_DRIFT, 1.0, 1.0 + CLOCK_DRIFT)
    return [
        Clock(at_s=0.0, who=name, rate=chance.choice(rates), offset_s=_round(chance.uniform(-50.0, 50.0)))
        for name in voters
    ]


def draw_close_clocks(chance: Random, voters: Sequence[str]) -> list[Fault]:
    """Clocks as far apart as those may be that share an estimate."""
    bound_s = RANGING.clock_bound_s
    return [
        Clock(at_s=0.0, who=name, offset_s=_round(chance.choice((-0.5 * bound_s, 0.0, 0.5 * bound_s))))
        for name in voters
    ]


def draw_bleeding(chance: Random, voters: Sequence[str], ends_s: float) -> list[Fault]:
    """So many robots die early that with the next one, the base station, there is no majority for a while."""
    minority = (len(voters) - 1) // 2
    next_s = _round(chance.uniform(10.0, 14.0))
    dead = chance.sample(voters[1:], minority)
    return [
        *(Kill(at_s=_round(chance.uniform(2.0, 4.0)), who=name) for name in dead),
        Kill(at_s=next_s, for_s=_round(ends_s - QUIET_S - next_s - chance.uniform(0.0, 4.0)), who=voters[0]),
    ]


def draw_blackout(chance: Random, voters: Sequence[str], at_s: float, for_s: float) -> list[Fault]:
    """The power fails: what is not on disk is forgotten."""
    spared = chance.choice((0, 0, 1))
    return [
        Kill(at_s=_round(at_s + chance.uniform(0.0, 0.02)), for_s=_round(for_s * chance.uniform(0.5, 1.0)), who=name)
        for name in chance.sample(voters, len(voters) - spared)
    ]


def draw_fault(chance: Random, voters: Sequence[str], at_s: float, for_s: float, *, loses_disks: bool = False) -> Fault:
    """One fault of any kind."""
    who = LEADER if chance.random() < 0.4 else chance.choice((*voters, "agent"))
    some = tuple(chance.sample(voters, chance.randint(1, len(voters) - 1)))
    speakers = () if chance.random() < 0.3 else some
    hearers = () if chance.random() < 0.3 else tuple(chance.sample(voters, chance.randint(1, len(voters) - 1)))
    share = _round(chance.choice((0.1, 0.3, 0.6)))
    match chance.choices(_KINDS, _WEIGHTS)[0]:
        case "kill":
            disk: Literal["kept", "lost"] = "lost" if loses_disks and chance.random() < 0.5 else "kept"
            late_s = chance.choice((0.0, 0.0, 1.0, 3600.0))
            return Kill(at_s=at_s, for_s=for_s, who=who, disk=disk, noticed_after_s=late_s)
        case "pause":
            return Pause(at_s=at_s, for_s=for_s, who=who, speaking=chance.random() < 0.5)
        case "partition":
            return Partition(at_s=at_s, for_s=for_s, group=some, noticed_after_s=chance.choice((0.0, 1.0, 3600.0)))
        case "cut":
            return Cut(at_s=at_s, for_s=for_s, speakers=some, hearers=hearers)
        case "loss":
            burst = chance.choice((1.0, 1.0, 5.0, 20.0))
            return Loss(at_s=at_s, for_s=for_s, speakers=speakers, hearers=hearers, share=share, burst=burst)
        case "delay":
            tails: tuple[Literal["uniform", "exponential", "log-normal"], ...] = (
                "uniform",
                "exponential",
                "log-normal",
            )
            mean_s = chance.choice((0.01, 0.1, 0.5, 1.5))
            spikes, spike_s = chance.choice(((0.0, 0.0), (0.05, 1.0), (0.2, 3.0)))
            return Delay(
                at_s=at_s,
                for_s=for_s,
                speakers=speakers,
                hearers=hearers,
                mean_s=mean_s,
                tail=chance.choice(tails),
                spikes=spikes,
                spike_s=spike_s,
                overtaking=chance.random() < 0.5,
            )
        case "duplicate":
            return Duplicate(at_s=at_s, for_s=for_s, speakers=speakers, hearers=hearers, share=share)
        case "corrupt":
            return Corrupt(at_s=at_s, for_s=for_s, speakers=speakers, hearers=hearers, share=share)
    if chance.random() < 0.3:
        return Disk(at_s=at_s, for_s=for_s, who=who, full=True)
    return Disk(at_s=at_s, for_s=for_s, who=who, takes_s=chance.choice((0.05, 0.3, 1.5)))


_KINDS: Final = ("kill", "pause", "partition", "cut", "loss", "delay", "duplicate", "corrupt", "disk")
_WEIGHTS: Final = (6, 6, 4, 3, 3, 3, 1, 1, 3)


def _round(number: float) -> float:
    """To milliseconds, so that timetables can be read."""
    return round(number, 3)


def write_case(case: ChaosCase) -> str:
    """TOML text of a case, which :func:`read_case` reads."""
    lines = [f"seed = {case.seed}", f"robots = {case.robots}", f"duration_s = {case.duration_s}"]
    if case.ends_s is not None:
        lines.append(f"ends_s = {case.ends_s}")
    if not case.announces:
        lines.append("announces = false")
    lines += [f"retreat_after_s = {case.retreat_after_s}", f"planning_period_s = {case.planning_period_s}"]
    if case.map:
        lines.append(f'map = "{case.map}"')
    if case.profile:
        lines.append(f'profile = "{case.profile}"')
    if case.inexact:
        lines.append("inexact = true")
    if case.walls:
        lines.append("walls = true")
    if case.steers:
        lines.append("steers = true")
    if case.scanners:
        lines.append("scanners = true")
    if case.tag:
        lines.append(f'tag = "{case.tag}"')
    if case.goal:
        lines.append(f"goal = {list(case.goal)}")
    if case.bystanders:
        lines.append(f"bystanders = {case.bystanders}")
    if case.persons:
        lines += [
            f"persons = {case.persons}",
            *(f"{key} = true" for key in ("mixed", "batteries") if getattr(case, key)),
        ]
    for thing in case.things:
        lines += ["", "[[things]]"]
        fields = msgspec.structs.asdict(thing).items()
        lines += [f"{key} = {msgspec.json.encode(value).decode()}" for key, value in fields if value is not None]
    return "\n".join(lines) + "\n\n" + write_timetable(case.timetable)


def read_case(text: str) -> ChaosCase:
    """Case of a TOML text."""
    return msgspec.toml.decode(text, type=ChaosCase)
