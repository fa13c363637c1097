"""Tracks that an agent walks again: read as they are, and refused with the moment that cannot be."""

from __future__ import annotations

import json
from pathlib import Path

import numpy as np
import pytest
import shapely

from agents.mission import Replay
from launcher.describe.logs.clock_texts import read_moments
from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.recorded_track import checked_replay, read_track
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.describe.scenario_file.track_repair import STRAY_M, thinned
from launcher.simulate.virtual_team import simulate
from planning.arrays import Floats

SCENARIO = """
map = "hall.json"
[base]
position = [1.0, 1.0]
[agent]
start = [2.0, 2.0]
behaviour = "replay"
track = "walk.csv"
speed_m_s = 1.0
start_after_s = 1.0
[robots]
count = 2
"""


def write(folder: Path, rows: list[tuple[float, float, float]], head: str = "t,x,y") -> Path:
    outer = [[0, 0], [10, 0], [10, 6], [0, 6]]
    hole = [[4, 2], [5, 2], [5, 5], [4, 5]]
    (folder / "hall.json").write_text(json.dumps({"outer": outer, "holes": [hole]}))
    (folder / "walk.csv").write_text("\n".join([head, *(f"{t},{x},{y}" for t, x, y in rows)]))
    file = folder / "replay.toml"
    file.write_text(SCENARIO)
    return file


def along(*corners: tuple[float, float], speed_m_s: float = 0.8) -> list[tuple[float, float, float]]:
    """Ten places a second at one speed, and a clock that began long ago."""
    points = np.array(corners)
    ends = np.concatenate([[0.0], np.cumsum(np.hypot(*np.diff(points, axis=0).T))]) / speed_m_s
    times = np.arange(0.0, ends[-1], 0.1)
    return [(1000.0 + t, *(float(np.interp(t, ends, points[:, axis])) for axis in (0, 1))) for t in times.tolist()]


def test_the_agent_walks_the_track(tmp_path: Path) -> None:
    rows = along((2.0, 2.0), (3.0, 1.0), (8.0, 1.0), (8.0, 3.0))
    prepared = prepare(write(tmp_path, rows), lambda _: None)
    assert isinstance(prepared.mission.behaviour, Replay)
    assert len(prepared.mission.behaviour.track) < 10, "straight pieces need no more than their ends"
    trace = simulate(prepared.mission, prepared.environment, duration_s=8.0, casting=prepared.casting)
    trail = next(trail for trail in trace.trails if trail.role == "tracked_agent")
    times, x, y = np.array(rows).T
    for time_s, place in zip(trail.times_s, trail.positions, strict=True):
        expected = [np.interp(time_s - 1.0 + 1000.0, times, axis) for axis in (x, y)]
        assert place == pytest.approx(expected, abs=2 * STRAY_M)


@pytest.mark.parametrize(
    ("rows", "message"),
    [
        (along((2.0, 2.0), (8.0, 4.0)), r"walk.csv leads through a wall at 1002.3\d s, near \[3.80, 2.60\]"),
        (
            along((2.0, 2.0), (2.0, 6.5)),
            r"walk.csv leads through a wall at 100\d.\d+ s, .* or make agent.radius_m smaller",
        ),
        (
            [*along((2.0, 2.0), (2.0, 4.0)), (1002.6, 2.0, 3.0)],
            r"is at \d.\d+ m/s at 1002.\d+ s, and agent.speed_m_s is 1; make that at least \d",
        ),
        (along((2.5, 2.0), (2.5, 4.0)), r"agent.start \[2, 2\] is not where walk.csv begins; make it \[2.5, 2\]"),
        ([(1.0, 2.0, 2.0)], "the times must rise"),
    ],
    ids=["wall", "off the map", "fast", "start", "one place"],
)
def test_a_track_that_cannot_be_is_refused_with_the_moment(
    tmp_path: Path, rows: list[tuple[float, float, float]], message: str
) -> None:
    with pytest.raises(ScenarioFault, match=message):
        prepare(write(tmp_path, rows), lambda _: None)


def test_a_file_that_is_no_track_is_named(tmp_path: Path) -> None:
    file = write(tmp_path, [(1.0, 2.0, 2.0)], head="t,x,z")
    with pytest.raises(ScenarioFault, match="line 1: the columns must be t,x,y, not t,x,z"):
        prepare(file, lambda _: None)
    (tmp_path / "walk.csv").unlink()
    with pytest.raises(ScenarioFault, match="there is no such file; write the columns t, x, y to it, or correct"):
        prepare(file, lambda _: None)
    file.write_text(SCENARIO.replace('"replay"', '"wander"'))
    with pytest.raises(ScenarioFault, match='needs both behaviour = "replay" and track'):
        prepare(file, lambda _: None)


