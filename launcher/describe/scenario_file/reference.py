"""Writes the reference of scenario keys from the code: ``python -m launcher.describe.scenario_file.reference FILE``.

Types, limits and defaults come from the classes that read a scenario, and the text from their docstrings:

- A paragraph that refers to code, as with ``:func:`` or ``Raises:``, is for developers, and is left out.
- A last sentence that begins with ``Default:`` replaces the default of the field.
- A path such as ``docs/design/motion.md#reserved-areas`` becomes a link.
"""

from __future__ import annotations

import inspect
import json
import posixpath
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Final, get_args

import msgspec
from msgspec import inspect as types

from agents.core.manners import Manners
from agents.core.postures import Posture
from agents.mission import GeographicAnchor, Remark
from agents.ros2.agent.options import Ros2PoseOptions
from agents.ros2.options import Ros2Options
from agents.ros2.ranging.topics import RangeTable
from launcher.describe.scenario_file.fault_timetable import Fault
from launcher.describe.scenario_file.network_table import Network
from launcher.describe.scenario_file.person_tables import Agent
from launcher.describe.scenario_file.planning_table import Planning
from launcher.describe.scenario_file.radio_table import Radio
from launcher.describe.scenario_file.ranging_tables import Ranging, SimulatedRanging
from launcher.describe.scenario_file.robot_tables import OwnTable, Robots
from launcher.describe.scenario_file.router_tables import RouterTable
from launcher.describe.scenario_file.scenario import Base, Rates, Scenario
from launcher.describe.scenario_file.sensor_lines import SensorLine
from launcher.describe.scenario_file.storey_tables import StoreyTable
from launcher.describe.scenario_file.world_table import ThingTable, TrueRadio, TrueWorld
from launcher.describe.scenario_file.zone_tables import ZoneTable
from planning.map_files.storeys.drawn_building import DrawnLift, DrawnStairs
from protocol.docstrings import as_markdown, declared_fields, markdown_table

ROOT: Final = Path(__file__).parents[3]
"""The root of the repository. The manual's pages are read from it, because a link to a section shows that section's
heading."""

OPENING: Final = """\
# Scenario keys

Look up here what you can set in a scenario file. For example, `count = 4` under `[robots]` gives the team four robots.
[Scenario files](scenario.md) shows a whole file.

The suffix of a key is its unit. A position is `[x, y]` in metres, in the frame of the map.
In a [building](storeys.md), a position may also name its storey: `[12.0, 3.0, "first"]`.
A *relay* is a robot that the chain needs, and an *escort* is a robot that stays with a person.

`make docs` writes this page from the docstrings of the classes that read a scenario: change it there."""

SECTIONS: Final[dict[str, type]] = {
    "Top of the file": Scenario,
    "`[base]`": Base,
    "`[agent]`": Agent,
    "`[agent.manners]`": Manners,
    "`[[agent.manners.postures]]`": Posture,
    "`[[agent.says]]`": Remark,
    "`[robots]`": Robots,
    "`[robots.robot2]`": OwnTable,
    "`[routers.NAME]`": RouterTable,
    "A sensor's line": SensorLine,
    "Options of ROS 2": Ros2Options,
    "Ranges from ROS 2": RangeTable,
    "Options of a ROS 2 agent": Ros2PoseOptions,
    "`[ranging]`": Ranging,
    "`[ranging.simulated]`": SimulatedRanging,
    "`[radio]`": Radio,
    "`[planning]`": Planning,
    "`[rates]`": Rates,
    "`[network]`": Network,
    "`[anchor]`": GeographicAnchor,
    "`[storeys.NAME]`": StoreyTable,
    "`[[stairs]]`": DrawnStairs,
    "`[[lifts]]`": DrawnLift,
    "`[[zones]]`": ZoneTable,
    "`[world]`": TrueWorld,
    "`[world.radio]`": TrueRadio,
    "`[[world.things]]`": ThingTable,
} | {f"Fault `{kind.__struct_config__.tag}`": kind for kind in get_args(Fault)}
"""Heading → the class that reads such a table."""

REPEATS: Final[dict[type, type]] = {OwnTable: Robots, TrueRadio: Radio}
"""A table → another table that has the same keys. For the first table, only keys with docstrings of their own are
listed."""

NO_KEYS: Final = {(Ros2Options, "name"), (Ros2PoseOptions, "name"), (Scenario, "laid_zones")}
"""Fields that Sightline fills in."""


def page() -> str:
    """The whole reference, in Markdown.

    Raises:
        ValueError: a key has no description.
    """
    parts = [OPENING]
    fault_rows: set[tuple[str, ...]] = set()
    for heading, table in SECTIONS.items():
        parts += [f"## {heading}", _published(inspect.getdoc(table) or "")]
        rows = list(_rows(table))

        # The kinds of fault share most of their keys. Each such key has a row only at the first kind that takes it.
        if table in get_args(Fault):
            if shared := [row[0] for row in rows if row in fault_rows]:
                parts.append(f"As above: {', '.join(shared)}.")
            rows = [row for row in rows if row not in fault_rows]
            fault_rows.update(rows)

        if rows:
            parts.append(markdown_table(("key", "value", "default", "meaning"), rows))
    return "\n\n".join(parts) + "\n"


