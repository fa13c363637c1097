"""The coverage that the leader publishes counts each relay whose links are measured to work."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest
import shapely

from agents.belief.links.known_radio import KnownRadio
from agents.core.role import Compute, JobDone, Publish, Woken
from agents.leader.radio_survey import RadioSurvey
from agents.mission import brief
from agents.reporting.shown_coverage import covered_floor
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from protocol.messages import MeasuredLink
from tests.missions import make_mission
from tests.places import ROOT

BASE = (1.3, 19.0)
RELAY = (2.8, 6.3)
"""In the demo after its repair. The line between them grazes a door frame."""

WEST_CORRIDOR = (1.3, 12.0)
SOUTH_CORRIDOR = (14.0, 6.5)
EAST_HALL = (24.0, 6.5)


@pytest.mark.parametrize(("delivery", "reaches_east"), [(1.0, True), (0.0, False)])
def test_the_demos_relay_covers_the_east_while_it_is_heard_although_no_plan_would_rely_on_its_link(
    delivery: float, reaches_east: bool
) -> None:
    floor = Environment.load(ROOT / "launcher/scenarios/basement/basement.json")
    radio = RadioModel(model="path-loss", links="radio", wall_db=20.0)
    briefing = brief(make_mission(BASE, EAST_HALL, [RELAY], radio=radio))
    planned = briefing.radio.planned_links(floor.inflated(0.16))
    assert not planned.direct(BASE, RELAY)
    leads: Any = SimpleNamespace(name="base", term=SimpleNamespace(epoch=2))
    meter: Any = SimpleNamespace(links={"robot1": MeasuredLink(to="robot1", by="heard", delivery=delivery)})
    known = KnownRadio(briefing.radio, (), 0.0)
    survey = RadioSurvey(
        briefing.team, briefing.radio, leads, known, meter, lambda: planned, lambda: floor, {"robot1": RELAY}.get
    )
    (job,) = survey.handle(Woken(BASE), 30.0)
    assert isinstance(job, Compute)
    told, *_ = survey.handle(JobDone(job.job, job.function(*job.arguments), 0.0, ""), 30.0)
    assert isinstance(told, Publish)
    covered = covered_floor(told.body, floor.polygon)
    assert covered.contains(shapely.Point(WEST_CORRIDOR))
    assert [covered.contains(shapely.Point(one)) for one in (SOUTH_CORRIDOR, EAST_HALL)] == [reaches_east] * 2
