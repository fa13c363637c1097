"""No step of a robot touches the agent, wherever that walks; checked by brute force."""

from __future__ import annotations

import math
from dataclasses import dataclass, replace

import numpy as np
import pytest
import shapely
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec import structs

from agents.drivers import limits
from agents.driving.agent_reach import AgentReach
from agents.driving.path_follower import STANDING, Leg, straight_to
from agents.driving.right_of_way import CREEP_M, RightOfWay
from agents.driving.standoff import PATIENCE_S
from agents.sensing.latest_ranges import Gap, Receding
from agents.sensing.walked_region import WalkedRegion
from planning.environment import Environment
from protocol.messages import Point
from tests.agents.conftest import make_mission

APART_M = 0.4
"""Two bodies in touch."""

HALL = Environment([(-20.0, -20.0), (20.0, -20.0), (20.0, 20.0), (-20.0, 20.0)])
HERE = (0.0, 0.0)


@dataclass
class Known:
    """What the robot knows of the agent."""

    region: shapely.Geometry | None
    time_s: float = 0.0
    out_of_sight: bool = False
    seen: bool | None = None
    failed: bool = False
    circled: bool = False
    own: tuple[Gap, ...] = ()
    walking: Receding | None = None

    def gaps(self, now_s: float) -> tuple[Gap, ...]:  # noqa: ARG002
        return self.own

    def receding(self, position: Point, now_s: float) -> Receding | None:  # noqa: ARG002
        return self.walking

    def where(self, now_s: float) -> tuple[WalkedRegion, float] | None:  # noqa: ARG002
        if self.region is None:
            return None
        middle = shapely.centroid(self.region)
        circle = (middle.x, middle.y), shapely.hausdorff_distance(middle, self.region)
        return WalkedRegion(lambda: self.region, circle=circle if self.circled else None), self.time_s

    def is_out_of_sight(self, now_s: float) -> bool:  # noqa: ARG002
        return self.out_of_sight

    def has_failed(self, position: Point, now_s: float) -> bool:  # noqa: ARG002
        return self.failed

    def sees(self, now_s: float) -> bool | None:  # noqa: ARG002
        return False if self.out_of_sight else self.seen


def make(
    known: Known, *, agent_speed_m_s: float = 0.5, hall: Environment = HALL, braking_s: float = 0.0, heeds: bool = False
) -> RightOfWay:
    mission = make_mission()
    mission = structs.replace(
        mission,
        agent_speed_m_s=agent_speed_m_s,
        braking_s=braking_s,
        braking_m=braking_s * mission.robot_speed_m_s,
        heeds=heeds,
    )
    assert mission.clear_radius_m + mission.agent_radius_m == APART_M
    return RightOfWay(mission, hall, known, known)


def bumps(leg: Leg, for_s: float, agents: np.ndarray, age_s: float, speed_m_s: float) -> bool:
    """Whether an agent that was in one of some places can be touched by a robot that drives towards it.

    The robot starts at the origin. At each moment, its front half is sampled.
    """
    along = np.array(leg.velocity) / math.hypot(*leg.velocity)
    across = np.array([-along[1], along[0]])
    angles = np.linspace(-0.5 * np.pi, 0.5 * np.pi, 25)
    reach = np.linspace(0.0, APART_M, 9)[:, None, None]
    front = (reach * (np.cos(angles)[:, None] * along + np.sin(angles)[:, None] * across)).reshape(-1, 2)
    for time_s in np.linspace(0.0, for_s, 12):
        done_m = math.hypot(*leg.velocity) * time_s
        gaps_m = np.hypot(*(front + done_m * along - agents[:, None]).transpose(2, 0, 1))
        if gaps_m.min() < speed_m_s * (age_s + time_s) - 1e-9:
            return True
    return False


speeds = st.floats(0.1, 1.5)


