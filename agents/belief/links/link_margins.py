"""The margin of each measured link, and the position at which each robot last had a good route to the base station.

A margin comes from the signal strength if the radios report a strength, and otherwise from the delivery rate. No model
of the building is used.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Final, Literal, NamedTuple

from planning.radio.path_loss import fading_margin_db
from protocol.messages import MeasuredLink, Point

FAILING_DB: Final = 3.5
"""With less margin, a link is about to fail: without retries, it loses more than a third of its packets."""

GOOD_DB: Final = 8.0
"""With this margin, a link delivers 85 % of its packets."""

AMPLE_DB: Final = 12.0
"""With this margin, a link stays good when one of its ends moves by a step or two."""

WHOLE_SHARE: Final = 0.85
"""Above this delivery rate, a few packets are not enough to tell a link from a perfect link."""

MOVED_M: Final = 0.2
"""A robot that has moved less than this since a link was good has not caused the link's failure."""


class Reading(NamedTuple):
    """The measured margin of a link between two members whose positions are known; metres, map frame."""

    ends: tuple[Point, Point]
    before: tuple[Point, Point]
    """The positions of the two members a second earlier."""
    margin_db: float


class GoodRoute(NamedTuple):
    """A member's route from the base station, as it was when it was last good."""

    robots: Mapping[str, Point]
    """The positions of the robots on the route, from the base station outward; metres, map frame."""
    stops: Mapping[str, Point]
    """The positions of the base station, the robots and the routers on the route."""
    margins_db: tuple[float, ...]
    """The margin of each link of the route."""
    failed_s: float = math.inf
    """The mission time at which the route has failed; infinite if it has not."""


class LinkFailure(NamedTuple):
    """Where a person's link has become weak or has broken (:mod:`agents.belief.links.link_failure`).

    Positions are metres, and times are mission time.
    """

    place: Point | None
    """The person's position at the failure; None while it is unknown."""
    radios: tuple[Point, ...]
    """The positions of the base station and the robots at the failure."""
    began_s: float
    """The time at which the record began."""
    weak_s: float
    """The last time at which the margin was below ample."""
    failed_s: float = -math.inf
    """The last time at which the link was failing."""
    state: Literal["weak", "failing", "holds"] = "weak"
    rested_db: float = -math.inf
    """The best margin at the position where the person has stopped."""
    breaks_s: tuple[float, ...] = ()
    """The times at which the last two long breaks at this place began."""
    lost_at: Point | None = None
    """The person's probable position during the last long break, if no member ranged them."""
    error_m: float = 0.0
    """The error of ``place``."""
    had_broken: bool = False
    """Whether the link had broken at this place before the record began."""

    @property
    def has_broken(self) -> bool:
        """Whether the link has broken, and not only become weak."""
        return self.failed_s > -math.inf

    @property
    def stopped_s(self) -> float:
        """The time since which the person has had reason to stand."""
        return max(self.began_s, self.failed_s)


@dataclass(frozen=True)
class Margins:
    """One voter's knowledge of the links at one moment."""

    base: str = ""
    links_db: Mapping[frozenset[str], float] = field(default_factory=dict)
    """Ends of a measured link → its margin. The margin is -inf if no packet arrives, and inf if too few packets are
    lost for an estimate."""
    good_places: Mapping[str, Point] = field(default_factory=dict)
    """Robot → where it last had a good route to the base station; metres, map frame."""
    steady: frozenset[str] = frozenset()
    """The members whose routes have been good for some seconds."""
    good_routes: Mapping[str, GoodRoute] = field(default_factory=dict)
    """The last good route of each robot and person that has ever had a good route by radio."""
    readings: tuple[Reading, ...] = ()
    """The readings of the present links, of links that were lately weak or broken, and of silent members' last good
    links."""
    places: Mapping[str, Point] = field(default_factory=dict)
    """The position of each robot that reports its position. A robot that takes no part in plans still relays."""
    persons: frozenset[str] = frozenset()
    """The persons' peers, which do not relay."""
    failures: Mapping[str, LinkFailure] = field(default_factory=dict)
    """The failure record of each person whose own link has lately failed."""

    def joining_db(self, person: str) -> float | None:
        """The margin of a person's best link to a member that has a route; None if none of their links is measured."""
        links_db = self.of(person)
        routed = {*(self.routes_db if self.of(self.base) else links_db)} - self.persons
        return max((db if other in routed else -math.inf for other, db in links_db.items()), default=None)

    def of(self, peer: str) -> dict[str, float]:
        """The other end of each measured link of a peer → its margin, dB."""
        return {other: db for ends, db in self.links_db.items() if peer in ends for other in ends - {peer}}

    @cached_property
    def routes_db(self) -> dict[str, float]:
        """Peer that has a route to the base station → the least margin on its best route, dB. O(n²)."""
        found = {}
        frontier = {self.base: math.inf}
        peers = sorted({end for ends in self.links_db for end in ends})
        while frontier:
            peer = max(frontier, key=frontier.__getitem__)
            found[peer] = frontier.pop(peer)
            for other in (one for one in peers if one not in found and peer not in self.persons):
                over_db = min(found[peer], self.links_db.get(frozenset((peer, other)), -math.inf))
                if over_db > frontier.get(other, -math.inf):
                    frontier[other] = over_db
        return found

    @cached_property
    def fewest_hops(self) -> dict[str, tuple[str, ...]]:
        """Peer → its shortest route over good links, from the base station on."""
        return self.find_routes(GOOD_DB)

    def find_routes(self, least_db: float, without: str = "") -> dict[str, tuple[str, ...]]:
        """Peer → its shortest route over links of at least ``least_db``, on which the peer ``without`` is no relay."""
        routes: dict[str, tuple[str, ...]] = {self.base: (self.base,)}
        relays = [self.base]
        for relay in relays:
            for other, link_db in self.of(relay).items():
                if link_db >= least_db and other not in routes:
                    routes[other] = (*routes[relay], other)
                    if other not in self.persons and other != without:
                        relays.append(other)
        return routes


def margin_db(link: MeasuredLink, sensitivity_dbm: float, *, has_routers: bool = False) -> float:
    """The margin of a link by the report of one end, as in :attr:`Margins.links_db`.

    Retries keep a link's delivery rate high until the link breaks. So a weak signal means a failing link, whatever the
    delivery rate. This rule does not apply if the messages may have come over a router, because the signal strength
    describes only the direct path.
    """
    if not link.delivery:
        return -math.inf
    by_delivery_db = math.inf if link.delivery > WHOLE_SHARE else fading_margin_db(link.delivery)
    if not link.signal_dbm:
        return by_delivery_db

    by_signal_db = link.signal_dbm - sensitivity_dbm
    mean_db = 0.5 * (by_signal_db + by_delivery_db)
    is_direct = link.by == "driver" or not has_routers
    if is_direct and by_signal_db < FAILING_DB:
        # Many radios hear better than their stated sensitivity, so only lost packets make a margin negative.
        return min(mean_db, max(by_signal_db, 0.0))
    return max(by_signal_db, FAILING_DB) if by_delivery_db == math.inf else mean_db
