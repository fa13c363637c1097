"""Shows what a team with links by radio has learned of its building, and its coverage, as SVG and in words."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping
from html import escape
from typing import TYPE_CHECKING

import numpy as np
import shapely

from agents.belief.links.known_radio import map_of
from agents.core.wording import describe_position
from agents.reporting.shown_coverage import covered_floor, lossy_floor
from launcher.review.pages.map_sheet import MapSheet
from launcher.review.pages.moment_picture import draw_peer
from launcher.review.pages.page_text import as_html
from launcher.review.pages.storey_sheet import sheets_of
from launcher.review.pages.ways_picture import LONG_SIDE
from launcher.review.survey.building_survey import survey_building
from launcher.review.survey.survey_sentences import describe_survey
from launcher.wording import counted

if TYPE_CHECKING:
    from agents.mission import Mission
    from launcher.review.trace.mission_trace import MissionTrace
    from planning.environment import Environment


def write_survey(mission: Mission, floor: Environment, trace: MissionTrace) -> Iterator[str]:
    """Yield the section on the survey; nothing unless links are by radio. ``floor`` is the team's map."""
    if mission.radio.links != "radio":
        return
    survey = survey_building(mission, floor, trace)
    said = [*describe_survey(survey)]
    if survey.known is not None:
        said.append("`sightline review --learned building.toml` saves the survey of a live run for `sightline place`.")
    yield f"<section><h2>Survey</h2><p>{as_html(' '.join(said))}</p></section>"


def draw_coverage(trace: MissionTrace, floor: Environment, colours: Mapping[str, str]) -> Iterator[str]:
    """Yield the section on radio, with the last coverage that a leader has published; nothing if there is none."""
    told = [(at_s, report) for at_s, report in trace.coverages if report.epoch]
    if not told:
        return

    at_s, report = told[-1]
    corners = np.reshape(floor.bounds, (2, 2))
    sheets: Iterable[MapSheet] = (
        sheets_of(floor, corners, LONG_SIDE, math.inf) if floor.building else [MapSheet(floor, corners, LONG_SIDE)]
    )
    known = map_of(report.learned)
    believed = trace.radio.known
    covered = covered_floor(report, floor.polygon)
    lossy = lossy_floor(report.learned)

    yield "<section class='map'><h2>Radio</h2>"
    yield f"<p>The team expected a wall to cost {believed.wall_db:.1f} dB."
    if known.readings > believed.readings:
        yield f"After {counted(known.readings, 'measured link')} it planned with {known.wall_db:.1f} dB,"
        yield f"and a standard deviation of {known.wall_doubt_db:.1f} dB. That fit can be several dB off."
    if floor.building is not None:
        yield f"It expected a floor between two storeys to cost {believed.floor_db:.1f} dB, and takes"
        yield f"{report.learned.floor_db:.1f} dB, with a standard deviation of {report.learned.floor_doubt_db:.1f} dB."
    if places := [describe_position(place, floor.rooms) for place in known.lossy_places]:
        yield f"It suspects something that radio passes badly {escape('; '.join(places))}."
    yield f"At {at_s:.0f} s the team covered {100.0 * shapely.area(covered) / floor.area:.0f} % of the floor."
    yield "That share counts only links that have a reserve, from where the team stood. The coverage of"
    yield "<code>sightline place</code> also counts weaker links by their chance, and floor that robots can reach.</p>"

    positions = {trail.peer: trail.position_at(at_s) for trail in trace.trails if len(trail.times_s)}
    for sheet in sheets:
        parts = [
            sheet.floor(floor),
            f'<path class="covered" fill-rule="evenodd" d="{sheet.outline(covered)}"/>',
            sheet.stairs(),
            f'<path class="lossy" d="{sheet.outline(lossy)}{sheet.hatch(lossy, 6.0)}"/>',
            sheet.names(floor),
        ]
        for peer, position in positions.items():
            if sheet.has(position):
                kind = "agent" if peer in trace.persons else ""
                parts.append(draw_peer(peer, sheet.point(position), kind, colours[peer], trace.naming))
        picture = sheet.frame(parts, "ways", "The map, with the floor that the team covers")
        yield f"<figure>{sheet.heading()}{picture}</figure>"

    yield f"<p class='note'>Green: where the team expected {trace.naming.a} to be in contact, with its margin."
    yield "Hatched: places that the team suspects of a loss. It can locate one only where its links have crossed.</p>"
    yield "</section>"
