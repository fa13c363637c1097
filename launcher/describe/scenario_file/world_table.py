"""The table ``[world]`` of a scenario: what is true in a simulation, whatever the team believes."""

from __future__ import annotations

from typing import Annotated, Any, Final, Literal

import msgspec
from msgspec import Meta

from agents.simulated.scenery import BYSTANDER_SPEED_M_S, Thing
from launcher.describe.scenario_file.radio_table import LOSS_KEYS, Gigahertz, Loss, Power, Radio, Sensitivity, Shadowing
from launcher.describe.scenario_file.shape_keys import find_shape_fault, list_corners
from protocol.messages import Point

MOST_THINGS: Final = 1000
MOST_CHANGES: Final = 200
"""Greatest number of times at which things appear or disappear. A new floor has to be built for each such time."""

MissionSeconds = Annotated[float, Meta(ge=0, le=86400)]


class ThingTable(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Each such table puts one obstacle on the true floor, such as a shut door or a cart.

    Give either ``box`` or ``outline``. A scenario may have up to 1,000 obstacles. They may appear and disappear at up
    to 200 different times.

    The table becomes a :class:`~agents.simulated.scenery.Thing`.
    """

    outline: tuple[Point, ...] = ()
    """The 3 to 100 corners of a polygon."""
    box: tuple[float, ...] = ()
    """Two opposite corners of a rectangle along the axes: ``[x0, y0, x1, y1]``. The rectangle may reach into walls. In
    a building, the name of a storey may follow."""
    from_s: MissionSeconds = 0.0
    """When the obstacle appears."""
    until_s: MissionSeconds | None = None
    """When the obstacle disappears. Default: never."""
    stops_sight: bool = True
    """With ``false``, radio and ranges pass through the obstacle. An obstacle always stops robots and people."""
    stops_scans: bool = True
    """With ``false``, the rays of scanners pass through the obstacle. Set this key and ``stops_sight`` to ``false`` for
    a stairwell or clear glass."""
    loss_db: Loss | None = None
    """With ``"path-loss"``: the loss of a link that passes the obstacle, such as 25 for a steel door. Default: the loss
    of a wall."""

    @property
    def thing(self) -> Thing:
        """The thing that a checked table describes."""
        return Thing(
            outline=list_corners(self.outline, self.box),
            from_s=self.from_s,
            until_s=self.until_s,
            stops_sight=self.stops_sight,
            stops_scans=self.stops_scans,
            loss_db=self.loss_db,
        )


class TrueRadio(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[world.radio]`` describes the simulated radio, where it differs from what the planner assumes.

    It takes the keys of ``[radio]`` that are in GHz, dBm and dB.
    """

    model: Literal["path-loss", "traced"] = "path-loss"
    """With ``"traced"``, signals are found by ray tracing, and not by the planner's formula
    (docs/reference/radio.md#a-traced-radio). It needs a single floor, and ``"path-loss"`` in ``[radio]``."""
    frequency_ghz: Gigahertz | None = None
    power_dbm: Power | None = None
    sensitivity_dbm: Sensitivity | None = None
    wall_db: Loss | None = None
    floor_db: Loss | None = None
    shadowing_db: Shadowing | None = None
    gives_signal: bool = True
    """Whether the simulated radios report the received signal strength (RSSI) to the team."""

    @property
    def differences(self) -> dict[str, float]:
        """The keys of the path loss that are given, with their values."""
        return {key: value for key in LOSS_KEYS if (value := getattr(self, key)) is not None}


class TrueWorld(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[world]`` describes the true world of simulated robots and people (docs/reference/simulation.md).

    The team learns about this world only through its sensors.
    """

    map: str | None = None
    """A map of the true floor, in the same frame as the team's ``map``. In a building, name a saved building with the
    same storeys, stairs and lifts. Default: the team's ``map``."""
    things: tuple[ThingTable, ...] = ()
    bystanders: Annotated[int, Meta(ge=0, le=50)] = 0
    """The number of people who walk to random positions, and stand there for 2 to 8 s. They give way to nobody, and
    never go where an obstacle of ``[[world.things]]`` can appear."""
    bystander_speed_m_s: Annotated[float, Meta(ge=0.1, le=5)] = BYSTANDER_SPEED_M_S
    """The speed at which the bystanders walk."""
    radio: TrueRadio = TrueRadio()
    simulator: str | None = None
    """An external simulator: ``"mujoco"`` or ``"package.module:Class"``
    (docs/reference/simulation.md#another-simulator)."""
    options: dict[str, Any] = {}
    """The options of the external simulator."""


def find_world_fault(world: TrueWorld) -> str:
    """Say what is wrong with the table; empty if nothing is. Checks that need a map are not made here."""
    if world.options and world.simulator is None:
        return "world.options are given and world.simulator is not; add simulator, or remove them"
    if len(world.things) > MOST_THINGS:
        return f"world.things has {len(world.things)} entries; give at most {MOST_THINGS}, and draw others in world.map"
    for index, table in enumerate(world.things):
        if fault := _find_thing_fault(table):
            return f"world.things[{index}]{fault}"
    changes = len({time_s for table in world.things for time_s in (table.from_s, table.until_s) if time_s})
    if changes > MOST_CHANGES:
        return f"world.things come and go at {changes} different times; use at most {MOST_CHANGES}"
    return ""


def find_true_radio_fault(world: TrueWorld, radio: Radio) -> str:
    """Say which key of the true radio the model in ``[radio]`` cannot simulate; empty if there is none."""
    if not world.radio.gives_signal and radio.links != "radio":
        return 'world.radio.gives_signal has no effect on links by sight; set links = "radio" in [radio], or remove it'
    lossy = [f"things[{index}].loss_db" for index, table in enumerate(world.things) if table.loss_db is not None]
    traced = ["radio.model"] if world.radio.model == "traced" else []
    given = [*traced, *(f"radio.{key}" for key in world.radio.differences), *lossy]
    if given and radio.model != "path-loss":
        return (
            f"world.{given[0]} is given and radio.model is '{radio.model}'; set model = \"path-loss\" in [radio], or "
            "remove that key"
        )
    return ""


def _find_thing_fault(table: ThingTable) -> str:
    """Say what is wrong with a thing, as the rest of a sentence that begins with its key; empty if nothing is."""
    if bool(table.outline) == bool(table.box):
        return " needs one shape; give either box = [x0, y0, x1, y1] or outline = [[x, y], [x, y], [x, y]]"
    if fault := find_shape_fault(table.outline, table.box, "obstacle"):
        return fault
    if table.until_s is not None and table.until_s <= table.from_s:
        return f".until_s is {table.until_s:g} and from_s is {table.from_s:g}; make until_s the greater one"
    return ""