@pytest.mark.long
@settings(deadline=None, max_examples=300)
@given(
    st.tuples(st.floats(-1.5, 1.5), st.floats(-1.5, 1.5)),
    st.sampled_from([0.0, 0.1, 0.3, 0.5]),
    st.floats(0.0, 2 * math.pi),
    speeds,
    speeds,
    st.floats(0.01, 3.0),
    st.sampled_from([0.0, 0.1, 0.3]),
    st.sampled_from([0.0, 0.15]),
)
def test_a_granted_step_touches_nobody(
    agent: Point, size_m: float, heading: float, speed_m_s: float, agent_speed_m_s: float, lasts_s: float, age_s: float,
    braking_s: float,
) -> None:  # fmt: skip
    corners = np.array(agent) + size_m * np.array([(0.0, 0.0), (1.0, 0.0), (0.0, 1.0)])
    where = shapely.convex_hull(shapely.MultiPoint(corners))
    wish = Leg((speed_m_s * math.cos(heading), speed_m_s * math.sin(heading)), lasts_s)
    rule = make(Known(where, -age_s), agent_speed_m_s=agent_speed_m_s, braking_s=braking_s)
    leg = rule.grant(wish, HERE, 0.5, 0.0)
    assert rule.waits == (leg == STANDING)
    mix = np.random.default_rng(0).dirichlet([0.5, 0.5, 0.5], 20)
    inside = np.concatenate([corners, mix @ corners])
    if leg != STANDING:
        assert math.atan2(*leg.velocity) == pytest.approx(math.atan2(*wish.velocity))
        assert leg.lasts_s * math.hypot(*leg.velocity) <= wish.lasts_s * speed_m_s + 1e-9
        for_s = min(leg.lasts_s, 0.5) if not braking_s else min(leg.at_most_s, 0.5) + braking_s
        if leg.way:  # it stands at the end of that
            for_s = min(for_s, math.dist(HERE, leg.way[-1]) / math.hypot(*leg.velocity))
        assert not bumps(leg, for_s, inside, age_s, agent_speed_m_s)
    else:  # Not even a quarter of the speed would do. The rule lets the agent be at once where it can be at last.
        slowest, for_s = (
            Leg((0.25 * wish.velocity[0], 0.25 * wish.velocity[1]), 0.1),
            min(0.1, 4.0 * lasts_s) + braking_s,
        )
        assert bumps(slowest, for_s, inside, age_s + for_s + 0.02 / agent_speed_m_s, agent_speed_m_s)


@pytest.mark.parametrize("braking_s", [0.0, 0.15])
def test_by_its_own_range_a_robot_drives_within_a_vague_set_and_still_touches_nobody(braking_s: float) -> None:
    """The agent comes straight at it, at full speed."""
    known = Known(shapely.box(-1.0, -1.0, 9.0, 1.0), seen=True)
    rule, x = make(known, braking_s=braking_s), 0.0
    assert rule.grant(Leg((1.0, 0.0), 9.0), HERE, 0.1, 0.0) == STANDING
    for step in range(60):
        now_s, agent_x = 0.1 * step, 4.0 - 0.05 * step
        if step % 4 == 0:
            known.own = (Gap(agent_x - x, now_s, now_s),)
        speed_m_s = rule.grant(Leg((1.0, 0.0), 9.0), (x, 0.0), 0.1, now_s).velocity[0]
        assert speed_m_s == 0.0 or agent_x - x - (0.5 + speed_m_s) * (0.1 + braking_s) > APART_M - 1e-9
        x += 0.1 * speed_m_s
    assert x > 2.0


def test_drives_up_to_somebody_who_stands_and_no_farther() -> None:
    agent = (3.0, 0.0)
    rule = make(Known(shapely.Point(agent)), agent_speed_m_s=0.5)
    x, now_s = 0.0, 0.0
    while now_s < 10.0:
        rule._agent.time_s = now_s  # type: ignore[attr-defined]  # it is heard all the time
        leg = rule.grant(Leg((1.0, 0.0), 5.0), (x, 0.0), 0.5, now_s)
        x, now_s = x + min(leg.lasts_s, 0.1) * leg.velocity[0], now_s + 0.1
    # It leaves the room that the agent crosses in one more of its steps.
    assert 3.0 - x - APART_M == pytest.approx(0.5 * 0.1, abs=0.04)
    assert 3.0 - x - APART_M > 0.5 * 0.1
    assert rule.waits


def test_leaves_somebody_beside_and_behind_it() -> None:
    leg = Leg((1.0, 0.0), 2.0)
    for agent in ((-0.41, 0.0), (-0.3, 0.35)):
        assert make(Known(shapely.Point(agent))).grant(leg, HERE, 0.5, 0.0) != STANDING
    assert make(Known(shapely.Point(0.3, 0.35))).grant(leg, HERE, 0.5, 0.0) == STANDING


