"""How long everything in an election lasts, as a share of the lease."""

from __future__ import annotations

from typing import Final

LEASE_S: Final = 1.0
"""How long a promise runs."""

ROUND_S: Final = LEASE_S / 8
"""Period at which candidates ask for votes and leaders renew leases; short enough that some loss costs no lease."""

CALM_ROUND_S: Final = LEASE_S / 4
"""Period of a leader's rounds while all of its voters answer: it then loses no messages and can ask less often."""

CALM_AFTER_S: Final = LEASE_S / 2
"""A new leader asks at the faster rate for this long, so that the team learns of it quickly."""

URGENT_ROUND_S: Final = LEASE_S / 16
"""Period of a leader's rounds once half of its lease has passed without enough answers."""

CANDIDACY_S: Final = LEASE_S / 2
"""A candidate that has not won within this time releases the promises that it has, so that others may try. A busy
one has up to twice as long."""

LONGEST_CANDIDACY_S: Final = 2.0 * LEASE_S
"""The same in a team that has tried in vain: its peers or disks may be too slow for less."""

WAITING_S: Final = ((0.02 * LEASE_S, 0.04 * LEASE_S), (0.05 * LEASE_S, 0.25 * LEASE_S))
"""Least and greatest waiting time before a candidacy: of the voter listed first, and of the others. The time is drawn
at random, so that few stand at once."""

SMALL_TEAM: Final = 5
"""So many voters may ask for votes as often as they like. In a larger team nobody would have time for anything but
answers: there the times between attempts double with each in vain, until nobody asks all others more often than here.
"""

REST_AFTER_FAILURE_S: Final = 5.0 * LEASE_S
"""A voter whose disk refuses a promise does not try again before this."""
