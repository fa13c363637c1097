"""The keys that describe the floor: ``map``, or ``[storeys]`` with stairs and lifts."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import msgspec
from msgspec.structs import replace

from launcher.describe.scenario_file.scenario import Scenario
from launcher.editor.draft import EditRefused
from launcher.editor.scenario.positions import find_mentions, list_positions, person_paths
from launcher.editor.scenario.toml_text import TomlText
from launcher.editor.scenario.zone_keys import list_zones, stated_storey
from launcher.editor.storeys.building_draft import AnyDraft, BuildingDraft, name_maps
from planning.building_limits import STOREY_HEIGHT_M
from planning.map_files.storeys.drawn_building import DrawnLift, DrawnStairs


def read_building(draft: BuildingDraft, scenario: Scenario) -> BuildingDraft:
    """Return the draft with the elevations, stairs and lifts of a scenario that has the draft's storeys."""
    names = tuple(scenario.storeys)
    elevations_m = _read_elevations([table.elevation_m for table in scenario.storeys.values()])
    storeys = tuple(replace(old, elevation_m=new) for old, new in zip(draft.storeys, elevations_m, strict=True))
    lifts = tuple(replace(lift, storeys=lift.storeys or names) for lift in scenario.lifts)
    return replace(draft, storeys=storeys, stairs=scenario.stairs, lifts=lifts)


def rename_storey(text: TomlText, old: str, new: str) -> TomlText:
    """Rename a storey's table, and the storey in every position."""
    for path in find_mentions(text, old):
        text = text.set(path, new)
    return text.rename(("storeys", old), new)


def state_floor(text: TomlText, draft: AnyDraft, name: str) -> TomlText:
    """Add and remove storeys, stairs and lifts, until the text has those of the draft.

    New maps are named after the scenario ``name``. The team's positions on a removed storey stay.
    """
    stated = [*(text.get(("storeys",)) or ())]
    if not isinstance(draft, BuildingDraft):
        return _state_single_floor(text, stated[0], name) if stated else text

    if not stated:
        text = _add_barometers(text.remove(("map",)))
    maps = name_maps(draft, name)
    for gone in (storey for storey in stated if storey not in maps):
        for path in reversed(find_mentions(text, gone)):
            if path[0] == "lifts":
                text = text.remove(path)
        text = text.remove(("storeys", gone))
    for storey in (storey for storey in maps if storey not in stated):
        text = text.set(("storeys", storey, "map"), maps[storey])

    for number, drawn in enumerate(draft.storeys):
        elevations_m = _read_elevations([table.get("elevation_m") for table in text.values["storeys"].values()])
        if drawn.name not in stated or elevations_m[number] != drawn.elevation_m:
            text = text.set(("storeys", drawn.name, "elevation_m"), drawn.elevation_m)

    flights = msgspec.convert(text.get(("stairs",)) or (), list[DrawnStairs])
    text = _state_tables(text, "stairs", flights, draft.stairs)
    lifts = msgspec.convert(text.get(("lifts",)) or (), list[DrawnLift])
    everywhere = tuple(storey for storey in stated or maps if storey in maps)
    return _state_tables(
        text, "lifts", [replace(lift, storeys=lift.storeys or everywhere) for lift in lifts], draft.lifts
    )


def point_to_maps(text: TomlText, draft: AnyDraft, name: str, *, is_copy: bool) -> TomlText:
    """Let a text name the maps that are saved with it.

    A storey keeps its map's name if that is a JSON file of its own beside the scenario, unless the scenario is saved as
    a copy under another name.
    """
    if not isinstance(draft, BuildingDraft):
        is_named = Path(text.get(("map",)) or "") == Path(f"{name}.json")
        return text if is_named else text.set(("map",), f"{name}.json").remove(("map_tolerance_m",))

    stated = {storey: table["map"] for storey, table in text.values["storeys"].items()}
    usual = name_maps(draft, name)
    maps = {storey: file if re.fullmatch(r"[^/#]+\.json", file) else usual[storey] for storey, file in stated.items()}
    for storey, file in (usual if is_copy or len(set(maps.values())) < len(maps) else maps).items():
        text = text.set(("storeys", storey, "map"), file)
    return text


def _read_elevations(stated_m: Sequence[float | None]) -> list[float]:
    elevations_m = [-STOREY_HEIGHT_M]
    for elevation_m in stated_m:
        elevations_m.append(elevations_m[-1] + STOREY_HEIGHT_M if elevation_m is None else elevation_m)
    return elevations_m[1:]


def _state_single_floor(text: TomlText, storey: str, name: str) -> TomlText:
    text = text.set(("map",), f"{name}.json").remove(("storeys",)).remove(("stairs",)).remove(("lifts",))
    for path in reversed(find_mentions(text, storey)):
        text = text.remove(path)
    return text


def _add_barometers(text: TomlText) -> TomlText:
    """Give a barometer to each simulated person who is ranged, as a new scenario in a building does."""
    for path in person_paths(text):
        person = text.get(path)
        is_simulated = person.get("simulated", True) and not person.keys() & {"kind", "pose_driver"}
        if is_simulated and "barometer" not in person and text.get(("ranging", "kit")) is not False:
            text = text.set((*path, "barometer"), True, "tells the storey")
    return text


def _state_tables(
    text: TomlText, key: str, stated: Sequence[msgspec.Struct], wanted: Sequence[msgspec.Struct]
) -> TomlText:
    for index in reversed(range(len(stated))):
        if stated[index] not in wanted:
            text = text.remove((key, index))
    for table in (table for table in wanted if table not in stated):
        text = text.set((key, len(text.get((key,)) or ())), msgspec.json.decode(msgspec.json.encode(table)))
    return text


def leave_storey(text: TomlText, storey: str) -> TomlText:
    """Remove the goals, routers, robots' starts and zones on a storey.

    Raises:
        EditRefused: the base station or a person starts there.
    """
    for position in reversed(list_positions(text)):
        if position.storey != storey:
            continue
        if position.kind in ("base", "start"):
            raise EditRefused(f"Move “{position.label}” to another storey first.")
        if position.kind == "robot":
            text = text.set(("robots", "count"), text.get(("robots", "count")) or len(text.get(position.path[:-1])))
            text = text.remove(position.path[:-1])
        else:
            text = text.remove(position.path[:2] if position.path[0] == "routers" else position.path)

    for path, table in list_zones(text):
        if stated_storey(table) == storey:
            text = text.remove(path)
    return text
