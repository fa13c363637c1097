"""Draws the map's legend: each mark with its meaning, under one heading for the truth and one for the belief."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, Literal, NamedTuple

import rerun as rr

from agents.mission import Mission
from agents.reporting.recording import recorder_style as colours
from agents.reporting.recording.margin_grades import GRADE_LABELS
from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_layout import LEGEND, LEGEND_WIDTH, call_agents, has_known_agent

TEXT: Final = 0xD8DCE4FF


class Entry(NamedTuple):
    """One row of the legend."""

    mark: Literal["heading", "dot", "line", "area", "ring"]
    text: str
    colour: int = TEXT
    radius: float = 1.0
    """The radius of the dot or the line, in pixels."""


def list_entries(mission: Mission, *, has_storeys: bool, is_reviewed: bool) -> Iterator[Entry]:
    """Yield the legend's rows for a mission. Only a recording that the review has finished shows the truth."""
    has_robot = any(one.is_robot for one in mission.person_traits.values())
    agent = "agent" if has_robot else "person"
    name = call_agents(mission, "person")

    yield Entry("heading", "THE TRUTH" if is_reviewed and not mission.meeting else "AS REPORTED")
    yield Entry("dot", "base station", colours.BASE_STATION, 4.0)
    yield Entry("dot", "robot, its trail", colours.ROBOT, 4.0)
    if mission.routers or mission.router_traits or mission.nodes:
        yield Entry("dot", "router", colours.ROUTER, 4.0)
    trail = f"{name}, {'its' if has_robot else 'their'} trail"
    if has_known_agent(mission):
        yield Entry("dot", f"{agent}s (by name)" if mission.crew else trail, colours.AGENT, 4.0)
        yield Entry("line", f"{agent}'s route", colours.ROUTE)

    if is_reviewed:
        yield Entry("dot", "cut off from base", colours.CUT_OFF, 6.0)
        yield Entry("dot", "down", colours.DOWN, 6.0)
        if has_known_agent(mission):
            yield Entry("dot", "mayday called here", colours.MAYDAY, 8.0)
            yield Entry("line", f"chain to the {agent}", colours.IN_SIGHT, 2.0)
        yield Entry("line", "any other link", colours.SIGHT, 0.5)
    else:
        yield Entry("line", "planned link, holds", colours.IN_SIGHT, 2.0)
    yield Entry("line", "planned link, broken", colours.OUT_OF_SIGHT, 1.0)
    if has_storeys:
        yield Entry("line", "stairs", colours.STAIRS)
        yield Entry("line", "lift", colours.LIFT)
    if any(zone.keeps_out for zone in mission.zones):
        yield Entry("area", "robots keep out", colours.KEEP_OUT_ZONE)
    if not all(zone.keeps_out for zone in mission.zones):
        yield Entry("area", "robots drive slowly", colours.SPEED_ZONE)

    yield Entry("heading", "THE TEAM'S BELIEF")
    if mission.ranging.kit:
        yield Entry("area", f"{agent} may be here", colours.AGENT)
    yield Entry("dot", "likeliest position", colours.BEST, 3.0)
    if mission.estimator is not None:
        yield Entry("dot", "estimator's answer", colours.ESTIMATOR, 4.0)
    if mission.steps:
        yield Entry("ring", "there 95 times in 100", colours.BEST, 0.75)
        yield Entry("line", "likely path walked", colours.WALKED, 1.25)
    if is_reviewed and (mission.is_relayed or not has_known_agent(mission)):
        grades = ("ample", "weak", "failing") if mission.radio.links == "radio" else ("unmeasured",)
        yield from (
            Entry("line", label, colours.GRADES[grade], 2.5) for grade, label in GRADE_LABELS.items() if grade in grades
        )
        yield Entry("dot", "contact broke here", colours.OUT_OF_SIGHT, 3.0)
    if any(router.carried_by in mission.person_traits for router in mission.router_traits.values()):
        yield Entry("ring", "router put down here", colours.ROUTER, 0.5)

    yield Entry("line", "robot's intention", colours.ROBOT, 2.0)
    if is_reviewed and (mission.scanner or any(robot.name in mission.drivers for robot in mission.robots)):
        yield Entry("dot", "laser scan", colours.ECHO, 1.5)
    if not is_reviewed:
        yield Entry("dot", "silent robot", colours.OUT_OF_SIGHT, 9.0)
    yield Entry("dot", "gap to be closed", colours.GAP, 9.0)
    yield Entry("line", "obstacle found", colours.AREA_COLOURS["obstacle"])
    if mission.radio.links == "radio" and not has_storeys:
        yield Entry("line", "edge of radio cover", colours.COVERED, 1.0)
        yield Entry("line", "radio passes badly", colours.LOSSY, 1.0)


def draw_legend(file: RecordingFile, mission: Mission, *, is_reviewed: bool) -> None:
    """Draw the legend, once. Its view is :data:`LEGEND_WIDTH` wide, and each row is one unit high."""
    entries = list_entries(mission, has_storeys=file.space.building is not None, is_reviewed=is_reviewed)
    for row, (mark, text, colour, radius) in enumerate(entries):
        entity = f"{LEGEND}/{row}"
        y = row + 0.5
        x = 0.5 * LEGEND_WIDTH + 0.6 * (mark != "heading")
        words = rr.Points2D([(x, y - 0.45)], radii=0.0, colors=TEXT, labels=[text], show_labels=True)
        file.log(f"{entity}/text", words, static=True)  # the viewer writes a label below its point
        if mark == "dot":
            file.log(entity, rr.Points2D([(0.7, y)], radii=-radius, colors=colour), static=True)
        elif mark == "line":
            file.log(entity, rr.LineStrips2D([[(0.2, y), (1.2, y)]], radii=-radius, colors=colour), static=True)
        elif mark == "ring":
            ring = rr.Ellipses2D(centers=[(0.7, y)], half_sizes=[(0.35, 0.35)], line_radii=-radius, colors=colour)
            file.log(entity, ring, static=True)
        elif mark == "area":
            file.log(entity, rr.Boxes2D(centers=[(0.7, y)], half_sizes=[(0.45, 0.3)], colors=colour), static=True)
