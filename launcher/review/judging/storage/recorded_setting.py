"""The mission and the map, stored inside the recording of a simulation. A simulation has no run folder for them."""

from __future__ import annotations

import contextlib
from collections.abc import Iterable
from typing import Final

import msgspec

from agents.mission import Mission
from agents.reporting.map_report import describe_map
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.environment.original_plan import OriginalPlan
from planning.map_files.pictures.underlay import underlay_as_webp
from protocol.messages import MapReport

SETTING: Final = "setting"
"""The static entity that holds a :class:`Setting` as JSON."""


class PlanPicture(msgspec.Struct, frozen=True, kw_only=True):
    """The picture that a map or a storey was made from."""

    webp: bytes
    bounds: tuple[float, float, float, float]
    """Left, bottom, right and top of the picture: metres, map frame."""
    storey: int


class Setting(msgspec.Struct, frozen=True, kw_only=True):
    """What the console needs besides the records."""

    mission: Mission
    map: MapReport
    pictures: tuple[PlanPicture, ...]

    @classmethod
    def of(cls, mission: Mission, floor: Environment) -> Setting:
        """Return the setting of a mission on the team's map."""
        return cls(mission=mission, map=describe_map(floor), pictures=pictures_of(plans_of(floor)))


def plans_of(floor: Environment) -> list[OriginalPlan | None]:
    """Return the original plan of a map, or the plans of a building's storeys."""
    return [one.plan for one in (floor.drawn if isinstance(floor, BuildingFloor) else (floor,))]


def pictures_of(plans: Iterable[OriginalPlan | None]) -> tuple[PlanPicture, ...]:
    """Return the pictures of all storeys' plans, in order. A picture that cannot be read is left out."""
    pictures = []
    for storey, plan in enumerate(plans):
        if plan is not None:
            with contextlib.suppress(ValueError):
                pictures.append(PlanPicture(webp=underlay_as_webp(plan), bounds=plan.bounds, storey=storey))
    return tuple(pictures)
