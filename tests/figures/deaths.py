"""All rows of :mod:`tests.figures.healing`: also a smaller team, no scanners, a person who heeds, and a dead escort."""

from functools import partial

from tests.figures import healing

measure = partial(healing.measure, most_rows=None)
