"""Touches of passers-by, in scenes whose motion is known between the records too."""

import math
from collections import Counter

import numpy as np
import pytest
import shapely
from msgspec import structs

from agents.core.plug_ins import DriverChoice
from agents.core.records import Lateness
from agents.core.scanner_limits import ScannerLimits
from agents.simulated.bodies.scanner import REACH_M
from agents.simulated.changing_floor import ChangingFloor
from agents.simulated.scenery import Thing
from launcher.review.judging.report import measure
from launcher.review.judging.safety.bystander_contacts import find_contacts_with
from launcher.review.judging.safety.scanner_view import Disc, ScannerView
from launcher.review.judging.text.figure_text import tell_figures
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from tests.launcher.review.judging.safety.ramming import HALL, ROBOT, ramming_trace
from tests.launcher.review.judging.two_storeys import walks
from tests.missions import make_mission

NOTICE_S = 0.6 + 0.13 + 0.4
TOUCH_S = 3.04


def drives(time_s):
    """Along the x axis at 1 m/s. Its front is at the origin at ``TOUCH_S``."""
    return time_s - TOUCH_S - 0.2, 0.0


def comes(speed_m_s=1.0):
    """From ahead. The passer-by's front is at the origin at ``TOUCH_S``."""
    return lambda time_s: (0.2 - speed_m_s * (time_s - TOUCH_S), 0.0)


def trace_of(records, **settings):
    return MissionTrace.of(records, make_mission((-9, -9), (9, 9), [(0, 0), (9, -9)], **ROBOT | settings))


def contacts(robot, *bystanders, things=(), others=None, **settings):
    trace = trace_of(walks(5.0, robot1=robot, **others or {}), **settings)
    found = find_contacts_with(trace, bystanders, ChangingFloor(HALL, things).walls)
    return [one for one in found if (one.robot, one.bystander) == ("robot1", 1)]


def kinds(*scene, **settings):
    return [one.kind for one in contacts(*scene, **settings)]


def test_the_moment_and_the_speed_of_a_touch_lie_between_two_records():
    (one,) = contacts(drives, comes(1.5))
    assert (one.kind, one.at_s, one.hit_passing) == ("driven_into", 3.1, True)
    assert (one.touched_s, one.approach_m_s) == pytest.approx((TOUCH_S, 1.0), abs=1e-4)


def test_the_rule_binds_only_robots_with_simulated_scanners_and_only_for_walkers():
    assert kinds(drives, comes(1.6)) == ["too_fast"]
    assert kinds(drives, comes(), scanner=False) == ["no_scanner"]
    assert kinds(drives, comes(), drivers={"robot1": DriverChoice(driver="some:Driver")}) == ["no_scanner"]


def test_a_passer_by_may_walk_into_a_robot_that_stands_or_recedes():
    assert kinds((-0.2, 0.0), comes()) == ["walked_into"]
    assert kinds(lambda time_s: (-0.2 - 0.5 * (time_s - TOUCH_S), 0.0), comes()) == ["walked_into"]


@pytest.mark.parametrize(("in_view_s", "kind"), [(NOTICE_S - 0.01, "seen_late"), (NOTICE_S + 0.03, "driven_into")])
def test_the_passer_by_has_to_be_in_view_for_the_stopping_time_and_two_sweeps(in_view_s, kind):
    door = Thing(outline=((0, -2), (0.1, -2), (0.1, 2), (0, 2)), until_s=TOUCH_S - in_view_s)
    assert kinds(drives, comes(), things=[door]) == [kind]


@pytest.mark.parametrize(("in_view_s", "kind"), [(1.29, "seen_late"), (1.33, "driven_into")])
def test_a_live_robot_may_have_given_a_command_of_three_periods(in_view_s, kind):
    door = Thing(outline=((0, -2), (0.1, -2), (0.1, 2), (0, 2)), until_s=TOUCH_S - in_view_s)
    trace = trace_of([*walks(5.0, robot1=drives), (1.0, "robot1", Lateness(late_s=(0.1,)))])
    assert [one.kind for one in find_contacts_with(trace, [comes()], ChangingFloor(HALL, [door]).walls)] == [kind]


def test_glass_hides_nobody_and_bodies_do():
    glass = Thing(outline=((0, -2), (0.1, -2), (0.1, 2), (0, 2)), until_s=TOUCH_S - 0.5, stops_scans=False)
    assert kinds(drives, comes(), things=[glass]) == ["driven_into"]

    def crosses(time_s):
        return 0.0, 1.2 * (time_s - TOUCH_S + 0.8)

    assert kinds(drives, comes(), crosses) == ["seen_late"]
    for body in "robot2", "agent":
        assert kinds(drives, comes(), others={body: crosses}) == ["seen_late"]
    assert kinds(drives, comes(), others={"base": crosses}) == ["driven_into"], "the base station takes no room"


def test_a_robot_that_stops_or_sets_off_in_the_period_of_the_touch_is_blamed_only_if_it_cannot_have_stood():
    assert kinds(lambda time_s: drives(min(time_s, 3.03)), comes()) == ["uncertain"]
    assert kinds(lambda time_s: drives(min(time_s, 3.09)), comes()) == ["driven_into"]
    assert kinds(lambda time_s: (-0.2 + max(time_s - 3.05, 0.0), 0.0), comes()) == ["uncertain"]


