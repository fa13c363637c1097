"""The tables ``[ranging]`` and ``[ranging.simulated]``: the assumed and the true behaviour of the ranging radios.

Unknown keys are faults, as in all tables.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Annotated, Any, Final, Literal

import msgspec
from msgspec import Meta

from agents.core.briefing import SHORTEST_M, Tag
from agents.core.plug_ins import TRACK

Readings = Annotated[float, Meta(ge=-100, le=100)] | dict[str, Annotated[float, Meta(ge=-100, le=100)]]
"""One number for all radios, or a number for each peer whose radio differs."""


class SimulatedRanging(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[ranging.simulated]`` sets the true errors of the simulated radios. The team is not told of them."""

    model: Literal["uniform", "building"] = "uniform"
    """With ``"building"``, ranges behave like published ultra-wideband ranges
    (docs/reference/simulation.md#simulated-ranges). The only other keys that may be given with ``"building"`` are
    ``bias_m``, ``scale`` and ``unplugged_s``."""
    noise_m: Annotated[float, Meta(ge=0, le=100)] | None = None
    """The largest error of a range, besides bias, scale, walls and outliers. It may exceed ``ranging.bound_m``.
    Default: as in ``[ranging]``."""
    bias_m: Readings = 0.0
    """By how much ranges read too long: one number, or a table as in ``[ranging]``."""
    scale: Readings = 1.0
    """Measured metres per true metre, from 0.5 to 2: one number, or a table."""
    through_walls: bool = False
    """Whether the radios measure ranges through walls."""
    wall_m: Annotated[float, Meta(ge=0, le=100)] = 0.0
    """By how much ranges through walls read too long."""
    outliers: Annotated[float, Meta(ge=0, le=0.5)] = 0.0
    """The share of ranges that are outliers."""
    outlier_m: Annotated[float, Meta(ge=0, le=1000)] = 2.0
    """By how much an outlier reads too long."""
    unplugged_s: dict[str, tuple[float, float]] = {}
    """The interval in which a simulated ranging kit is unplugged, such as ``{ robot1 = [20, 24] }``
    (docs/reference/kits.md#without-hardware)."""


