"""Ground in a building. A robot holds all of it in its own layer, and near a gate it counts in the next layer too."""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.building import OVERLAP_M, Building
from planning.plane import PITCH_M
from planning.steering.segments import gaps_to_capsules

REACH_M: Final = OVERLAP_M + 0.5
"""Ground this near to a gate may meet that of a robot in the next layer, whose floor ends within this distance."""


def into_layer_of(capsules: Floats, x_m: float) -> Floats:
    """Capsules (n, 5) moved into the layer that has this x, metres."""
    shifts_m = PITCH_M * np.floor((x_m - capsules[:, :1]) / PITCH_M + 0.5)
    return capsules + shifts_m * (1.0, 0.0, 1.0, 0.0, 0.0) if shifts_m.any() else capsules


def as_met_in(layer: int, capsules: Floats, building: Building) -> Floats:
    """Capsules (n, 5), and after them those near the other side of a layer's gates once more, moved into it."""
    found, layers = [capsules], building.layers_of(capsules[:, :2])
    for gate in building.gates_of[layer]:
        other = gate.flight if layer == gate.storey else gate.storey
        if len(beyond := capsules[layers == other]):
            posts = *gate.at(other, 0.0, -0.5 * gate.width_m), *gate.at(other, 0.0, 0.5 * gate.width_m)
            found.append(into_layer_of(beyond[gaps_to_capsules(*posts, beyond) <= REACH_M], gate.at(layer)[0]))
    return np.concatenate(found) if len(found) > 1 else capsules
