"""Certifies the motions of a recording again, each on the map revision that the motion names."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from itertools import groupby

from agents.belief.map_areas import corrected_floor
from agents.mission import Mission, brief
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from planning.world.corrected_world import corrected_world
from planning.world.world import World


def refuted_motions(mission: Mission, plan: Environment, trace: MissionTrace) -> Iterator[str]:
    """Yield a sentence for each ordered motion that is not certified. Motions on unrecorded revisions are skipped."""
    if not trace.motions:
        return
    from agents.thesis.stages.certificate_judge import certificate_judge  # only a motion in stages needs the thesis

    briefing = brief(mission)
    recorded = {corrections.revision: corrections.areas for _, corrections in trace.corrections}
    for revision, motions in groupby(trace.motions, lambda entry: entry[1].motion.map_revision):
        if revision == (0, 0):
            certify = certificate_judge(briefing, World(plan, mission.base_station.start))
        elif revision in recorded:
            floor = corrected_floor(plan, recorded[revision])
            if not any(area.kind == "seen_through" for area in recorded[revision]):
                # A team that asked the operator nothing drove on all the floor that it found.
                floor = replace(floor, opened=floor.added)
            world = corrected_world(floor, mission.base_station.start, revision, plan)
            certify = certificate_judge(briefing, world)
        else:
            continue
        for time_s, ordered in motions:
            if fault := certify(ordered.motion):
                yield f"the motion ordered at {time_s:.2f} s is not certified: {fault}"
