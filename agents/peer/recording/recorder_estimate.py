"""Draws the peers' estimates of each person who announces nothing: the base station's as an area.

Those of the others are thin outlines. While all peers know the same, these coincide with the border of the area. If a
peer knows less, its outline stands out.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import numpy as np
import rerun as rr

from agents.mission import Mission
from agents.peer.recording.recorder_columns import links_columns, places_columns, scalar_columns
from agents.peer.recording.recorder_file import RecordingFile
from agents.peer.recording.recorder_layout import AGE, AREA
from agents.peer.recording.recorder_style import BASE_STATION, ROBOT, colours_of, faded
from agents.records import Estimate
from protocol.messages import Point

HOME: Final = "world/estimate"
HATCHES: Final = 40
"""Lines across the height of the set; rerun has no filled polygons."""

LEAST_PITCH_M: Final = 0.05


def style_estimates(file: RecordingFile, mission: Mission) -> None:
    """Set the style of the estimates, once."""
    colours = colours_of(mission)
    for person in mission.person_traits:
        _style_estimate(file, mission, person if mission.crew else "", colours[person])


def _style_estimate(file: RecordingFile, mission: Mission, person: str, colour: int) -> None:
    """``person`` is empty without a crew."""
    base = mission.base_station.name
    for name in (entry.name for entry in mission.roster if entry.role != "tracked_agent"):
        first, own = name == base, _path(person, name)
        file.log(
            f"{HOME}/{own}/outline",
            rr.LineStrips2D.from_fields(
                colors=colour if first else faded(colour, 0x90), radii=-1.25 if first else -0.5, draw_order=4.0
            ),
            static=True,
        )
        for entity in (AREA, AGE):
            file.log(
                f"{entity}/{own}",
                rr.SeriesLines(
                    colors=colour if person else BASE_STATION if first else ROBOT,
                    widths=2.0 if first else 1.0,
                    names=own,
                    interpolation_mode=rr.components.InterpolationMode.StepAfter,
                ),
                static=True,
            )
    file.log(
        f"{HOME}/{_path(person, base)}/area",
        rr.LineStrips2D.from_fields(colors=faded(colour, 0x50), radii=-0.75, draw_order=3.0),
        static=True,
    )
    is_real = bool(person) and not mission.crew[person].simulated  # so no body bears the name
    file.log(
        f"{HOME}/{_path(person, base)}/center",
        rr.Points2D.from_fields(
            colors=faded(colour, 0xC0), radii=-3.0, draw_order=4.5, labels=person if is_real else None
        ),
        static=True,
    )


def draw_estimate(
    file: RecordingFile, now_ns: int, peer: str, estimate: Estimate, *, base_station: bool, in_crew: bool = False
) -> None:
    """Replace the drawing of a peer's estimate."""
    rings, own = [(*ring, ring[0]) for ring in estimate.rings], _path(estimate.agent if in_crew else "", peer)
    file.gather(now_ns, f"{HOME}/{own}/outline", links_columns, file.panels.shapes(rings))
    file.gather(now_ns, f"{AREA}/{own}", scalar_columns, [estimate.area_m2])
    file.gather(now_ns, f"{AGE}/{own}", scalar_columns, [estimate.age_s])
    if base_station:
        file.gather(now_ns, f"{HOME}/{own}/area", links_columns, file.panels.shapes(hatch(estimate.rings)))
        file.gather(now_ns, f"{HOME}/{own}/center", places_columns, [file.panels.point(estimate.center)])


def clear_estimates(file: RecordingFile, person: str) -> None:
    """Remove all peers' estimates of a person of a crew from the map."""
    file.log(f"{HOME}/{person}", rr.Clear(recursive=True))


def _path(person: str, peer: str) -> str:
    return f"{person}/{peer}" if person else peer


def hatch(rings: Sequence[Sequence[Point]]) -> list[tuple[Point, Point]]:
    """Horizontal lines across the inside of rings that do not cross each other; a ring within another is a hole."""
    if not rings:
        return []
    begins = np.concatenate([np.asarray(ring, dtype=np.float64) for ring in rings])
    ends = np.concatenate([np.roll(np.asarray(ring, dtype=np.float64), -1, axis=0) for ring in rings])
    low, high = float(begins[:, 1].min()), float(begins[:, 1].max())
    pitch = max((high - low) / HATCHES, LEAST_PITCH_M)
    lines: list[tuple[Point, Point]] = []
    for y in np.arange(math.ceil(low / pitch) * pitch, high, pitch).tolist():
        crossing = (begins[:, 1] <= y) != (ends[:, 1] <= y)
        (x0, y0), (x1, y1) = begins[crossing].T, ends[crossing].T
        across = np.sort(x0 + (x1 - x0) * (y - y0) / (y1 - y0)).tolist()
        lines += [((left, y), (right, y)) for left, right in zip(across[::2], across[1::2], strict=True)]
    return lines