@pytest.mark.parametrize("gap_s", [(2.2, 2.6), (2.9, 3.3), (-1.0, 2.5)])
def test_a_gap_in_the_records_blames_nobody(gap_s):
    records = [
        one for one in walks(5.0, robot1=lambda time_s: drives(min(time_s, 3.2))) if not gap_s[0] < one[0] < gap_s[1]
    ]
    (one,) = find_contacts_with(trace_of(records), [comes(0.5)], ChangingFloor(HALL).walls)
    assert one.kind == "uncertain"


def test_random_braking_robots_are_blamed_only_if_they_moved_at_the_true_touch_and_always_if_they_were_fast():
    chance = np.random.default_rng(0)
    fine_s = np.arange(2.0, 5.0, 2e-4)
    seen = Counter()
    for _ in range(200):
        top_m_s, brakes_m_s2 = chance.uniform(0.3, 1.5), chance.choice([1.5, 3.0, 1e4])
        rests_s, bearing_rad = 3.0 + chance.uniform(0.0, 0.1), chance.uniform(-1.2, 1.2)
        meets_s, velocity = rests_s + chance.uniform(-0.4, 0.15), chance.uniform(0.5, 1.5) * np.exp(1j * bearing_rad)

        def robot(time_s, top=top_m_s, brakes=brakes_m_s2, rests_s=rests_s):
            left_s = np.maximum(rests_s - time_s, 0.0)
            braking_s = np.minimum(left_s, top / brakes)
            return -0.5 * brakes * braking_s**2 - top * (left_s - braking_s)

        def walker(time_s, velocity=velocity, meets_s=meets_s, robot=robot):
            return robot(meets_s) + velocity * (0.4 / abs(velocity) + meets_s - time_s)

        arms = walker(fine_s) - robot(fine_s)
        first = int(np.argmax(abs(arms) < 0.4))
        true_m_s = min(top_m_s, brakes_m_s2 * max(rests_s - fine_s[first], 0.0)) * math.cos(np.angle(arms[first]))
        found = contacts(lambda t, x=robot: (float(x(t)), 0.0), lambda t, z=walker: (z(t).real, z(t).imag))
        kind = found[0].kind
        seen[kind] += 1
        assert kind != "driven_into" or true_m_s > 0.0
        assert kind == "driven_into" or true_m_s < 0.2 or fine_s[first] > rests_s - 0.15
    assert min(seen["driven_into"], seen["walked_into"], seen["uncertain"]) >= 10


def test_a_disc_in_view_is_hit_by_rays_of_the_scanner_and_a_disc_with_a_free_outline_is_in_view():
    floor = Environment(
        HALL.outer, [[(x, y), (x + 1, y), (x + 1, y + 1), (x, y + 1)] for x in (-4, 1) for y in (-3, 2)]
    )
    chance = np.random.default_rng(1)
    room = floor.polygon.buffer(-0.2)
    seen = Counter()
    for origin, centre, other in chance.uniform(-5, 5, (400, 3, 2)):
        if not room.contains(shapely.MultiPoint([origin, centre])) or math.dist(origin, centre) < 0.4:
            continue
        if min(math.dist(other, origin), math.dist(other, centre)) < 0.7:
            continue
        view = ScannerView(lambda _: floor.walls, [Disc(0.5, lambda _, other=other: tuple(other))])
        shows = view.shows(tuple(origin), tuple(centre), 0.2, 0.0)
        discs = [(*other, 0.5), (*centre, 0.2)]
        without, with_it = (cast_rays(origin, 0.0, 360, REACH_M, floor.walls, discs[:count]) for count in (1, 2))
        cone = shapely.Point(centre).buffer(0.2).union(shapely.Point(origin)).convex_hull
        is_free = floor.polygon.contains(cone) and cone.distance(shapely.Point(other)) > 0.5
        assert not shows or (with_it < without).any()
        assert shows or not is_free or math.dist(origin, centre) > REACH_M
        seen[shows] += 1
    assert min(seen[True], seen[False]) > 50


def test_driving_into_a_passer_by_fails_the_mission():
    metrics = measure(ramming_trace(), HALL)
    (failure,) = metrics.failures
    assert failure.startswith("robot1 drove with 0.20 m/s into a passer-by whom its scanner showed in time, at ")
    assert dict(tell_figures(metrics))["robots that drove into a passer-by in view"].startswith("1 time")
    blind = measure(ramming_trace(scanner=False), HALL)
    assert not blind.failures and dict(tell_figures(blind))["robots that met a walking bystander"].startswith("1 time")


@pytest.mark.parametrize(("heading_rad", "kind"), [(2.2, "driven_into"), (2.5, "seen_late"), (None, "driven_into")])
def test_a_passer_by_outside_the_field_of_view_is_not_seen(heading_rad, kind):
    records = [(*head, structs.replace(track, heading_rad=heading_rad)) for *head, track in walks(5.0, robot1=drives)]
    trace = trace_of(records, scanner_limits=ScannerLimits(field_deg=270.0))
    assert [one.kind for one in find_contacts_with(trace, [comes()], ChangingFloor(HALL, ()).walls)] == [kind]


@pytest.mark.parametrize(("model", "kind"), [("ideal", "driven_into"), ("rplidar", "seen_late")])
def test_late_scans_need_a_longer_notice(model, kind):
    limits = ScannerLimits(reach_m=0.4 + 2.0 * (NOTICE_S + 0.05), model=model)
    assert kinds(drives, comes(), scanner_limits=limits) == [kind]
