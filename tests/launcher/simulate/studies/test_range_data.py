"""Data sets of ranges: logs of kits are read as they are written, and what cannot be used is said in a sentence."""

from __future__ import annotations

from datetime import datetime, timedelta

import numpy as np
import pytest
from typer.testing import CliRunner

from launcher.cli import app
from launcher.describe.logs.csv_columns import read_table
from launcher.simulate.studies.drawing import write_table
from launcher.simulate.studies.ranges.data import BadData, read_range_data
from launcher.simulate.studies.ranges.findings import find_target


@pytest.mark.parametrize(
    "file, text, message",
    [
        ("path.csv", None, "no such file"),
        ("path.csv", "t,x\n1,2\n", "columns must be t,x,y, not t,x"),
        ("path.csv", "t,x,y\n1,2,3\n1,2,3\n", "times must rise"),
        ("ranges.csv", "t,beacon,range\n1,a,2\n2,z,2\n", "line 3: beacon 'z' has no line in beacons.csv"),
        ("ranges.csv", "t,beacon,range\n1,a,far\n", "line 2: range is 'far'"),
        ("ranges.csv", "t,beacon,range\n1,a\n", "line 2: 2 columns where 3 belong"),
        pytest.param("ranges.csv", f"t,beacon,range\n\n1,a,{'2' * 200_000}\n", "line 3: a cell has more", id="long"),
        ("ranges.csv", 't,beacon,range,note\n1,a,2,"door\n2,a,2,\n', "line 2: a quotation mark is never closed"),
        ("ranges.csv", "t,beacon,range\n", "no range in it"),
        ("ranges.csv", "t,beacon,range\n1e6,a,2\n", "same clock"),
        ("beacons.csv", "", "columns must be beacon,x,y"),
        ("beacons.csv", b"\xff\xfe\x00", "UTF-8"),
    ],
)
def test_bad_data_is_said_in_a_sentence(made, file, text, message):
    if text is None:
        (made / file).unlink()
    elif isinstance(text, bytes):
        (made / file).write_bytes(text)
    else:
        (made / file).write_text(text)
    with pytest.raises(BadData, match=message):
        read_range_data(made)
    result = CliRunner().invoke(app, ["study", "ranges", "--data", str(made), "--output", str(made / "out")])
    assert result.exit_code == 2
    assert "Traceback" not in result.output


def rewrite(folder, table, lines):
    (folder / table).write_text("\n".join(lines), encoding="utf-8")


@pytest.mark.parametrize(
    "kit", ["a file an anchor", "a tag's file", "a column an anchor", "names alone", "all in millimetres", "few ranges"]
)
def test_logs_of_kits_are_read_as_they_are_written(made, kit):
    """The same data set in other clothes is the same data set."""
    if kit == "few ranges":  # one in four seconds, in milliseconds or not?
        lines = (made / "ranges.csv").read_text().splitlines()
        rewrite(made, "ranges.csv", [lines[0], *lines[1::17]])
    plain = read_range_data(made)
    rows = [line.split(",") for line in (made / "ranges.csv").read_text().splitlines()[1:]]
    if kit == "a file an anchor":
        (made / "ranges.csv").unlink()
        for name in "abcd":
            own = [f"{1000 * float(t):.0f};-81;{1000 * float(z):.0f}" for t, beacon, z in rows if beacon == name]
            rewrite(made, f"anchor_{name}.csv", ["Timestamp;RSSI;Distance", *own])
    elif kit == "a tag's file":
        (made / "ranges.csv").unlink()
        lines = [f"{beacon},{1e9 * float(t):.0f},{1000 * float(z):.1f}" for t, beacon, z in rows]
        rewrite(made, "tag0.csv", ["anchor_id,time [ns],range (mm)", *lines])
    elif kit in ("a column an anchor", "names alone"):
        (made / "ranges.csv").unlink()
        said = {(t, beacon): f"{1000 * float(z):.1f}" for t, beacon, z in rows}
        missing, before = ("", "Anchor ") if kit == "a column an anchor" else ("nan", "")
        lines = [
            ",".join([f"{1000 * float(t):.0f}", *(said.get((t, beacon), missing) for beacon in "abcd"), "-80"])
            for t in dict.fromkeys(t for t, _, _ in rows)
        ]
        rewrite(made, "tag.csv", [",".join(["timestamp", *(before + beacon for beacon in "abcd"), "rssi_a"]), *lines])
    elif kit == "all in millimetres":
        path = [line.split(",") for line in (made / "path.csv").read_text().splitlines()[1:]]
        rewrite(made, "path.csv", ["t,x,y", *(f"{t},{1000 * float(x)},{1000 * float(y)}" for t, x, y in path)])
        rewrite(made, "beacons.csv", ["beacon,x,y", "a,-8000,-8000", "b,8000,-8000", "c,8000,8000", "d,-8000,8000"])
        rewrite(made, "ranges.csv", ["t,beacon,range", *(f"{t},{beacon},{1000 * float(z)}" for t, beacon, z in rows)])
    read = read_range_data(made)
    assert read.times == pytest.approx(sorted(float(t) for t, _, _ in rows), abs=1e-3)
    assert (read.names == plain.names).all()
    guessed = {"a tag's file": (), "few ranges": (), "all in millimetres": ("positions in mm", "ranges in mm")}
    assert read.guessed == guessed.get(kit, ("times of ranges in ms", "ranges in mm"))
    for name in ("times", "ranges", "places", "distances"):
        assert getattr(read, name) == pytest.approx(getattr(plain, name), abs=1e-3), name


