"""Walkers that keep to shortest paths, against paths worked out by hand."""

import numpy as np
import pytest

from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from planning.paths.walking_on import walk_on

HAIRPIN = Environment([(0, 0), (6, 0), (6, 5), (0, 5), (0, 3), (4, 3), (4, 2), (0, 2)])
BEHIND = (0.5, 2.0)
ROUND = (0.5, 3.0)


def go(place, velocity, goals, tries=2):
    tracks = np.tile(np.array(place, dtype=float), (1, 5, 1))
    velocities = np.array([velocity], dtype=float)
    table = GeodesicTable(GeodesicMap(HAIRPIN), goals)
    found = walk_on(
        tracks,
        velocities,
        np.array([[0, 1]]),
        np.full((1, 2), 0.5),
        np.array([tries]),
        np.linspace(0.0, 2.0, 5),
        table.onward,
        HAIRPIN.triangles,
        table.geodesics.paths,
    )
    return found[0], tracks[0], velocities[0]


def test_a_walker_passes_over_a_goal_behind_it_and_turns_round_the_wall_at_its_own_speed():
    found, track, velocity = go((3.0, 2.0), (2.0, 0.0), [BEHIND, ROUND])
    assert found
    assert track == pytest.approx(np.array([(3, 2), (4, 2), (4, 3), (3, 3), (2, 3)]))
    assert velocity == pytest.approx([-2.0, 0.0])


def test_who_arrives_stands():
    found, track, velocity = go((3.0, 1.0), (1.0, 0.0), [(4.0, 1.0), ROUND])
    assert found and track[-1].tolist() == [4.0, 1.0] and not velocity.any()


@pytest.mark.parametrize(
    ("place", "velocity", "tries"), [((3, 2), (2, 0), 1), ((3, 2), (0, 0), 2), ((3, 2.5), (2, 0), 2)]
)
def test_nothing_changes_without_a_goal_ahead_for_who_stands_and_in_a_wall(place, velocity, tries):
    found, track, after = go(place, velocity, [BEHIND, ROUND], tries)
    assert not found and (track == place).all() and tuple(after) == velocity
