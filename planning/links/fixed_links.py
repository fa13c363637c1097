"""Predicts the links of stationary radios before a mission. Positions are metres in the map frame."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

import numpy as np
from scipy.special import ndtr

from planning.arrays import Bools, Floats
from planning.links.link_model import LinkModel
from planning.links.radio_links import Caution
from planning.radio.coverage import LIVE_SHARE, PLANNED_SHARE

WORST_WALLS: Final = 3.0
"""Extra loss in walls and floors, in standard deviations, with which a link between routers must still work.

A robot moves when its link turns out weak, but a router cannot. With this reserve, walls that were never measured may
lose nearly twice as much as stated. That happens if an assumed office wall is really concrete.
"""

AT_WORST: Final = Caution(PLANNED_SHARE, 1.0)
"""The caution for links through walls with that extra loss. These links still need a reserve for shadowing, because the
team does not plan over a link that it finds weak."""

_HOPELESS_DB: Final = 30.0
"""A link that is this far short of its margin has no chance. The kernels give exact margins only above zero, so this
value is added to all margins before they run."""


def find_trunk_links(links: LinkModel, sites: Floats, shut_doors: int = 0) -> Bools:
    """Return which sites (s, 2) have a planned link that also holds through much worse walls: (s, s) bool.

    Each link must also work through ``shut_doors`` shut doors, besides the map's walls. A shut door counts as a wall.
    """
    if links.radio is None:
        return links.matrix(sites) & (shut_doors == 0)

    known = links.radio.known
    wall_db = known.wall_db + WORST_WALLS * known.wall_doubt_db
    worse = replace(
        known,
        offset_db=known.offset_db + shut_doors * wall_db,
        wall_db=wall_db,
        floor_db=known.floor_db + WORST_WALLS * known.floor_doubt_db,
        wall_doubt_db=0.0,
        floor_doubt_db=0.0,
    )
    at_worst = replace(links, radio=replace(links.radio, known=worse, caution=AT_WORST))
    return links.matrix(sites) & at_worst.matrix(sites)


def find_link_chances(links: LinkModel, sites: Floats, spots: Floats) -> Floats:
    """Return the probability (s, n) that each link from a site (s, 2) to a spot (n, 2) delivers half of its packets.

    The error of the path loss is taken to be normal (:mod:`planning.radio.radio_map`). By sight, a chance is 0 or 1.
    """
    if links.radio is None:
        return links.between(sites, spots).astype(np.float64)

    known = replace(links.radio.known, offset_db=links.radio.known.offset_db - _HOPELESS_DB)
    median, optimistic = (
        replace(links, radio=replace(links.radio, known=known, caution=Caution(LIVE_SHARE, deviations)))
        for deviations in (0.0, -1.0)
    )

    spare_db = median.spare_db(sites[:, None], spots)
    rows, columns = np.nonzero((spare_db >= 0.0) & links.carries(sites[:, None], spots))
    doubts_db = optimistic.spare_db(sites[rows], spots[columns]) - spare_db[rows, columns]
    chances = np.zeros_like(spare_db)
    chances[rows, columns] = ndtr((spare_db[rows, columns] - _HOPELESS_DB) / np.maximum(doubts_db, 1e-9))
    return chances
