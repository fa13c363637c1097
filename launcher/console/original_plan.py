"""The original plan of a map as pages get it. Only the console shows the picture, so no message carries it."""

from __future__ import annotations

import contextlib
from collections.abc import Iterable

from launcher.console.frames import PlanFrame
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.environment.original_plan import OriginalPlan
from planning.map_files.pictures.underlay import underlay_as_webp


def plan_frames(floor: Environment) -> tuple[PlanFrame, ...]:
    """The frame of a map's plan, or those of a building's storeys."""
    return frames_of(one.plan for one in (floor.drawn if isinstance(floor, BuildingFloor) else (floor,)))


def frames_of(plans: Iterable[OriginalPlan | None]) -> tuple[PlanFrame, ...]:
    """The frames of the plans of all storeys, in their order. A picture that cannot be read is left out."""
    frames = []
    for storey, plan in enumerate(plans):
        if plan is not None:
            with contextlib.suppress(ValueError):
                frames.append(PlanFrame(webp=underlay_as_webp(plan), bounds=plan.bounds, storey=storey))
    return tuple(frames)
