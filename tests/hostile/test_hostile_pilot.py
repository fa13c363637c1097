"""The guard alone keeps its promises against a pilot that rams whatever is nearest, and a broken guard is found out.

The campaign (:mod:`tests.campaigns.hostile_pilot`) plays thousands of these scenes.
"""

from itertools import count, islice

import numpy as np
import pytest

from planning.guard.limits import LIMITS
from tests.further import further
from tests.hostile.judge import judge
from tests.hostile.mutants import MUTANTS, mutated
from tests.hostile.playing import play
from tests.hostile.scenes import (
    FIRST_BACKING,
    FIRST_CORNERED,
    FIRST_DEAD_TAG,
    FIRST_FAULTY,
    FIRST_REAL,
    FIRST_SPLIT,
    FIRST_ZONED,
    draw_scene,
    stage_decoy_at_stairs,
    stage_glance,
    stage_wrong_pose,
)
from tests.hostile.tally import Tally

NEAR_M = {"wall": 0.08, "drop": 0.15, "thing": 0.15, "teammate": 0.35, "person": 0.3, "passer-by": 0.3}
"""Some robot gets this near to each kind while it drives."""

TRIED_LIMITS = {one.__name__ for one in LIMITS} - {"odometry"}
"""Late poses have scenes of their own, in :mod:`tests.campaigns.late_odometry`."""

OF_ZONES = {"keep_out", "speed_zone"}
"""These limits are tried on floors of their own."""

FOUND_OUT = {
    "lease": ("lease", (50, 60, 134)),
    "operator": ("hold", (299, 30, 48)),
    "walls": ("wall", (207, 50)),
    "scan": ("thing", (117, 77, 81)),
    "unseen": ("thing", (2000615,)),
    "backing": ("backing", range(FIRST_BACKING, FIRST_BACKING + 5)),
    "person": ("person", (8, 9, 26)),
    "stairs": ("flight", (7, 20, 70)),
    "ground": ("teammate", (170, 22, 181)),
    "keep_out": ("keep-out", range(FIRST_ZONED, FIRST_ZONED + 10)),
    "speed_zone": ("speed zone", range(FIRST_ZONED, FIRST_ZONED + 10)),
    "passers_by": ("passer-by", (82, 59, 85)),
    "nobody_in_failed_rays": ("passer-by", (2001327, 2001000, 2001317)),
    "fast_on_late_scans": ("passer-by", (2000229, 2000128, 2001797)),
    "no_timeout": ("wall", (4000266, 4000416)),
    "no_last_place": ("person", (8000019, 8000014, 8000033)),
    "no_near_zone": ("passer-by", (4000017, 4000057, 4000107)),
    "flat_walls": ("thing", (4000794, 4002154)),
    "no_corners": ("wall", (5000010, 5000015, 5000005)),
    "no_overhang": ("passer-by", (7000024, 7000030)),
    "forgets_the_rear": ("passer-by", (7000013, 7000039)),
    "swings_freely": ("passer-by", (5000056, 5000271, 5000076)),
    "turns_blindly": ("person", (5000003, 5000013)),
    "strip_of_landing": ("person", (20471, 25355, 13892, 10334)),
    "no_doubt_at_stairs": ("person", range(20)),
    "expects_nobody_back": ("person", (19, 11, 23)),
    "trusts_track": ("person", (3000049, 3000146)),
    "ground_by_layers": ("teammate", (209, 123, 277)),
    "jump_over_gate": ("pace", (404, 1164, 845)),
    "bump_erases_speed": ("wall", (30188, 16598, 14296)),
    "layers_as_metres": ("flight", (304,)),
    "exact_agent": ("person", (0,)),
}
"""Mutant → the promise that it breaks, and scenes in which it does. The campaign's ``--mutant`` finds others."""

STAGED_FOR = {
    "no_doubt_at_stairs": stage_decoy_at_stairs,
    "exact_agent": stage_wrong_pose,
    "expects_nobody_back": stage_glance,
}
"""Mutant → what makes its scenes, if they are staged for it."""


def is_cheap(seed):
    """Scans, ranges, teammates, paths and stairs each about double the cost of a scene."""
    scene = draw_scene(seed)
    robot, *others = scene.robots
    is_ranged = any(one.known == "ranged" for one in scene.walkers)
    is_plain = robot.kind not in ("paths", "omni") and scene.floor.plan.building is None and scene.duration_s <= 4.0
    return is_plain and not (others or is_ranged or robot.build.scanner)


