"""`sightline study steps` on a made-up walk in the forms that loggers write, and the track on real walks."""

import re

import numpy as np
import pytest
from typer.testing import CliRunner

from launcher.commands.study import app
from launcher.describe.logs.csv_columns import BadData
from launcher.simulate.studies.steps.log import read_marks, read_motion_log
from launcher.simulate.studies.steps.study import Setting, track_walk
from planning.environment import Environment
from tests.campaigns import real_walks
from tests.estimation.steps.made_walks import make_readings, ramp

PLAIN = "t,ax,ay,az,gx,gy,gz,compass"
WALK = np.array(
    [
        (t, *force, *rate, compass)
        for t, force, rate, compass in make_readings(25, heading_rad=lambda t: np.pi / 2 * ramp(t, 8.0))
    ]
)
"""North for 7.5 s, and then west for as long."""
T = WALK[:, 0] - WALK[0, 0]
FORCE = WALK[:, 1:4]
RATE = WALK[:, 4:7]


def write(file, head, *columns, between=",", encoding="utf-8"):
    rows = (between.join(f"{value:.5f}" for value in row) for row in np.column_stack(columns))
    text = "\n".join([head, *rows])
    file.write_text(text.replace(".", ",") if between == ";" else text, encoding=encoding)
    return file


def phyphox(folder):
    for file, name, values in (
        ("Accelerometer", "Acceleration {} (m/s^2)", FORCE),
        ("Gyroscope", "Gyroscope {} (rad/s)", RATE),
    ):
        write(
            folder / f"{file}.csv", ",".join(['"Time (s)"', *(f'"{name.format(axis)}"' for axis in "xyz")]), T, values
        )
    return folder


def sensor_logger(folder):
    gravity = np.tile((0.0, 0.0, 9.81), (len(T), 1))
    for name, values in (("Accelerometer", FORCE - gravity), ("Gravity", gravity), ("Gyroscope", RATE)):
        write(folder / f"{name}.csv", "time,seconds_elapsed,z,y,x", 1.7e18 + 1e9 * T, T, values[:, ::-1])
    return folder


FORMS = {
    "no header": lambda at: write(at / "a.csv", "", WALK),
    "spreadsheet": lambda at: write(at / "a.csv", "T;AX;AY;AZ;GX;GY;GZ", WALK[:, :7], between=";", encoding="utf-16"),
    "units": lambda at: write(
        at / "a.csv",
        "Time [ms],AccX (g),AccY (g),AccZ (g),GyroX (deg/s),GyroY (deg/s),GyroZ (deg/s)",
        1e3 * T,
        FORCE / 9.81,
        np.degrees(RATE),
    ),
    "unstated units": lambda at: write(at / "a.csv", PLAIN[:-8], 1e6 * T, FORCE / 9.81, np.degrees(RATE)),
    "ros": lambda at: write(
        at / "a.csv",
        ",".join(["%time", *(f"field.{of}.{x}" for of in ("angular_velocity", "linear_acceleration") for x in "xyz")]),
        1e9 * T,
        RATE,
        FORCE,
    ),
    "phyphox": phyphox,
    "sensor logger": sensor_logger,
}


@pytest.mark.parametrize("form", FORMS)
def test_each_form_gives_the_same_readings(tmp_path, form):
    readings = read_motion_log(FORMS[form](tmp_path)).readings
    found = np.array([(one.time_s, *one.force_m_s2, *one.turning_rad_s) for one in readings])
    assert found == pytest.approx(np.column_stack([T, FORCE, RATE]), abs=1e-3)


@pytest.mark.parametrize(
    ("head", "columns", "said"),
    [
        ("t,x,y", (WALK[:, :3],), "none of its columns t,x,y is an accelerometer's"),
        ("n,ax,ay,az", (T, FORCE), "no column holds the time"),
        ("t,ax,ay,az", (T, FORCE - (0.0, 0.0, 9.81)), "record it with gravity"),
        ("t,ax,ay,az", (T, 0.5 * (FORCE - (0.0, 0.0, 9.81))), "record it with gravity"),
        ("t,ax,ay,az", (T[::5], FORCE[::5]), "readings a second; record at least 15"),
        ("t,ax,ay,az", (T.round(), FORCE), "its times are whole seconds"),
        ("t,ax,ay,az", (T[:1], FORCE[:1]), "fewer than two readings"),
        ("t,ax,ay,az", (T + 1e6 * (T > 9.0), FORCE), "more than 2 hours"),
        ("t,ax,ay,az", (np.r_[T[:200], T[:-200]], FORCE), "line 202: here the clock goes back"),
    ],
)
def test_a_log_that_cannot_be_used_is_refused_with_a_remedy(tmp_path, head, columns, said):
    with pytest.raises(BadData, match=said):
        read_motion_log(write(tmp_path / "a.csv", head, *columns))


