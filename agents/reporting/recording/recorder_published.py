"""Draws what the team has published of each person: where they are, and whether they are in contact.

The recording shows what operators and programs were told. As on the console, contact is drawn as unknown if the report
claims contact and the person's advice denies it. If the team is split, each partition publishes. The message with the
higher epoch then counts. Within one epoch, the message with the newer range counts.
"""

from __future__ import annotations

import math
from typing import Final

import rerun as rr

from agents.core.advice_text import denies_contact
from agents.core.records import Advised
from agents.mission import Mission
from agents.reporting.person_place import place_at
from agents.reporting.recording.recorder_columns import as_markdown, journal_columns, scalar_columns
from agents.reporting.recording.recorder_crew import STATE_OF, STATES
from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_layout import PUBLISHED, STOREY, WHERE, label_agents
from agents.reporting.recording.recorder_style import BEST, ESTIMATOR, ROUTER, WALKED, colours_of, style_lane
from agents.reporting.recording.storey_lanes import StoreyLanes
from protocol.messages import ChainReport, EstimateReport, EstimatorReport, Point, TrackReport

HOME: Final = f"world/{PUBLISHED}"
PUT_DOWN: Final = "world/put_down"

RIVALS_S: Final = 0.75
"""Messages that follow each other within this time may come from two partitions of the team."""

LASTS_S: Final = 2.0
"""Time without a new message after which the last message is marked as old."""


