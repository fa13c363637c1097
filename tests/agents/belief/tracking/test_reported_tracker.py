"""The track of a robot that reports its pose. It drives east along a corridor, and then round a corner."""

import math
from types import SimpleNamespace

import numpy as np
import pytest

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.belief.team.latest_reports import LatestReports
from agents.belief.tracking.reported_tracker import ReportedTracker
from agents.core.role import Heard, JobDone, Woken
from agents.mission import brief
from agents.reporting.agent_in_view import AnnouncedInView
from agents.reporting.estimate_report import report_region
from agents.reporting.whereabouts import disc_around
from planning.links.link_model import LinkModel
from protocol.keys import Address
from protocol.messages import Envelope, Intent
from tests.agents.belief.tracking.stepped_walk import FLOOR, filter_on
from tests.missions import make_mission

BASE = (1.0, 1.0)
LAST = (28.5, 1.0)
ERROR_M = 0.3
ROUTE = (LAST, (29.0, 1.5), (29.0, 20.0))


def hear(path=(), velocity=(1.0, 0.0)):
    """A voter's tracker and source after one report at time 0. The robot counts as present for a second."""
    mission = make_mission(BASE, LAST, [], agent_is_robot=True, agent_pose_error_m=ERROR_M)
    team = brief(mission).team
    clock = SimpleNamespace(now_s=0.0)
    reports = LatestReports(SimpleNamespace(name="base", is_there=lambda *_: clock.now_s < 1.0), "agent")
    source = AnnouncedPlace("agent", 0.0, ERROR_M)
    tables = SimpleNamespace(particle_filter=lambda _: filter_on(FLOOR))
    tracker = ReportedTracker(team, team.first_person, "base", reports, source, lambda: tables, 1)
    (job,) = tracker.handle(Woken(BASE), 0.0)
    tracker.handle(JobDone(job.job, result=filter_on(FLOOR), duration_s=0.0), 0.0)
    intent = Intent(position=LAST, velocity=velocity, mode="moving", path=path)
    envelope = Envelope(sender="agent", incarnation=0, sequence=0, sent_at_s=0.0, body=intent)
    for part in (reports, source):
        part.handle(Heard(Address("team", "agent", "intent"), envelope), 0.0)

    def target_at(now_s):
        clock.now_s = now_s
        return tracker.target(now_s)

    return target_at, source


@pytest.mark.parametrize("path", [(), ROUTE])
def test_a_report_is_a_fix_with_the_velocity_and_the_error_of_the_pose(path):
    target = hear(path)[0](0.2)
    assert (target.is_located, target.is_foretold, target.has_route) == (True, False, bool(path))
    assert target.track.places.mean(axis=0) == pytest.approx((28.7, 1.0), abs=0.03)
    assert target.track.velocities.mean(axis=0) == pytest.approx((1.0, 0.0), abs=0.1)
    assert np.mean(np.hypot(*(target.track.places - (28.7, 1.0)).T) < ERROR_M) > 0.95


def test_an_unheard_robot_is_out_of_sight_and_no_farther_than_it_can_drive():
    target_at, _ = hear()
    target = [target_at(now_s) for now_s in np.arange(0.0, 8.1, 0.5)][-1]
    assert not target.is_located
    assert np.mean(FLOOR.sees(np.array(BASE), target.track.places)) < 0.1
    assert max(math.dist(LAST, one) for one in target.track.places) < 1.5 * 8.0 + 1.0
    assert target.position[1] > 2.0


def test_an_unheard_robot_is_sought_along_its_route():
    target = hear(ROUTE)[0](8.0)
    assert not target.is_located
    assert target.position == pytest.approx((29.0, 1.5 + 8.0 - math.hypot(0.5, 0.5)))


def test_the_estimate_claims_no_more_than_the_bound_of_the_pose():
    region = AnnouncedInView(lambda: LinkModel(FLOOR), hear()[1]).region(2.0)
    estimate = report_region(region, ())
    assert estimate.within_m == pytest.approx(ERROR_M, abs=0.002)
    assert disc_around(estimate, 1.0, 0.0).radius_m == pytest.approx(ERROR_M + 2.0, abs=0.002)