@pytest.mark.parametrize(("unit", "head"), [(1, "t,x,y"), (1000, "t,x,y"), (10**9, "stamp,x,y"), (1000, "t_ms,x,y")])
def test_times_are_seconds_unless_he_would_hardly_move(tmp_path: Path, unit: int, head: str) -> None:
    """A track by hand has few places, and a recorded one has many; both are walked at the same speed."""
    by_hand = [(0.0, 2.0, 2.0), (10.0, 2.0, 1.0), (40.0, 9.0, 1.0)]
    rows = by_hand if head != "stamp,x,y" else along((2.0, 2.0), (2.0, 1.0), (9.0, 1.0))
    file = write(tmp_path, [(t * unit, x, y) for t, x, y in rows], head)
    track = read_track(file, "walk.csv").rows
    assert track[-1, 0] - track[0, 0] == pytest.approx(rows[-1][0] - rows[0][0])


def test_a_track_is_thinned_to_what_it_tells(tmp_path: Path) -> None:
    """Every place of the recording is still passed at its time, to a centimetre."""
    t = np.arange(0.0, 60.0, 0.01)
    rows = np.column_stack([t, 5 + 3 * np.sin(t / 4), 3 + 2 * np.cos(t / 7)])
    file = write(tmp_path, [(a, b, c) for a, b, c in rows.tolist()])
    track = thinned(read_track(file, "walk.csv").rows)
    assert len(track) < 0.05 * len(rows)
    there = np.column_stack([np.interp(t, track[:, 0], track[:, axis]) for axis in (1, 2)])
    assert np.hypot(*(there - rows[:, 1:]).T).max() <= STRAY_M + 1e-9


WALK = [(0.5 * step, 2.0, 2.0 + 0.25 * step) for step in range(13)]
"""Three metres along the pillar in six seconds."""


def lines(form: str = "{t},{x},{y}", rows: list[tuple[float, float, float]] = WALK) -> list[str]:
    return [form.format(t=t, x=x, y=y, x_mm=1000 * x, y_mm=1000 * y, second=f"{t:06.3f}") for t, x, y in rows]


def replay(folder: Path, text: list[str], chosen: str = "") -> tuple[Floats, str]:
    """The track (n, 3) that the person walks, from time 0 on, and what was said about it."""
    file = write(folder, [])
    file.write_text(SCENARIO.replace("walk.csv", f"walk.csv{chosen}"))
    (folder / "walk.csv").write_text("\n".join(text))
    scenario, ground = read_with_map(file)
    said: list[str] = []
    return np.subtract(checked_replay(ground, scenario.agent, said.append).track, (1, 0, 0)), "".join(said)


RECORDED = {
    "a time twice": (["t,x,y", *lines()[:5], *lines()[4:]], "1 line merged"),
    "newest first": (["t,x,y", *lines()[::-1]], "sorted by time"),
    "lost as NaN": (["t,x,y", *lines()[:3], "1.5,NaN,NaN", "2.0,,", *lines()[5:]], "2 lines without a position"),
    "lost as zero": (
        ["t,x,y", *lines()[:3], "1.5,0,0", *lines()[4:]],
        "1 line without a position dropped, from line 5",
    ),
    "a wild position": (["t,x,y", *lines()[:3], "1.5,40,3", *lines()[4:]], "1 outlier dropped, from line 5"),
    "millimetres": (["t,x,y", *lines("{t},{x_mm},{y_mm}")], "positions taken as mm"),
    "no header": (lines(), "taken as t, x, y"),
    "no header, decimal commas": ([line.replace(".", ",") for line in lines("{t};{x};{y}")], "taken as t, x, y"),
    "TUM": (["# ground truth", "# timestamp tx ty tz qx qy qz qw", *lines("{t} {x}  {y} 1.7 0 0 0 1")], ""),
    "TUM without a header": (["# ground truth", *lines("{t} {x} {y} 1.7 0 0 0 1")], "taken as t, x, y, z, qx"),
    "a short hour": (["time,x,y", *lines("2022-08-15 9:42:{second},{x},{y}")], ""),
    "an American date": (["time,x,y", *lines("8/15/2022 9:42:{second} PM,{x},{y}")], ""),
    "numbered lines": (["id,t,x,y", *(f"{n},{line}" for n, line in enumerate(lines()))], ""),
}