class PublishedDrawing:
    """Draws the messages ``estimate`` and ``chain``. The messages of each kind have to come in the order of time.

    Args:
        file: the recording's file.
        mission: lists the persons.
        is_reviewed: whether the caller is the review, which writes the routers' names at their true positions itself.
    """

    def __init__(self, file: RecordingFile, mission: Mission, *, is_reviewed: bool = False) -> None:
        self._file = file
        self._is_crew = bool(mission.crew)
        self._is_reviewed = is_reviewed
        self._labels = label_agents(mission)
        self._storeys = StoreyLanes(file)
        self._colours = colours_of(mission)
        self._with_steps = {name for name, traits in mission.person_traits.items() if traits.steps}
        self._has_estimator = mission.estimator is not None
        self._told: dict[str, tuple[float, EstimateReport]] = {}
        """Person → the latest estimate that is drawn, with its time."""
        self._words = dict.fromkeys(self._labels, "Nothing is known yet.")
        self._chain = -math.inf, (0, False)
        """The time and the rank of the latest chain that is drawn. The rank is the epoch, and whether the base station
        led."""
        self._base = mission.base_station.name
        self._advised: dict[str, Advised] = {}
        self._routers: dict[str, tuple[Point, float]] = {}
        """Each router that is drawn with its error → its position and that error."""

    def style(self) -> None:
        """Set the style of the drawings, once."""
        file = self._file
        space = self._file.space
        file.log(WHERE, rr.TextDocument.from_fields(media_type=rr.MediaType.MARKDOWN), static=True)

        for person, label in self._labels.items():
            colour = self._colours[person]
            home = f"{HOME}/{label}"
            file.log(f"{home}/area", space.filling(colour), static=True)
            file.log(f"{home}/outline", space.lines(colors=colour, radii=-0.6, order=4.0), static=True)
            name = person if self._is_crew else None  # a real person has no drawn body to put a label on
            file.log(f"{home}/center", space.points(colors=BEST, radii=-3.0, order=31.0, labels=name), static=True)
            style_lane(file, f"{PUBLISHED}/contact/{label}", STATES)

            if person in self._with_steps:
                file.log(f"{home}/radius", space.lines(colors=BEST, radii=-0.75, order=30.0), static=True)
                file.log(f"{home}/path", space.lines(colors=WALKED, radii=-1.25, order=8.0), static=True)
            if self._has_estimator:
                position = space.points(colors=ESTIMATOR, radii=-4.0, order=30.5)
                file.log(f"{home}/estimator/position", position, static=True)
                file.log(
                    f"{home}/estimator/outline", space.lines(colors=ESTIMATOR, radii=-1.0, order=30.0), static=True
                )

            curves = ("area", "age", "radius") if person in self._with_steps else ("area", "age")
            for curve in curves:
                file.log(f"{PUBLISHED}/{curve}/{label}", rr.SeriesLines(colors=colour, names=label), static=True)

        self._write(0.0)

    def estimate(self, time_s: float, report: EstimateReport) -> None:
        """Draw a person's region and track, their likeliest position, and the report's text."""
        if (
            report.agent not in self._labels
            or not (report.center or report.nearest or report.track)
            or self._is_outranked(time_s, report)
        ):
            return

        self._age_estimates(time_s)
        self._told[report.agent] = time_s, report
        file = self._file
        space = self._file.space
        label = self._labels[report.agent]
        now_ns = round(time_s * 1e9)
        file.set_time(now_ns)

        if report.outline:
            rings = space.shapes([(*ring, ring[0]) for ring in report.outline])
            file.gather(now_ns, f"{HOME}/{label}/outline", space.line_columns, rings)
            file.gather(now_ns, f"{HOME}/{label}/area", space.area_columns, report.outline)
        if (mark := place_at([(time_s, report)], time_s, 0.0).mark) is not None:
            file.gather(now_ns, f"{HOME}/{label}/center", space.point_columns, [space.point(mark.center)])
        if report.center is not None:
            self._draw_curves(now_ns, label, report.area_m2, report.age_s or 0.0)
        if track := report.track:
            self._draw_track(now_ns, label, track)
        if self._has_estimator:
            self._draw_answer(now_ns, label, report.estimator or None)

        if track and track.storey and len(report.storeys) != 1:
            self._storeys.likely(f"{STOREY}/shown/{label}", None if track.is_lost else track.storey)
        elif report.storeys:
            self._storeys.possible(f"{STOREY}/shown/{label}", report.storeys)

        self._words[report.agent] = report.text
        self._write(time_s)
        file.flush(now=False)

    def advice(self, person: str, record: Advised) -> None:
        """Note the advice on a person's device. It counts from the next report of the chain on."""
        self._advised[person] = record

    def chain(self, time_s: float, report: ChainReport) -> None:
        """Draw each contact, and the routers that were put down. Remove the region of a person who is outside."""
        rank = report.epoch, report.leader == self._base
        if time_s < self._chain[0] + RIVALS_S and rank < self._chain[1]:
            return
        self._age_chain(time_s)
        self._chain = time_s, rank
        self._file.set_time(round(time_s * 1e9))
        self._draw_routers(report)
        outside = {one.agent for one in report.persons if one.state == "outside"}
        for person, label in self._labels.items():
            own = report.for_person(person)
            advice = self._advised.get(person)
            is_denied = own.holds and advice is not None and denies_contact(advice.what, advice.text, own)
            state = "outside" if person in outside else STATE_OF[None if is_denied else own.holds]
            self._file.enter(f"{PUBLISHED}/contact/{label}", state)
            if person in outside and self._told.pop(person, None) is not None:
                self._file.clear_all(f"{HOME}/{label}")
                self._words[person] = "Has left the building."
                self._write(time_s)

    def age(self, now_s: float) -> None:
        """Mark the drawings that have grown old by ``now_s``, because no message has come."""
        self._age_estimates(now_s)
        self._age_chain(now_s)

    def _is_outranked(self, time_s: float, report: EstimateReport) -> bool:
        told_s, told = self._told.get(report.agent, (-math.inf, report))
        older_s = (told_s - (told.age_s or 0.0)) - (time_s - (report.age_s or 0.0))
        return time_s < told_s + RIVALS_S and (-report.epoch, older_s) > (-told.epoch, RIVALS_S)

    def _age_estimates(self, now_s: float) -> None:
        """Mark outdated estimates as old, so that no reader takes them for current estimates."""
        for person, (told_s, report) in self._told.items():
            if now_s > told_s + LASTS_S and self._words[person] == report.text:
                self._words[person] = f"Nothing was published after {told_s:.1f} s. Then: {report.text}"
                self._write(told_s + LASTS_S)
                self._draw_curves(round((told_s + LASTS_S) * 1e9), self._labels[person], math.nan, math.nan)
                if report.track:
                    self._draw_radius(round((told_s + LASTS_S) * 1e9), self._labels[person], math.nan)

    def _age_chain(self, now_s: float) -> None:
        if -math.inf < (old_s := self._chain[0] + LASTS_S) < now_s:
            self._file.set_time(round(old_s * 1e9))
            for label in self._labels.values():
                self._file.enter(f"{PUBLISHED}/contact/{label}", STATE_OF[None])

    def _draw_routers(self, report: ChainReport) -> None:
        """Draw the routers that persons have put down, at their believed positions, each with its error circle."""
        routers = {
            one.name: (one.position, one.error_m) for one in report.routers or () if one.position and one.error_m
        }
        if routers and routers != self._routers:
            self._routers = routers
            file = self._file
            space = self._file.space
            places = [space.point(position) for position, _ in routers.values()]
            labels = [f"{name} ± {error_m:.1f} m" for name, (_, error_m) in routers.items()]
            circles = [space.circle(*one) for one in routers.values()]
            is_shown = not self._is_reviewed
            file.log(PUT_DOWN, space.points(places, colors=ROUTER, radii=-1.5, labels=labels, show_labels=is_shown))
            file.log(f"{PUT_DOWN}/errors", space.lines(circles, colors=ROUTER, radii=-0.5, order=6.0))

    def _draw_track(self, now_ns: int, label: str, track: TrackReport) -> None:
        """Draw the circle that holds the person with a probability of 95 %, and the path unless the track is lost."""
        file = self._file
        space = self._file.space
        home = f"{HOME}/{label}"
        file.gather(now_ns, f"{home}/radius", space.line_columns, [space.circle(track.position, track.radius_m)])
        file.gather(now_ns, f"{home}/path", space.line_columns, space.ways([() if track.is_lost else track.path]))
        self._draw_radius(now_ns, label, track.radius_m)

    def _draw_answer(self, now_ns: int, label: str, answer: EstimatorReport | None) -> None:
        """Draw the estimator's position, with its circle or its region. Without an answer, clear both."""
        file = self._file
        space = self._file.space
        points = []
        lines = []
        if answer is not None:
            points = [space.point(answer.position)]
            lines = [*space.shapes([(*ring, ring[0]) for ring in answer.outline])]
            lines += [] if answer.radius_m is None else [space.circle(answer.position, answer.radius_m)]

        file.gather(now_ns, f"{HOME}/{label}/estimator/position", space.point_columns, points)
        file.gather(now_ns, f"{HOME}/{label}/estimator/outline", space.line_columns, lines)

    def _draw_radius(self, now_ns: int, label: str, radius_m: float) -> None:
        self._file.gather(now_ns, f"{PUBLISHED}/radius/{label}", scalar_columns, [radius_m])

    def _draw_curves(self, now_ns: int, label: str, area_m2: float, age_s: float) -> None:
        self._file.gather(now_ns, f"{PUBLISHED}/area/{label}", scalar_columns, [area_m2])
        self._file.gather(now_ns, f"{PUBLISHED}/age/{label}", scalar_columns, [age_s])

    def _write(self, time_s: float) -> None:
        lines = (
            f"**{as_markdown(person)}**: {as_markdown(words)}" if self._is_crew else f"**{as_markdown(words)}**"
            for person, words in self._words.items()
        )
        self._file.gather(round(time_s * 1e9), WHERE, journal_columns, "\n\n".join(lines))
