"""A hall, a motion planner for it, and the check of its motions."""

from __future__ import annotations

from msgspec import structs

from agents.belief.team.motion_message import to_schedule
from agents.mission import Mission, RosterEntry, brief
from agents.policies.onset import Onset
from agents.thesis.stages.motion_planner import MotionPlanner
from planning.certificate import certify
from planning.environment import Environment
from planning.placements.compiled_map import CompiledMap
from planning.radio.radio_model import RadioModel
from protocol.messages import OrderedMotion, Point
from tests.agents.conftest import make_mission
from tests.agents.thesis.stages.judges import judge_of

HALL = Environment([(0, 0), (20, 0), (20, 4), (12, 4), (12, 12), (8, 12), (8, 4), (0, 4)], name="hall")
"""A corridor of 20 m, 4 m wide, with a room of its own width up in the middle."""

BASE = (1.0, 1.0)

IDEAL = RadioModel()


def make_planner(
    environment: Environment, base: Point = BASE, robots: int = 3, radio: RadioModel = IDEAL
) -> tuple[MotionPlanner, Mission]:
    mission = make_mission()
    mission = structs.replace(
        mission,
        motion="stages",
        radio=radio,
        roster=(
            structs.replace(mission.base_station, start=base),
            mission.tracked_agent,
            *(RosterEntry(name=f"robot{n}", role="robot", start=base) for n in range(1, robots + 1)),
        ),
    )
    graph = CompiledMap(environment, "inflection", 0.2, containing=base).point_placements(None)
    return MotionPlanner(brief(mission), environment, graph, judge_of(mission, environment)), mission


def stand(base: Point, **robots: Point) -> Onset:
    return Onset(0, 0, 0, {"base": base, **robots})


def check_certified(motion: OrderedMotion, environment: Environment, ends: tuple[str, ...] | None) -> None:
    certificate = certify(to_schedule(motion), environment, ends=ends or None, links=[] if ends == () else None)
    assert certificate.valid, certificate.violations[0].text
