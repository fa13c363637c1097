"""The durations and periods of the election, in seconds. Each is a multiple of the lease."""

from __future__ import annotations

from typing import Final

LEASE_S: Final = 1.0
"""Duration of a lease: the time for which a vote binds its voter."""

ROUND_S: Final = LEASE_S / 8
"""Period of the *rounds* of requests in which candidates ask for votes, and leaders renew their leases. It is short
enough that a few lost messages do not end a lease."""

CALM_ROUND_S: Final = LEASE_S / 4
"""Period of a leader's rounds while all of its voters answer. No messages are lost then, so fewer rounds suffice."""

CALM_AFTER_S: Final = LEASE_S / 2
"""Time for which a new leader keeps the shorter period :data:`ROUND_S`, so that the team learns of it quickly."""

URGENT_ROUND_S: Final = LEASE_S / 16
"""Period of a leader's rounds once half of its lease has passed without enough answers."""

CANDIDACY_S: Final = LEASE_S / 2
"""A candidate that has not won within this time releases the voters from their promises, so that others may try. A busy
candidate gets up to twice this time."""

LONGEST_CANDIDACY_S: Final = 2.0 * LEASE_S
"""Longest candidacy. Candidacies grow to this time when elections fail, because peers or disks may be slow."""

WAITING_S: Final = ((0.02 * LEASE_S, 0.04 * LEASE_S), (0.05 * LEASE_S, 0.25 * LEASE_S))
"""Least and greatest election timeout, as two pairs. The first pair is for the first voter on the roster, and the
second is for all other voters. The timeout is partly random, so that few voters become candidates at once."""

SMALL_TEAM: Final = 5
"""Greatest number of voters for which pre-votes are repeated without a back-off. In a larger team, the peers would
spend all their time on answers. So a larger team doubles the time between attempts after each failure. The doubling
ends when each voter gets no more requests than in a team of this size."""

REST_AFTER_FAILURE_S: Final = 5.0 * LEASE_S
"""Time for which a voter does not vote after it has failed to write a promise to disk."""
