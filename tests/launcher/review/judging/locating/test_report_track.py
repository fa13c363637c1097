"""The figures of a published track, on tracks whose errors are known."""

from dataclasses import replace

import pytest
import shapely
from msgspec import UNSET, structs

from launcher.review.judging.locating.report_track import describe_tracks, measure_tracks
from launcher.review.judging.locating.right_room import measure_right_room
from launcher.review.judging.report import measure
from launcher.review.judging.text.figure_text import tell_figures
from launcher.review.judging.text.verdict import tell_verdict
from planning.environment.named_rooms import Room
from protocol.messages import EstimateReport, LikelyRoom, TrackReport
from tests.figures.furnishing import walled
from tests.launcher.review.judging.locating.estimate_traces import staged
from tests.step_scenarios import UPSTAIRS

ROOMS = [Room("Hall", [(0, 0), (6, 0), (6, 6), (0, 6)]), Room("Store", [(6.2, 0), (12, 0), (12, 6), (6.2, 6)])]
STANDS_AT = (5.0, 1.0)

TWO_ROOMS = """
map = "floor.json"
base.position = [1.0, 1.0]
radio = { model = "path-loss", links = "radio" }
ranging.kit = false
agent = { start = [5.0, 1.0], steps = true }
"""


def track(x_m, radius_m, room="", **others):
    likely = (LikelyRoom(name=room, chance=0.8),) * bool(room)
    return TrackReport(position=(x_m, 1.0), radius_m=radius_m, likely=likely, **others)


@pytest.fixture(scope="module")
def scene(tmp_path_factory):
    """Four tracks that err by 0, 3, 2 and 1 m. The third is behind a wall."""
    folder = tmp_path_factory.mktemp("rooms")
    shape = shapely.box(0, 0, 6, 6) | shapely.box(6, 4, 6.2, 4.9) | shapely.box(6.2, 0, 12, 6)
    walled(shape).with_rooms(ROOMS).save(folder / "floor.json")
    tracks = [track(5, 1, "Hall"), track(2, 20, is_lost=True), track(7, 1.5, "Store"), track(4, 2.5, "Hall")]
    return staged(folder / "walk.toml", TWO_ROOMS, lambda _: STANDS_AT, tracks)


def test_tracks_are_judged_without_a_tag_or_a_kit(scene):
    found = measure_tracks(*scene)
    assert (found.records, found.right_room, found.within_radius, found.lost) == (4, 0.75, 0.75, 0.25)
    assert (found.error_median_m, found.error_p95_m, found.radius_median_m) == pytest.approx((1.5, 2.85, 2.0))
    assert found.right_storey is None


def test_the_right_room_is_that_of_the_track_and_else_of_the_centre(scene):
    trace, floor = scene
    behind_wall = [(time_s, structs.replace(one, center=(7.0, 1.0))) for time_s, one in trace.told_estimates]
    assert measure_right_room(replace(trace, told_estimates=behind_wall), floor) == 0.75

    without_track = [(time_s, structs.replace(one, track=UNSET)) for time_s, one in behind_wall]
    assert measure_right_room(replace(trace, told_estimates=without_track), floor) == 0.0


def test_the_verdict_names_the_last_room(scene):
    metrics = measure(*scene)
    assert metrics.estimate is None
    assert "which held the person 75 %" in dict(tell_figures(metrics))["track by steps"]
    text = dict(tell_verdict({0: metrics}))["Located"]
    assert text.endswith("track lost 25 % of the time; last named Hall (80 %), rightly")


@pytest.mark.parametrize(
    ("count", "ending"),
    [(2, "the track was lost"), (3, "last named Store (80 %), wrongly: the person was in Hall, 2.0 m away")],
)
def test_a_bad_end_is_told(scene, count, ending):
    trace, floor = scene
    found = measure_tracks(replace(trace, told_estimates=trace.told_estimates[:count]), floor)
    assert not found.last.is_right
    assert describe_tracks([found]).endswith(ending)


def test_of_two_last_tracks_the_one_with_the_higher_epoch_counts(scene):
    trace, floor = scene
    rival = (4.2, structs.replace(trace.told_estimates[2][1], epoch=0))
    assert measure_tracks(replace(trace, told_estimates=[*trace.told_estimates, rival]), floor).last.at_s == 4.0


def test_a_real_person_has_the_figures_that_need_no_truth(scene):
    trace, floor = scene
    found = measure_tracks(replace(trace, persons={"agent": replace(trace.persons["agent"], is_known=False)}), floor)
    assert (found.right_room, found.error_p95_m, found.within_radius, found.last.is_right) == (None,) * 4
    assert describe_tracks([found], is_brief=True) == (
        "by steps, to within 2.0 m in the median, track lost 25 % of the time; last named Hall (80 %)"
    )


def test_a_person_without_steps_has_no_figures(scene):
    trace, floor = scene
    told = [(1.0, EstimateReport(epoch=1, agent="agent", center=STANDS_AT))]
    assert measure_tracks(replace(trace, told_estimates=told), floor) is None


@pytest.mark.long
def test_the_room_below_the_person_is_wrong_although_the_radius_holds(tmp_path):
    trace, floor = staged(
        tmp_path / "walk.toml", UPSTAIRS, lambda space: space.position(12, 5.5, "first"), [track(0, 1)] * 2
    )
    told = [
        (
            time_s,
            structs.replace(
                one, track=TrackReport(position=floor.space.position(12, 5.5, name), radius_m=1, storey=name)
            ),
        )
        for (time_s, one), name in zip(trace.told_estimates, ("first", "ground"), strict=True)
    ]
    found = measure_tracks(replace(trace, told_estimates=told), floor)
    assert (found.right_storey, found.right_room, found.within_radius) == (0.5, 0.5, 1.0)
    assert found.last.error_m == pytest.approx(3.5)
