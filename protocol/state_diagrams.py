"""Makes the manual's state diagrams from the tables of transitions: ``python -m protocol.state_diagrams``."""

from __future__ import annotations

import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import Enum
from pathlib import Path
from typing import Any, Final

from protocol.election import election_states

_DOCS: Final = Path(__file__).resolve().parent.parent / "docs" / "design"

END: Final = "<!-- end -->\n"


@dataclass(frozen=True)
class Page:
    """A page that shows a table of transitions."""

    name: str
    """The name of the page's file in ``docs/design/``."""
    source: str
    """The file that defines the table."""
    transitions: Mapping[Any, Mapping[Any, Any]]
    """State → occurrence → state."""
    initial: Sequence[Enum]

    @property
    def file(self) -> Path:
        """The path of the page."""
        return _DOCS / self.name

    @property
    def begin(self) -> str:
        """The marker line before the diagram. The diagram ends at :data:`END`."""
        return f"<!-- made from {self.source}: change it there -->\n"


PAGES: Final = (
    Page(
        "election.md",
        "protocol/election/election_states.py",
        election_states.TRANSITIONS,
        (election_states.Standing.RESTING, election_states.Standing.OBSERVING),
    ),
)


def diagram(page: Page) -> str:
    """Return a page's table of transitions as a state diagram in Mermaid's language."""
    lines = ["stateDiagram-v2"]
    lines += [f"    [*] --> {state.value}" for state in page.initial]
    for before, row in page.transitions.items():
        lines += [f"    {before.value} --> {after.value}: {occurrence.value}" for occurrence, after in row.items()]
    return "```mermaid\n" + "\n".join(lines) + "\n```\n"


def with_diagram(page: Page, text: str) -> str:
    """The text of a page with the present diagram between its two marks.

    Raises:
        ValueError: a mark is missing.
    """
    before, begin, rest = text.partition(page.begin)
    _, end, after = rest.partition(END)
    if not begin or not end:
        raise ValueError(
            f"{page.file} lacks the lines between which the diagram goes: {page.begin.strip()} and {END.strip()}"
        )
    return f"{before}{page.begin}\n{diagram(page)}\n{END}{after}"


def main() -> int:
    """Bring the pages up to date."""
    for page in PAGES:
        page.file.write_text(with_diagram(page, page.file.read_text(encoding="utf-8")), encoding="utf-8")
        print(f"{page.file}: diagram of {len(page.transitions)} states")
    return 0


if __name__ == "__main__":
    sys.exit(main())
