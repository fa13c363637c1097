"""The states of a leader's negotiation of the tree, and the complete table of transitions between them.

:mod:`protocol.tree.negotiation` detects the occurrences, and changes its state only through :data:`TRANSITIONS`. If the
table does not list an occurrence for a state, that occurrence cannot happen in that state.
"""

from __future__ import annotations

from enum import Enum
from typing import Final


class Phase(Enum):
    """State of a negotiation. Logs and the diagram show the value."""

    IDLE = "idle"
    """This peer does not lead. It proposes nothing."""
    COLLECTING = "collecting"
    """This peer leads, and asks the other peers for the last tree in force."""
    KEEPING = "keeping"
    """Nothing is proposed. A tree is in force, unless the team has not agreed on any tree yet."""
    PROPOSING = "proposing"
    """A proposal is open. The previous tree stays in force."""


class NegotiationOccurrence(Enum):
    """An event in a negotiation. The value is its label in the diagram."""

    ELECTED = "elected leader"
    COLLECTED = "all reachable peers replied, or timeout"
    PROPOSED = "new tree planned"
    CONFIRMED = "all new links confirmed at both ends"
    REFUSED = "a peer refused a link"
    ROUNDS_ENDED = "confirmations timed out"
    WITHDRAWN = "member lost, or proposal withdrawn"
    LEASE_ENDED = "lease expired"


TRANSITIONS: Final[dict[Phase, dict[NegotiationOccurrence, Phase]]] = {
    Phase.IDLE: {
        NegotiationOccurrence.ELECTED: Phase.COLLECTING,
    },
    Phase.COLLECTING: {
        NegotiationOccurrence.COLLECTED: Phase.KEEPING,
        NegotiationOccurrence.ELECTED: Phase.COLLECTING,
        NegotiationOccurrence.LEASE_ENDED: Phase.IDLE,
    },
    Phase.KEEPING: {
        NegotiationOccurrence.PROPOSED: Phase.PROPOSING,
        NegotiationOccurrence.ELECTED: Phase.COLLECTING,
        NegotiationOccurrence.LEASE_ENDED: Phase.IDLE,
    },
    Phase.PROPOSING: {
        NegotiationOccurrence.CONFIRMED: Phase.KEEPING,
        NegotiationOccurrence.REFUSED: Phase.KEEPING,
        NegotiationOccurrence.ROUNDS_ENDED: Phase.KEEPING,
        NegotiationOccurrence.WITHDRAWN: Phase.KEEPING,
        NegotiationOccurrence.ELECTED: Phase.COLLECTING,
        NegotiationOccurrence.LEASE_ENDED: Phase.IDLE,
    },
}
"""Phase → occurrence → next phase. If a peer that already leads gets ``ELECTED``, it has moved on to a higher epoch."""
