"""The original plan of a map as pages get it. Only the console shows the picture, so no message carries it."""

from __future__ import annotations

from collections.abc import Iterable

from launcher.review.judging.storage.recorded_setting import PlanPicture, pictures_of, plans_of
from launcher.watch.console.frames import PlanFrame
from planning.environment import Environment


def plan_frames(floor: Environment) -> tuple[PlanFrame, ...]:
    """Return the frame of a map's plan, or the frames of a building's storeys."""
    return frames_of(pictures_of(plans_of(floor)))


def frames_of(pictures: Iterable[PlanPicture]) -> tuple[PlanFrame, ...]:
    """Return one frame for each picture of a plan."""
    return tuple(PlanFrame(webp=one.webp, bounds=one.bounds, storey=one.storey) for one in pictures)
