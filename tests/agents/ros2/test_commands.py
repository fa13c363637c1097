"""Ways as Nav2 gets them: never farther than released, and the same message as long as they are the same."""

from __future__ import annotations

import math
from itertools import pairwise
from types import SimpleNamespace
from typing import Any

import pytest

from agents.driver import Pose
from agents.hardware.path_follower import distance_off
from agents.ros2.commands import RENEWED_M, SAID_AGAIN, SPACING_M, WayCommands
from tests.agents.ros2.stand_ins import FakeNode

WAY = [(0.0, 0.0), (1.0, 0.0), (1.0, 0.0), (1.0, 0.75), (3.0, 2.0)]


def places(message: Any) -> list[tuple[float, float]]:
    return [(pose.pose.position.x, pose.pose.position.y) for pose in message.poses]


def test_a_way_stays_the_same_until_it_leads_elsewhere() -> None:
    said: list[Any] = []
    commands = WayCommands(SimpleNamespace(publisher=lambda *_: SimpleNamespace(write=said.append)), "/way", "map")
    here = Pose(0.0, 0.0, 0.0)
    commands.tick(here, WAY, 1.0)
    (first,) = said
    steps = places(first)
    assert (steps[0], steps[-1]) == (WAY[0], WAY[-1])
    assert set(WAY) <= {*steps}, "it cuts no corner"
    assert all(min(distance_off(a, b, step) for a, b in pairwise(WAY)) < 1e-9 for step in steps)
    assert 0.0 < min(map(math.dist, steps, steps[1:])) <= max(map(math.dist, steps, steps[1:])) <= SPACING_M + 1e-9
    turned = first.poses[12].pose.orientation  # between the second corner and the third
    assert (turned.z, turned.w) == pytest.approx((math.sqrt(0.5), math.sqrt(0.5)))

    for _ in range(SAID_AGAIN):
        commands.tick(here, [(0.4, 0.0), *WAY[1:]], 1.0)
    commands.tick(here, [(1.0, 0.5), *WAY[3:]], 1.0)
    assert said == [first, first]
    commands.tick(here, [(1.0, 0.6), *WAY[3:], (4.0, 2.0)], 1.0)
    assert (places(said[-1])[0], places(said[-1])[-1]) == ((1.0, 0.6), (4.0, 2.0))
    commands.stand()
    assert places(said[-1]) == []
    commands.tick(here, [(1.0, 0.6), *WAY[3:], (4.0, 2.0)], 1.0)
    assert places(said[-1])[-1] == (4.0, 2.0)


def test_the_speed_comes_before_each_path_and_never_as_zero() -> None:
    """Nav2 reads a speed limit of zero as no limit."""
    node = FakeNode()
    commands = WayCommands(node, "/way", "map", "/way/speed")
    for speed_m_s in (0.3, 0.1):
        for _ in range(SAID_AGAIN):
            commands.tick(Pose(0.0, 0.0), WAY, speed_m_s)
    commands.stand()
    assert [topic for topic, _, _ in node.published] == ["/way/speed", "/way", "/way/speed", "/way", "/way"]
    assert [said.data for topic, _, said in node.published if topic == "/way/speed"] == [0.3, 0.1]
    assert "no node subscribes to /way" in commands.unheard()
    node.types.add("nav_msgs/Path")
    assert not commands.unheard()


def test_a_long_path_always_starts_near_the_robot() -> None:
    node = FakeNode()
    commands = WayCommands(node, "/way", "map")
    for step in range(100):
        here = (0.06 * step, 0.0)
        commands.tick(Pose(*here), [here, (9.0, 0.0)], 1.0)
        assert math.dist(here, places(node.published[-1][2])[0]) <= RENEWED_M
    assert len({places(path)[0] for _, _, path in node.published}) == 6


def test_a_lower_speed_is_published_at_once_and_a_corrected_pose_makes_no_new_goal() -> None:
    node = FakeNode()
    commands = WayCommands(node, "/way", "map", "/way/speed")
    commands.tick(Pose(0.0, 0.0), WAY, 1.0)
    commands.tick(Pose(0.0, 0.0), [(x + 0.01, y) for x, y in WAY], 0.4)
    assert [topic for topic, _, _ in node.published] == ["/way/speed", "/way", "/way/speed"]
    assert node.published[-1][2].data == 0.4
