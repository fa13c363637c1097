"""What a revision may change of the motion that a robot follows: nothing released, unless it was handed back."""

from __future__ import annotations

from agents.driving.handing_back import Stay, up_to
from agents.driving.motion_message import end_stage, piece
from protocol.messages import OrderedMotion


def object_to_changes(
    before: OrderedMotion, motion: OrderedMotion, released: int, robot: str, stay: Stay | None
) -> str:
    """Why a robot cannot go on from one revision with another; empty if it can.

    Each robot knows only of itself whether it has handed back its way. If it has not, it refuses, and the plan ends.

    Args:
        before: the revision that it follows.
        motion: the other one.
        released: number of the last stage that it knows to be released.
        robot: its name.
        stay: where it stays; None if it may drive on.

    Complexity: O(k m) for k ways of m waypoints.
    """
    if motion.revision < before.revision:
        return f"revision {motion.revision} arrived after revision {before.revision}"
    if end_stage(motion) <= released:
        return f"the revision ends before stage {released}, which is already released"
    ways = {way.member: way for way in motion.ways if way.scheduled}
    known = {way.member: way for way in before.ways if way.scheduled}
    if not ways.keys() >= known.keys():
        return f"revision {motion.revision} lacks members of revision {before.revision}"
    first = max(before.first_stage, motion.first_stage)
    for name, way in ways.items():
        for stage in range(first, released + 1):
            new = piece(way, stage - motion.first_stage)
            old = piece(known[name], stage - before.first_stage) if name in known else new[:1]
            if new == old:
                continue
            stands = way.stages[stage + 1 - motion.first_stage] == way.stages[released + 1 - motion.first_stage]
            if name == robot:
                ends = stay is not None and stage >= stay.stage and new == up_to(old, stay.place)
            else:  # it may have ended in a stage that all have finished since
                ends = new == up_to(old, new[-1]) or (stage == first > before.first_stage and len(new) == 1)
            if not (stands and ends and (before.takes_back or motion.takes_back)):
                return f"the revision changes stage {stage} of {name}, which is already released"
            break
    return ""