def test_somebody_behind_a_wall_counts_only_near_its_end() -> None:
    walled = Environment(
        [(-5.0, -5.0), (5.0, -5.0), (5.0, 5.0), (-5.0, 5.0)], [[(0.2, -3.0), (0.22, -3.0), (0.22, 3.0), (0.2, 3.0)]]
    )
    leg = Leg((0.0, 1.0), 2.0)
    agent = Known(shapely.Point(0.42, 0.05))
    assert make(agent, hall=walled).grant(leg, HERE, 0.5, 0.0) == leg
    assert make(agent).grant(leg, HERE, 0.5, 0.0) == STANDING
    at_end = Known(shapely.Point(0.42, 3.0))
    assert make(at_end, hall=walled).grant(leg, (0.0, 2.9), 0.5, 0.0) == STANDING


@pytest.mark.parametrize("known", [Known(None, out_of_sight=True), Known(HALL.polygon, out_of_sight=True)])
def test_passes_blind_corners_slowly_while_nobody_sees_the_agent(known: Known) -> None:
    walled = Environment(
        [(-5.0, -5.0), (5.0, -5.0), (5.0, 5.0), (-5.0, 5.0)], [[(0.2, -3.0), (0.22, -3.0), (0.22, 3.0), (0.2, 3.0)]]
    )
    leg = Leg((0.0, 1.4), 2.0)
    speeds_m_s = [make(known, hall=walled).grant(leg, (0.0, y), 0.5, 0.0).velocity[1] for y in (0.0, 2.0, 2.9, 4.0)]
    assert speeds_m_s == pytest.approx([1.4, 1.4, 0.8, 1.4])


@pytest.mark.parametrize(
    "known", [Known(None), Known(shapely.Point(HERE).buffer(3.0)), Known(shapely.Point(HERE), -10.0)]
)
def test_goes_slowly_where_a_lost_agent_may_be(known: Known) -> None:
    leg = make(known).grant(Leg((3.0, 4.0), 2.0), HERE, 0.5, 0.0)
    assert math.hypot(*leg.velocity) == pytest.approx(0.8)  # 0.2 m between two ranges, of which there are 4 a second
    assert leg.lasts_s == pytest.approx(0.1)


@pytest.mark.parametrize(("heeds", "waits"), [(False, [False, False, False]), (True, [False, True, False])])
def test_wheels_wait_at_a_blind_corner_while_the_device_sends_the_agent_back(heeds: bool, waits: list[bool]) -> None:
    hall = Environment([(-5, -5), (5, -5), (5, 5), (-5, 5)], [[(0.3, -3.0), (3.0, -3.0), (3.0, 0.7), (0.3, 0.7)]])
    known = Known(shapely.Point(1.0, 0.8).buffer(3.0), seen=True)
    rule = make(known, agent_speed_m_s=1.3, hall=hall, braking_s=0.5, heeds=heeds)
    rule.grant(STANDING, HERE, 0.5, 0.0)
    known.out_of_sight = True
    assert [rule.grant(Leg((0.0, 1.0), 2.0), HERE, 0.5, now_s) == STANDING for now_s in (1.0, 3.2, 6.0)] == waits


def test_who_overlooks_the_ground_and_sees_nobody_goes_on_whatever_others_know() -> None:
    seen_by_others = shapely.Point(0.6, 0.0).buffer(0.8)
    leg = Leg((1.0, 0.0), 2.0)
    assert make(Known(seen_by_others)).grant(leg, HERE, 0.5, 0.0) == STANDING
    assert make(Known(seen_by_others, seen=False)).grant(leg, HERE, 0.5, 0.0).velocity == (1.0, 0.0)
    corner = Environment([(-20.0, -0.25), (0.5, -0.25), (0.5, -9.0), (2.0, -9.0), (2.0, 0.5), (-20.0, 0.5)])
    hidden = Known(shapely.Point(0.8, -0.55).buffer(0.4), seen=False)
    assert make(hidden, hall=corner, agent_speed_m_s=1.5).grant(leg, HERE, 0.5, 0.0).velocity != (1.0, 0.0)


def test_who_has_just_ranged_the_agent_stands_though_it_may_be_anywhere_around() -> None:
    around = shapely.Point(HERE).buffer(1.5)
    leg = Leg((1.0, 0.0), 2.0)
    assert make(Known(around, seen=True)).grant(leg, HERE, 0.5, 0.0) == STANDING
    assert make(Known(around)).grant(leg, HERE, 0.5, 0.0) != STANDING


