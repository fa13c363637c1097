"""The peers of a team, and the one rule that says which of them are a majority."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass

from protocol.keys import is_name


class RosterFault(ValueError):
    """An invalid roster; the text is one sentence that says what to change."""


@dataclass(frozen=True, slots=True)
class Roster:
    """The peers of a team, as the scenario lists them: the same in every process, for the whole mission.

    A replacement takes over the name of the robot that it replaces, with a later incarnation (process number). So the
    number of votes never changes.

    Raises:
        RosterFault: a name is invalid or listed twice, or nobody has a vote.
    """

    voters: tuple[str, ...]
    """Base station and robots, in the order in which they are preferred as leaders: the base station first."""
    others: tuple[str, ...] = ()
    """Peers without a vote, such as the person."""
    breaks_ties: bool = False
    """Whether exactly half of the voters count as a majority, if the first voter is not among them. This is safe,
    because any two such halves have a voter in common. Each such half also has a voter in common with every true
    majority."""
    routers: tuple[str, ...] = ()
    """Peers that only pass messages on. Election and membership ignore them."""

    def __post_init__(self) -> None:
        for name, count in Counter((*self.names, *self.routers)).items():
            if not is_name(name):
                raise RosterFault(
                    f"the roster's '{name}' cannot be a peer's name: use a lower-case letter, then up to 31 lower-case "
                    "letters, digits and '_'"
                )
            if count > 1:
                raise RosterFault(f"the roster lists {name} {count} times: give each peer a name of its own")
        if not self.voters:
            raise RosterFault("the roster has no voter, so no leader can be elected: list the base station or a robot")

    @property
    def names(self) -> tuple[str, ...]:
        """All peers but the routers, voters first."""
        return self.voters + self.others

    @property
    def majority(self) -> int:
        """The number of votes that always elects a leader: more than half of all listed voters, present or not.

        If :attr:`breaks_ties` is set, one vote less may suffice. So use :meth:`is_majority` to judge given voters.
        """
        return len(self.voters) // 2 + 1

    def is_majority(self, voters: Collection[str]) -> bool:
        """Whether the given voters, each named once, can elect a leader."""
        return self.reached_by_majority(dict.fromkeys(voters, 0.0)) == 0.0

    def reached_by_majority(self, numbers: Mapping[str, float]) -> float:
        """The greatest value v such that the voters with a value of at least v form a majority.

        ``numbers`` maps voters to their values: times or sequence numbers. For three voters with 5, 7 and 9, the result
        is 7. The result is minus infinity if all voters in ``numbers`` together are no majority.
        """
        ignored = self._ignored
        counted = sorted((number for voter, number in numbers.items() if voter != ignored), reverse=True)
        needed = self.majority - (ignored is not None)
        return counted[needed - 1] if len(counted) >= needed else -math.inf

    def describe_votes_needed(self) -> str:
        """How many votes make a leader, such as ``2`` or ``3, or 2 without base``."""
        without = "" if self._ignored is None else f", or {self.majority - 1} without {self._ignored}"
        return f"{self.majority}{without}"

    def describe_majority(self) -> str:
        """One sentence on the size of the majority, and its consequence if the team splits into halves."""
        voters = len(self.voters)
        text = f"{self.majority} of {voters} voters are needed to elect a leader"
        if voters % 2:
            return f"{text}: the team tolerates the loss of any {voters - self.majority}"
        if self.breaks_ties:
            return f"{text}: if the team splits into two halves, the one without {self.voters[0]} continues"
        return (
            f"{text}: if the team splits into two halves of {voters // 2}, neither has a majority and all robots hold; "
            "with one robot more or fewer, one partition could continue"
        )

    @property
    def _ignored(self) -> str | None:
        """The voter whose vote is left out, so that an odd number of votes remains."""
        return self.voters[0] if self.breaks_ties and len(self.voters) % 2 == 0 else None