def _rows(table: type) -> Iterator[tuple[str, ...]]:
    docstrings = _docstrings(table)
    repeated = _docstrings(REPEATS[table]) if table in REPEATS else {}
    info = types.type_info(table)
    assert isinstance(info, types.StructType | types.DataclassType)
    for field in info.fields:
        text = _published(docstrings[field.name])
        if _has_section(field.type) or (table, field.name) in NO_KEYS or (not text and field.name in repeated):
            continue
        meaning, _, stated = text.partition(" Default: ")
        if not meaning:
            raise ValueError(f"the key {field.name} has no description; give it a docstring in {table.__name__}")
        yield f"`{field.name}`", _value(field.type), stated.removesuffix(".") or _default(field), meaning


def _docstrings(table: type) -> dict[str, str]:
    """Return the docstring of each field, inherited fields included."""
    parts = (
        part for part in reversed(table.__mro__) if part.__module__.partition(".")[0] not in ("builtins", "msgspec")
    )
    return {name: docstring for part in parts for name, _, docstring in declared_fields(part)}


def _published(docstring: str) -> str:
    paragraphs = (one for one in docstring.split("\n\n") if not re.search(r":\w+:`|^Raises:", one))
    text = as_markdown(" ".join(paragraphs))
    return re.sub(r"\b(docs/\w+|maps)/(\w+)\.md(?:#([\w-]+))?", _link, text)


def _link(path: re.Match[str]) -> str:
    folder, name, anchor = path.groups()
    target = posixpath.relpath(path[0], "docs/reference")
    lines = (ROOT / folder / f"{name}.md").read_text(encoding="utf-8").splitlines()
    headings = (line.lstrip("# ") for line in lines if line.startswith("#"))
    title = next((one for one in headings if re.sub(r"[^\w\- ]", "", one.lower()).replace(" ", "-") == anchor), None)
    return f"see [{title or (folder if folder == 'maps' else name)}]({target})"


def _has_section(kind: types.Type) -> bool:
    """Whether a field holds tables that have a section of their own."""
    match kind:
        case types.StructType(cls=table):
            return table in SECTIONS.values()
        case types.UnionType(types=choices):
            return any(map(_has_section, choices))
        case types.VarTupleType(item_type=part) | types.DictType(value_type=part):
            return _has_section(part)
    return False


def _value(kind: types.Type, *, limits: bool = True) -> str:
    """Describe the values that a key takes, in the words of TOML."""
    match kind:
        case types.Metadata(type=inner):
            return _value(inner, limits=limits)
        case types.UnionType(types=choices):
            return " or ".join(_value(one, limits=limits) for one in choices if not isinstance(one, types.NoneType))
        case types.LiteralType(values=values):
            return ", ".join(f"`{json.dumps(value)}`" for value in values)
        case types.IntType() | types.FloatType():
            noun = "integer" if isinstance(kind, types.IntType) else "number"
            return noun + _range(kind) if limits else noun
        case types.TupleType(item_types=parts):
            return f"[{', '.join(_value(part, limits=False) for part in parts)}]"
        case types.CollectionType(item_type=part, max_length=most):
            return f"list of {f'up to {most:,} × ' if most else ''}{_value(part, limits=False)}"
    # Only radio.learned is a struct without a section. In a scenario, its value is the name of a file.
    words = {types.BoolType: "boolean", types.StrType: "string", types.DictType: "table", types.StructType: "string"}
    return words[type(kind)]


def _range(number: types.IntType | types.FloatType) -> str:
    bounds = {"≥": number.ge, ">": number.gt, "≤": number.le, "<": number.lt}
    given = [f"{sign} {bound:,}".removesuffix(".0") for sign, bound in bounds.items() if bound is not None]
    return f" ({', '.join(given)})" if given else ""


def _default(field: types.Field) -> str:
    if field.required:
        return "required"
    value: Any = field.default
    return "none" if value in (None, "", (), msgspec.NODEFAULT) else f"`{json.dumps(value)}`"


def main(arguments: list[str]) -> int:
    """Write the page to a file."""
    if len(arguments) != 1:
        print("usage: python -m launcher.describe.scenario_file.reference FILE", file=sys.stderr)
        return 2
    Path(arguments[0]).write_text(page(), encoding="utf-8")
    print(f"{arguments[0]}: the keys of {len(SECTIONS)} tables")
    return 0


if __name__ == "__main__":
    raise SystemExit(main(sys.argv[1:]))