def test_logs_may_come_from_a_spreadsheet(made):
    """Decimal commas, semicolons, UTF-16 with a mark, empty lines, and a first one for Excel."""
    plain = read_range_data(made)
    for name in ("path.csv", "beacons.csv", "ranges.csv"):
        text = (made / name).read_text().replace(",", ";").replace(".", ",")
        (made / name).write_bytes(f"sep=;\r\n{text}\r\n;;\r\n".encode("utf-16"))
    read = read_range_data(made)
    for name in ("path", "times", "ranges"):
        assert (getattr(read, name) == getattr(plain, name)).all()
    (made / "beacons.csv").write_text("# by hand\n\nbeacon,x,y\n\na,1,here\n")
    with pytest.raises(BadData, match=r"beacons.csv, line 5: y is 'here'"):
        read_range_data(made)


def test_messages_saved_by_ros_are_read_as_they_are(made):
    """A topic for each anchor, whose messages say which one; other topics lie beside them."""
    plain = read_range_data(made)
    rows = [line.split(",") for line in (made / "ranges.csv").read_text().splitlines()[1:]]
    (made / "ranges.csv").unlink()
    for name in "abcd":
        own = [f"{1e9 * float(t):.0f},7,{name},0.5,-79.1,{z}" for t, beacon, z in rows if beacon == name]
        own.insert(5, own[5].rpartition(",")[0] + ",nan")  # no answer
        rewrite(made, f"{name}.csv", ["%time,field.header.seq,field.id,field.x,field.rssi,field.distanceFromTag", *own])
    path = [line.split(",") for line in (made / "path.csv").read_text().splitlines()[1:]]
    head = "%time,field.header.frame_id,field.pose.position.x,field.pose.position.y,field.pose.orientation.x"
    rewrite(made, "path.csv", [head, *(f"{1e9 * float(t):.0f},map,{x},{y},0.0" for t, x, y in path)])
    rewrite(made, "imu.csv", ["%time,field.linear_acceleration.x", "0,9.81"])
    read = read_range_data(made)
    assert (read.names == plain.names).all()
    for name in ("times", "ranges", "places"):
        assert getattr(read, name) == pytest.approx(getattr(plain, name), abs=1e-3), name
    (made / "a2.csv").write_text((made / "a.csv").read_text())
    with pytest.raises(BadData, match=r"a\.csv and a2\.csv and .* are logs of different tags"):
        read_range_data(made)


def rows_of(folder, table):
    return [line.split(",") for line in (folder / table).read_text().splitlines()[1:]]


@pytest.mark.parametrize("clock", ["2024-06-09 23:59:40", "2024-06-09T10:00:00+02:00", "10:00:00"])
def test_times_may_be_dates_or_times_of_day(made, clock):
    """As Python's pandas writes them, which gives a whole second no decimals."""
    plain = read_range_data(made)
    begin = datetime.fromisoformat(clock if "-" in clock else f"2024-06-09 {clock}")

    def written(t):
        moment = begin + timedelta(seconds=float(t))
        return str(moment) if "-" in clock else str(moment.time())

    path = rows_of(made, "path.csv")
    rows = rows_of(made, "ranges.csv")
    (made / "ranges.csv").unlink()
    rewrite(made, "path.csv", ["Time,Position X,Position Y", *(f"{written(t)},{x},{y}" for t, x, y in path)])
    for name in "abcd":
        own = [f"{written(t)},81,{z}" for t, beacon, z in rows if beacon == name]
        rewrite(made, f"anchor_{name}.csv", ["Time,Address,Range", *own])
    read = read_range_data(made)
    assert read.times - read.path[0, 0] == pytest.approx(plain.times, abs=1e-5)
    assert (read.names == plain.names).all()
    assert read.places == pytest.approx(plain.places, abs=1e-4)


