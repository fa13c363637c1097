"""How many of the links that the team would plan were strong enough, in other people's survey of Wi-Fi in an office."""

from __future__ import annotations

from dataclasses import replace
from itertools import product
from pathlib import Path

import numpy as np
import shapely

from agents.belief.links import link_margins
from agents.belief.links.link_belief import LinkBelief
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.links.radio_links import NOTHING_DB, PLANNED, RadioLinks
from planning.radio.coverage import LIVE_SHARE, PLANNED_SHARE
from planning.radio.learning import Reading, learn
from planning.radio.path_loss import fading_margin_db
from planning.radio.radio_model import RadioModel
from tests.figures.table import MissingInput, Size, Table, percent
from tests.places import SHARED

OFFICE = SHARED / "data" / "wifi_office"

FLOORS = ("floor1", "floor2", "floor3")
BANDS_GHZ = (2.4, 5.2, 5.8)

MEASURED_M = 10.0
"""The team may learn from the links up to this length, and is judged on the longer ones."""

CRITERIA = ("model", "belief")

TITLES = (
    "band, GHz", "path-loss model", "criterion", "links accepted", "of these, strong, %", "of these, usable, %",
    "strong links refused, %",
)  # fmt: skip


def read_links(name: str, radio: RadioModel) -> tuple[Environment, np.ndarray, np.ndarray]:
    """A floor, the ends (n, 2, 2) of its links in the radio's band, and their margins (n,); -inf if never heard."""
    if not OFFICE.is_dir():
        raise MissingInput(f"there is no data/wifi_office in {SHARED}; set SIGHTLINE_DATA to the folder that has it")
    free = shapely.from_geojson((OFFICE / f"{name}.geojson").read_text())
    floor = Environment(free.exterior.coords[:-1], [hole.coords[:-1] for hole in free.interiors])
    rows = np.genfromtxt(OFFICE / f"{name}.csv", delimiter=",", names=True)
    rows = rows[rows["band_ghz"] == radio.frequency_ghz]
    ends = np.column_stack([rows[key] for key in ("sender_x_m", "sender_y_m", "x_m", "y_m")]).reshape(-1, 2, 2)
    return floor, ends, np.where(rows["samples"] > 0, rows["median_dbm"] - radio.sensitivity_dbm, -np.inf)


def learn_from(belief: LinkBelief, ends: np.ndarray, margins_db: np.ndarray) -> LinkBelief:
    """The belief of a team that has measured these links."""
    radio = belief.links.radio.radio
    losses = []
    readings = []
    for (p, q), margin_db in zip(ends.tolist(), margins_db.tolist(), strict=True):
        pair = (tuple(p), tuple(q))
        loss_db = radio.budget_db - margin_db
        losses.append(Reading(*pair, loss_db if np.isfinite(loss_db) else radio.budget_db - NOTHING_DB, loss_db))
        readings.append(link_margins.Reading(pair, pair, margin_db))
    learned = RadioLinks(radio, learn(radio, belief.floor, radio.known, losses), PLANNED)
    return LinkBelief(replace(belief.links, radio=learned), belief.floor, link_margins.Margins(readings=(*readings,)))


def judge(name: str, band_ghz: float, *, learns: bool) -> tuple[np.ndarray, np.ndarray]:
    """The measured margins (n,) of a floor's long links, and which of them each criterion accepts: (2, n)."""
    radio = RadioModel(model="path-loss", links="radio", frequency_ghz=band_ghz)
    floor, ends, margins_db = read_links(name, radio)
    is_long = np.linalg.norm(ends[:, 0] - ends[:, 1], axis=1) > MEASURED_M
    belief = LinkBelief(LinkModel(floor, radio=RadioLinks(radio, radio.known, PLANNED)), floor, link_margins.Margins())
    if learns:
        belief = learn_from(belief, ends[~is_long], margins_db[~is_long])
    p = ends[is_long, 0]
    q = ends[is_long, 1]
    by_belief = [belief.between(one[None], other[None]).holds.item() for one, other in zip(p, q, strict=True)]
    return margins_db[is_long], np.array([belief.links.direct(p, q), by_belief])


def measure(size: Size, folder: Path) -> Table:
    strong_db = fading_margin_db(PLANNED_SHARE)
    usable_db = fading_margin_db(LIVE_SHARE)
    rows = []
    counts = {}
    for band_ghz, learns in product(BANDS_GHZ, (False, True)):
        floors = [judge(name, band_ghz, learns=learns) for name in FLOORS]
        margins_db, accepted = map(np.hstack, zip(*floors, strict=True))
        is_strong = margins_db >= strong_db
        is_usable = margins_db >= usable_db
        counts[band_ghz] = len(margins_db)
        for criterion, accepts in zip(CRITERIA, accepted, strict=True):
            shares = (percent(one.mean()) for one in (is_strong[accepts], is_usable[accepts], ~accepts[is_strong]))
            rows.append((f"{band_ghz:g}", "learned" if learns else "default", criterion, str(accepts.sum()), *shares))
    notes = [
        f"A *strong* link has a median signal of {strong_db:.1f} dB or more above the sensitivity, at which the model "
        f"delivers {100 * PLANNED_SHARE:.0f} % of the packets.",
        f"A *usable* link has {usable_db:.1f} dB, for {100 * LIVE_SHARE:.0f} %.",
        f"Links tested: {', '.join(f'{count:,} at {band_ghz:g} GHz' for band_ghz, count in counts.items())}.",
    ]
    return Table(TITLES, rows, notes)
