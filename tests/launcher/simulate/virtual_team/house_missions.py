"""Simulates missions in a small house."""

import numpy as np

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from tests.launcher.describe.scenario_file.house_scenario import write

BY_RADIO = (
    'model = "sight"',
    'model = "path-loss"\nlinks = "radio"\n[ranging]\ntag = "helmet"\nsimulated.model = "building"',
)


def run(folder, duration_s, *changes):
    """The trace, the figures, and the layers that each body has been in, in their order."""
    ready = prepare(write(folder, *changes), lambda _: None)
    floor = ready.environment
    trace = simulate(ready.mission, floor, duration_s=duration_s, casting=ready.casting)
    figures = measure(trace, floor)
    assert (figures.failures, figures.errors) == ((), 0)
    layers = {one.peer: floor.building.layers_of(one.positions) for one in trace.trails}
    return trace, figures, {peer: own[np.diff(own, prepend=-1) != 0].tolist() for peer, own in layers.items()}
