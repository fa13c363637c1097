"""A finding of ``sightline doctor``: one line, with a remedy if something is wrong."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Finding:
    """The result of one check."""

    what: str
    """The subject of the check, in one word."""
    text: str
    remedy: str = ""
    """The action that the user should take; empty if nothing is wrong."""
    careful: bool = False
    """Whether the finding deserves attention, although nothing is wrong."""

    @property
    def grade(self) -> str:
        """The severity: ``good``, ``note`` or ``wrong``."""
        return "wrong" if self.remedy else "note" if self.careful else "good"
