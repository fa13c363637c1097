"""The belief about links follows the measurements, and beats the model on a radio that it does not know."""

from dataclasses import replace

import numpy as np
import pytest
from scipy.spatial.distance import cdist

from agents.belief.links.link_belief import LinkBelief
from agents.belief.links.link_margins import Margins, Reading
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.links.nearest_links import find_nearest_links
from planning.links.radio_links import PLANNED, RadioLinks
from planning.radio.coverage import Coverage
from planning.radio.radio_model import RadioModel

CORNER = Environment([(0, 0), (40, 0), (40, 25), (37, 25), (37, 3), (0, 3)])
RADIO = RadioModel(model="path-loss", links="radio", wall_db=18.0)
BASE = (1.0, 1.5)
LINKS = LinkModel(CORNER, radio=RadioLinks(RADIO, RADIO.known, PLANNED))


def believe(position, margin_db, *asked, before=None):
    reading = Reading((BASE, position), (BASE, before or position), margin_db)
    return LinkBelief(LINKS, CORNER, Margins(readings=(reading,))).between(np.array(asked), np.array([BASE]))


@pytest.mark.parametrize("margin_db", [4.0, 45.0])
def test_a_reading_is_believed_where_it_was_taken_and_the_model_far_from_it(margin_db):
    margins_db, doubts_db = believe((15.0, 1.5), margin_db, (15.0, 1.5), (17.0, 1.5), (35.0, 1.5))
    assert margins_db[[0, 2], 0] == pytest.approx([margin_db, LINKS.expected_margins_db(BASE, (35.0, 1.5)).item()])
    assert doubts_db[0] == 0.0 < doubts_db[1] < doubts_db[2]


def test_a_report_from_before_a_corner_does_not_hide_the_wall():
    in_sight_db = float(LINKS.expected_margins_db(BASE, before := (38.0, 2.5)))
    assert believe(before, in_sight_db, before).holds
    assert not believe((38.0, 4.0), in_sight_db, (38.0, 4.0), before=before).holds


def test_the_next_metres_are_predicted_better_than_by_the_model():
    here = (15.0, 1.5)
    ahead = (16.5, 1.5)
    errors_db = []
    for seed in range(40):
        truth = Coverage(replace(RADIO, shadowing_db=7.0), CORNER, seed)
        here_db, ahead_db = RADIO.budget_db - truth.losses_db(np.array([BASE, BASE]), np.array([here, ahead]))
        guesses_db = believe(here, here_db, ahead).margins_db.item(), LINKS.expected_margins_db(BASE, ahead)
        errors_db.append(np.subtract(guesses_db, ahead_db))
    believed_db, model_db = np.sqrt(np.square(errors_db).mean(axis=0))
    assert believed_db < 0.8 * model_db


def test_the_nearest_links_are_those_of_brute_force():
    starts, ends, points, others = (np.random.default_rng(n).uniform(0, 30, (n, 2)) for n in (9, 10, 20, 30))
    all_m = np.hypot(cdist(starts, points)[:, :, None], cdist(ends[:9], others)[:, None])
    rows = find_nearest_links(np.stack([starts, ends[:9]], axis=1), points, others, 12.0)
    assert (rows == np.where(all_m.min(axis=0) < 12.0, all_m.argmin(axis=0), -1)).all()


def test_the_model_doubts_a_link_by_the_number_of_its_walls():
    doubts_db = LinkBelief(LINKS, CORNER, Margins()).between(np.array([(35.0, 1.5)]), np.array([BASE, (38.0, 5.0)]))[1]
    assert doubts_db[0] == pytest.approx([RADIO.known.doubt_db(0), RADIO.known.doubt_db(1)])


def test_no_route_leads_over_a_person():
    links_db = {frozenset((one, "agent")): 30.0 for one in ("base", "robot1")}
    margins = Margins("base", links_db, persons=frozenset({"agent"}))
    assert margins.routes_db.keys() == margins.fewest_hops.keys() == {"base", "agent"}


@pytest.mark.parametrize(("margin_db", "is_kept"), [(-np.inf, False), (10.0, True)])
def test_a_planners_table_loses_only_the_links_at_a_failure(margin_db, is_kept):
    ends = (BASE, (15.0, 1.5))
    stops = np.array([BASE, (15.5, 1.5), (12.0, 1.5)])
    belief = LinkBelief(LINKS, CORNER, Margins(readings=(Reading(ends, ends, margin_db),)))
    assert belief.drop_failed(LINKS.matrix(stops), stops).tolist() == [[1, is_kept, 1], [is_kept, 1, 1], [1, 1, 1]]