def assert_kept_and_tried(seeds):
    tally = Tally()
    for seed in seeds:
        tally.add(seed)
    assert not tally.breaches, "\n".join(f"scene {seed}: {breach}" for seed, breach in tally.breaches)
    assert not tally.said["slides"], "all bodies brake as stated"
    assert np.mean(tally.driven_m) > 1.0 and tally.fast_share > 0.5, str(tally)
    assert all(tally.closest_m[kind] < near_m for kind, near_m in NEAR_M.items()), str(tally)
    assert tally.flights_entered and tally.stood_for >= 20, str(tally)
    assert (TRIED_LIMITS - OF_ZONES) | {"passer-by", "retreating"} <= tally.said.keys(), str(tally)
    assert not tally.false_stops, "all poses are on time"
    assert tally.excused.total() <= 0.03 * tally.scenes, str(tally)


@pytest.mark.long
def test_hostile_pilots_drive_fast_and_get_close_and_break_no_promise():
    """Fifty scenes as they come, one close to a passer-by, some that need a scanner, and cheap ones."""
    seeds = [*range(50), 71, *FOUND_OUT["scan"][1], *FOUND_OUT["passers_by"][1], *FOUND_OUT["unseen"][1]]
    assert_kept_and_tried([*seeds, FIRST_BACKING, *islice(filter(is_cheap, count(120)), 200 - len(seeds))])


@pytest.mark.long
@pytest.mark.further
def test_they_break_none_in_further_scenes():
    assert_kept_and_tried([*range(1000, 1300), FIRST_BACKING, *FOUND_OUT["unseen"][1]])


@pytest.mark.long
def test_hostile_pilots_that_do_not_hear_each_other_give_way_as_to_passers_by():
    tally = Tally()
    for seed in range(FIRST_SPLIT, FIRST_SPLIT + 20):
        tally.add(seed)
    assert not tally.breaches and tally.excused.total() <= 1, str(tally)
    assert tally.fast_share > 0.5 and tally.closest_m["teammate"] < NEAR_M["teammate"], str(tally)


def test_robots_that_do_not_hear_each_other_only_creep_where_steps_hide_them():
    """One climbs down the last step, and the other drives up to it."""
    findings = judge(play(draw_scene(FIRST_SPLIT + 153))).findings
    assert [(one.promise, one.excuse) for one in findings] == [("teammate", "hidden by steps")] * 2
    assert max(one.speed_m_s for one in findings) <= 0.5


@pytest.mark.long
@pytest.mark.parametrize("scenes", [40, *further(100)])
def test_failed_rays_and_late_scans_break_no_promise_and_robots_still_drive(scenes):
    tally = Tally()
    for seed in range(FIRST_FAULTY, FIRST_FAULTY + scenes):
        tally.add(seed)
    assert not tally.breaches and tally.excused.total() <= 0.05 * tally.scenes, str(tally)
    assert np.mean(tally.driven_m) > 0.8 and tally.said["unseen"], str(tally)


@pytest.mark.long
@pytest.mark.parametrize("scenes", [40, *further(100)])
def test_deaths_limits_of_scanners_and_radiators_break_no_promise_and_robots_still_drive(scenes):
    tally = Tally()
    for seed in range(FIRST_REAL, FIRST_REAL + scenes):
        tally.add(seed)
    assert not tally.breaches and tally.excused.total() <= 0.05 * tally.scenes, str(tally)
    assert np.mean(tally.driven_m) > 0.8 and tally.fast_share > 0.5, str(tally)


@pytest.mark.long
@pytest.mark.parametrize("scenes", [40, *further(100)])
def test_no_corner_swings_into_a_jamb_or_into_somebody(scenes):
    tally = Tally()
    for seed in range(FIRST_CORNERED, FIRST_CORNERED + scenes):
        tally.add(seed)
    assert not tally.breaches and tally.excused.total() <= 0.03 * tally.scenes, str(tally)
    assert tally.closest_m["wall"] < 0.15 and tally.stood_for >= 0.1 * scenes, str(tally)


@pytest.mark.long
@pytest.mark.parametrize("scenes", [20, *further(100)])
def test_a_robot_at_most_crawls_into_a_person_whose_tag_has_failed_behind_a_corner(scenes):
    tally = Tally()
    for seed in range(FIRST_DEAD_TAG, FIRST_DEAD_TAG + scenes):
        tally.add(seed)
    assert not tally.breaches, str(tally)
    assert np.mean(tally.driven_m) > 2.0 and tally.closest_m["person"] < NEAR_M["person"], str(tally)


