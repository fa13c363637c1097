"""What certifies the motions of a mission, on a map as drawn."""

from __future__ import annotations

from agents.mission import brief
from agents.thesis.stages.certificate_judge import certificate_judge, certified_precedences
from planning.world.world import World


def judge_of(mission, environment):
    return certificate_judge(brief(mission), World(environment, mission.base_station.start))


def precedences_of(mission, environment):
    return certified_precedences(brief(mission), World(environment, mission.base_station.start))