def test_a_last_line_that_is_cut_off_may_be_dropped(tmp_path):
    file = write(tmp_path / "a.csv", PLAIN, WALK)
    file.write_text(file.read_text()[:-30])
    with pytest.raises(BadData, match=f"line {len(WALK) + 1}: .* drop the line"):
        read_motion_log(file)


@pytest.mark.parametrize(("rate", "said"), [(0.0 * RATE, "has no gyroscope"), (RATE, "has no compass")])
def test_a_track_is_refused_if_the_gyroscope_is_all_zeros_or_north_has_no_compass(tmp_path, rate, said):
    log = read_motion_log(write(tmp_path / "a.csv", PLAIN[:-8], T, FORCE, rate))
    with pytest.raises(ValueError, match=said):
        track_walk(log, Setting(tmp_path / "floor.json", (0.0, 0.0), 0.0, None), print)


def test_inverted_gravity_is_noted_and_can_be_undone(tmp_path):
    file = write(tmp_path / "a.csv", PLAIN[:-8], T, -FORCE, RATE)
    assert "--invert" in read_motion_log(file).notes[0]
    assert read_motion_log(file, inverts=True).readings[0].force_m_s2 == pytest.approx(FORCE[0], abs=1e-3)


@pytest.mark.parametrize("times", [(0.0, 8.0, 16.0), (1.7e18, 1.7e18 + 8e9, 1.7e18 + 16e9)])
def test_marks_have_the_clock_of_the_log_or_count_from_its_start(tmp_path, times):
    marks = write(tmp_path / "marks.csv", "t,x,y", times, (0, 1, 2), (0, 0, 0))
    assert read_marks(marks, read_motion_log(sensor_logger(tmp_path)))[:, 0] == pytest.approx((0, 8, 16), abs=1e-3)


def study(folder, *arguments):
    log = write(folder / "walk.csv", PLAIN, WALK)
    Environment([(0, 11), (0, 9), (11, 9), (11, -1), (13, -1), (13, 11)]).save(folder / "floor.json")
    arguments = [str(folder / one) if one.endswith((".json", ".csv")) else one for one in arguments]
    result = CliRunner().invoke(app, ["steps", str(log), "--output", str(folder / "out"), *arguments])
    return result.exit_code, " ".join(result.output.split())


@pytest.mark.long
def test_the_command_counts_steps_and_tracks_them_around_a_corner(tmp_path):
    write(tmp_path / "marks.csv", "t,x,y", (0.0, 8.5, 17.0), (12, 12, 2), (0, 10, 10))
    status, said = study(tmp_path, "--map", "floor.json", "--marks", "marks.csv", "--north", "90")
    assert status == 0, said
    assert "30 steps in 17 s" in said
    assert "1 turn to the left and 0 to the right" in said
    assert float(re.search(r"Error at 2 marks: .* greatest (\S+) m", said)[1]) < 1.5
    assert "held 2 of them" in said
    assert study(tmp_path)[0] == 0
    assert {file.name for file in (tmp_path / "out").iterdir()} == {"steps.csv", "steps.png", "summary.txt"}


@pytest.mark.long
@pytest.mark.parametrize(
    ("arguments", "remedy"),
    [
        ("--start 1,2", "give --map, too"),
        ("--map floor.json", "give --start or --marks"),
        ("--map floor.json --start 1", "is not a position"),
        ("--map floor.json --start 1,2", "is off the floor"),
        ("--map floor.json --start 12,0 --north nan", "is not a direction"),
    ],
)
def test_wrong_options_are_refused(tmp_path, arguments, remedy):
    status, said = study(tmp_path, *arguments.split())
    assert status != 0
    assert remedy in said


@pytest.mark.long
def test_the_shortest_real_walks_are_tracked():
    if not (folder := real_walks.WALKS / "site2_F2").is_dir():
        pytest.skip(real_walks.MISSING)
    files = sorted(folder.glob("*_motion.csv"), key=lambda file: file.stat().st_size)[:3]
    misses = real_walks.track_walks(real_walks.open_floor(folder), files, [0])
    assert np.median(misses.errors_m) < 3.0
    assert np.quantile(misses.errors_m, 0.95) < 10.0
    assert misses.held >= 0.8 * len(misses.errors_m)
