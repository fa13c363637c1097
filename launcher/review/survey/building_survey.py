"""Fits the loss of the walls to all links of a mission, those of the persons included (docs/reference/radio.md)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Final, Literal

import numpy as np

from agents.belief.links.known_radio import message_of
from agents.leader.link_readings import MOST_READINGS, ReadingBook
from agents.mission import Mission
from launcher.review.judging.figures.report_alarms import list_alarms
from launcher.review.survey.link_histories import list_histories
from launcher.review.survey.sensitivity import Sensitivity, find_sensitivity
from launcher.review.survey.walked_legs import list_legs
from launcher.review.survey.whereabouts import Whereabouts, locate_peers
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from planning.radio.learning import Reading, learn
from planning.radio.radio_map import RadioMap
from planning.radio.radio_model import RadioModel
from planning.radio.tracked_fit import fit_legs
from planning.world.start_floor import has_plan
from protocol.messages import LearnedRadio, Point

OPEN_OFFSET_DB: Final = 8.0
OPEN_WALL_DB: Final = 12.0
"""Prior standard deviations of a link's offset and of a wall's loss. Wi-Fi cards differ in their power, and walls range
from glass to concrete."""

MAX_WALL_SIGMA_DB: Final = 3.5
"""Greatest standard deviation of a wall's loss at which a survey reports that loss."""

LEAST_READINGS: Final = 20
"""Least number of readings from which a survey reports the loss of a wall."""

LEAST_SUPPORT: Final = 5.0
"""Least log-likelihood ratio between a track and arbitrary paths. A track has to explain the signals at least this much
better."""

MOST_LEGS: Final = 200
"""Greatest number of legs (short parts of a walk) that are fitted. A longer walk is sampled evenly."""

Lack = Literal["plan", "sensors", "signals", "locating", "track", "walls"]
"""The reason why a walk cannot determine the loss of a wall."""


@dataclass(frozen=True)
class Survey:
    """The result of fitting the links of a mission."""

    known: RadioMap | None
    """The fitted radio map. None if no map could be fitted; ``lack`` then gives the reason."""
    lack: Lack | None
    sensitivity: Sensitivity | None
    failed_sensors: tuple[str, ...] = ()
    """The first alarm ``sensor_failed`` of each peer, in words, if the run lacks signals."""

    @property
    def learned(self) -> LearnedRadio | None:
        """The fit in the form in which files store it."""
        return None if self.known is None else message_of(self.known)


def survey_building(mission: Mission, floor: Environment, trace: MissionTrace) -> Survey:
    """Survey a building by the records of a mission. The true track of a simulated person is not used.

    Args:
        mission: gives the start of each person, and north.
        floor: the team's map as it is drawn.
        trace: the mission's trace.

    Complexity: O(t) for t seconds of walking, with about 1.5 s of processor time for each minute.
    """
    histories = list_histories(trace)
    if (sensitivity := find_sensitivity(histories)) is None:
        are_equipped = all(mission.sensors.get(entry.name) for entry in mission.roster)
        return Survey(None, "signals" if are_equipped else "sensors", None, _list_failed_sensors(trace))
    if not has_plan(floor):
        return Survey(None, "plan", sensitivity)

    # Fit the links of the persons' walks.
    radio = replace(mission.radio, sensitivity_dbm=sensitivity.dbm)
    located = locate_peers(mission, floor, trace)
    known = radio.learned or replace(radio.known, offset_doubt_db=OPEN_OFFSET_DB, wall_doubt_db=OPEN_WALL_DB)
    earlier = known.readings
    legs = [
        leg
        for person in trace.persons
        for leg in list_legs(person, histories, located, floor, radio.power_dbm, sensitivity.dbm)
    ]
    lack: Lack = "walls" if legs else "locating"
    if legs:
        fit = fit_legs(radio, floor, known, legs[:: 1 + (len(legs) - 1) // MOST_LEGS])
        if fit.support >= LEAST_SUPPORT:
            known = fit.known
        elif fit.known.wall_doubt_db <= MAX_WALL_SIGMA_DB:
            lack = "track"

    # Add the links between peers that know their positions.
    exact = {name: one for name, one in located.items() if name not in {*trace.persons, *mission.carriers}}
    for readings in _read_exact_links(mission.radio, floor, trace, exact):
        known = learn(mission.radio, floor, known, readings)

    if known.wall_doubt_db > MAX_WALL_SIGMA_DB or known.readings < earlier + LEAST_READINGS:
        return Survey(None, lack, sensitivity)
    return Survey(known, None, sensitivity)


def _list_failed_sensors(trace: MissionTrace) -> tuple[str, ...]:
    texts: dict[str | None, str] = {}
    for alarm in list_alarms(trace):
        if alarm.cause == "sensor_failed":
            texts.setdefault(alarm.who, alarm.text)
    return tuple(texts.values())


def _read_exact_links(
    radio: RadioModel, floor: Environment, trace: MissionTrace, exact: Mapping[str, Whereabouts]
) -> Iterator[list[Reading]]:
    """Yield the readings of links between peers that know their positions, in the batches that a leader would fit."""
    positions: dict[str, Point] = {}
    book = ReadingBook(radio, positions.get)
    low, high = np.reshape(floor.bounds, (2, 2))
    for time_s, peer, measured in trace.measured:
        positions.clear()
        for name, one in exact.items():
            if (position := one.find_position(time_s)) and (low <= position).all() and (position <= high).all():
                positions[name] = position
        book.note(peer, measured.links, has_routers=any(not one.is_peer for one in trace.routers))
        if len(book.readings) >= MOST_READINGS:
            yield book.readings
            book.begin_anew()
    if book.readings:
        yield book.readings
