"""Recorded tracks that a simulated person replays: logs with the columns t, x, y.

:mod:`launcher.describe.logs.recorded_positions` reads the log, and :mod:`launcher.describe.scenario_file.track_repair`
makes the track walkable. The changes that both modules make are reported in one line.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Final

import numpy as np

from agents.mission import Replay
from launcher.describe.logs.csv_columns import BadData, Table
from launcher.describe.logs.recorded_positions import Positions, read_positions
from launcher.describe.scenario_file import track_repair as repair
from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.scenario import Agent, ScenarioFault
from launcher.wording import counted, text_of
from planning.arrays import Floats
from planning.environment import Environment

CRAWL_M_S: Final = 0.02
"""Least plausible walking speed. If a track is almost always slower, its times must be in a smaller unit than
seconds."""

IN_WALL_M: Final = 0.15
"""Depth to which a track may lie within a wall, as neither maps nor trackers are exact."""

_UNITS: Final = {"m": 1.0, "cm": 0.01, "mm": 0.001}


@dataclass(frozen=True, eq=False)
class RecordedTrack:
    """A track in seconds and metres.

    Attributes:
        rows: (n, 4) float: t [s], x, y [m], and the line of the file.
        changes: short notes on the data that were dropped or converted.
    """

    rows: Floats
    changes: tuple[str, ...]


def read_track(scenario: Path, name: str, fit: Callable[[Floats], float] = lambda _: 0.0) -> RecordedTrack:
    """Read a track beside a scenario.

    Args:
        scenario: the scenario's file.
        name: the name of the track's file, with the suffix that chooses a person in it.
        fit: rates how well positions (n, 2) in metres suit the scenario. If the file names no unit of length, the unit
            with the best rating is taken.

    Raises:
        ScenarioFault: the file cannot be read, or is not a track.
    """
    try:
        positions = read_positions(scenario.parent / name, "write the columns t, x, y to it, or correct agent.track")
        changes = list(positions.changes)
        places = _in_metres(positions, fit, changes)
        rows = np.column_stack([_in_seconds(positions.table, places, changes), places, positions.table.lines])
    except BadData as problem:
        raise ScenarioFault(f"{scenario}: agent.track: {problem}") from problem
    kept = repair.without_spikes(rows)
    if outlier_lines := sorted(set(rows[:, 3]) - set(kept[:, 3])):
        changes.append(f"{counted(len(outlier_lines), 'outlier')} dropped, from line {outlier_lines[0]:.0f} on")
    return RecordedTrack(kept, tuple(changes))


def _in_metres(positions: Positions, fit: Callable[[Floats], float], changes: list[str]) -> Floats:
    if positions.table.has_unit("x"):
        return positions.places
    unit = max(_UNITS, key=lambda name: fit(_UNITS[name] * positions.places))
    if unit != "m":
        changes.append(f"positions taken as {unit}")
    return _UNITS[unit] * positions.places


def _in_seconds(table: Table, places: Floats, changes: list[str]) -> Floats:
    """Return the times (n,) in seconds.

    If the column names no unit, the largest unit is taken that gives a plausible walking speed. The intervals between
    the lines would not show the unit, because a track that was written by hand has a position only every few seconds.
    """
    written = table.numbers("t")
    steps_m = np.hypot(*np.diff(places, axis=0).T)
    if table.has_unit("t") or not steps_m.any():
        times = table.times()
    else:
        speed = float(np.quantile((steps_m / np.diff(written))[steps_m > 0.0], 0.9))
        times = written / 1000.0 ** next((power for power in range(3) if speed * 1000.0**power >= CRAWL_M_S), 3)
    if thousands := round(math.log(np.ptp(written) / np.ptp(times), 1000.0)):
        changes.append(f"times taken as {('ms', 'µs', 'ns')[thousands - 1]}")
    return times


def checked_replay(ground: Ground, agent: Agent, announce: Callable[[str], None]) -> Replay:
    """The behaviour of a person who walks ``agent.track``.

    Args:
        ground: the scenario's file and map.
        agent: the scenario's table.
        announce: receives one line on the changes to the track, if there are any.

    Raises:
        ScenarioFault: the track cannot be read, does not begin at ``agent.start``, leads through a wall, or is too
            fast. The error names the time and the line.
    """
    free = ground.room("agent.radius_m", agent.radius_m, agent.start, "agent.start")
    space = ground.environment.space  # in a building, the track is on the storey of the person's start
    reach_m = math.sqrt(2) * agent.radius_m + IN_WALL_M  # free space has square corners

    def fit(points: Floats) -> float:
        places = space.project_all(points, agent.start)
        is_on_floor = ground.environment.contains(places).mean() > 0.9
        return 2.0 * (math.dist(places[0], agent.start) <= reach_m) + float(is_on_floor)

    recorded = read_track(ground.file, agent.track, fit)
    changes = list(recorded.changes)
    rows = recorded.rows.copy()
    rows[:, 1:3] = space.project_all(rows[:, 1:3], agent.start)
    _check_start(ground.file, agent, rows[0, 1:3], free, reach_m)

    smooth, window_s = repair.smoothed(rows, agent.speed_m_s)
    if window_s:
        moved_m = np.hypot(*(smooth - rows)[:, 1:3].T).max()
        changes.append(f"jitter smoothed over {window_s:g} s, which moves positions by up to {moved_m:.2f} m")
    walked = repair.thinned(smooth)
    _check_speed(ground.file, agent, walked, repair.SPRINT_M_S)

    begun = walked.copy()
    if not free.contains(begun[:1, 1:3])[0]:
        begun[0, 1:3] = agent.start
    try:
        clear, moved_m = repair.clear_of_walls(begun, free, reach_m)
    except repair.Blocked as blocked:
        time_s, x, y, line = blocked.place
        x, y = space.in_frame((x, y))
        barrier = "a wall" if ground.environment.unwalled is None else "a wall or unexplored space"
        raise ScenarioFault(
            f"{ground.file}: agent.track: {agent.track} leads through {barrier} at {time_s:.2f} s, near [{x:.2f}, "
            f"{y:.2f}]; bring it into the frame of the map, or make agent.radius_m smaller (up to line {line:.0f})"
        ) from None
    _check_speed(ground.file, agent, walked, 0.0)

    clear[:, 0] -= clear[0, 0]
    if moved_m := max(moved_m, math.dist(begun[0, 1:3], walked[0, 1:3])):
        timely = clear
        clear = repair.within_speed(clear, agent.speed_m_s)
        late_s = (clear - timely)[:, 0].max()
        late = f", which delays it by up to {late_s:.2f} s" if late_s >= 0.005 else ""
        changes.append(f"moved by up to {moved_m:.2f} m to keep agent.radius_m from walls{late}")

    if changes:
        announce(f"{Path(agent.track).name}: {'; '.join(changes)}")
    return Replay(track=tuple((t + agent.start_after_s, x, y) for t, x, y, _ in clear.tolist()))


def _check_start(file: Path, agent: Agent, first: Floats, free: Environment, reach_m: float) -> None:
    """Raise unless a track begins at ``agent.start``. If it begins too near a wall, it may be ``reach_m`` away."""
    if math.dist(first, agent.start) > (repair.STRAY_M if free.contains([first])[0] else reach_m):
        raise ScenarioFault(
            f"{file}: agent.start {text_of(agent.start, free.building)} is not where {agent.track} begins; make it "
            f"{text_of((first[0], first[1]), free.building)}"
        )


def _check_speed(file: Path, agent: Agent, track: Floats, above_m_s: float) -> None:
    """Raise if a track is faster than both ``agent.speed_m_s`` and ``above_m_s``."""
    speeds = repair.speeds(track)
    if (fast := np.flatnonzero(speeds > max(agent.speed_m_s * (1.0 + 1e-6), above_m_s))).size:
        first = int(fast[0])
        remedy = f"make that at least {np.ceil(100.0 * speeds.max() + 1.0) / 100.0:g}"
        if speeds[first] > repair.SPRINT_M_S:
            remedy = "no person is that fast: delete the jump, or name the units of the columns, as t_ms and x_mm"
        raise ScenarioFault(
            f"{file}: agent.track: {agent.track} is at {speeds[first]:.2f} m/s at {track[first, 0]:.2f} s, and "
            f"agent.speed_m_s is {agent.speed_m_s:g}; {remedy} (line {track[first + 1, 3]:.0f})"
        )