def test_antennas_at_different_heights_are_brought_to_one(made):
    """Anchors under the ceiling and a radio on a belt: near an anchor, ranges are much longer than on the plan."""
    plain = read_range_data(made)
    path = rows_of(made, "path.csv")
    rows = rows_of(made, "ranges.csv")
    heights = {"a": 2.5, "b": 4.0, "c": 2.5, "d": 3.0}
    places = {beacon: (x, y) for beacon, x, y in rows_of(made, "beacons.csv")}
    slant = [(t, beacon, np.hypot(float(z), heights[beacon] - 1.0)) for t, beacon, z in rows]
    rewrite(made, "ranges.csv", ["t,beacon,range_m", *(f"{t},{beacon},{z}" for t, beacon, z in slant)])
    for above, is_used in ((0.0, True), (50.0, False)):  # a path with heights above the sea tells nothing
        rewrite(made, "path.csv", ["t,x,y,z", *(f"{t},{x},{y},{1.0 + above}" for t, x, y in path)])
        rewrite(made, "beacons.csv", ["beacon,x,y,z", *(f"{n},{x},{y},{heights[n]}" for n, (x, y) in places.items())])
        read = read_range_data(made)
        assert read.has_heights == is_used
        assert read.ranges == pytest.approx(plain.ranges if is_used else [z for _, _, z in slant])


def test_a_log_that_begins_with_a_pause_is_learned_from_all_the_same(made):
    """A kit is switched on, and carried to its place a while later. Its times count from 1970."""
    begin_s = 1718206222.0
    pause_s = 60.0

    def later(table):
        rows = [(begin_s + float(t) + pause_s * (float(t) > 3.0), *others) for t, *others in rows_of(made, table)]
        head = (made / table).read_text().splitlines()[0]
        rewrite(made, table, [head, *(",".join(map(str, row)) for row in rows)])

    before = find_target(read_range_data(made), speed_m_s=1.2)
    for table in ("path.csv", "ranges.csv"):
        later(table)
    data = read_range_data(made)
    assert find_target(data, speed_m_s=1.2).readings == before.readings
    write_table(made / "times.csv", ("t_s",), [(one,) for one in data.times.tolist()])
    assert [float(t) for (t,) in rows_of(made, "times.csv")] == data.times.tolist()


def test_ranges_of_nothing_or_less_are_no_answers(made):
    plain = read_range_data(made)
    rows = rows_of(made, "ranges.csv")
    rows[7][2] = "0"
    rows[30][2] = "-14.2"
    rewrite(made, "ranges.csv", ["t,beacon,range", *map(",".join, rows)])
    assert (read_range_data(made).ranges == np.delete(plain.ranges, (7, 30))).all()


@pytest.mark.parametrize(
    ("head", "of_data"),
    [
        ("Lab 3, second floor\n,,\nt,beacon,range\n", ""),
        ("# recorded on Monday\n#t [s],beacon,range [m]\n", ""),
        ("t,beacon,range\n", ".0"),
    ],
    ids=["a title", "a header that is marked as a remark", "numbers of beacons as fractions"],
)
def test_what_people_and_spreadsheets_add_to_tables_does_no_harm(tmp_path, head, of_data):
    (tmp_path / "ranges.csv").write_text(f"{head}0.5,3{of_data},\u22121.5\n#N/A,4,2.5\n", encoding="utf-8")
    table = read_table(tmp_path / "ranges.csv")
    assert table.texts("beacon") == ["3", "4"]
    assert table.numbers("range").tolist() == [-1.5, 2.5]
    with pytest.raises(BadData, match="t is '#N/A', which is no finite number"):
        table.times()


def test_logs_that_do_not_tell_their_beacon_are_refused(made):
    (made / "ranges.csv").rename(made / "tag1.csv")
    (made / "tag2.csv").write_bytes((made / "tag1.csv").read_bytes())
    with pytest.raises(BadData, match=r"tag1.csv and tag2.csv are logs of different tags; keep only one"):
        read_range_data(made)
    (made / "tag1.csv").unlink()
    rewrite(made, "tag2.csv", ["t,range", "1,2"])
    with pytest.raises(BadData, match=r"tag2.csv: no beacon of beacons.csv has that name; name the file after one"):
        read_range_data(made)


def with_variance(folder, name, variance):
    """The ranges of a data set, after its log has got a filter's variance R, and another name for the range."""
    ranges = read_range_data(folder).ranges
    head, *lines = (folder / "ranges.csv").read_text().splitlines()
    rewrite(folder, "ranges.csv", [f"R,{head.replace('range', name)}", *(f"{variance},{line}" for line in lines)])
    return ranges


@pytest.mark.parametrize("variance", [0.05, 0.0])
@pytest.mark.parametrize("name", ["range_raw", "rawDistance", "measured_range_m"])
def test_a_variance_is_not_taken_for_the_range(made, name, variance):
    ranges = with_variance(made, name, variance)
    data = read_range_data(made)
    assert data.ranges == pytest.approx(ranges)
    assert f"ranges.csv: range is taken from the column {name}, and not from R" in data.changes


def test_a_doubtful_column_of_ranges_is_named_with_the_other_candidate(made):
    with_variance(made, "uwb_range", 0.05)
    said = "range is taken from the column R, and not from uwb_range"
    assert f"ranges.csv: {said}" in read_range_data(made).changes

    (made / "ranges.csv").write_text((made / "ranges.csv").read_text().replace("\n0.05,", "\n0,"))
    with pytest.raises(BadData, match=f"no range in it, as {said}; call the right column range"):
        read_range_data(made)
