"""The words for a person with steps: the likely room first, and then what is guaranteed."""

import msgspec
import pytest
from msgspec import structs

from agents.reporting.agent_in_view import AgentRegion
from agents.reporting.estimate_report import with_track
from agents.reporting.likely_disc import likely_around
from agents.reporting.person_place import place_at
from agents.reporting.situation_text import describe_chain
from agents.reporting.whereabouts import describe_likely
from protocol.messages import ChainLink, EstimateReport, LikelyRoom
from tests.agents.reporting.estimates import ACROSS_THE_WALL, ROOMS, report
from tests.small_building import HOUSE, rooms_of
from tests.stepped_estimates import KITLESS, TRACK

RANGED = report(ACROSS_THE_WALL, (7.0, 5.0), age_s=2.2)
LIKELY = "Lab (80 %), or Office. Within 2.0 m of (8.0, 5.0), 95 times in 100. "
NEAREST = "Nearest by signal: hall (-61 dBm), which stands in Corridor."


def words(estimate=KITLESS, rooms=ROOMS, **changes):
    return with_track(estimate, structs.replace(TRACK, **changes), rooms).text


def test_the_likely_room_comes_before_the_guaranteed_region_whose_fields_stay():
    told = with_track(RANGED, TRACK, ROOMS)
    assert told.text == f"{LIKELY}Guaranteed: in Lab or Office, within 2.5 m of (7.0, 5.0). Last range 2 s ago."
    assert structs.replace(told, track=msgspec.UNSET, text=RANGED.text) == RANGED
    assert place_at([(5.0, told)], 5.0, 1.5).text == told.text


def test_without_a_kit_nothing_is_guaranteed_and_the_nearest_radio_is_named():
    assert words() == KITLESS.text == f"{LIKELY}Nothing is guaranteed. {NEAREST}"
    assert words(EstimateReport(epoch=1, agent="agent")) == f"{LIKELY}Nothing is guaranteed."


def test_a_lost_track_names_no_room_and_says_what_helps():
    assert words(is_lost=True, radius_m=22.0) == (
        "Track lost. Ask the person where they are, and tell the team with the order locate. "
        f"Within 22.0 m of (8.0, 5.0), 95 times in 100. Nothing is guaranteed. {NEAREST}"
    )


def test_the_mark_is_the_track_unless_that_is_lost_and_there_is_a_region():
    def mark(estimate, **changes):
        return place_at([(0.0, with_track(estimate, structs.replace(TRACK, **changes), ROOMS))], 0.0, 1.0).mark.center

    assert mark(RANGED) == mark(KITLESS) == mark(KITLESS, is_lost=True) == TRACK.position
    assert mark(RANGED, is_lost=True) == RANGED.center
    assert place_at([], 0.0, 1.0).mark is None


def test_old_steps_and_an_old_estimate_are_said_and_the_radius_grows():
    assert "95 times in 100. Steps unknown for 7 s. Nothing" in words(age_s=7.0)
    assert place_at([(10.0, structs.replace(KITLESS, track=structs.replace(TRACK, age_s=7.0)))], 14.0, 1.5).text == (
        "In or near Lab or Office. Within 8.0 m of (8.0, 5.0), 95 times in 100. Steps unknown for 11 s. "
        f"Last estimate 4 s ago. Nothing is guaranteed. {NEAREST} Last heard 4 s ago."
    )


def test_a_moment_between_two_estimates_gets_the_smaller_disc():
    vague = structs.replace(KITLESS, track=structs.replace(TRACK, radius_m=9.0))
    assert place_at([(9.8, vague), (10.3, KITLESS)], 10.0, 1.0).likely.radius_m == pytest.approx(2.3)


@pytest.mark.parametrize(
    ("likely", "begins", "clause"),
    [
        ([("Lab", 0.9, "first")], "First storey, Lab (90 %). Within", "on storey first, in Lab, within"),
        ([("", 0.9, "first")], "First storey (90 %). Within", "on storey first, within"),
        ([("Lab", 0.1, "first"), ("Hall", 0.1, "ground")], "On storey first or ground, in Lab or Hall. Within", "on"),
        ([("stairs from ground to first", 0.9, "")], "Stairs from ground to first (90 %). ", "on the stairs from"),
    ],
)
def test_in_a_building_the_track_has_its_storey_and_the_coordinates_of_the_frame(likely, begins, clause):
    likely = tuple(LikelyRoom(name=name, chance=chance, storey=on, is_flight=not on) for name, chance, on in likely)
    track = structs.replace(TRACK, position=HOUSE.place((2.0, 3.0), 1), storey="first", likely=likely)
    text = with_track(KITLESS, track, rooms_of(HOUSE)).text
    assert text.startswith(begins)
    assert "2.0 m of (2.0, 3.0)" in text
    assert describe_likely(likely_around(track, 0.0, 0.0, HOUSE)).startswith(f"probably {clause}")


@pytest.mark.parametrize("length", [60, 200, 500])
def test_long_names_are_cut_and_every_figure_stays(length):
    names = [sign * length for sign in "ABCD"]
    likely = tuple(LikelyRoom(name=name, chance=0.22, storey=name.lower()) for name in names)
    storeys = tuple(name.lower() for name in names)
    text = words(structs.replace(RANGED, rooms=tuple(names), storeys=storeys), likely=likely, age_s=9.0)
    assert len(text) <= 500
    assert "(20 %)" in text
    assert "Within 2.0 m of (8.0, 5.0), 95 times in 100. Steps unknown for 9 s. Guaranteed: " in text
    assert text.endswith("within 2.5 m of (7.0, 5.0). Last range 2 s ago.")
    last = likely_around(structs.replace(TRACK, likely=likely), 0.0, 3.0)
    assert describe_chain(False, 3.0, (), "agent", None, likely=last).endswith("within 2.0 m of (8.0, 5.0)")


def test_a_broken_chain_names_the_likely_room_before_the_last_region():
    links = [ChainLink(ends=("base", "agent"), sees=False, since_s=3.0)]
    last = AgentRegion((7.0, 5.0), 40.0, 8.0, RANGED.outline)
    likely = likely_around(TRACK, 0.0, 3.2)
    assert describe_chain(False, 3.0, links, "agent", last, rooms=ROOMS, likely=likely) == (
        "broken between base and the person for 3.0 s; "
        "3.2 s ago, the person was probably in Lab or Office, within 2.0 m of (8.0, 5.0); "
        "40 s ago, the person was certainly in Lab or Office, within 2.5 m of (7.0, 5.0)"
    )
