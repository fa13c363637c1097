"""Ranges that the tag measures: from its driver through the person's peer to each radio's peer."""

import math
from itertools import combinations
from unittest.mock import Mock

import numpy as np
import pytest
from msgspec import structs

from agents.belief.locating.tag_side import TagSide
from agents.belief.locating.told_ranger import ToldRanger
from agents.core.role import Woken
from agents.driver import Ranged
from agents.hardware.tag_radio import TagRadio
from agents.leader.radio_choice import choose_radios
from agents.mission import RangingModel, brief
from protocol.messages import TagRadios, TagRange, TagRanges
from tests.agents.belief.locating.ranging_messages import heard, said
from tests.missions import make_mission

RANGING = RangingModel(bound_m=0.35, tag="helmet", at_tag=True, radios_at_once=4)
TOLD = brief(make_mission((1.0, 1.0), (2.0, 1.0), [(1.0, y) for y in range(2, 8)], announces=False, ranging=RANGING))


def order(*radios, epoch=1, sender="base"):
    return heard(TagRadios(epoch=epoch, radios=radios, valid_for_s=1.5), sender)


def test_the_tag_obeys_the_latest_leader_and_no_stranger():
    side = TagSide(TOLD.team, TOLD.ranging, "agent", None)
    side.handle(order("robot6", "nobody", "robot6", "robot5", "robot4", "robot3", "robot2", epoch=2), 0.0)
    assert side.radios == ("robot6", "robot5", "robot4", "robot3")
    for other in (order("base"), order("base", epoch=3, sender="anna"), order("nobody", epoch=3), Woken((0.0, 0.0))):
        side.handle(other, 1.0)
    assert side.radios == ("robot6", "robot5", "robot4", "robot3")
    side.handle(order("base"), 1.6)
    assert side.radios == ("base",), "the later leader has fallen silent"


@pytest.mark.parametrize("answering", [{"robot6"}, {"robot2", "robot5"}, {*TOLD.team.radios}])
def test_without_a_leader_the_tag_tries_every_radio_and_keeps_those_that_answer(answering):
    side = TagSide(TOLD.team, TOLD.ranging, "agent", None)
    tried = set()
    for step in range(24):
        assert len({*side.radios}) == 4
        tried |= {*side.radios}
        for radio in (measured := [one for one in side.radios if one in answering]):
            side.handle(Ranged((0.0, 0.0), 3.0, 0.35, radio), 0.25 * step)
        published = said(side.handle(Woken((0.0, 0.0)), 0.25 * step))
        assert [one.radio for body in published for one in body.ranges] == measured
    assert tried == {*TOLD.team.radios}
    assert len(answering) > 3 or answering <= {*side.radios}


def told_range(ranger, time_s, now_s, range_m=3.0, sender="agent", radio="robot1"):
    ranges = (TagRange(radio=radio, range_m=range_m, bound_m=0.35),)
    ranger.handle(heard(TagRanges(time_s=time_s, ranges=ranges), sender), now_s)


def driving_ranger():
    """A robot that has driven along the x axis at 1 m/s until 1 s, and what takes its ranges."""
    estimate = Mock()
    robot = structs.replace(TOLD.team.robots["robot1"], range_bound_m=0.35)
    ranger = ToldRanger(robot, TOLD.team.first_person, TOLD.ranging, "robot1", estimate, 1.0)
    for step in range(11):
        assert not ranger.handle(Woken((0.1 * step, 0.0)), 0.1 * step), "it never asks"
    return ranger, estimate.measured


@pytest.mark.parametrize("clock_s", [-0.049, 0.0, 0.049])
@pytest.mark.parametrize("late_s", [0.0, 0.2])
def test_a_told_range_bounds_the_distance_although_both_have_moved_and_clocks_differ(clock_s, late_s):
    ranger, measured = driving_ranger()
    now_s = 1.08
    true_s = now_s - late_s  # the person walks ahead of the robot, 3 m away
    told_range(ranger, true_s + clock_s, now_s, 3.0 - 0.35)
    anchor, range_m, bound_m, *_ = measured.call_args.args
    assert math.dist(anchor, (now_s + 3.0, 0.0)) <= range_m + bound_m + 1e-9
    assert bound_m < 0.35 + late_s + 0.3


def test_ranges_that_are_old_or_of_others_are_ignored_and_all_while_the_robot_is_lost():
    ranger, measured = driving_ranger()
    told_range(ranger, 0.5, 1.0)
    told_range(ranger, 2.0, 1.0)
    told_range(ranger, 1.0, 1.0, sender="robot2")
    told_range(ranger, 1.0, 1.0, radio="robot2")
    ranger.handle(Woken((1.0, 0.0), lost=True), 1.0)
    told_range(ranger, 1.0, 1.0)
    assert not measured.called


def test_the_driver_hears_each_choice_once_and_must_name_the_radios():
    driver = Mock(["ranges", "range_only"])
    chosen = [("base", "robot1")]
    driver.ranges.return_value = [Ranged((0.0, 0.0), 3.0, 0.1, "robot1"), Ranged((0.0, 0.0), 2.0, 0.1)]
    driver.range_only.side_effect = [OSError("busy"), None, None]
    tag = TagRadio(TOLD, "agent", lambda: driver, lambda: chosen[-1])
    tag.live_virtually()
    for step, radios in enumerate([("base", "robot1")] * 2 + [("robot1", "base"), ("robot2",)]):
        chosen.append(radios)
        tag.advance(0.25 * step)
    assert [call.args[0] for call in driver.range_only.call_args_list] == [("base", "robot1")] * 2 + [("robot2",)]
    least_m = TOLD.team.envelope.range_bound_m
    assert tag.ranges() == [Ranged((0.0, 0.0), 3.0, least_m + 2.0 * 0.25, "robot1")] * 3
    assert "range_only() raised OSError: busy" in tag.mishaps()[0].text
    driver.ranges.return_value = [Ranged((0.0, 0.0), 2.0, 0.1)]
    other = TagRadio(TOLD, "agent", lambda: driver, tuple)
    other.live_virtually()
    other.advance(0.0)
    assert "name the radio in `to`: base, robot1" in other.mishaps()[0].text


def test_the_choice_of_radios_is_nearly_the_best_of_all_choices():
    chance = np.random.default_rng(0)
    shares = []
    for _ in range(40):
        positions = {f"robot{number}": tuple(chance.uniform(-8.0, 8.0, 2)) for number in range(7)}
        weights = {name: chance.choice([0.2, 1.0]) for name in positions}
        rows = {name: np.sqrt(weights[name]) * np.divide(at, math.hypot(*at)) for name, at in positions.items()}
        volumes = {
            frozenset(some): np.prod(np.linalg.svd([rows[name] for name in some], compute_uv=False))
            for some in combinations(positions, 4)
        }
        shares.append(volumes[frozenset(choose_radios(weights, positions, (0.0, 0.0), (), 4))] / max(volumes.values()))
        near = choose_radios(weights, positions, (0.0, 0.0), positions, 4)
        assert near[:3] == ("robot0", "robot1", "robot2") and len({*near}) == 4
    assert min(shares) > 0.9