@pytest.mark.parametrize("known", [Known(HALL.polygon, seen=False), Known(HALL.polygon, out_of_sight=True)])
def test_silence_proves_nothing_once_the_radio_has_failed(known: Known) -> None:
    leg = Leg((1.0, 0.0), 2.0)
    assert make(known).grant(leg, HERE, 0.5, 0.0) != STANDING
    assert make(replace(known, failed=True)).grant(leg, HERE, 0.5, 0.0) == STANDING
    elsewhere = Known(shapely.Point(9.0, 9.0), out_of_sight=True, failed=True)
    assert make(elsewhere).grant(leg, HERE, 0.5, 0.0) == leg


@pytest.mark.parametrize(("failed", "asks_s"), [(False, [PATIENCE_S, 2 * PATIENCE_S + 0.1]), (True, [])])
def test_asks_for_another_plan_after_waiting_for_long(failed: bool, asks_s: list[float]) -> None:
    rule = make(Known(shapely.Point(0.45, 0.0), failed=failed))
    stuck = []
    for step in range(40):
        rule._agent.time_s = now_s = 0.1 * step  # type: ignore[attr-defined]
        rule.grant(Leg((1.0, 0.0), 2.0), HERE, 0.5, now_s)
        if rule.is_stuck(HERE, now_s, stands=True):
            stuck.append(now_s)
    assert stuck == pytest.approx(asks_s)


def test_an_agent_that_walks_on_needs_no_other_plan() -> None:
    """A robot follows it along a corridor and always has to wait a little."""
    known = Known(shapely.Point(0.45, 0.0))
    rule, asks = make(known), []
    for step in range(60):
        now_s, x = 0.1 * step, 0.05 * min(step, 30)
        known.region, known.time_s = shapely.Point(x + 0.45, 0.0), now_s
        rule.grant(Leg((1.0, 0.0), 2.0), (x, 0.0), 0.5, now_s)
        if rule.is_stuck((x, 0.0), now_s, stands=True):
            asks.append(now_s)
    assert asks and asks[0] > 3.0


@pytest.mark.parametrize(("width_m", "bars"), [(0.83, True), (0.87, False)])
def test_makes_room_only_where_two_cannot_pass(width_m: float, bars: bool) -> None:
    corridor = Environment([(-5.0, 0.0), (5.0, 0.0), (5.0, width_m), (-5.0, width_m)])
    here = (0.0, 0.25)  # so that an agent needs 0.4 m + 0.2 m more
    rule = make(Known(shapely.Point(0.5, 0.3)), hall=corridor)
    asks = False
    for step in range(20):
        rule._agent.time_s = now_s = 0.1 * step  # type: ignore[attr-defined]
        assert rule.grant(STANDING, here, 0.5, now_s) == STANDING
        asks = asks or rule.is_stuck(here, now_s, stands=True)
    assert asks == bars


