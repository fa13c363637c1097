"""The one answer to where the person is."""

import numpy as np
import pytest
import shapely

from agents.reporting.agent_in_view import AgentRegion
from agents.reporting.estimate_report import report_region
from agents.reporting.whereabouts import disc_around, disc_at, tell_where
from tests.agents.reporting.estimates import ACROSS_THE_WALL, report, square
from tests.named_floor import EAST, ODD_NAMES, WEST, named_floor
from tests.small_building import HOUSE, rooms_of


def test_without_particles_the_chances_are_the_shares_of_the_area():
    told = report(ACROSS_THE_WALL, (7.0, 5.0), age_s=2.2)
    assert [(one.name, one.chance) for one in told.likely] == [
        ("Lab", pytest.approx(0.75, abs=0.01)),
        ("Office", pytest.approx(0.25, abs=0.01)),
    ]
    assert told.text == "Lab (75 %), or Office. Within 2.5 m of (7.0, 5.0). Last range 2 s ago."
    assert told.within_m == pytest.approx(np.hypot(2.2, 1.0), abs=1e-3)


def test_the_room_of_the_particles_comes_first_and_holds_the_best_point():
    guesses = np.array([(5.4, 5.0), (5.5, 5.0), (5.6, 5.0)])
    told = report(ACROSS_THE_WALL, (7.0, 5.0), guesses)
    assert (told.rooms, told.center) == (("Office", "Lab"), (5.5, 5.0))
    assert 0.5 < told.likely[0].chance < 1.0
    assert report(ACROSS_THE_WALL, (7.0, 5.0), guesses, age_s=30.0).rooms == ("Lab", "Office")


def test_only_a_region_within_one_room_is_told_without_a_chance():
    assert report(shapely.box(2, 4, 3, 5), (2.5, 4.5)).text.startswith("Office. Within")
    nearly = shapely.box(0.1, 2.3, 6.3, 7.9) & (WEST | EAST)
    assert report(nearly, (3.0, 5.0), np.array([(3.0, 5.0)])).text.startswith("Office (95 %). Within")


def test_a_listener_says_the_same_and_gives_no_chances_once_the_report_is_old():
    told = report(ACROSS_THE_WALL, (7.0, 5.0))
    assert tell_where(disc_around(told, 1.0, 0.0)) == told.text
    assert tell_where(disc_around(told, 1.0, 3.0)) == (
        "In or near Lab or Office. Within 5.5 m of (7.0, 5.0). Last range 3 s ago."
    )


def test_names_keep_their_spelling_and_the_text_fits_its_message():
    assert report(ACROSS_THE_WALL, (7.0, 5.0), rooms=named_floor("a", "iLab").rooms).text.startswith(
        "iLab (75 %), or a."
    )
    told = report(shapely.box(1, 1, 11, 7), (6.0, 1.5), rooms=named_floor(*ODD_NAMES).rooms)
    assert len(told.likely) == 3
    assert told.text.endswith("Last range 0.0 s ago.")


@pytest.mark.parametrize(
    ("squares", "storeys", "words"),
    [
        ([(2, 3, 1)], ("first",), "First storey, Lab. Within"),
        ([(2, 3, 1), (2, 4, 1), (2, 3, 0)], ("first", "ground"), "%), or an unnamed area on the ground storey. "),
        ([(2, 3, 0), (2, 4, 0), (8, 3, 2)], ("ground",), "Ground storey (65 %), or the stairs from ground to first. "),
        ([(8, 3, 2)], ("ground",), "Stairs from ground to first. Within"),
        ([(8, 3, 2)], ("ground", "first", "cellar"), "to first. Perhaps on storey cellar. "),
        ([(2, 3, 1)], ("first", "ground"), "First storey, Lab. Perhaps on the ground storey. "),
    ],
)
def test_in_a_building_each_place_has_its_storey(squares, storeys, words):
    x, y, layer = squares[0]
    region = AgentRegion(HOUSE.place((x, y), layer), 0.0, 1.0, tuple(square(*one) for one in squares), storeys)
    assert words in report_region(region, rooms_of(HOUSE)).text


def test_floor_without_a_name_is_called_so_beside_a_room_that_is_too_unlikely_to_be_named():
    told = report(shapely.box(5.9, 3, 11, 7) & (WEST | EAST), (9.0, 5.0), rooms=named_floor("Office").rooms)
    assert told.text.startswith("An unnamed area (95 %). Within")


def test_a_range_after_a_call_does_not_make_the_last_one_before_it_fresh():
    told = [(9.8, report(ACROSS_THE_WALL, (7.0, 5.0), age_s=30.0)), (10.3, report(shapely.box(7, 5, 8, 6), (7.5, 5.5)))]
    assert tell_where(disc_at(told, 10.0, 1.0)) == "Lab. Within 1.1 m of (7.5, 5.5). Last range 30 s ago."
    assert disc_at(told[1:], 10.0, 1.0).age_s is None
