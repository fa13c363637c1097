"""In a building, words give true coordinates and name the storey."""

from __future__ import annotations

from agents.core.wording import describe_hold_up, describe_place, describe_position
from agents.reporting.agent_in_view import AgentRegion
from agents.reporting.concerns import robot_concerns
from agents.reporting.situation_text import describe_region
from agents.reporting.whereabouts import describe_disc, disc_around
from protocol.messages import DrivingReport, EstimateReport
from tests.agents.reporting.estimates import square
from tests.small_building import FAR, HOUSE, rooms_of


def test_a_place_has_its_true_coordinates_and_its_storey_or_flight() -> None:
    rooms = rooms_of(HOUSE)
    assert describe_place((1011.0, 3.0), rooms) == "Lab at (2.0, 3.0) m on storey first"
    assert describe_position((1011.0, 3.0), rooms) == "in Lab at (2.0, 3.0) m on storey first"
    assert describe_position((2.0, 3.0), rooms) == "at (2.0, 3.0) m on storey ground"
    assert describe_position((2026.0, 4.0), rooms) == "at (8.0, 4.0) m on the stairs from ground to first"
    assert describe_place((13.0 + 7 * 1009, 5.5), rooms) == "(13.0, 5.5) m in layer 7 (there is none)"
    (silent,) = robot_concerns({"robot1": (1011.0, 3.0)}, ["robot1"], (), (), rooms)
    assert silent.text.endswith("last known position: Lab at (2.0, 3.0) m on storey first")


def test_a_disc_over_two_storeys_is_as_wide_as_seen_from_above_and_names_both() -> None:
    estimate = EstimateReport(
        epoch=1,
        agent="agent",
        center=(1011.0, 3.0),
        outline=(square(2, 3, 1), square(2, 3, 0)),
        rooms=("Lab", ""),
        storeys=("first", "ground"),
    )
    words = "on storey first or ground, in Lab or an unnamed area, within 0.5 m of (2.0, 3.0)"
    assert describe_disc(disc_around(estimate, 1.0, 0.0)) == words
    assert describe_disc(disc_around(estimate, 1.0, 3.0)).startswith("last on storey first or ground, in or near Lab")


def test_a_flight_is_named_only_if_the_whole_region_is_on_it() -> None:
    on_it = AgentRegion((2026.0, 3.0), 0.0, outline=(square(8, 3, 2),), storeys=("ground",))
    assert describe_region(on_it, rooms_of(HOUSE)) == "on the stairs from ground to first, within 0.5 m of (8.0, 3.0)"
    partly = AgentRegion((2026.0, 3.0), 0.0, outline=(square(8, 3, 2), square(8, 1, 0)), storeys=("ground",))
    assert describe_region(partly, rooms_of(HOUSE)) == "on storey ground, within 2.5 m of (8.0, 3.0)"


def test_a_building_far_from_its_origin_keeps_its_coordinates() -> None:
    estimate = EstimateReport(epoch=1, agent="agent", center=(6011.0, 3.0), storeys=("first",))
    assert describe_disc(disc_around(estimate, 1.0, 0.0, FAR)) == "on storey first, within 0.1 m of (5002.0, 3.0)"


def test_a_region_on_a_long_single_floor_is_not_folded() -> None:
    estimate = EstimateReport(epoch=1, agent="agent", center=(2.0, 3.0), outline=(square(2, 3, 0), square(900, 3, 0)))
    assert disc_around(estimate, 1.0, 0.0).radius_m > 898.0


def test_a_robot_says_for_whom_it_waits_at_the_stairs() -> None:
    waits = DrivingReport(activity="waiting", limit="stairs", waits_for="agent", in_door=True)
    assert describe_hold_up("robot1", waits) == "robot1 waits for the person on the stairs"
    for_anna = DrivingReport(activity="waiting", limit="stairs", waits_for="anna")
    assert describe_hold_up("robot1", for_anna, "Hall", past=True) == "robot1 waited for anna on the stairs"
