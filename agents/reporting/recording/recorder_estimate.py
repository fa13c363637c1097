"""Draws the feasible set that each peer has of each person who does not announce.

The base station's set is an area, and the other peers' sets are thin outlines. While all peers have the same ranges,
the outlines coincide with the border of the area. If a peer knows less, its outline stands out. The region that the
team publishes is smaller if barometers rule out storeys (:mod:`agents.reporting.recording.recorder_published`).
"""

from __future__ import annotations

from typing import Final

import rerun as rr

from agents.core.records import Estimate
from agents.mission import Mission
from agents.reporting.recording.recorder_columns import scalar_columns
from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_layout import AGE, AREA
from agents.reporting.recording.recorder_style import BASE_STATION, ROBOT, colours_of, faded

HOME: Final = "world/estimate"


def style_estimates(file: RecordingFile, mission: Mission) -> None:
    """Set the style of the estimates, once."""
    colours = colours_of(mission)
    for person in mission.person_traits:
        _style_estimate(file, mission, person if mission.crew else "", colours[person])


def _style_estimate(file: RecordingFile, mission: Mission, person: str, colour: int) -> None:
    """Set the style of all peers' estimates of one person. ``person`` is empty without a crew."""
    base = mission.base_station.name
    space = file.space

    for name in (entry.name for entry in mission.roster if entry.role in ("base_station", "robot")):
        first = name == base
        own = _path(person, name)
        outline = space.lines(
            colors=colour if first else faded(colour, 0x90), radii=-1.25 if first else -0.5, order=4.0
        )
        file.log(f"{HOME}/{own}/outline", outline, static=True)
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

    file.log(f"{HOME}/{_path(person, base)}/area", space.filling(colour), static=True)
    is_real = bool(person) and not mission.crew[person].simulated  # a real person has no drawn body to put a label on
    center = space.points(colors=faded(colour, 0xC0), radii=-3.0, order=4.5, labels=person if is_real else None)
    file.log(f"{HOME}/{_path(person, base)}/center", center, static=True)


def draw_estimate(
    file: RecordingFile, now_ns: int, peer: str, estimate: Estimate, *, base_station: bool, in_crew: bool = False
) -> None:
    """Replace the drawing of a peer's estimate."""
    space = file.space
    rings = [(*ring, ring[0]) for ring in estimate.rings]
    own = _path(estimate.agent if in_crew else "", peer)
    file.gather(now_ns, f"{HOME}/{own}/outline", space.line_columns, space.shapes(rings))
    file.gather(now_ns, f"{AREA}/{own}", scalar_columns, [estimate.area_m2])
    file.gather(now_ns, f"{AGE}/{own}", scalar_columns, [estimate.age_s])
    if base_station:
        file.gather(now_ns, f"{HOME}/{own}/area", space.area_columns, estimate.rings)
        file.gather(now_ns, f"{HOME}/{own}/center", space.point_columns, [space.point(estimate.center)])


def clear_estimates(file: RecordingFile, person: str) -> None:
    """Remove all peers' estimates of a person of a crew from the map."""
    file.clear_all(f"{HOME}/{person}")


def _path(person: str, peer: str) -> str:
    return f"{person}/{peer}" if person else peer