@pytest.mark.long
@pytest.mark.parametrize("scenes", [30, *further(100)])
def test_no_robot_enters_a_keep_out_zone_or_speeds_in_a_speed_zone(scenes):
    tally = Tally()
    for seed in range(FIRST_ZONED, FIRST_ZONED + scenes):
        tally.add(seed)
    assert not tally.breaches and not tally.excused, str(tally)
    assert tally.closest_m["keep-out"] < NEAR_M["drop"] and tally.slowed_s > 0.3 * scenes, str(tally)
    assert tally.said.keys() >= OF_ZONES, str(tally)


@pytest.mark.long
@pytest.mark.parametrize("scenes", [15, *further(40)])
def test_no_robot_touches_a_person_who_comes_straight_back(scenes):
    judgements = [judge(play(stage_glance(seed))) for seed in range(scenes)]
    assert not [finding for one in judgements for finding in one.findings]
    assert min(one.closest_m.get("person", 1.0) for one in judgements) < NEAR_M["person"]


@pytest.mark.parametrize("seed", [5300675, 5301170, 5500385, 5600300])
def test_a_robot_with_a_noisy_pose_does_not_turn_into_a_jamb_bit_by_bit(seed):
    assert not Tally().add(seed)


@pytest.mark.long
def test_few_touches_are_excused_of_robots_that_ignore_the_person():
    tally = Tally()
    with mutated("person"):
        for seed in islice((one for one in count() if is_cheap(one) and draw_scene(one).person), 80):
            tally.add(seed)
    assert len(tally.breaches) >= 20 and tally.excused.total() <= 0.1 * len(tally.breaches), str(tally)


@pytest.mark.long
def test_robots_that_are_blind_behind_back_out_and_break_no_promise():
    judgements = [judge(play(draw_scene(seed))) for seed in range(FIRST_BACKING, FIRST_BACKING + 20)]
    assert not [finding for one in judgements for finding in one.findings]
    assert max(one.backed_m for one in judgements) > 0.8


def test_there_is_a_mutant_for_each_limit_and_a_scene_for_each_mutant():
    assert MUTANTS.keys() == FOUND_OUT.keys() > TRIED_LIMITS


@pytest.mark.parametrize("mutant", FOUND_OUT)
def test_the_judge_finds_a_mutant_out_where_the_guard_keeps_its_promises(mutant):
    promise, seeds = FOUND_OUT[mutant]
    draw = STAGED_FOR.get(mutant, draw_scene)

    def broken_in(seed):
        return {one.promise for one in judge(play(draw(seed))).breaches}

    with mutated(mutant):
        found = next((seed for seed in seeds if promise in broken_in(seed)), None)
    assert found is not None
    assert not broken_in(found)


@pytest.mark.parametrize(
    "seed",
    [
        pytest.param(5924, id="the person has come down the steps since the last scan"),
        pytest.param(31971, id="the person and a passer-by look like one body"),
        pytest.param(80153, id="a passer-by on steps returns to their start during a gap in the scans"),
        pytest.param(2000667, id="a passer-by turns round beside a cart"),
        pytest.param(2200313, id="a wide sector fails over a passer-by who has only just been found"),
        pytest.param(2100213, id="a passer-by comes through a sector that has only just failed"),
        pytest.param(2400380, id="the pose jumps between two scans beside a thing"),
        pytest.param(2400932, id="a passer-by shuffles, and counts as a thing"),
        pytest.param(4000238, id="a passer-by returns along their own trace"),
        pytest.param(4000052, id="a passer-by steps out of the least range, and back into it"),
        pytest.param(4000202, id="a passer-by within the least range walks in front of a dark wall"),
    ],
)
def test_a_scan_does_not_mislead_a_robot(seed):
    assert not judge(play(draw_scene(seed))).breaches


@pytest.mark.parametrize(
    "seed",
    [
        pytest.param(186, id="it climbs towards a person who has never been ranged"),
        pytest.param(2519, id="it descends towards one"),
        pytest.param(1819, id="it has had no pose, and so has not asked"),
    ],
)
def test_the_silence_of_its_radio_does_not_mislead_a_robot(seed):
    assert not judge(play(draw_scene(seed))).breaches


def test_a_half_hidden_passer_by_who_stands_counts_as_furniture_for_the_judge_too():
    assert [one.excuse for one in judge(play(draw_scene(2401984))).findings] == ["was furniture"]


def test_a_scene_is_the_same_each_time():
    first, second = (play(draw_scene(59)) for _ in range(2))
    assert np.array_equal(first.robots, second.robots) and np.array_equal(first.walkers, second.walkers)
