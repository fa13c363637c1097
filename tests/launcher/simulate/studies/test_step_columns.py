"""Which columns and units of a log of steps are taken, and what the summary says of them."""

import numpy as np
import pytest

from launcher.describe.logs.csv_columns import BadData
from launcher.simulate.studies.steps.log import read_motion_log
from tests.estimation.steps.made_walks import make_readings, ramp

WALK = make_readings(20, heading_rad=lambda t: 1.0 + np.pi / 2 * ramp(t, 2.0), lasts_s=4.0)
T, FORCE, RATE, BEARING = (np.array(column) for column in zip(*WALK, strict=True))
GRAVITY = np.tile((0.0, 0.0, 9.81), (len(T), 1))
ORIENTATION = np.outer(np.sin(0.5 * np.radians(BEARING)), (0.0, 0.0, 1.0))
COUNTERS = np.outer(np.floor(2.0 * T), (1, 1, 1))


def axes(name, letters="xyz"):
    return ",".join(name.format(letter) for letter in letters)


def write(file, columns):
    """``columns`` has the header and the values of each group of columns."""
    np.savetxt(file, np.column_stack([*columns.values()]), "%.5f", ",", header=",".join(columns), comments="")
    return file


def read(folder, columns):
    return read_motion_log(write(folder / "a.csv", {"t": T, "ax,ay,az": FORCE} | columns))


def assert_is_the_walk(log):
    found = np.array([(one.time_s, *one.force_m_s2, *one.turning_rad_s) for one in log.readings])
    assert found == pytest.approx(np.column_stack([T - T[0], FORCE, RATE]), abs=1e-3)


APPS = {
    "Physics Toolbox": {"time": T, axes("gF{}"): FORCE / 9.81, axes("a{}"): FORCE - GRAVITY, axes("w{}"): RATE},
    "AndroSensor": {
        axes("ACCELEROMETER {} (m/s²)", "XYZ"): FORCE,
        axes("LINEAR ACCELERATION {} (m/s²)", "XYZ"): FORCE - GRAVITY,
        axes("GYROSCOPE {} (rad/s)", "XYZ"): RATE,
        "Time since start in ms ": 1e3 * T,
    },
    "phyphox": {"Time (s)": T, axes("Acceleration {} (m/s^2)"): FORCE, axes("Gyroscope {} (rad/s)"): RATE},
    "a browser's devicemotion": {
        "timeStamp": 1e3 * T,
        axes("acceleration.{}"): FORCE - GRAVITY,
        axes("accelerationIncludingGravity.{}"): FORCE,
        axes("rotationRate.{}", ("alpha", "beta", "gamma")): np.degrees(RATE),
    },
}


@pytest.mark.parametrize("spell", [str, str.upper])
@pytest.mark.parametrize("app", APPS)
def test_the_names_of_a_known_app_win_over_guesses(tmp_path, app, spell):
    columns = {axes("acc_{}"): GRAVITY, axes("gyr_{}"): -RATE} | APPS[app]
    log = read_motion_log(write(tmp_path / "a.csv", {spell(names): values for names, values in columns.items()}))
    assert_is_the_walk(log)
    assert log.sources[0] == f"The columns have the names of {app}."


def test_the_summary_tells_stated_units_from_guessed_ones(tmp_path):
    columns = {"Time": 1e3 * T, axes("Acc{}", "XYZ"): FORCE / 9.81, axes("Gyro {} (°/s)"): np.degrees(RATE)}
    assert read_motion_log(write(tmp_path / "a.csv", columns | {"azimuth": BEARING})).sources == (
        "Time: Time, taken as ms.",
        "Accelerometer: AccX, AccY, AccZ, taken as g.",
        "Gyroscope: Gyro x (°/s), Gyro y (°/s), Gyro z (°/s), in degrees a second.",
        "Compass: azimuth, taken as degrees.",
    )


@pytest.mark.parametrize(
    "columns",
    [
        {axes("rotation_{}"): ORIENTATION, axes("gyroscope_{}"): RATE},
        {axes("g{}"): GRAVITY, axes("gyro_{}"): RATE},
        {axes("g{}"): GRAVITY, axes("w{}"): RATE},
        {axes("rotation_{}"): ORIENTATION, "rotation_w": T, axes("g{}"): RATE},
        {axes("gyro_{}_bias"): 0.0 * RATE + 0.5, axes("gyro_{}_rad_s"): RATE},
        {axes("gyro_{}"): RATE, axes("angular_velocity_{}_deg_s"): np.degrees(RATE)},
        {axes("gyro_{}", ("alpha", "beta", "gamma")): np.degrees(RATE)},
        {"ax,ay,az": FORCE - GRAVITY, axes("accelerometer_{}"): FORCE, axes("g{}"): RATE},
    ],
    ids=" ".join,
)
def test_the_surer_name_and_the_possible_values_decide(tmp_path, columns):
    assert_is_the_walk(read(tmp_path, columns))


@pytest.mark.parametrize(
    ("columns", "said"),
    [
        ({axes("g{}"): RATE, axes("w{}"): -RATE}, "both gx, gy, gz and wx, wy, wz may be the gyroscope"),
        ({axes("acc_{}"): GRAVITY}, "both ax, ay, az and acc_x, acc_y, acc_z may be the accelerometer"),
        ({"compass": BEARING, "azimuth": BEARING - 90.0}, "both compass and azimuth may be the compass"),
    ],
)
def test_two_candidates_that_disagree_are_refused(tmp_path, columns, said):
    with pytest.raises(BadData, match=said):
        read(tmp_path, columns)


