"""Tells a peer what its programs subscribe to, so that it fetches, signs and publishes nothing in vain."""

from __future__ import annotations

from contextlib import suppress
from functools import partial
from typing import Any, Final

import zenoh

from protocol.messages import BODIES, OPERATORS_KINDS, PERIODIC_KINDS

FREQUENT_KINDS: Final = PERIODIC_KINDS | {"vote", "ranges", "range_reply"}
"""Kinds that are published only after :meth:`Demand.look` has found a subscriber. All other kinds, such as replies, are
always published, because a new subscriber must not miss any such message."""


class Demand:
    """The subscriptions of other sessions under ``<team>/<space>``, such as ``office/v1``.

    Any thread may call it. A closed session has no subscribers.
    """

    def __init__(self, session: Any, team: str, space: str) -> None:
        self.unwanted = frozenset[str]()
        """The frequent kinds to which nobody subscribed at the last :meth:`look`."""
        # These publishers never publish. zenoh only tells each of them whether a subscriber matches it.
        offer = partial(session.declare_publisher, allowed_destination=zenoh.Locality.REMOTE)
        self._anything = offer(f"{team}/{space}/**")
        self._offers = {kind: offer(f"{team}/{space}/*/{kind}/**") for kind in sorted(BODIES.keys() - OPERATORS_KINDS)}

    def exists(self) -> bool:
        """Whether anybody subscribes to anything now."""
        return _matches(self._anything)

    def look(self) -> frozenset[str]:
        """The kinds to which somebody subscribes now."""
        offers = self._offers.items() if self.exists() else ()
        wanted = frozenset(kind for kind, offer in offers if _matches(offer))
        self.unwanted = FREQUENT_KINDS - wanted
        return wanted


def _matches(offer: Any) -> bool:
    with suppress(zenoh.ZError):  # the session is closed
        return bool(offer.matching_status.matching)
    return False
