"""A whole team looks for somebody who stands at the far end of a winding floor."""

import numpy as np
import pytest

from launcher.review.judging.report import measure, sample
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.environment.connectivity import component_labels
from planning.radio.radio_model import RadioModel
from tests.further import further
from tests.missions import make_mission

COMB = Environment(
    [(0, 0), (9, 0), (9, 9), (0, 9), (0, 7), (7, 7), (7, 5.5), (0, 5.5), (0, 3.5), (7, 3.5), (7, 2), (0, 2)]
)


def search(robots, radio, motion):
    """The figures of a search, and whether a robot was ever out of the team's sight."""
    settings = {"announces": False, "radio": RadioModel(model=radio), "motion": motion}
    trace = simulate(make_mission((0.5, 0.5), (0.5, 8.5), robots, **settings), COMB, duration_s=20.0)
    figures = measure(trace, COMB)
    assert not figures.takeovers and not figures.failures
    team = [row for row, trail in enumerate(trace.trails) if trail.role != "tracked_agent"]
    places = sample(trace, np.arange(0.0, 20.0, 0.25))[1][:, team]
    return figures, any(len(set(component_labels(COMB.visibility_matrix(now)))) > 1 for now in places)


@pytest.mark.long
@pytest.mark.parametrize(
    ("motion", "radio", "parts"), [("steering", "ideal", True), ("stages", "ideal", True), ("stages", "sight", False)]
)
def test_a_searcher_leaves_the_sight_of_the_team_where_radio_passes_walls(motion, radio, parts):
    """No position sees both the base station and the person. Only the stages certify that a team stays connected."""
    figures, has_parted = search([(6.0, 1.0)], radio, motion)
    assert (has_parted, figures.found_s is not None) == (parts, parts)


@pytest.mark.long
@pytest.mark.parametrize("motion", ["steering", *further("stages")])
def test_enough_searchers_find_the_person_without_parting_where_radio_ends_at_walls(motion):
    figures, has_parted = search([(5.5, 0.5), (5.5, 1.3), (6.3, 0.9)], "sight", motion)
    assert figures.chain_made_s is not None and not has_parted
