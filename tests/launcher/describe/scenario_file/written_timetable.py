"""Timetables of faults as the text of a file."""

from __future__ import annotations

from typing import Any

import msgspec

from launcher.describe.scenario_file.fault_timetable import Fault, Timetable


def write_timetable(timetable: Timetable) -> str:
    """TOML text of a timetable, which reads back as the same one; faults in order of time, defaults left out."""
    blocks = []
    for fault in sorted(timetable.faults, key=lambda fault: fault.at_s):
        lines = ["[[faults]]", f'kind = "{fault.kind}"']
        for key, default in zip(fault.__struct_fields__, _defaults(fault), strict=True):
            value = getattr(fault, key)
            if value != default:
                lines.append(f"{key} = {_toml(value)}")
        blocks.append("\n".join(lines) + "\n")
    return "\n".join(blocks)


def _defaults(fault: Fault) -> tuple[Any, ...]:
    """A default for each field, NODEFAULT where there is none; kw_only structs count theirs from the end."""
    fields = fault.__struct_fields__
    defaults = fault.__struct_defaults__
    return (msgspec.NODEFAULT,) * (len(fields) - len(defaults)) + defaults


def _toml(value: Any) -> str:
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, str):
        return f'"{value}"'
    if isinstance(value, tuple):
        return f"[{', '.join(map(_toml, value))}]"
    return repr(value)
