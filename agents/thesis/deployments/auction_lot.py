"""The auction lot and its message. The lot holds all that a bidder needs to search as the leader would."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

import numpy as np

from agents.policies.whereabouts import Aim
from protocol import messages
from protocol.messages import Auction, Authority, ChainReason, Placement, Point, Warrant

ROUNDING: Final = 1e-6
"""Tolerance by which the sum of an aim's shares may differ from 1."""


@dataclass(frozen=True, eq=False)
class AuctionLot:
    """A team, its chain, and the aims: the sets of the person's positions that another chain could reach."""

    center: Point
    """The centre of the positions where the person may be."""
    aims: tuple[Aim, ...]
    robots: Mapping[str, Point]
    """Positions of the robots, in free space."""
    standing: tuple[str, ...]
    """Relays of the present chain, from the base station outward."""
    obstacles: tuple[Point, ...] = ()
    """Positions of lost robots, where no other robot can stand."""


def to_auction(auction_lot: AuctionLot, number: int, authority: Authority, warrant: Warrant) -> Auction:
    """The message that opens an auction, or repeats it."""
    return Auction(
        authority=authority,
        warrant=warrant,
        auction=number,
        center=auction_lot.center,
        aims=tuple(
            messages.AuctionAim(
                places=tuple((float(x), float(y)) for x, y in aim.places),
                shares=tuple(min(1.0, float(share)) for share in aim.shares),
                ahead_m=aim.ahead_m,
            )
            for aim in auction_lot.aims
        ),
        robots=tuple(Placement(robot=name, position=place) for name, place in auction_lot.robots.items()),
        standing=auction_lot.standing,
        obstacles=auction_lot.obstacles,
    )


def from_auction(auction: Auction) -> AuctionLot:
    """The auction lot of a message.

    Raises:
        ValueError: an aim does not have one share for each position, or its shares do not add up to 1; or a relay of
            the chain appears twice, or has no position.
    """
    robots = {placement.robot: placement.position for placement in auction.robots}
    if unknown := [name for name in auction.standing if name not in robots]:
        raise ValueError(f"{unknown[0]} is a relay of the chain, but its position is missing")
    if len(set(auction.standing)) < len(auction.standing):
        raise ValueError("a robot appears twice among the relays of the chain")

    aims = []
    for aim in auction.aims:
        if len(aim.places) != len(aim.shares):
            raise ValueError(
                f"an aim has {len(aim.places)} positions and {len(aim.shares)} shares: give one share each"
            )
        if abs(sum(aim.shares) - 1.0) > ROUNDING:
            raise ValueError(f"the shares of an aim add up to {sum(aim.shares):g} and not to 1")
        aims.append(Aim(np.array(aim.places), np.array(aim.shares), aim.ahead_m, ChainReason()))
    return AuctionLot(auction.center, tuple(aims), robots, auction.standing, auction.obstacles)