class Ranging(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[ranging]`` tells the team about its ranging radios.

    If these values are wrong, the team notices that from its measurements, and corrects most of the values
    (docs/design/estimation.md#when-the-bound-is-wrong). It does not do so if the key ``tag`` is set.
    """

    kit: bool = True
    """With ``false``, the team has no ranging radios and no robots. The team then reports which router hears the person
    best. It reports a position only if the person has ``steps`` (docs/guides/routers.md#begin-with-three-laptops)."""
    rate_hz: Annotated[float, Meta(ge=0.1, le=20)] = 4.0
    """How often each radio measures its distance to the person."""
    bound_m: Annotated[float, Meta(ge=0, le=100)] = 0.2
    """An upper bound on the error of a range. If ``tag`` is set, the bound applies only to ranges that read too short.
    Default: ``0.2``, and 0.35 with ``tag``."""
    noise_m: Annotated[float, Meta(ge=0, le=100)] | None = None
    """The largest error of simulated ranges. Default: half of ``bound_m``."""
    clock_bound_s: Annotated[float, Meta(ge=0, le=1)] = 0.05
    """The largest difference between the clocks of two peers."""
    through_walls: bool = False
    """Whether the radios are known to range through walls, so that a range does not prove a line of sight."""
    needs_sight: bool = False
    """Whether walls are known to stop the radios. This knowledge shrinks the feasible set of the person's position. A
    team of built-in simulated robots also assumes it if ``radio.model`` is ``"sight"``."""
    outliers: Annotated[float, Meta(ge=0, le=0.4)] = 0.05
    """The share of ranges whose error may exceed ``bound_m``. If a larger share exceeds the bound, the team treats the
    bound as wrong."""
    bias_m: Readings = 0.0
    """By how much ranges are known to read too long: one number, or a table such as ``{ agent = 0.35, robot3 = 0.1
    }``."""
    scale: Readings = 1.0
    """Measured metres per true metre, from 0.5 to 2: one number, or a table as for ``bias_m``."""
    tag: Tag | None = None
    """Where the persons wear their tags. Ranges then pass walls, and may read far too long
    (docs/design/estimation.md#a-worn-tag). This key cannot be combined with ``needs_sight`` and ``outliers``.
    ``sightline check`` warns if a real person has no ``tag``."""
    at_tag: bool = False
    """Whether the tag measures the ranges, and the person's peer passes them on
    (docs/design/estimation.md#ranges-at-the-tag). It needs ``tag``."""
    radios_at_once: Annotated[int, Meta(ge=2, le=64)] | None = None
    """With ``at_tag``: how many radios the tag ranges at a time. The leader chooses these radios, if the tag supports
    that. Default: all."""
    estimator: str = TRACK
    """The method that locates the person for the policy and the advice: the built-in ``"track"``, the thesis'
    ``"ellipsoid"`` filter, or ``"package.module:Class"`` (docs/guides/compare.md). The guard always uses the built-in
    estimate."""
    options: dict[str, Any] = {}
    """The options of the estimator: the further arguments of its class."""
    simulated: SimulatedRanging = SimulatedRanging()


_REPLACED_KEYS: Final = ("noise_m", "through_walls", "wall_m", "outliers", "outlier_m")
"""The keys of ``[ranging.simulated]`` that the model ``"building"`` replaces."""


def with_tag_bound(table: object) -> object:
    """Return the parsed table ``[ranging]``. If it has the key ``tag``, ``bound_m`` gets the default of a worn tag."""
    return {"bound_m": SHORTEST_M} | table if isinstance(table, dict) and "tag" in table else table


def denies_walls(table: object) -> str:
    """Name a key of the parsed table ``[ranging]`` that wrongly says that no range passes walls; empty if none does."""
    if not isinstance(table, dict):
        return ""
    if "tag" in table and table.get("through_walls") is False:
        return "ranging.through_walls is false and ranging.tag says that ranges pass walls; remove one of the two"
    simulated = table.get("simulated")
    if isinstance(simulated, dict) and simulated.get("model") == "building" and simulated.get("through_walls") is False:
        return "ranging.simulated.through_walls is false and the ranges of the model 'building' pass walls; remove one"
    return ""


def find_ranging_fault(ranging: Ranging, radios: Sequence[str], persons: Sequence[str] = ("agent",)) -> str:
    """Say what is wrong in these tables, and what to do; empty if nothing is.

    Args:
        ranging: the tables.
        radios: the names of the peers that have a ranging radio.
        persons: the names of the persons.
    """
    simulated = ranging.simulated
    if fault := _find_tag_fault(ranging) or _find_building_model_fault(ranging):
        return fault

    if ranging.noise_m is not None and ranging.noise_m > ranging.bound_m:
        return (
            f"ranging.noise_m ({ranging.noise_m:g}) is more than ranging.bound_m ({ranging.bound_m:g}), and the "
            "estimate would lose the person; make bound_m at least as large"
        )
    if ranging.noise_m is not None and simulated.noise_m is not None:
        return "ranging.noise_m and ranging.simulated.noise_m set the same thing; remove one"
    if ranging.needs_sight and ranging.through_walls:
        return "ranging.needs_sight and ranging.through_walls contradict each other; remove one"
    if simulated.wall_m and not simulated.through_walls:
        return "ranging.simulated.wall_m is given, and no range passes a wall; add through_walls = true there"

    for name, (from_s, to_s) in simulated.unplugged_s.items():
        if name not in (*radios, *persons) or not from_s < to_s:
            return f"ranging.simulated.unplugged_s.{name} needs a peer and two rising times, such as robot1 = [20, 25]"
    for place, table in (("ranging", ranging), ("ranging.simulated", simulated)):
        for key, readings in (("bias_m", table.bias_m), ("scale", table.scale)):
            for name, value in (readings if isinstance(readings, dict) else {"": readings}).items():
                known = (*radios, *persons) if key == "bias_m" else radios
                if name and name not in known:
                    return f"{place}.{key} names '{name}', which has no radio; choose among {', '.join(known)}"
                if key == "scale" and not 0.5 <= value <= 2.0:
                    return f"{place}.scale is {value:g}; it must be measured metres per true metre, 0.5 to 2"
    return ""


def _find_tag_fault(ranging: Ranging) -> str:
    """Say which key contradicts ``tag``; empty if none does."""
    if ranging.radios_at_once is not None and not ranging.at_tag:
        return "ranging.radios_at_once is for a tag that measures the ranges itself; add at_tag = true, or remove it"
    if ranging.at_tag and ranging.tag is None:
        return 'ranging.at_tag is true and ranging.tag is missing; add tag = "helmet" or "body" to [ranging]'
    if ranging.tag is None:
        return ""
    if ranging.needs_sight:
        return "ranging.needs_sight is true and ranging.tag says that ranges pass walls; remove one of the two"
    if ranging.outliers != Ranging().outliers:
        return "ranging.outliers is given and ranging.tag already says how far ranges may be off; remove outliers"
    return ""


def _find_building_model_fault(ranging: Ranging) -> str:
    """Say which key contradicts the simulated model ``"building"``; empty if none does."""
    simulated = ranging.simulated
    model = "ranging.simulated.model is 'building'"
    if simulated.model != "building":
        return ""
    given = [
        f"simulated.{key}" for key in _REPLACED_KEYS if getattr(simulated, key) != getattr(SimulatedRanging(), key)
    ]
    if key := "noise_m" if ranging.noise_m is not None else next(iter(given), ""):
        return f"ranging.{key} is given and {model}, which draws the errors itself; remove one of the two"
    if ranging.needs_sight:
        return f"ranging.needs_sight is true and {model}, whose ranges pass walls; remove one of the two"
    if ranging.tag is not None and ranging.bound_m < SHORTEST_M:
        return (
            f"ranging.bound_m is {ranging.bound_m:g} and {model}, whose ranges are up to {SHORTEST_M:g} m too short; "
            "remove bound_m"
        )
    return ""
