"""Scenes of the campaign in which one of two Jackals dies."""

import math

import pytest

from tests.campaigns.one_dies import DIES_S, simulate_scene


def list_tasks(trace):
    """The leader and the task of the outer robot after the death of the inner one."""
    after = (one for time_s, robot, one in trace.obeyed if robot == "robot2" and time_s > DIES_S and one.task)
    return [(one.leader, one.task) for one in after]


@pytest.mark.long
def test_a_closer_drives_on_when_the_base_station_takes_it_over():
    tasks = list_tasks(simulate_scene(16).trace)
    own = next(task for leader, task in tasks if leader == "robot2" and task.source == "mender")
    taken_over = next(task for leader, task in tasks if leader == "base")
    # The robot reports where its present path ends. Its first packets arrive 4 m before the post.
    assert taken_over.source == "mender" and math.dist(taken_over.goal, own.goal) < 2.0


@pytest.mark.long
@pytest.mark.further
def test_a_closer_takes_the_corridor_and_no_nearer_room_whose_link_passes_three_walls():
    posts = [task.goal for _, task in list_tasks(simulate_scene(18).trace) if task.source == "mender"]
    assert posts and all(5.0 < x < 7.0 for x, _ in posts)
