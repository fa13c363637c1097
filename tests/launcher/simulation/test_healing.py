"""A short version of the campaign ``tests.campaigns.healing``: contact returns after each kind of fault."""

from __future__ import annotations

import pytest

from tests.campaigns.healing import CASES, simulate_case

SHORT = ("dies",)


@pytest.mark.parametrize(
    "name", [name if name in SHORT else pytest.param(name, marks=pytest.mark.long) for name in CASES]
)
def test_contact_returns(name):
    healed_s, failures, _ = simulate_case(name)
    assert not failures
    assert healed_s <= CASES[name].within_s
    assert healed_s > 0.0 or name in ("second_chain", "escort", "stuck"), "the fault has broken nothing"
