"""What ``sightline doctor`` finds: one line each, with what to do if something is wrong."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Finding:
    """One thing that has been looked at."""

    what: str
    """A word for it."""
    text: str
    remedy: str = ""
    """What to do; empty if nothing is wrong."""
    careful: bool = False
    """Whether it is to be known, though nothing is wrong."""

    @property
    def grade(self) -> str:
        """``good``, ``note`` or ``wrong``."""
        return "wrong" if self.remedy else "note" if self.careful else "good"
