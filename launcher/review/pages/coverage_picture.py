"""What a team with links by radio has learned of its building, and its coverage."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import TYPE_CHECKING

import numpy as np
import shapely

from agents.belief.links.known_radio import map_of
from agents.core.wording import describe_position
from agents.reporting.shown_coverage import covered_floor, lossy_floor
from launcher.review.pages.storey_sheet import sheets_of
from launcher.review.pages.ways_picture import LONG_SIDE
from launcher.review.survey.building_survey import survey_building
from launcher.review.survey.survey_sentences import describe_survey
from launcher.wording import counted

if TYPE_CHECKING:
    from agents.mission import Mission
    from launcher.review.trace.mission_trace import MissionTrace
    from planning.environment import Environment
    from protocol.messages import CoverageReport


def write_survey(mission: Mission, floor: Environment, trace: MissionTrace) -> str:
    """Return the survey in words; nothing unless links are by radio. ``floor`` is the team's map."""
    if mission.radio.links != "radio":
        return ""
    survey = survey_building(mission, floor, trace)
    said = [*describe_survey(survey)]
    if survey.known is not None:
        said.append("`sightline review --learned building.toml` saves the survey of a live run for `sightline place`.")
    return " ".join(said)


class CoveragePicture:
    """The coverage that a leader has published at a mission time, and where everybody was then."""

    def __init__(self, trace: MissionTrace, floor: Environment, at_s: float, report: CoverageReport) -> None:
        self._believed = trace.radio.known
        self._learned = report.learned
        self._floor = floor
        self._at_s = at_s
        self.covered = covered_floor(report, floor.polygon)
        self.lossy = lossy_floor(report.learned)
        self.positions = {trail.peer: trail.position_at(at_s) for trail in trace.trails if len(trail.times_s)}
        self.sheets = sheets_of(floor, np.reshape(floor.bounds, (2, 2)), LONG_SIDE, math.inf)

    def describe(self) -> Iterator[str]:
        """Yield sentences on the losses that the team expected and learned, and on the share that it covered."""
        floor = self._floor
        believed = self._believed
        learned = self._learned
        known = map_of(learned)

        yield f"The team expected a wall to cost {believed.wall_db:.1f} dB."
        if known.readings > believed.readings:
            yield f"After {counted(known.readings, 'measured link')} it planned with {known.wall_db:.1f} dB,"
            yield f"and a standard deviation of {known.wall_doubt_db:.1f} dB. That fit can be several dB off."
        if floor.building is not None:
            yield f"It expected a floor between two storeys to cost {believed.floor_db:.1f} dB, and takes"
            yield f"{learned.floor_db:.1f} dB, with a standard deviation of {learned.floor_doubt_db:.1f} dB."
        if places := [describe_position(place, floor.rooms) for place in known.lossy_places]:
            yield f"It suspects something that radio passes badly {'; '.join(places)}."
        share = shapely.area(self.covered) / floor.area
        yield f"At {self._at_s:.0f} s the team covered {100.0 * share:.0f} % of the floor."
