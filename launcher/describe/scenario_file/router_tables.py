"""The tables ``[routers.NAME]``: the routers that run Sightline."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

import msgspec

from launcher.describe.scenario_file.person_tables import RESERVED_NAMES
from launcher.describe.scenario_file.radio_table import MOST_ROUTERS
from protocol.keys import AGENT, is_name
from protocol.messages import Point


class RouterTable(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Each router that runs Sightline has a table, such as ``[routers.hall]`` (docs/reference/routers.md).

    The table has either ``position`` or ``carried_by``.
    """

    position: Point | None = None
    """Where the router is placed before the mission."""
    carried_by: str | None = None
    """The name of the person or robot that carries the router at the start, such as ``"agent"`` or ``"robot1"``."""
    sensors: dict[str, Any] = {}
    """The sensors that measure the router's links, each as ``sensors.NAME = { ... }`` (docs/reference/sensors.md)."""


def find_form_fault(routers: object) -> str:
    """Say what is wrong with the form of ``routers`` in a parsed file, and what to do; empty if nothing is."""
    if not isinstance(routers, dict) or not all(isinstance(table, dict) for table in routers.values()):
        return (
            "routers must hold one table for each router, such as [routers.hall] with position = [8.0, 6.5]; a list "
            "of positions belongs in [radio]"
        )
    for name in routers:
        if not is_name(name):
            return (
                f"{name[:40]!r} in [routers] cannot name a router; use at most 32 of a-z, 0-9 and _, a letter first, "
                "and not 'operator'"
            )
        if name == AGENT or (RESERVED_NAMES.match(name) and not re.fullmatch(r"router[0-9]+", name)):
            return f"[routers.{name}] has a name that Sightline gives to others; choose another name"
    return ""


def find_router_fault(routers: Mapping[str, RouterTable], carriers: Sequence[str], listed: int) -> str:
    """Say what contradicts itself in the routers' tables, and what to do; empty if nothing does.

    Args:
        routers: the tables by name.
        carriers: the names of the persons and robots.
        listed: the number of positions in ``radio.routers``.
    """
    if (count := len(routers) + listed) > MOST_ROUTERS:
        return f"the scenario has {count} routers; a team can use at most {MOST_ROUTERS}, remove some"
    for name, table in routers.items():
        if name in carriers:
            return f"[routers.{name}] has the name of a person; choose another name"
        if name in (f"router{number}" for number in range(1, listed + 1)):
            return f"[routers.{name}] has the name of a router in radio.routers; choose another name"
        if table.position is None and table.carried_by is None:
            return f'[routers.{name}] has no position; add position = [8.0, 6.5], or carried_by = "{carriers[0]}"'
        if table.position is not None and table.carried_by is not None:
            return f"[routers.{name}] has both position and carried_by; remove one of the two"
        if table.carried_by is not None and table.carried_by not in carriers:
            return (
                f"routers.{name}.carried_by is {table.carried_by[:40]!r}, which is no person or robot of the team; "
                f"choose one of {', '.join(carriers)}"
            )
    return ""
