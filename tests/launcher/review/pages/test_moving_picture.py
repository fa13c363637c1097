"""The moving picture shows contact while the verdict counts it, and everybody where they were."""

from __future__ import annotations

import re
from itertools import combinations
from pathlib import Path

import numpy as np
import pytest
import shapely
from matplotlib.font_manager import FontProperties
from matplotlib.textpath import TextPath
from msgspec import structs
from PIL import Image, ImageSequence
from typer.testing import CliRunner

from launcher.cli import app
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.judging.report import measure
from launcher.review.pages import moving_picture
from launcher.review.pages.moving_picture import BAND, WIDTH, MovingPicture
from launcher.review.trace.mission_trace import MissionTrace
from tests.launcher.review.judging.made_traces import tracks
from tests.launcher.review.judging.two_storeys import house
from tests.launcher.review.pages.made_runs import a_mission, a_run, a_run_with_steps, way
from tests.missions import make_mission
from tests.promises.commits import FOLDERS


def test_a_break_is_red_and_slow_and_names_its_cause() -> None:
    picture = MovingPicture(a_run(a_mission()))  # the base station is down from 5 s to 9 s, of 12
    frames = {moment.time_s: picture.draw(moment) for moment in picture.shown_moments()}
    broken = [time_s for time_s, frame in frames.items() if "No contact with the person<" in frame]
    assert (min(broken), max(broken)) == pytest.approx((5.0, 9.0), abs=0.3)
    assert (len(broken), len(frames) - len(broken)) == pytest.approx((4.0 / 0.1, 8.0 / 0.3), abs=2)
    for time_s, frame in frames.items():
        assert ("base station is down" in frame) == ("killed base" in frame) == (time_s in broken)
        assert ('class="chain"' in frame) == ("The person is in contact" in frame) == (time_s not in broken)


def test_a_frame_has_the_circle_of_the_track_and_its_room_or_says_that_it_is_lost() -> None:
    picture = MovingPicture(a_run_with_steps())
    for moment in picture.shown_moments()[::5]:
        frame = picture.draw(moment)
        is_lost = 4.0 <= moment.time_s < 8.0
        assert frame.count('<circle class="belief"') == 1
        assert ("believed: Lab" in frame) == ('<path class="belief"' in frame) == (not is_lost)
        assert ("track lost" in frame) == is_lost


@pytest.mark.long
def test_the_file_has_the_colours_of_contact_and_the_person_where_they_walk(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(moving_picture, "MOST_FRAMES", 10)
    MovingPicture(a_run(a_mission())).write(tmp_path / "run.gif")
    with Image.open(tmp_path / "run.gif") as gif:
        frames = [np.array(frame.convert("RGB"), dtype=int) for frame in ImageSequence.Iterator(gif)]
    assert len(frames) == 10
    assert re.fullmatch("g+r+g+", "".join("rgb"[frame[2, 2].argmax()] for frame in frames))
    # The map of 10 m has a rim of 0.3 m. The person starts at (1, 1), and a label stands above the symbol.
    rows, columns = np.nonzero(np.abs(frames[0] - (0xA1, 0x21, 0x7C)).max(axis=2) < 12)
    per_m = WIDTH / 10.6
    assert (np.median(columns), rows.max() - 11) == pytest.approx((1.3 * per_m, BAND + 9.3 * per_m), abs=3)


def test_the_first_frame_has_all_peers_although_they_start_one_after_the_other() -> None:
    records = [*tracks("robot1", (2.0, 9.0)), *tracks("base", (3.0, 9.0), 0.2), *tracks("agent", (1.0, 1.0), 0.4)]
    picture = MovingPicture(a_run(records))
    first = picture.draw(picture.shown_moments()[0])
    assert all(text in first for text in (">1<", ">base station<", ">person<"))


@pytest.mark.parametrize("x", [0.3, 2.0])
def test_in_a_crowd_no_label_covers_another_or_a_symbol(x: float) -> None:
    records = [*tracks("base", (x, 9.0)), *tracks("agent", (x + 0.3, 8.5)), *tracks("robot1", (x, 9.3))]
    picture = MovingPicture(a_run(records))
    frame = picture.draw(picture.shown_moments()[0])
    font = FontProperties(family="DejaVu Sans", weight="bold")
    shapes = [shapely.Point(*map(float, at)).buffer(10) for at in re.findall(r"translate\((\S+) (\S+)\)", frame)]
    for *at, text in re.findall(r'class="label" x="(\S+)" y="(\S+)".*?>(.*?)<', frame):
        u, v = map(float, at)
        ink = TextPath((0, 0), text, 14, font).get_extents()
        shapes.append(shapely.box(u - ink.width / 2, v - ink.y1, u + ink.width / 2, v - ink.y0))
    assert len(shapes) == 5 and shapely.bounds(shapes).min() >= 0.0
    assert not any(one.intersects(other) for one, other in combinations(shapes, 2))


def test_in_a_building_everybody_is_drawn_on_their_own_storey() -> None:
    mission = make_mission((2.5, 2.0), way(0.0), [(10.0, 6.0)], announces=False)
    records = [*tracks("base", (2.5, 2.0)), *tracks("agent", way), *tracks("robot1", (10.0, 6.0))]
    trace = MissionTrace.of(records, mission, 10.0, space=house().space)
    picture = MovingPicture(MeasuredRun(mission, house(), trace, measure(trace, house())))
    first, *_, last = (re.findall("<svg x=.*?</svg>", picture.draw(one), re.DOTALL) for one in picture.shown_moments())
    assert [">person<" in storey for storey in (*first, *last)] == [False, True, True, False]
    assert [">base station<" in storey for storey in last] == [False, True]


def test_a_real_person_is_refused_because_nobody_knows_where_they_were() -> None:
    mission = structs.replace(a_run([]).mission, agent_simulated=False)
    with pytest.raises(ValueError, match="those of a real person are not known; play the run with --console"):
        MovingPicture(a_run([entry for entry in a_mission() if entry[1] != "agent"], mission))


@pytest.mark.parametrize("command", ["simulate", "review"])
def test_a_picture_that_cannot_be_written_is_refused_first(command: str, tmp_path: Path) -> None:
    for name, says in (("run.png", "so use .gif"), ("no/run.gif", "there is no folder")):
        done = CliRunner().invoke(app, [command, "nothing", "--picture", str(tmp_path / name)])
        assert done.exit_code == 2
        assert says in " ".join(done.output.split())


@pytest.mark.long
@pytest.mark.parametrize(
    "words", [("simulate", "storeys", "--duration", "1"), ("review", str(FOLDERS["342f85a7"] / "run"))]
)
def test_the_commands_write_the_picture(words: tuple[str, ...], tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(moving_picture, "MOST_FRAMES", 3)
    done = CliRunner().invoke(app, [*words, "--picture", str(tmp_path / "run.gif")])
    assert done.exit_code == 0, done.output
    with Image.open(tmp_path / "run.gif") as gif:
        assert gif.width == WIDTH and gif.n_frames > 1
