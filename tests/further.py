"""Marks the costly cases of a long test that run in `make chaos`, so that CI ends in time.

Their kind has to keep a case in CI: another value of the same test, or another test of the same behaviour.
"""

import pytest

FURTHER = pytest.mark.long, pytest.mark.further
"""The marks of one such case, for `pytest.param`."""


def further(*values, marks=()):
    """Some values of a test's one parameter."""
    return [pytest.param(one, marks=[*FURTHER, *marks]) for one in values]


def further_but(kept, values):
    """All values of a test's one parameter, of which only the `kept` ones run in CI."""
    assert all(one in values for one in kept)
    return [one if one in kept else pytest.param(one, marks=FURTHER) for one in values]