def test_a_file_without_a_header_says_what_is_assumed_and_counters_are_no_gyroscope(tmp_path):
    np.savetxt(tmp_path / "a.csv", np.column_stack([T, FORCE, COUNTERS]), "%g", ",")
    log = read_motion_log(tmp_path / "a.csv")
    assert "assumed to be t,ax,ay,az,gx,gy,gz" in log.sources[0]
    assert not log.has_gyroscope
    assert "not taken from column 5, column 6, column 7" in log.notes[0]


@pytest.mark.parametrize("columns", [{"azimuth": np.radians(BEARING)}, {"bearing": 0.0 * T + 7.0, "compass": BEARING}])
def test_the_compass_is_found_in_either_unit(tmp_path, columns):
    assert [one.compass_deg for one in read(tmp_path, columns).readings] == pytest.approx(BEARING, abs=0.01)


@pytest.mark.parametrize("filling", [0.0, -1.0, np.nan])
def test_a_filled_column_is_no_compass(tmp_path, filling):
    log = read(tmp_path, {"azimuth": np.full(len(T), filling)})
    assert {one.compass_deg for one in log.readings} == {None}
    assert "The compass is not taken from azimuth" in log.notes[0]


def sensor_logger(folder, factor=1.0):
    files = {"Accelerometer": factor * (FORCE - GRAVITY), "Gravity": factor * GRAVITY, "Gyroscope": RATE}
    for name, values in files.items():
        write(folder / f"{name}.csv", {"time": 1e9 * T, "z,y,x": values[:, ::-1]})
    return folder


@pytest.mark.parametrize("inverts", [False, True])
@pytest.mark.parametrize("metadata", ["version,platform\n2,ios", "version,platform,standardisation\n3,ios,false"])
def test_an_iphones_sign_is_reversed_once(tmp_path, metadata, inverts):
    (tmp_path / "Metadata.csv").write_text(metadata)
    assert_is_the_walk(read_motion_log(sensor_logger(tmp_path, -1.0), inverts=inverts))


@pytest.mark.parametrize("metadata", ["version,platform\n2,android", "platform,standardisation\nios,true", ""])
def test_androids_sign_stays(tmp_path, metadata):
    (tmp_path / "Metadata.csv").write_text(metadata)
    assert_is_the_walk(read_motion_log(sensor_logger(tmp_path)))


@pytest.mark.parametrize("metadata", [bytes(range(128, 256)), b"", b"version,platform\n", b"version,platform\n2,i"])
def test_metadata_that_name_no_platform_are_named_with_a_remedy(tmp_path, metadata):
    (tmp_path / "Metadata.csv").write_bytes(metadata)
    walk = sensor_logger(tmp_path, -1.0)
    note = read_motion_log(walk).notes[0]
    assert note.startswith("Metadata.csv is unreadable") and note.endswith("give --invert.")

    inverted = read_motion_log(walk, inverts=True)
    assert_is_the_walk(inverted)
    assert not inverted.notes


def test_gravity_tells_the_unit_of_an_accelerometer_without_it(tmp_path):
    assert_is_the_walk(read_motion_log(sensor_logger(tmp_path, 1.0 / 9.81)))


def test_an_upright_phone_of_unknown_sign_gets_the_hint(tmp_path):
    assert "--invert" in read(tmp_path, {"ax,ay,az": -FORCE[:, [0, 2, 1]]}).notes[0]


@pytest.mark.parametrize("content", ["", "time,x,y,z\n"])
@pytest.mark.parametrize("name", ["Compass.csv", "TotalAcceleration.csv"])
def test_an_empty_optional_file_is_left_out(tmp_path, name, content):
    (tmp_path / name).write_text(content)
    log = read_motion_log(sensor_logger(tmp_path))
    assert_is_the_walk(log)
    assert log.notes[0].startswith(f"{name} is left out")


def test_the_folder_of_a_phyphox_experiment_with_one_file_is_read(tmp_path):
    write(tmp_path / "Raw Data.csv", APPS["phyphox"])
    assert_is_the_walk(read_motion_log(tmp_path))


def test_needless_inverting_is_noted(tmp_path):
    assert "leave out --invert" in read_motion_log(write(tmp_path / "a.csv", APPS["phyphox"]), inverts=True).notes[0]

    (tmp_path / "Metadata.csv").write_text("version,platform\n2,android")
    assert "leave out --invert" in read_motion_log(sensor_logger(tmp_path), inverts=True).notes[0]


@pytest.mark.parametrize(
    ("unit", "per_rad"),
    [("[mdps]", 180e3 / np.pi), ("(mdeg/s)", 180e3 / np.pi), ("(m°/s)", 180e3 / np.pi), ("[mrad/s]", 1e3)],
)
def test_a_gyroscope_may_name_thousandths(tmp_path, unit, per_rad):
    log = read(tmp_path, {axes("gyro_{} " + unit): per_rad * RATE})
    assert_is_the_walk(log)
    assert ", in milli" in log.sources[-1]


@pytest.mark.parametrize(("name", "per_deg"), [("gyro_{}", 1e3), ("gyro_{} [LSB]", 2.0)])
def test_a_gyroscope_in_an_unknown_unit_is_refused(tmp_path, name, per_deg):
    with pytest.raises(BadData, match=r"the gyroscope in gyro_x.* is neither in radians nor in degrees"):
        read(tmp_path, {axes(name): per_deg * np.degrees(RATE)})
