"""The states of a peer in the election, and the complete table of transitions between them.

:mod:`protocol.election.election` derives *occurrences* from the time, the votes and the disk. It changes the state only
through :data:`TRANSITIONS`. In each state, only the listed occurrences can happen. The diagram in
``docs/design/election.md`` is made from this table.
"""

from __future__ import annotations

from enum import Enum
from typing import Final


class Standing(Enum):
    """State of a peer in the election. Logs and the diagram show the value."""

    OBSERVING = "observing"
    """The peer has no vote. This is the state of the simulated person."""
    RESTING = "resting"
    """The peer has just started, or could not write a vote to disk. It does not vote for a while."""
    WAITING = "waiting"
    """The peer is free to vote. If no candidate asks for its vote before the election timeout, it starts a pre-vote."""
    CANVASSING = "canvassing"
    """The peer holds a pre-vote, which binds no voter. A peer that is cut off with a minority stays in this state."""
    FOLLOWING = "following"
    """The peer has voted for another peer. That vote is on disk and has not expired."""
    CANDIDATE = "candidate"
    """The peer requests votes. It writes its own vote to disk last, when only this vote is missing for a majority."""
    LEADING = "leading"
    """The peer holds the lease."""


class ElectionOccurrence(Enum):
    """What happens to a peer in the election; the value is the label in the diagram."""

    RESTED = "one lease has passed"
    PROMISED = "voted for another peer"
    PROMISE_ENDED = "vote expired or void"
    PATIENCE_ENDED = "election timeout"
    ENCOURAGED = "pre-vote won"
    ELECTED = "elected by a majority"
    OUTRANKED = "heard a leader or a higher-ranked candidate"
    NOT_ELECTED = "no majority in time"
    LEASE_ENDED = "lease expired"
    WRITE_FAILED = "disk write failed"


TRANSITIONS: Final[dict[Standing, dict[ElectionOccurrence, Standing]]] = {
    Standing.OBSERVING: {},
    Standing.RESTING: {
        ElectionOccurrence.RESTED: Standing.WAITING,
    },
    Standing.WAITING: {
        ElectionOccurrence.PROMISED: Standing.FOLLOWING,
        ElectionOccurrence.PATIENCE_ENDED: Standing.CANVASSING,
        ElectionOccurrence.WRITE_FAILED: Standing.RESTING,
    },
    Standing.CANVASSING: {
        ElectionOccurrence.PROMISED: Standing.FOLLOWING,
        ElectionOccurrence.ENCOURAGED: Standing.CANDIDATE,
        ElectionOccurrence.OUTRANKED: Standing.WAITING,
        ElectionOccurrence.WRITE_FAILED: Standing.RESTING,
    },
    Standing.FOLLOWING: {
        ElectionOccurrence.PROMISED: Standing.FOLLOWING,
        ElectionOccurrence.PROMISE_ENDED: Standing.WAITING,
        ElectionOccurrence.WRITE_FAILED: Standing.RESTING,
    },
    Standing.CANDIDATE: {
        ElectionOccurrence.ELECTED: Standing.LEADING,
        ElectionOccurrence.OUTRANKED: Standing.WAITING,
        ElectionOccurrence.NOT_ELECTED: Standing.WAITING,
        ElectionOccurrence.WRITE_FAILED: Standing.RESTING,
    },
    Standing.LEADING: {
        ElectionOccurrence.ELECTED: Standing.LEADING,
        ElectionOccurrence.LEASE_ENDED: Standing.WAITING,
        ElectionOccurrence.WRITE_FAILED: Standing.RESTING,
    },
}
"""State → occurrence → state. ``ELECTED`` while leading: the leader has moved on to a higher epoch."""
