"""A scan tells a track where the person does not walk."""

import numpy as np
import pytest

from agents.belief.tracking.empty_floor import EmptyFloor
from agents.belief.tracking.sightings import SeenPerson, Sightings, scatter_around
from agents.robot.steering.person_forecast import rank_paths
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays

BEND = Environment([(-3, -1), (6, -1), (6, 6), (4, 6), (4, 1), (-3, 1)])


def scan_of(discs=()):
    """One of 270 degrees, from the origin."""
    ends = (cast_rays((0.0, 0.0), 0.0, 360, 20.0, BEND.walls, discs) * np.exp(1j * np.radians(range(360))))[
        np.arange(-135, 135)
    ]
    walls = np.column_stack([BEND.walls.reshape(-1, 4), np.zeros(len(BEND.walls))])
    return EmptyFloor(0.5, (0.0, 0.0), np.column_stack([ends.real, ends.imag]), walls)


@pytest.mark.parametrize(
    ("place", "is_empty"),
    [
        pytest.param((5.0, 0.5), True, id="in the open"),
        pytest.param((2.0, 0.8), True, id="along a wall"),
        pytest.param((5.0, 3.0), False, id="round the corner"),
        pytest.param((-2.0, 0.0), False, id="behind the scanner"),
        pytest.param((3.0, -0.6), False, id="between two legs"),
    ],
)
def test_floor_is_empty_only_where_the_scan_would_show_legs(place, is_empty):
    assert scan_of([(3.0, -0.45, 0.06), (3.0, -0.75, 0.06)]).contains(np.array([place]))[0] == is_empty


def test_a_person_who_vanishes_may_have_turned_where_they_were_last_seen():
    sightings = Sightings("agent", 1.3)
    sightings.scanned = scan_of
    assert sightings.empty_floor(0.5) is None, "no scanner has shown this person yet"
    for step in range(6):
        sightings.note("robot1", SeenPerson("agent", (3.5 + 0.12 * step, 0.8)), 0.1 * step)
    track = sightings.rewind(scatter_around(*sightings.fit(0.75), 0.75, 1.3))
    assert (track.time_s, *track.places.mean(axis=0)) == pytest.approx((0.5, 4.1, 0.8), abs=0.02)
    later = track.places + track.velocities
    assert later[~sightings.empty_floor(0.75).contains(later), 1].min() > 1.0
    assert sightings.empty_floor(2.0) is None, "the scan is too old"


@pytest.mark.parametrize(("elsewhere", "chosen_m"), [(7, 0.0), (10, 8.0)])
def test_an_escort_changes_rooms_only_for_a_clear_majority(elsewhere, chosen_m):
    paths = np.zeros((12, 20, 2))
    paths[:elsewhere, :, 0] = 8.0
    assert rank_paths(paths, np.zeros(2))[0, 0, 0] == chosen_m
    assert rank_paths(paths, None)[0, 0, 0] == 8.0
