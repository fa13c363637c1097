"""The original plan of a map as pages get it. Only the console shows the picture, so no message carries it."""

from __future__ import annotations

from pathlib import Path

from launcher.console.frames import PlanFrame
from planning.environment.original_plan import OriginalPlan
from planning.map_files.pictures.underlay import underlay_as_webp
from planning.map_files.polygon_file import read_polygon_file


def plan_frame(plan: OriginalPlan | None) -> PlanFrame | None:
    """The frame of a plan; None if there is no plan, or its picture cannot be read."""
    try:
        return None if plan is None else PlanFrame(webp=underlay_as_webp(plan), bounds=plan.bounds)
    except ValueError:
        return None


def saved_plan_frame(map_file: Path) -> PlanFrame | None:
    """The frame of the plan that a run's map file names; None also if that file is not on this machine."""
    try:
        return plan_frame(read_polygon_file(map_file).plan)
    except ValueError:
        return None
