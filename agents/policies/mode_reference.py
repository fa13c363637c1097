"""Writes the modes' table and diagram into the manual: ``python -m agents.policies.mode_reference PAGE``."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Final

from agents.policies.robot_modes import Mode, Transition

BEGIN: Final = "<!-- made from agents/policies/robot_modes.py: change it there -->\n"
END: Final = "<!-- end -->\n"


def write_table() -> str:
    """The transitions in Markdown, in the order in which they count."""
    lines = ["| no. | if | the robot is | `source` | `reason` |", "|---|---|---|---|---|"]
    for one in Transition:
        row, reason = one.row, one.row.reason or "its place in the chain"
        lines.append(f"| {one.value} | {row.condition} | {row.mode.value} | `{row.source}` | {reason} |")
    return "\n".join(lines) + "\n"


def draw_diagram() -> str:
    """The transitions as a state diagram in Mermaid's language. Each arrow has the number of its row."""
    lines = ["stateDiagram-v2", "    direction LR", "    ANY: any mode"]
    lines += [f"    {mode.name}: {mode.value}" for mode in Mode]
    for one in Transition:
        before = "ANY" if one.row.before is None else one.row.before.name
        lines.append(f"    {before} --> {one.row.mode.name}: {one.value}. {one.name.lower().replace('_', ' ')}")
    return "```mermaid\n" + "\n".join(lines) + "\n```\n"


def with_modes(page: str) -> str:
    """The text of a page with the present table and diagram between its two marks."""
    before, rest = page.split(BEGIN)
    return f"{before}{BEGIN}\n{write_table()}\n{draw_diagram()}\n{END}{rest.split(END, 1)[1]}"


if __name__ == "__main__":
    file = Path(sys.argv[1])
    file.write_text(with_modes(file.read_text(encoding="utf-8")), encoding="utf-8")
