"""Marks the costly cases of a long test that run in `make chaos`, so that CI ends in time."""

import pytest


def further(*values, marks=()):
    """Some values of a test's one parameter. The test has to keep at least one other."""
    return [pytest.param(one, marks=[pytest.mark.long, pytest.mark.further, *marks]) for one in values]
