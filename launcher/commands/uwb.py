"""``uwb`` prints the ranges of a ranging kit, sets the kit up, and measures its offset."""

from __future__ import annotations

import contextlib
import json
import sys
from collections.abc import Iterable
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from agents.hardware.uwb.kits import KITS
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.terminal import LONGEST_S, check_option, complain, err, plainly, print_json, tell

if TYPE_CHECKING:
    from agents.hardware.uwb.kit import KitRange

OFFSET_MEASUREMENT_S = 10.0
"""Time for which an offset is measured, unless a duration is given."""


def uwb(
    kit: Annotated[str, typer.Argument(help=f"{', '.join([*KITS][:-1])} or {[*KITS][-1]}.")],
    port: Annotated[Path, typer.Argument(readable=False, help="Such as /dev/ttyACM0, or a file of the kit's bytes.")],
    as_json: Annotated[bool, typer.Option("--json", help="Print one JSON object for each range.")] = False,
    set_up: Annotated[
        str, typer.Option(metavar="PEER", help="First store this peer's role in the kit: agent, base, robot1 …")
    ] = "",
    scenario: Annotated[
        str, typer.Option(help="With --set-up: the team. If not given, a base station, three robots and a person.")
    ] = "",
    distance: Annotated[
        float | None, typer.Option(metavar="METRES", help="Measure the offset of two antennas that are this far apart.")
    ] = None,
    duration: Annotated[
        float | None, typer.Option(help="Seconds to listen. If not given, until Ctrl-C, or 10 with --distance.")
    ] = None,
    baud: Annotated[int | None, typer.Option(help="If not given, the kit's usual rate.")] = None,
) -> None:
    """Print the ranges of an ultra-wideband kit, set the kit up, or measure its offset."""
    with plainly():
        from launcher.run.uwb.listening import find_kit, ranges_of
        from launcher.run.uwb.roles import role_for

        kind = find_kit(kit)
        check_option("--distance", distance, 0.5, 100, "metres")
        check_option("--duration", duration, 1, LONGEST_S, "seconds")
        check_option("--baud", baud, 1200, 4_000_000)
        if scenario and not set_up:
            raise ScenarioFault("--scenario is given and --set-up is not; add --set-up with the peer of this kit")
        role = role_for(kind, set_up, scenario) if set_up else None
        if distance is not None and port.is_char_device():
            duration = duration or OFFSET_MEASUREMENT_S
            _guide(distance, duration)
        ranges = ranges_of(kind, port, role, baud, duration, lambda text: tell(text, err))
        if not (_print(ranges, as_json) if distance is None else _print_offsets(ranges, distance, as_json)):
            raise typer.Exit(1)


def _ends(to: str, by: str) -> str:
    return f"from {by} to {to}" if by else f"to {to}"


def _print(ranges: Iterable[KitRange], as_json: bool) -> bool:
    """Print each range at once, until Ctrl-C. Return whether there was any."""
    has_any = False
    with contextlib.suppress(KeyboardInterrupt):
        for to, range_m, by in ranges:
            has_any = True
            line = f"{range_m:7.3f} m  {_ends(to, by)}"
            typer.echo(json.dumps({"range_m": range_m, "to": to, "by": by or None}) if as_json else line)
    return has_any


def _guide(distance_m: float, duration_s: float) -> None:
    tell(f"1. Put the person's tag and one radio {distance_m:g} m apart, from antenna to antenna.", err)
    tell("2. Keep both upright and still, with nothing between them, and step aside.", err)
    if sys.stdin.isatty():
        tell(f"3. Press Enter. Measuring takes {duration_s:g} s.", err)
        sys.stdin.readline()


def _print_offsets(ranges: Iterable[KitRange], distance_m: float, as_json: bool) -> bool:
    """Print the offset of each pair of antennas. Return whether any offset can be used."""
    from agents.hardware.uwb.offset import offsets

    found = offsets(ranges, distance_m)
    usable = [one for one in found if not one.doubt]
    if as_json:
        print_json({"distance_m": distance_m, "offsets": found})
        return bool(usable)
    for one in found:
        figures = f"offset {one.offset_m:+.2f} m; nine in ten of {one.ranges} ranges lie within {one.scatter_m:.2f} m"
        tell(f"{_ends(one.to, one.by)}: {figures}{one.doubt and '; '}{one.doubt}")
    if len(found) == 1 and usable:
        tell(f"Add offset_m = {usable[0].offset_m:.2f} to the line of that radio in the scenario.")
    elif usable:
        tell(f"Take the pair that stood {distance_m:g} m apart, and add its offset as offset_m to that radio's line.")
    elif found:
        complain("no offset can be used")
    return bool(usable)
