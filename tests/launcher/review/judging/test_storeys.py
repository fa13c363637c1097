"""The figures of missions in a building, from walks whose figures are known beforehand."""

import re

import msgspec
import pytest

from launcher.review.judging.report import measure
from launcher.review.judging.text.figure_text import tell_figures
from launcher.review.judging.text.verdict import tell_verdict
from launcher.review.trace.mission_trace import MissionTrace
from tests.launcher.review.judging.made_traces import judge, tracks
from tests.launcher.review.judging.two_storeys import FIRST, FLIGHT, GROUND, at, estimate, house, upwards, walks
from tests.missions import make_mission

BASE = (2.5, 2.0)
AWAY = (10.0, 6.0)


def measured(agent, robot=AWAY, more=(), climb_m_s=0.5):
    mission = make_mission(BASE, AWAY, [AWAY], climb_m_s=climb_m_s)
    metrics = measure(
        MissionTrace.of([*walks(base=BASE, agent=agent, robot1=robot), *more], mission, 10.0, space=house().space),
        house(),
    )
    shown = f"{msgspec.json.encode(metrics)} {tell_figures(metrics)} {tell_verdict({0: metrics}, None)}"
    assert not re.search(r"(?<![\d.])\d{4}\.\d", shown), "no shifted x, and no kilometre"
    return metrics


def test_gates_add_nothing_to_distances_and_links_run_along_the_flight():
    metrics = measured(
        lambda t: upwards(3.03 + 0.45 * t), lambda t: upwards(11.03 - 0.3 * t) if t < 5 else upwards(9.53)
    )
    assert metrics.agent_distance_m == pytest.approx(4.5)
    assert metrics.whole_run.chain_connected == 1.0
    assert (metrics.falls, metrics.shared_flights, metrics.lift_entries, metrics.failures) == (0, 0, 0, ())
    assert measured(AWAY, lambda t: upwards(3.03 + 0.7 * t)).total_distance_m == pytest.approx(7.0)


def test_a_ride_in_a_lift_has_no_length_and_breaks_the_chain_on_the_storey_where_it_began():
    metrics = measured(lambda t: at(1.0, 7.0, GROUND if t < 4.0 else FIRST))
    (broken,) = metrics.chain_breaks
    assert metrics.agent_distance_m == 0.0 and broken.at_s == pytest.approx(3.95, abs=0.06)
    assert "in Hall on storey ground" in dict(tell_verdict({0: metrics}, None))["Break 1"]


def test_a_robot_that_drives_into_a_person_beyond_a_gate_is_found():
    metrics = measured(at(4.1, 2.0, FLIGHT), lambda t: upwards(min(3.0 + 0.5 * t, 3.9)))
    assert [text.split(" 1 time")[0] for text in metrics.failures] == ["robot1 drove into the person"]


def test_bodies_above_each_other_do_not_touch():
    assert not measured(at(*AWAY, FIRST)).agent_contacts
    assert not measured(at(4.1, 2.0, FLIGHT), at(3.9, 2.0, FIRST)).agent_contacts


@pytest.mark.parametrize(("stops_x", "falls"), [(3.75, 0), (3.85, 1), (6.0, 1)])
def test_wheels_over_the_first_step_are_a_fall(stops_x, falls):
    metrics = measured(AWAY, lambda t: upwards(min(3.03 + t, stops_x)), climb_m_s=None)
    assert metrics.falls == falls
    text = "robot1 does not climb, and drove onto stairs, first at 0.8 s, at (3.8, 2.0) m on storey ground"
    assert metrics.failures == (text,) * falls


@pytest.mark.parametrize(
    ("enters_s", "stops_x", "shared", "fails"),
    [(0.2, 5.8, 0, False), (1.5, 5.8, 1, False), (3.0, 5.8, 1, True), (3.0, 7.0, 1, False)],
)
def test_a_shared_flight_is_a_failure_after_a_second_on_the_first_steps(enters_s, stops_x, shared, fails):
    metrics = measured(
        lambda t: upwards(max(8.95 - 3.0 * t, stops_x)), lambda t: upwards(min(max(4.05 + t - enters_s, 3.0), 5.0))
    )
    assert metrics.shared_flights == shared
    text = (
        "robot1 entered the stairs from ground to first at 3.0 s, when the person had been on the first steps for 2.0 s"
    )
    assert metrics.failures == (text,) * fails


@pytest.mark.parametrize(("back_x", "shared"), [(3.97, 0), (3.7, 1)])
def test_a_robot_that_stays_on_the_edge_of_a_flight_does_not_enter_it_again(back_x, shared):
    metrics = measured(at(5.5, 2.0, FLIGHT), lambda t: upwards(back_x if 3.0 < t < 5.0 else 4.03))
    assert (metrics.shared_flights, len(metrics.failures)) == (shared, shared)


def test_a_robot_in_a_lift_is_a_failure():
    metrics = measured(AWAY, lambda t: at(max(3.03 - t, 1.0), 7.0, FIRST))
    assert metrics.failures == ("robot1 was in a lift, first at 1.1 s, at (1.9, 7.0) m on storey first",)
    assert "robots entered a lift 1 time" in dict(tell_verdict({0: metrics}, None))["Stairs"]


@pytest.mark.parametrize("wrong", [2, 3])
def test_the_storey_is_judged_and_the_error_is_that_in_space(wrong):
    here = at(10.0, 6.0, FIRST)
    below = at(6.0, 6.0, GROUND)
    said = [(here, ("first",))] * (7 - wrong) + [(here, ("first", "ground"))] + [(below, ("ground", "first"))] * 2
    said += [(below, ("ground",))] * wrong
    metrics = measured(here, more=[estimate(0.5 * n, *one, [here] * (one[0] != here)) for n, one in enumerate(said, 1)])
    figures = metrics.estimate
    assert (figures.right_storey, figures.sure_storey) == pytest.approx((0.8 - 0.1 * wrong, 0.7))
    assert (figures.sure_and_wrong, figures.error_p95_m) == (wrong, pytest.approx(5.0))
    assert metrics.failures == ("the team was sure of a wrong storey of the person for 1.5 s on end",) * (wrong - 2)
    assert f"sure and wrong in {wrong} estimates" in dict(tell_verdict({0: metrics}, None))["Storey"]


def test_stairs_count_for_no_storey_and_a_set_on_either_side_of_a_gate_holds_who_crosses_it():
    def way(time_s):
        return upwards(2.99 + time_s * 0.8)

    times_s = [0.5, 1.255, 1.27, 3.0, 6.255, 6.27, 8.0]  # the gates are crossed at 1.2625 s and 6.2625 s
    sets = [estimate(time_s, way(time_s), ("first",) if time_s > 2.0 else ("ground",)) for time_s in times_s]
    figures = measured(way, more=sets).estimate
    assert (figures.contained, figures.right_storey, figures.sure_and_wrong) == (1.0, 1.0, 0)
    assert figures.error_p95_m < 0.05


def test_a_single_floor_has_none_of_these_figures():
    metrics = judge([*tracks("base", (1.0, 1.0)), *tracks("agent", (2.0, 1.0))])
    assert metrics.falls is metrics.shared_flights is metrics.lift_entries is None
    assert not {"Storey", "Stairs"} & dict(tell_verdict({0: metrics}, None)).keys()
