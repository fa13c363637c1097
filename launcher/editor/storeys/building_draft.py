"""The draft of a building, which holds the user's choices so far. Positions are in metres."""

from __future__ import annotations

import math
import re
from collections.abc import Sequence
from typing import TypeAlias

from msgspec import Struct
from msgspec.structs import replace

from launcher.editor.draft import PlanDraft, ScenarioCopy
from planning.map_files.storeys.drawn_building import DrawnLift, DrawnStairs
from protocol.messages import Point


class StoreyPose(Struct, frozen=True):
    """The pose of a plan's frame in the building's frame. The plan is turned counter-clockwise, and then moved."""

    x: float = 0.0
    y: float = 0.0
    angle_rad: float = 0.0

    def to_building(self, point: Point) -> Point:
        """Convert a point from the plan's frame to the building's frame."""
        cos, sin = math.cos(self.angle_rad), math.sin(self.angle_rad)
        return self.x + cos * point[0] - sin * point[1], self.y + sin * point[0] + cos * point[1]

    def to_plan(self, point: Point) -> Point:
        """Convert a point from the building's frame to the plan's frame."""
        return StoreyPose(angle_rad=-self.angle_rad).to_building((point[0] - self.x, point[1] - self.y))

    def pinned(self, own: Point, at: Point) -> StoreyPose:
        """Return this pose, shifted so that the plan's point ``own`` lies on the building's point ``at``."""
        x, y = self.to_building(own)
        return replace(self, x=self.x + at[0] - x, y=self.y + at[1] - y)


def turn_north(north_deg: float | None, angle_rad: float) -> float | None:
    """The direction of north after a counter-clockwise turn, to a tenth of a degree; None if north is unknown."""
    return None if north_deg is None else round(north_deg + math.degrees(angle_rad), 1) % 360.0


class StoreyDraft(Struct, frozen=True, kw_only=True):
    """One storey's plan, and its place in the building."""

    name: str
    elevation_m: float
    plan: PlanDraft
    pose: StoreyPose = StoreyPose()
    pin: Point | None = None
    """The point of the plan that the user has aligned with the storey beneath. The plan is turned and scaled around
    this point."""


class BuildingDraft(Struct, frozen=True, kw_only=True, tag=True):
    """The storeys, and the stairs and lifts between them.

    The first storey's plan stores the scenario, or the choice of robots. The positions of base station and person are
    stored in the plan of their storey.
    """

    name: str
    """The name that is suggested for the files."""
    storeys: tuple[StoreyDraft, ...]
    shown: int = 0
    """The number of the storey that the page shows. Edits apply to this storey."""
    stairs: tuple[DrawnStairs, ...] = ()
    lifts: tuple[DrawnLift, ...] = ()

    @property
    def storey(self) -> StoreyDraft:
        """The storey that is shown."""
        return self.storeys[self.shown]

    @property
    def beneath(self) -> StoreyDraft | None:
        """The storey on which the shown storey is laid: the nearest earlier storey at another elevation."""
        before = self.storeys[: self.shown]
        own_m = self.storey.elevation_m
        return min(before, key=lambda other: abs(other.elevation_m - own_m) or math.inf, default=None)

    def with_storey(self, storey: StoreyDraft, number: int | None = None) -> BuildingDraft:
        """Return the draft with ``storey`` in place of the storey ``number``. The default is the shown storey."""
        number = self.shown if number is None else number
        return replace(self, storeys=(*self.storeys[:number], storey, *self.storeys[number + 1 :]))


AnyDraft: TypeAlias = PlanDraft | BuildingDraft


def name_maps(draft: BuildingDraft, name: str) -> dict[str, str]:
    """The usual file name of each storey's map, for the scenario ``name``."""
    words = [re.sub(r"[^\w-]", "_", storey.name.lower()) for storey in draft.storeys]
    if len(set(words)) < len(words):
        words = [f"{number}_{word}" for number, word in enumerate(words)]
    return {storey.name: f"{name}.{word}.json" for storey, word in zip(draft.storeys, words, strict=True)}


def shown_plan(draft: AnyDraft) -> PlanDraft:
    """The plan that the page shows."""
    return draft.storey.plan if isinstance(draft, BuildingDraft) else draft


def plans_of(draft: AnyDraft) -> list[PlanDraft]:
    """The plan of each storey, or the only plan."""
    return [storey.plan for storey in draft.storeys] if isinstance(draft, BuildingDraft) else [draft]


def with_plans(draft: AnyDraft, plans: Sequence[PlanDraft]) -> AnyDraft:
    """Return a draft with other plans, which are in the order of :func:`plans_of`."""
    if isinstance(draft, PlanDraft):
        return plans[0]
    return replace(draft, storeys=tuple(replace(it, plan=plan) for it, plan in zip(draft.storeys, plans, strict=True)))


def scenario_of(draft: AnyDraft) -> ScenarioCopy | None:
    """The user's scenario; None if the editor writes a new one."""
    return plans_of(draft)[0].scenario


def holding(draft: AnyDraft, scenario: ScenarioCopy | None) -> AnyDraft:
    """Return a draft that has a scenario in place of all choices of its team."""
    first, *others = map(without_team, plans_of(draft))
    return with_plans(draft, [replace(first, scenario=scenario), *others])


def without_team(plan: PlanDraft) -> PlanDraft:
    """Return a plan without a scenario, and without the choices for a new one."""
    return PlanDraft(
        file=plan.file,
        levels=plan.levels,
        level=plan.level,
        options=plan.options,
        storey=plan.storey,
        ruler=plan.ruler,
        strokes=plan.strokes,
        names=plan.names,
    )


def showing(draft: AnyDraft, number: int) -> AnyDraft:
    """Return a draft that shows the storey ``number``, if it has such a storey."""
    return replace(draft, shown=number) if isinstance(draft, BuildingDraft) and number < len(draft.storeys) else draft
