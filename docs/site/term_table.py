"""Writes the table of the default policy's cost terms into docs/reference/policies.md."""

from __future__ import annotations

from pathlib import Path

from agents.leader.covering.costs import POST_TERMS
from agents.leader.foresight.options import MOVE_TERMS

PAGE = Path(__file__).resolve().parent.parent / "reference" / "policies.md"

BEGIN = "<!-- `make docs` writes this table from the code -->\n"
END = "\n<!-- end of the table -->"


def write_table() -> str:
    """The table as Markdown. The terms of both planners come first, then those of short moves, then those of posts."""
    planners = {
        "both": MOVE_TERMS.keys() & POST_TERMS.keys(),
        "moves": MOVE_TERMS.keys() - POST_TERMS.keys(),
        "posts": POST_TERMS.keys() - MOVE_TERMS.keys(),
    }
    rows = ["", "| term | acts on | what it counts |", "|---|---|---|"]
    for planner, names in planners.items():
        rows += [
            f"| `{name}` | {planner} | {text} |" for name, text in (MOVE_TERMS | POST_TERMS).items() if name in names
        ]
    return "\n".join(rows).replace("``", "`") + "\n"


def update(page: str) -> str:
    """The text of the page, with a fresh table between its marks."""
    return page[: page.index(BEGIN)] + BEGIN + write_table() + page[page.index(END) :]


if __name__ == "__main__":
    PAGE.write_text(update(PAGE.read_text(encoding="utf-8")), encoding="utf-8")
