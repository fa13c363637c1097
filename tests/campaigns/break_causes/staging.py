"""Simulates a scene, and keeps of it only what the hosts of a real walk would have recorded."""

from __future__ import annotations

import math
from dataclasses import dataclass, replace
from functools import lru_cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from msgspec import structs

from agents.core.records import Advised, AnyRecord, Lateness, Measured, Obeyed, Told, Track
from agents.mission import Mission
from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.breaks.measured_breaks import MeasuredBreak, find_measured_breaks
from launcher.review.trace.lean_records import without_drawings
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from protocol.messages import ChainReport
from tests.campaigns.bodies import keys
from tests.campaigns.break_causes.scenes import Scene, Tables, make_scene

AFTER_S: Final = 10.0
"""A mission ends this long after contact has broken."""

CLEAR_S: Final = 2.0
"""The control has to be in contact for this long before and after a break begins."""

WARNED_S: Final = 1.3
"""A simulated person reacts after 0.7 s, and the team reports a break 0.6 s after it has begun."""


class HostRecorder:
    """Keeps the records of real hosts. It drops faults, and the track and the conduct of the simulated person."""

    def __init__(self) -> None:
        self.records: list[tuple[float, str, AnyRecord]] = []
        self.held_s = math.inf
        """When the team last reported contact."""
        self._woke_s: dict[str, float] = {}

    def record(self, time_s: float, peer: str, record: AnyRecord) -> None:
        if isinstance(record, Track) and time_s >= self._woke_s.get(peer, 0.0) + 1.0:
            self._woke_s[peer] = time_s  # a live process records its lateness once a second
            self.records.append((time_s, peer, Lateness(late_s=(0.0,))))
        if isinstance(record, Told | Measured | Obeyed | Advised) or (isinstance(record, Track) and peer != "agent"):
            self.records.append((time_s, peer, without_drawings(record)))
        if isinstance(record, Told) and isinstance(record.body, ChainReport) and record.body.holds:
            self.held_s = time_s

    def close(self) -> None:
        """Nothing is pending."""


@dataclass(frozen=True, eq=False)
class Walked:
    """The records of a mission, and the mission as it would be with a real person."""

    mission: Mission
    records: list[tuple[float, str, AnyRecord]]
    duration_s: float

    def trace(self, without: str = "") -> MissionTrace:
        """The trace, without the recording of one peer."""
        return MissionTrace.of((one for one in self.records if one[1] != without), self.mission, self.duration_s)


def run_scenario(text: str, from_s: float) -> Walked:
    """Simulate a scenario until :data:`AFTER_S` after the last contact, or after ``from_s`` if that is later."""
    with TemporaryDirectory() as folder:
        (file := Path(folder, "staged.toml")).write_text(text)
        ready = prepare(file, lambda _: None)
    recorder = HostRecorder()

    def conduct(team: SimulatedTeam, ends_s: float) -> float:
        while team.time.now_s < min(ends_s, max(recorder.held_s, from_s) + AFTER_S):
            team.time.run_until(team.time.now_s + 1.0)
        return team.time.now_s

    trace = simulate(
        ready.mission,
        ready.environment,
        recorder=recorder,
        casting=ready.casting,
        conduct=conduct,
        faults=Timetable(faults=ready.scenario.faults),
    )
    real = structs.replace(ready.mission, agent_simulated=False, agent_device=True, heeds=False, seed=0)
    return Walked(real, recorder.records, trace.duration_s)


_run_once = lru_cache(maxsize=4)(run_scenario)  # the kinds of one walk share their controls


def _run(tables: Tables, from_s: float = 0.0) -> Walked:
    return _run_once("".join((f"[{name}]\n" if name else "") + keys(one) for name, one in tables.items()), from_s)


def stage_break(kind: str, seed: int) -> tuple[Scene, MeasuredBreak | None]:
    """The scene of a kind and a seed, and its break as the review finds it; None if the cause has broken nothing.

    A host hands its recording over when the run ends. So that of a peer that is still off then is missing.
    """
    scene = make_scene(kind, seed)
    fault = scene.tables.get("[faults]", {})
    is_lost = fault.get("kind") in ("kill", "radio") and "for_s" not in fault and fault["who"] != "base"
    trace = _run(scene.tables, scene.from_s).trace(fault["who"] if is_lost else "")
    found = next((one for one in find_measured_breaks(trace) if scene.from_s <= one.at_s <= scene.until_s), None)
    if found and scene.control and not _holds(_run(scene.control), found.at_s):
        return scene, None
    if found and scene.cause == "advice_ignored" and not _was_warned(trace, found.at_s):
        return replace(scene, cause="out_of_reach"), found
    return scene, found


def _was_warned(trace: MissionTrace, at_s: float) -> bool:
    """Whether the person had an advice to ignore, in time to react to it."""
    advised = trace.persons["agent"].advised
    return any(one.what in ("wait", "back") and time_s < at_s - WARNED_S for time_s, one in advised)


def _holds(control: Walked, at_s: float) -> bool:
    breaks = find_measured_breaks(control.trace())
    is_broken = any(one.at_s - CLEAR_S <= at_s <= one.at_s + one.lasted_s + CLEAR_S for one in breaks)
    return at_s < control.duration_s and not is_broken
