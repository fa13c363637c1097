"""An estimator may raise, hang or answer anything. Its caller gets a report or one sentence."""

import math

import numpy as np
import pytest
import shapely

from agents.core.plug_ins import EstimatorChoice
from agents.estimators import PositionEstimate, Range, RangingSite, checked_estimator
from agents.estimators.answer_target import place_answer
from agents.estimators.checked_estimator import CheckedEstimator, FailedEstimator, region_of
from agents.estimators.range_queue import RangeQueue
from agents.estimators.region_outline import MOST_CORNERS
from planning.environment import Environment
from protocol.messages import EstimatorReport
from tests.agents.estimators import plug_ins

FLOOR = Environment([(0, 0), (20, 0), (20, 10), (0, 10)], [[(8, 4), (12, 4), (12, 6), (8, 6)]])
SITE = RangingSite(environment=FLOOR, speed_m_s=1.0)


def estimator(name):
    return CheckedEstimator(EstimatorChoice(estimator=name if name.islower() else f"{plug_ins.__name__}:{name}"), SITE)


def report_of(answer, monkeypatch):
    monkeypatch.setattr(plug_ins.Scripted, "answer", answer)
    return estimator("Scripted").update([], 0.0)


@pytest.mark.parametrize("position", [(1, 2), [1.0, 2.0], np.array([[1.0], [2.0]], np.float32)])
def test_a_position_may_be_any_pair_of_numbers(position, monkeypatch):
    report = report_of(PositionEstimate(position, radius_m=np.float64(0.5)), monkeypatch)
    assert (report.position, report.radius_m, report.outline) == ((1.0, 2.0), 0.5, ())


@pytest.mark.parametrize(
    ("answer", "said"),
    [
        ((1.0, 2.0), "return PositionEstimate"),
        (PositionEstimate((math.nan, 2.0)), "as the position"),
        (PositionEstimate((1e300, 2.0)), "as the position"),
        (PositionEstimate(np.zeros(4)), "as the position"),
        (PositionEstimate("kitchen"), "as the position"),
        (PositionEstimate((1.0, 2.0), radius_m=-1.0), "as radius_m"),
        (PositionEstimate((1.0, 2.0), radius_m=math.inf), "as radius_m"),
        (PositionEstimate((1.0, 2.0), region=[(0, 0), (1, 0), (1, 1)]), "as the region"),
        (PositionEstimate((1.0, 2.0), region=shapely.Polygon()), "as the region"),
        (PositionEstimate((1.0, 2.0), 1.0, shapely.box(0, 0, 1, 1)), "both a radius and a region"),
    ],
)
def test_an_unfit_answer_is_named_with_a_remedy(answer, said, monkeypatch):
    with pytest.raises(FailedEstimator, match=f"the estimator .*Scripted .*{said}"):
        report_of(answer, monkeypatch)


def test_a_region_of_any_size_is_published_small_and_loses_nothing(monkeypatch):
    specks = shapely.buffer(shapely.points(np.random.default_rng(0).uniform(0.0, 10.0, (500, 2))), 0.02)
    ring = shapely.Point(30, 30).buffer(5.0, quad_segs=500).difference(shapely.Point(30, 30).buffer(4.5))
    for region in (shapely.union_all(specks), ring):
        report = report_of(PositionEstimate((1.0, 2.0), region=region), monkeypatch)
        assert sum(map(len, report.outline)) <= MOST_CORNERS
        assert region_of(report).contains(region)
    assert region_of(report).area < 1.2 * ring.area, "the hole stays"


def test_an_exception_names_its_line_and_the_estimator_is_called_again():
    raising = estimator("Raising")
    with pytest.raises(FailedEstimator, match=r"raised ZeroDivisionError at .*plug_ins.py, line \d+"):
        raising.update([], 2.0)
    assert not raising.is_given_up
    assert raising.update([], 0.0).position == plug_ins.NAMED


def test_an_estimator_cannot_end_the_process():
    with pytest.raises(FailedEstimator, match="raised SystemExit"):
        estimator("Exiting").update([], 0.0)


def test_one_that_cannot_be_built_is_given_up():
    with pytest.raises(FailedEstimator, match=r"weights\.npz"):
        (unbuildable := estimator("Unbuildable")).update([], 0.0)
    assert unbuildable.is_given_up


def test_an_endless_loop_is_ended(monkeypatch):
    spinning = estimator("Spinning")
    spinning.update([], 0.0)
    plug_ins.Spinning.has_ended.clear()
    monkeypatch.setattr(checked_estimator, "PATIENCE_S", 0.5)
    with pytest.raises(FailedEstimator, match="has not returned"):
        spinning.update([], 2.0)
    assert spinning.is_given_up and plug_ins.Spinning.has_ended.wait(60.0)


def test_the_ellipsoid_filter_holds_a_walker_in_a_small_region():
    ellipsoid = estimator("ellipsoid")
    chance = np.random.default_rng(0)
    assert ellipsoid.update([], 0.0) is None
    for time_s in np.arange(0.25, 8.0, 0.25):
        person = 3.0 + 0.9 * time_s, 2.0
        ranges = [
            Range("radio", time_s, anchor, math.dist(anchor, person) + chance.uniform(-0.1, 0.1), 0.1)
            for anchor in ((1.0, 1.0), (15.0, 1.0), (7.0, 9.0))
        ]
        report = ellipsoid.update(ranges, time_s)
        assert region_of(report).contains(shapely.Point(person))
    assert region_of(report).area < 1.0 and math.dist(report.position, person) < 0.3


@pytest.mark.parametrize("position", [(10.0, 4.5), (-500.0, 3.0), (3.0, 3.0)])
@pytest.mark.parametrize(
    "extent", [{}, {"radius_m": 0.0}, {"radius_m": 9e4}, {"outline": (((9, 4), (11, 4), (9, 5)),)}]
)
def test_planners_get_every_answer_on_the_floor(position, extent):
    answer = place_answer(EstimatorReport(name="any", position=position, **extent), FLOOR, 1.0)
    points = shapely.points([answer.region.center, *answer.region.samples, *answer.places])
    assert shapely.dwithin(FLOOR.polygon, points, 1e-6).all()
    nearest_m = FLOOR.polygon.distance(shapely.Point(position))
    assert math.dist(answer.region.center, position) == pytest.approx(nearest_m, abs=0.01)


def test_the_ellipsoid_filter_holds_a_walker_although_one_radio_is_a_second_late():
    ellipsoid = estimator("ellipsoid")
    for time_s in np.arange(1.0, 8.0, 0.25):
        ranges = [
            Range("radio", at_s, anchor, math.dist(anchor, (3.0 + at_s, 2.0)), 0.05)
            for anchor, at_s in (((20.0, 2.0), time_s - 1.0), ((1.0, 9.0), time_s), ((7.0, 9.0), time_s))
        ]
        assert region_of(ellipsoid.update(ranges, time_s)).contains(shapely.Point(3.0 + time_s, 2.0))


def test_each_range_is_handed_over_once_however_late_it_comes():
    first, second, ahead, late = (Range("radio", time_s, (0.0, 0.0), 1.0, 0.1) for time_s in (0.1, 0.2, 0.52, 0.15))
    queue = RangeQueue()
    queue.add([second, first, second, ahead])
    assert queue.pop(0.5) == [first, second]
    queue.add([first, second, ahead, late])
    assert queue.pop(0.75) == [late, ahead]
    for now_s in (1.0, 100.0, 101.0):
        queue.add([first])
        assert queue.pop(now_s) == []
