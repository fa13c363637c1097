"""What one voter may promise: the rules that keep two leaders from holding a lease at once.

A *promise* names a term: an epoch (the number of a candidacy), a leader, and the leader's incarnation (the number of
its process). Each vote for that term makes the promise *run* for one lease, by the voter's own clock. While the promise
runs, the voter promises nothing to any other process.

The voter follows three rules:

* It may *renew* its last promise at any time. The promise then runs anew, and nothing is written to disk.
* It may *promise* a higher epoch if its last promise has run out, or was made to the same process.
* It *rests* for one lease after a restart, and gives no vote, because a promise of its last process may still run.

A voter sends a promise only once it is on disk. The promise binds the voter already while it is being written.
"""

from __future__ import annotations

import math

from protocol.messages import Term


class Voter:
    """The promises of one peer. Times are seconds on that peer's clock.

    Args:
        promise: the last promise on disk; None if there is no file.
        lease_s: the time for which a promise runs.
        now_s: when the process began.
        first: whether this is the first process of that name, so that no promise can exist.
    """

    def __init__(self, promise: Term | None, lease_s: float, now_s: float, *, first: bool = False) -> None:
        self.promise = promise
        """The last promise; it is on disk."""
        self.runs_until_s = -math.inf
        """Until when the last promise binds the voter. A restart loses this time, so the voter then waits until
        :attr:`rests_until_s`."""
        self.rests_until_s = now_s if first else now_s + lease_s
        """The voter neither makes nor renews promises before this time."""
        self.writing: Term | None = None
        """The promise that is being written."""
        self._lease_s = lease_s

    def is_free(self, now_s: float) -> bool:
        """Whether the voter may promise its vote for a higher epoch to any peer."""
        return self.writing is None and now_s >= self.rests_until_s and now_s >= self.runs_until_s

    def has_promised(self, term: Term) -> bool:
        """Whether the voter's last promise is to the leader of this term, for this epoch or a later one."""
        last = self.promise
        return last is not None and _is_same_process(last, term) and term.epoch <= last.epoch

    def renew(self, term: Term, now_s: float) -> bool:
        """Let the last promise run anew if it names this term. Returns whether the promise was renewed."""
        if self.writing is not None or term != self.promise or now_s < self.rests_until_s:
            return False
        self.runs_until_s = now_s + self._lease_s
        return True

    def may_promise(self, term: Term, now_s: float) -> bool:
        """Whether the rules allow a new promise."""
        if self.writing is not None or now_s < self.rests_until_s:
            return False
        last = self.promise
        if last is None:
            return True
        return term.epoch > last.epoch and (_is_same_process(last, term) or now_s >= self.runs_until_s)

    def begin(self, term: Term, now_s: float) -> None:
        """Make a promise that :meth:`may_promise` allows; the caller writes it now."""
        self.writing = term
        self.runs_until_s = now_s + self._lease_s

    def finish(self, now_s: float) -> None:
        """Note that the promise is on disk, so that it may be sent now."""
        self.promise = self.writing
        self.writing = None
        self.runs_until_s = now_s + self._lease_s

    def fail(self, rests_until_s: float) -> None:
        """Note that the write has failed. The promise may be on disk, but it is never sent, and the voter rests."""
        self.writing = None
        self.rests_until_s = rests_until_s

    def release(self, term: Term, now_s: float) -> None:
        """End the promise to a candidate that has withdrawn, unless that promise is for a later epoch than ``term``."""
        last = self.writing or self.promise
        if last is not None and _is_same_process(last, term) and last.epoch <= term.epoch:
            self.runs_until_s = min(self.runs_until_s, now_s)


def _is_same_process(one: Term, other: Term) -> bool:
    return (one.leader, one.incarnation) == (other.leader, other.incarnation)
