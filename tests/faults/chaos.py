"""Runs a mission in which much goes wrong, and says which rule it broke, if it did."""

from __future__ import annotations

import math
from dataclasses import dataclass, field
from hashlib import sha256

import msgspec

from agents.core.records import AnyRecord, LogLine, Mishap, Track
from agents.mission import Mission
from agents.peer.composition import Casting
from launcher.describe.scenario_file.fault_timetable import Disk
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import SimulatedTeam
from tests.faults.chaos_mission import WAY_BACK_S, ChaosCase
from tests.faults.conduct import judge_conduct
from tests.faults.crew_team import crew_casting, crew_mission
from tests.faults.invariants.contact_rules import ContactRules
from tests.faults.invariants.invariants import Invariants
from tests.faults.invariants.person_rules import PersonRules
from tests.faults.invariants.recovery_rules import RecoveryRules
from tests.faults.invariants.thing_rules import ThingRules
from tests.faults.invariants.violation import BrokenRule
from tests.faults.light_team import LightCasting
from tests.faults.profile_team import cast_profile_team
from tests.faults.real_team import changing_casting, real_casting, real_mission

Record = tuple[float, str, AnyRecord]

FULL_DISK = "no space left on device"
"""A voter whose disk a fault has filled is right to log this as an error."""


@dataclass(frozen=True)
class Verdict:
    """What came of a mission."""

    broken: BrokenRule | None
    """The rule that was broken; the mission ended there, unless only its whole course shows that."""
    ended_s: float
    led_after_s: float = math.nan
    """From the last fault until all obeyed somebody."""
    planned_after_s: float = math.nan
    """From the last fault until all had a plan."""
    published: int = 0
    went_back: int = 0
    """How many robots that nobody led went back."""
    history: list[Record] = field(default_factory=list, repr=False)
    healed_after_s: float = math.nan
    """From the last fault or the person's last step until contact returned; infinite if no chain was left."""

    def digest(self) -> str:
        """Of the whole history."""
        return sha256(msgspec.json.encode(self.history)).hexdigest()

    def trace(self, last: int = 60) -> str:
        """The last lines of who said and did what, to be read."""
        lines = []
        for time_s, peer, record in self.history:
            if isinstance(record, Mishap):
                lines.append(f"{time_s:8.3f} --- {record.text}")
            elif isinstance(record, LogLine) and record.level != "debug":
                lines.append(f"{time_s:8.3f} {peer}: {record.text}")
        if self.broken is not None:
            lines.append(f"{self.ended_s:8.3f} BROKEN: {self.broken}")
        return "\n".join(lines[-last:])


def _cast(case: ChaosCase) -> tuple[Mission, Casting]:
    if case.profile:
        return cast_profile_team(case)
    if case.persons:
        mission = crew_mission(case)
        return mission, changing_casting(mission, case) if case.things or case.bystanders else crew_casting(mission)
    mission = real_mission(case) if case.map else case.mission()
    if case.things:
        return mission, changing_casting(mission, case)
    return mission, real_casting(mission) if case.map else LightCasting(mission, walls=case.walls)


def run_chaos(case: ChaosCase, *, keep: bool = True) -> Verdict:
    """Run a mission until it ends or breaks a rule.

    Args:
        case: which mission.
        keep: the history.
    """
    mission, casting = _cast(case)
    timetable = case.timetable
    history: list[Record] = []

    went_back: set[str] = set()
    errors: list[str] = []

    def record(time_s: float, peer: str, what: AnyRecord) -> None:
        if isinstance(what, Track) and what.mode == "retreating":
            went_back.add(peer)
        if isinstance(what, LogLine) and what.level == "error" and case.steers:
            errors.append(f"{peer} after {time_s:.1f} s: {what.text}")
        if keep or case.steers:
            history.append((time_s, peer, what))

    team = SimulatedTeam(mission, casting, record, faults=timetable)
    Invariants(mission, team, timetable, casting.environment.building)
    if case.things:
        ThingRules(mission, team, casting.truth.changing)
    if case.steers:
        PersonRules(mission, team, casting.environment.building)
    full_disks = any(isinstance(fault, Disk) and fault.full for fault in case.faults)
    way_back_s = WAY_BACK_S if case.walls else 0.0
    recovery = RecoveryRules(mission, team, full_disks=full_disks, way_back_s=way_back_s)
    contact = None if case.goal is None else ContactRules(mission, team, casting.environment.polygon)
    broken = None
    ends_s = case.ends_s or case.duration_s
    try:
        while team.time.now_s < ends_s and (contact is None or math.isnan(contact.healed_after_s)):
            team.time.run_until(ends_s if contact is None else min(team.time.now_s + 1.0, ends_s))
    except BrokenRule as violation:
        broken = violation
    errors = [text for text in errors if not (full_disks and FULL_DISK in text)]
    if broken is None and errors:
        broken = BrokenRule("no peer logs an error", errors[0])
    if broken is None and case.steers:
        trace = MissionTrace.of(
            history, mission, team.time.now_s, casting.true_floor, casting.scenery, casting.environment.space
        )
        broken = next(judge_conduct(trace, casting.environment), None)
    return Verdict(
        broken,
        team.time.now_s,
        recovery.led_after_s,
        recovery.planned_after_s,
        team.network.published,
        len(went_back),
        history if keep else [],
        math.nan if contact is None else contact.healed_after_s,
    )