def test_a_look_along_the_line_of_sight_grants_what_a_look_round_the_walls_does(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    walls = [(1.0, -0.1), (1.2, -0.1), (1.2, 3.0), (1.0, 3.0)], [(-2.0, 0.6), (0.4, 0.6), (0.4, 0.8), (-2.0, 0.8)]
    rooms = Environment([(-3.0, -3.0), (3.0, -3.0), (3.0, 4.0), (-3.0, 4.0)], walls)
    rng = np.random.default_rng(3)
    agents = rng.uniform(-1.5, 1.5, (300, 2))
    agents = agents[rooms.contains(agents)]
    turns = rng.uniform(0.0, math.tau, len(agents)).tolist()

    def grant_all() -> list[Leg]:
        legs = (Leg((math.cos(turn), math.sin(turn)), 1.0) for turn in turns)
        knowing = (make(Known(shapely.Point(place)), hall=rooms) for place in agents)
        return [right_of_way.grant(leg, HERE, 0.5, 0.1) for right_of_way, leg in zip(knowing, legs, strict=True)]

    granted = grant_all()
    monkeypatch.setattr(AgentReach, "comes_in_sight", lambda *_: False)
    assert granted == grant_all()
    shortened = sum(leg.lasts_s < 1.0 for leg in granted) / len(granted)
    assert 0.1 < shortened < 0.9, "some agents are in the way, and some are not"


def test_a_circle_around_the_agent_saves_work_and_changes_nothing() -> None:
    rng, shortened = np.random.default_rng(7), 0
    for _ in range(150):
        region = shapely.Point(rng.uniform(-1.5, 1.5, 2)).buffer(rng.uniform(0.0, 0.4))
        leg = Leg(tuple(rng.uniform(-1.0, 1.0, 2).tolist()), rng.uniform(0.05, 1.0))
        granted = {make(Known(region, circled=circled)).grant(leg, HERE, 0.5, 0.0) for circled in (False, True)}
        assert len(granted) == 1
        shortened += granted != {leg}
    assert 15 < shortened < 135


@pytest.mark.parametrize(
    ("braking_s", "east_m_s", "lost_s", "leads_away"),
    [
        (0.5, 1.0, 1.0, True),
        (0.5, -1.0, 1.0, False),
        (0.5, 1.0, 2.0, False),
        (0.0, 1.0, 1.0, False),
    ],
)
def test_wheels_notice_that_they_drive_away_from_an_agent_that_has_just_vanished(
    braking_s, east_m_s, lost_s, leads_away
):
    known, leg = Known(shapely.Point(-2.0, 0.5), seen=True), Leg((east_m_s, 0.0), 2.0)
    rule = make(known, braking_s=braking_s)
    assert not rule.leads_away(leg, HERE, 0.0)
    known.out_of_sight = True
    assert rule.leads_away(leg, HERE, lost_s) == leads_away


def test_wheels_pass_a_door_post_so_slowly_that_they_stand_within_the_same_distance_as_discs():
    room = Environment([(-9, -0.3), (0.5, -0.3), (0.5, -9), (9, -9), (9, 9), (-9, 9)])
    mission = structs.replace(
        make_mission(),
        agent_speed_m_s=1.3,
        robot_speed_m_s=1.5,
        braking_s=limits.braking_s(1.5),
        braking_m=limits.braking_m(1.5),
    )
    lost = Known(shapely.box(-9.0, -9.0, 9.0, 9.0), out_of_sight=True)
    speed_m_s = RightOfWay(mission, room, lost, lost).grant(Leg((1.5, 0.0), 2.0), HERE, 0.5, 9.0).velocity[0]
    assert speed_m_s / mission.ranging.rate_hz + limits.braking_m(speed_m_s) == pytest.approx(CREEP_M)


@pytest.mark.parametrize("waypoint_m", [0.005, 0.05, 0.5])
def test_a_slow_step_on_wheels_lasts_until_the_next_however_near_a_waypoint_is(waypoint_m: float) -> None:
    rule = make(Known(HALL.polygon, out_of_sight=True), braking_s=0.4)
    leg = straight_to((waypoint_m, 0.0), HERE, 1.4, (2.0, 0.0))
    assert rule.grant(leg, HERE, 0.5, 9.0).at_most_s == 1.0 / make_mission().control_hz


def test_a_corrected_map_hides_the_agent_but_does_not_hold_them_back() -> None:
    screen = [(0.2, -3.0), (0.22, -3.0), (0.22, 3.0), (0.2, 3.0)]
    corrected, leg = Environment(HALL.outer, [screen], unwalled=HALL), Leg((0.0, 1.4), 2.0)
    behind_screen = make(Known(shapely.Point(0.42, 0.05)))
    behind_screen.use_map(corrected)
    assert behind_screen.grant(leg, HERE, 0.5, 0.0) == STANDING
    unseen = make(Known(HALL.polygon, out_of_sight=True))
    assert unseen.grant(leg, (0.0, 2.9), 0.5, 0.0).velocity[1] == pytest.approx(1.4)
    unseen.use_map(corrected)
    assert unseen.grant(leg, (0.0, 2.9), 0.5, 0.0).velocity[1] == pytest.approx(0.8)


def test_a_corrected_map_decides_where_a_robot_bars_the_agent() -> None:
    rule, here, asks = make(Known(shapely.Point(0.5, 0.3))), (0.0, 0.25), []
    for step in range(60):
        rule._agent.time_s = now_s = 0.1 * step  # type: ignore[attr-defined]
        if step == 30:
            rule.use_map(Environment([(-5.0, 0.0), (5.0, 0.0), (5.0, 0.8), (-5.0, 0.8)], unwalled=HALL))
        if rule.is_stuck(here, now_s, stands=True):
            asks.append(now_s)
    assert asks and asks[0] > 3.0