@pytest.mark.parametrize("kind", RECORDED)
def test_a_track_is_read_as_it_was_recorded_and_changes_are_said(tmp_path: Path, kind: str) -> None:
    text, words = RECORDED[kind]
    track, said = replay(tmp_path, text)
    np.testing.assert_allclose(track, [WALK[0], WALK[-1]], atol=1e-6)
    assert words in said
    assert bool(words) == bool(said)


@pytest.mark.parametrize(
    ("cells", "step_s"),
    [
        (["23:59:58", "0:00:01"], 3),
        (["1/2/2024 11:59:59 PM", "1/3/2024 12:00:01 AM"], 2),
        (["1/2/2024 23:59:59", "2/2/2024 0:00:01"], 2),
        (["31.12.23 23:59:59,5", "01.01.24 00:00:00"], 0.5),
        (["2024-03-05T10:15:00+01:00", "2024/3/5 9:15:04Z"], 4),
        (["15:02.4", "16:02.9"], 60.5),
    ],
)
def test_clocks_are_read_in_any_spelling(cells: list[str], step_s: float) -> None:
    assert np.diff(read_moments(cells)) == pytest.approx([step_s])


@pytest.mark.parametrize("is_interleaved", [True, False])
def test_one_of_several_people_is_chosen(tmp_path: Path, is_interleaved: bool) -> None:
    other = [(t if is_interleaved else t + 7, 2.0, 5.0) for t, _, _ in WALK]
    both = lines("{t},7,{x},{y}") + lines("{t},Ann,{x},{y}", other)
    text = ["t,Person ID,x,y", *sorted(both, key=lambda line: float(line.partition(",")[0]))]
    with pytest.raises(
        ScenarioFault, match=r"column person_id tells 2 people apart \(7, Ann\); .* walk.csv#person_id=7"
    ):
        replay(tmp_path, text)
    for chosen in ("#person_id=7", "#7"):
        np.testing.assert_allclose(replay(tmp_path, text, chosen)[0], [WALK[0], WALK[-1]])
    with pytest.raises(ScenarioFault, match="no line has person_id=8; choose one of 7, Ann"):
        replay(tmp_path, text, "#8")


def test_jitter_is_smoothed_and_the_walk_is_kept(tmp_path: Path) -> None:
    t = np.arange(0.0, 6.0, 0.05)
    rows = np.column_stack([t, np.full_like(t, 2.0), 2.0 + 0.5 * t])
    rows[1:, 1:] += np.random.default_rng(1).normal(0.0, 0.03, (len(t) - 1, 2))
    track, said = replay(tmp_path, ["t,x,y", *lines(rows=rows.tolist())])
    assert "jitter smoothed" in said
    assert np.hypot(track[:, 1] - 2.0, track[:, 2] - 2.0 - 0.5 * track[:, 0]).max() < 0.08
    assert (np.hypot(*np.diff(track[:, 1:], axis=0).T) <= np.diff(track[:, 0])).all()


def test_a_track_that_brushes_walls_and_cuts_a_corner_keeps_clear_of_them(tmp_path: Path) -> None:
    rows = along((2.0, 2.0), (3.9, 3.0), (3.9, 2.15), (4.15, 1.9), (6.0, 1.85), speed_m_s=0.95)
    track, said = replay(tmp_path, ["t,x,y", *lines(rows=rows)])
    assert "to keep agent.radius_m from walls" in said
    assert shapely.LineString(track[:, 1:]).distance(shapely.box(4, 2, 5, 5)) >= 0.2 - 1e-6
    assert (
        shapely.hausdorff_distance(shapely.LineString(track[:, 1:]), shapely.LineString(np.array(rows)[:, 1:])) < 0.35
    )
    assert (np.hypot(*np.diff(track[:, 1:], axis=0).T) <= np.diff(track[:, 0]) + 1e-9).all()


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (["t,x,y", *lines(), *lines("{t},8,{y}")[1:]], "line 15: the times must rise, and here the clock goes back"),
        (["t,x,y", *lines()[:5], "2.0,9,1", *lines()[5:]], "line 6: line 7 has the same time and a position far away"),
        (["t,x,y", *lines(), "6.1,9,1", "7,9,1"], r"no person is that fast: delete the jump, .* \(line 15\)"),
        (lines("{t}\t1.0\t{x}\t{y}"), "it has no header, and its 4 columns do not tell what they are"),
    ],
    ids=["two recordings", "two places", "jump", "frame, id, x, y"],
)
def test_what_cannot_be_mended_is_named_with_its_line(tmp_path: Path, text: list[str], message: str) -> None:
    with pytest.raises(ScenarioFault, match=message):
        replay(tmp_path, text)
