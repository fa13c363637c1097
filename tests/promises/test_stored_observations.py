"""A trained function gets the 91 numbers that it got at commit a9964226, so stored weights go on working."""

from __future__ import annotations

import json

import numpy as np
import pytest

from agents.policies import LearnedPolicy, Site, Situation
from agents.policies.whereabouts import announce
from launcher.describe.scenario_file.preparation import prepare
from tests.promises.commits import SAMPLES_0_10

FOLDER = SAMPLES_0_10 / "observations"
STORED = [json.loads(line) for line in (FOLDER / "observations.jsonl").read_bytes().splitlines()]


@pytest.mark.parametrize("stored", STORED)
def test_a_situation_has_its_stored_observations(stored):
    site = Site(prepare(FOLDER / stored["scenario"], lambda _: None).casting.roadmap)
    situation = Situation(
        announce(np.array([stored["person"]])),
        {name: tuple(position) for name, position in stored["robots"].items()},
        range_age_s=stored["range_age_s"],
        unheard=stored["unheard"],
    )
    given = []

    def act(observations):
        given.append(observations)
        return np.zeros((2, 2))

    LearnedPolicy(site, act).plan(situation)
    assert given[0].shape == (2, 91)
    np.testing.assert_allclose(given[0], stored["observations"], rtol=0.0, atol=1e-6)
