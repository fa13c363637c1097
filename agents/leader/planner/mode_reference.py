"""Writes the leader's steps and the modes into the manual: ``python -m agents.leader.planner.mode_reference PAGE``."""

from __future__ import annotations

import inspect
import sys
from pathlib import Path
from typing import Final

from agents.core.optional_planners import OPTIONAL_PLANNERS
from agents.leader.planner.team_planner import STEPS, Step

BEGIN: Final = "<!-- made from agents/leader/planner/team_planner.py and agents/policies/robot_modes.py -->\n"
END: Final = "<!-- end -->\n"


def write_steps() -> str:
    """A table in Markdown with the steps, in the order in which they run."""
    lines = ["| step | name | kind | what it does |", "|---|---|---|---|"]
    for number, step in enumerate(STEPS, 1):
        kind = "planner" if step.is_planner else "pass"
        summary = (inspect.getdoc(step.run) or "").partition("\n\n")[0].replace("\n", " ")
        lines.append(f"| {number} | {step.name} | {kind} | {summary} |")

    return "\n".join(lines) + "\n"


def write_modes() -> str:
    """A table in Markdown with the transitions of each step."""
    lines = ["| step | if | the robot is | `source` | `reason` | `without` |", "|---|---|---|---|---|---|"]
    for number, step in enumerate(STEPS, 1):
        for row in (one.row for one in step.transitions):
            reason = row.reason or "its place in the chain"
            cells = (str(number), row.condition, row.mode.value, f"`{row.source}`", reason, _name_switch(step))
            lines.append(f"| {' | '.join(cells)} |")

    return "\n".join(lines) + "\n"


def _name_switch(step: Step) -> str:
    return f'`"{step.name}"`' if step.name in OPTIONAL_PLANNERS else "always stays"


def with_modes(page: str) -> str:
    """The text of a page with the present tables between its two marks."""
    before, rest = page.split(BEGIN)
    return f"{before}{BEGIN}\n{write_steps()}\n{write_modes()}\n{END}{rest.split(END, 1)[1]}"


if __name__ == "__main__":
    file = Path(sys.argv[1])
    file.write_text(with_modes(file.read_text(encoding="utf-8")), encoding="utf-8")
