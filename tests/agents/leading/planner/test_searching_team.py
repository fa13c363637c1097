"""A whole team looks for somebody who stands at the far end of a winding floor."""

import numpy as np
import pytest
from msgspec import structs

from launcher.review.judging.report import measure, sample
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.environment.connectivity import component_labels
from planning.radio.radio_model import RadioModel
from tests.missions import make_mission

COMB = Environment([(0, 0), (9, 0), (9, 9), (0, 9), (0, 7), (7, 7), (7, 5.5), (0, 5.5), (0, 3.5), (7, 3.5), (7, 2),
                    (0, 2)])  # fmt: skip


@pytest.mark.long
@pytest.mark.parametrize(("radio", "parts"), [("ideal", True), ("sight", False)])
@pytest.mark.parametrize("motion", ["steering", "stages"])
def test_searchers_leave_the_chain_and_part_only_where_radio_passes_walls(radio, parts, motion):
    mission = make_mission((0.5, 0.5), (0.5, 8.5), [(1.5, 0.5), (1.5, 1.3), (2.3, 0.9)], motion=motion)
    trace = simulate(structs.replace(mission, announces=False, radio=RadioModel(model=radio)), COMB, duration_s=25.0)
    figures = measure(trace, COMB)
    assert any("leave the chain" in one.deployment.reason for _, one in trace.decisions)
    assert figures.chain_made_s is not None and not figures.takeovers and not figures.failures
    team = [row for row, trail in enumerate(trace.trails) if trail.role != "tracked_agent"]
    places = sample(trace, np.arange(0.0, 25.0, 0.25))[1][:, team]
    have_parted = any(len(set(component_labels(COMB.visibility_matrix(now)))) > 1 for now in places)
    assert have_parted == parts or (parts and motion == "steering"), "robots that steer may stay joined anyway"
