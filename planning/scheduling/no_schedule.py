"""The error of planners that find no schedule."""

from __future__ import annotations

from planning.motion_plan import Schedule


class NoSchedule(ValueError):
    """The members cannot all reach the ends of their paths, or no schedule was found within bounded effort.

    Attributes:
        text: one sentence with members and places.
        between: names of two members that would have to lose their connection, or that are in each other's way; None if
            no two are to blame.
        best: the best attempt: a schedule that brings the members as far along their paths as the search got. It breaks
            no rule that the start positions do not break already.
        proven: whether the search was exhaustive, so that no schedule exists within its model (e.g. its grid). False if
            the search gave up.
    """

    def __init__(
        self, text: str, best: Schedule, between: tuple[str, str] | None = None, *, proven: bool = False
    ) -> None:
        super().__init__(text)
        self.text = text
        self.best = best
        self.between = between
        self.proven = proven
