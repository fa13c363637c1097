"""A robot that ranges the person never takes them for farther away, or for leaving faster, than it can know."""

from types import SimpleNamespace
from unittest.mock import Mock

import numpy as np
import pytest
import shapely

from agents.sensing.latest_ranges import read_receding
from agents.sensing.shared_estimate import SharedEstimate
from agents.sensing.sighted_set import AgentSight
from estimation.measurements.learned_bounds import LearnedBounds
from estimation.measurements.range_log import TimedRange
from launcher.scenario_file.preparation import prepare
from planning.environment import Environment
from planning.paths.corner_paths import list_corners
from tests.campaigns.manoeuvres import write_manoeuvre
from tests.missions import hazard_finder, steered_body


@pytest.mark.parametrize("bound_m", [0.1, 0.3, 1.2])
@pytest.mark.parametrize("last_m", [0.4, 1.0, 1.6])
def test_a_person_who_walks_at_a_robot_is_no_nearer_than_its_hazards(tmp_path, bound_m, last_m):
    """With a wide bound the robot stands within the feasible set, whose outline is then all far away."""
    mission = prepare(write_manoeuvre("corner", 2.0, 0.0, tmp_path), lambda _: None).mission
    own = [TimedRange("robot1.0", k, 0.25 * k, (0.0, 0.0), last_m + 1.3 * 0.25 * (2 - k), bound_m) for k in range(3)]
    ring = shapely.Point(0, 0).buffer(last_m + bound_m) - shapely.Point(0, 0).buffer(last_m - bound_m)
    radios = LearnedBounds(bound_m)
    estimate = SimpleNamespace(own_ranges=own, radios=radios, receding=lambda *_: read_receding(own, 0.0, radios))
    estimate.where = lambda _: (SimpleNamespace(shape=ring, is_near=lambda *_: True), 0.5)
    hazards = hazard_finder(mission, estimate).find((0.0, 0.0), steered_body(mission), None, 0.5)
    assert np.hypot(*hazards[:, :2].T).min() <= last_m
    assert hazards[:, 4].max() == pytest.approx(-1.3)


def test_a_robot_that_has_seen_the_person_leave_from_afar_does_not_creep_up_to_the_corner(tmp_path):
    ready = prepare(write_manoeuvre("corner", 2.0, 0.0, tmp_path), lambda _: None)
    mission, radios = ready.mission, LearnedBounds(0.1)
    own = [TimedRange("robot1.0", k, 0.25 * k, (0.0, 0.0), 4.0 + 1.3 * 0.25 * k, 0.1) for k in range(3)]
    estimate = Mock(SharedEstimate, own_ranges=own, radios=radios, receding=lambda *_: read_receding(own, 0.0, radios))
    room = Environment([(-1, -1), (6, -1), (6, 6), (4, 6), (4, 1), (-1, 1)])
    floor, body = SimpleNamespace(possible=room, corners=list_corners(room)), steered_body(mission)
    finder, behind = hazard_finder(mission, estimate), shapely.box(4.0, 1.0, 6.0, 6.0)
    estimate.where = lambda _: (SimpleNamespace(shape=behind, is_near=lambda _, at: at[0] > 2.0), 0.5)
    assert finder.find((0.0, 0.0), body, floor, 0.5) is None
    assert (finder.find((2.5, 0.0), body, floor, 2.2)[:, 5] == 0.0).all(), "the person is taken to stand there"
    assert finder.find((2.5, 0.0), body, floor, 4.0)[:, 5].max() == mission.agent_speed_m_s


@pytest.mark.parametrize(("tag", "too_long_m"), [("helmet", 1.05), ("body", 2.0)])
def test_a_worn_tag_that_reads_as_long_as_it_can_is_no_nearer_than_the_hazards(tmp_path, tag, too_long_m):
    file = write_manoeuvre("corner", 2.0, 0.0, tmp_path)
    file.write_text(f'{file.read_text()}[ranging]\ntag = "{tag}"\n')
    mission, room = prepare(file, lambda _: None).mission, Environment([(-6, -6), (6, -6), (6, 6), (-6, 6)])
    radios = AgentSight(room, room, ranging=mission.ranging).stated
    own = [TimedRange("robot1.0", k, 0.25 * k, (0.0, 0.0), 0.8 + too_long_m, 0.35) for k in range(3)]
    estimate = Mock(SharedEstimate, own_ranges=own, radios=radios, receding=lambda *_: read_receding(own, 0.0, radios))
    estimate.where = lambda _: (SimpleNamespace(shape=shapely.Point(0, 0).buffer(4.0), is_near=lambda *_: True), 0.5)
    floor = SimpleNamespace(possible=room, corners=list_corners(room))
    hazards = hazard_finder(mission, estimate).find((0.0, 0.0), steered_body(mission), floor, 0.5)
    assert np.hypot(*hazards[:, :2].T) == pytest.approx(0.8)
    assert not hazards[:, 6].any(), "the robot may not creep at a person in sight"
