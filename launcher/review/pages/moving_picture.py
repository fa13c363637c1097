"""A mission as an animated GIF: where everybody truly was, and the chain that joined the person to the base station."""

from __future__ import annotations

import io
import math
from bisect import bisect_right
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import groupby, pairwise
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple

import matplotlib
import numpy as np
import resvg_py
import shapely
from PIL import Image

from agents.core.naming import Naming
from launcher.review.judging.account import follow_team
from launcher.review.judging.breaks.chain_breaks import ChainBreak
from launcher.review.judging.figures.contact_breaks import Break
from launcher.review.judging.text.break_text import name_cause, name_closers
from launcher.review.pages.label_layout import BOLD, Box, LabelLayout, Placed
from launcher.review.pages.map_sheet import MapSheet
from launcher.review.pages.storey_sheet import sheets_of
from launcher.review.pages.templating import render
from launcher.review.pages.zone_picture import ZonePicture
from launcher.review.trace.published_tracks import name_likeliest, tracks_of
from launcher.wording import counted
from planning.environment.room_labels import text_length
from protocol.messages import Point, TrackReport

if TYPE_CHECKING:
    from launcher.review.judging.conclusion import MeasuredRun
    from launcher.review.trace.mission_trace import Trail

WIDTH: Final = 880
"""Width of the picture in pixels. All lengths without a unit are in pixels."""

BAND: Final = 58
"""Height of the band that says whether the person is in contact."""

STRIP: Final = 8
"""Height of the timeline below the maps."""

SYMBOL = 12
LETTER = 14
"""The radius of the largest symbol, and the height of a label's letters."""

FRAME_MS: Final = 80
LAST_FRAME_MS: Final = 1500

STEP_S: Final = 0.3
"""Mission time between two frames, unless the mission is so long that it would need more than `MOST_FRAMES`."""

MOST_FRAMES: Final = 400

SLOWER: Final = 3
"""Factor by which a break is slowed down, so that a viewer can read its cause."""

STARTING_S: Final = 1.0
"""Peers start one after the other. The first frame shows all peers that start within this time."""

TRAIL_S: Final = 5.0
"""Duration of the part of a person's path that is drawn behind them."""

TRACK_LASTS_S: Final = 2.0
"""Longest time for which a published track is drawn."""

ON_CHAIN_M: Final = 0.1
"""A robot within this distance of a vertex of the chain is drawn as a relay."""

_GREEN = "#00775a"
_RED = "#c0272d"
_GREY = "#5d6772"
_BLUE = "#1f5fa8"
_PERSON = "#a1217c"
_INK = "#1d2329"
_THING = "#96642a"
_BELIEF = "#6547c2"

_STYLE: Final = f"""
text {{ font-family: 'DejaVu Sans'; fill: {_INK} }}
.floor {{ fill: #fff }} .wall {{ fill: none; stroke: #56616c; stroke-width: 1.5; stroke-linejoin: round }}
.steps {{ fill: #e9edf1; stroke: #8b95a0; stroke-width: .7 }}
.rooms text {{ fill: #8b95a0; text-anchor: middle; dominant-baseline: central }}
.keep-out {{ fill: none; stroke: {_RED} }} .keep-out.hatch {{ stroke-opacity: .35 }}
.slow {{ fill: #f5b83d; fill-opacity: .2; stroke: #8f5b00; stroke-dasharray: 9 4 }}
.zone text {{ font-weight: bold; text-anchor: middle; stroke: #fff; stroke-width: 3; paint-order: stroke }}
.thing {{ fill: {_THING}; stroke: {_THING}; stroke-width: 3 }}
.chain {{ fill: none; stroke: {_GREEN}; stroke-width: 5; stroke-linecap: round }}
.trail {{ fill: none; stroke: {_PERSON}; stroke-width: 3; stroke-opacity: .3; stroke-linecap: round }}
.belief {{ fill: none; stroke: {_BELIEF}; stroke-width: 1.5; stroke-dasharray: 5 4; stroke-linejoin: round }}
.label {{ font-size: {LETTER}px; font-weight: bold; stroke: #fff; stroke-width: 4; stroke-linejoin: round;
  paint-order: stroke }}
.likeliest {{ fill: {_BELIEF} }} .symbol {{ fill: {_INK}; stroke: #fff; stroke-width: 1.5 }}
.down {{ fill: {_RED} }} .tracked_agent {{ fill: {_PERSON} }} .robot {{ fill: {_BLUE} }} .relay {{ fill: {_GREEN} }}
.symbol text {{ fill: #fff; stroke: none; font-size: 11px; font-weight: bold; text-anchor: middle }}
"""

_FONTS: Final = [f"{matplotlib.get_data_path()}/fonts/ttf/DejaVuSans{face}.ttf" for face in ("", "-Bold")]
"""The font files. They come with matplotlib, so a machine needs no fonts of its own."""


class Moment(NamedTuple):
    """One control period, as :func:`launcher.review.judging.account.follow_team` judges it."""

    time_s: float
    conditions: Mapping[str, str]
    chains: Sequence[Sequence[Point]]


class Scene(NamedTuple):
    """What moves on one sheet, in its units."""

    paths: list[tuple[str, str]]
    """The CSS class and the SVG path of each obstacle, link and track."""
    beliefs: list[tuple[Point, float]]
    """The centre and the radius of each track's circle."""
    labels: list[tuple[str, str, Placed]]
    """The text, the colour and the position of each label."""
    symbols: list[tuple[str, str, Point]]
    """The name, the CSS class and the position of each peer and router."""


class MovingPicture:
    """Animates a mission with simulated persons, and the track of each person with steps. Passers-by are left out.

    Raises:
        ValueError: nobody knows where a person truly was, or the run has recorded nothing.
    """

    def __init__(self, run: MeasuredRun) -> None:
        self._run = run
        self._trace = run.trace
        self._trails = [one for one in (*run.trace.routers, *run.trace.trails) if len(one.times_s)]
        if not run.trace.are_persons_known:
            raise ValueError(
                "an animation shows true positions, and those of a real person are not known; "
                "play the run with --console instead"
            )

        firsts_s = [float(one.times_s[0]) for one in run.trace.trails if len(one.times_s)]
        begun_s = max((one for one in firsts_s if one <= min(firsts_s) + STARTING_S), default=math.inf)
        self._moments = [Moment(*one) for one in follow_team(run.trace, run.environment) if one[0] >= begun_s]
        if not self._moments:
            raise ValueError("the run has recorded no positions, so there is nothing to draw")
        self._tracks = {name: tracks_of(run.trace, name) for name in run.trace.persons}

        floor = run.true_floor
        places = np.concatenate([one.positions for one in self._trails])
        self._columns = 1 if floor.building is None else math.ceil(math.sqrt(len(floor.building.storeys)))
        side = WIDTH / self._columns
        self._sheets = sheets_of(floor, places, side, 10.0)
        self._written = {
            sheet: [
                *ZonePicture(sheet, floor, self._trace.zones).written,
                Box(8.0, 15.0, BOLD * LETTER * text_length(sheet.title), 0.6 * LETTER),
            ]
            for sheet in self._sheets
        }
        """The boxes in which the background of each sheet has names and its title."""
        self._height = BAND + math.ceil(len(self._sheets) / self._columns) * math.ceil(self._sheets[0].height) + STRIP

    def write(self, file: Path) -> None:
        """Write the GIF, which repeats for ever.

        Raises:
            OSError: the file cannot be written.
        """
        background = _rasterise(
            self._fill(floor=self._run.true_floor, zones=self._trace.zones, scenes=None), system=True
        )
        moments = self.shown_moments()

        def draw(moment: Moment) -> Image.Image:
            return Image.alpha_composite(background, _rasterise(self.draw(moment))).convert("RGB")

        # All frames share one palette, so that the file holds only what changes.
        samples = [draw(one) for one in {self._headline(one)[0]: one for one in moments}.values()]
        colours = [_GREEN, _RED, _BLUE, _PERSON, _THING]
        if any(self._tracks.values()):
            colours.append(_BELIEF)
        samples += [Image.new("RGB", (WIDTH, STRIP), colour) for colour in colours]
        palette = Image.fromarray(np.concatenate([*map(np.asarray, samples)])).quantize(
            128, Image.Quantize.MAXCOVERAGE, kmeans=1
        )

        first, *others = (draw(one).quantize(palette=palette, dither=Image.Dither.NONE) for one in moments)
        durations = [FRAME_MS] * len(others) + [LAST_FRAME_MS]
        first.save(file, "GIF", save_all=True, append_images=others, duration=durations, loop=0)

    def shown_moments(self) -> list[Moment]:
        """Return the moments that get a frame."""
        weights = np.array([1 if self._break_at(one) is None else SLOWER for one in self._moments])
        step = max(round(STEP_S * self._trace.control_hz), math.ceil(weights.sum() / MOST_FRAMES), 1)
        _, firsts = np.unique((np.cumsum(weights) - weights) // step, return_index=True)
        return [self._moments[first] for first in firsts]

    def draw(self, moment: Moment) -> str:
        """Return the SVG of everything that moves."""
        colour, title, detail = self._headline(moment)
        minutes, seconds = divmod(int(moment.time_s), 60)
        return self._fill(
            scenes={sheet: self._lay_out(sheet, moment) for sheet in self._sheets},
            band=BAND,
            colour=colour,
            title=title,
            detail=detail,
            clock=f"{minutes}:{seconds:02}",
            spells=self._draw_strip(moment.time_s),
        )

    # --- Words

    def _break_at(self, moment: Moment) -> ChainBreak | None:
        breaks = self._run.metrics.chain_breaks or ()
        return next((one for one in breaks if one.at_s <= moment.time_s < one.at_s + one.lasted_s), None)

    def _headline(self, moment: Moment) -> tuple[str, str, str]:
        """Return the colour of the band, and its two lines of text."""
        now_s = np.array([moment.time_s])
        inside = [name for name, person in self._trace.persons.items() if person.is_inside(now_s)[0]]
        if not inside:
            return _GREY, "Nobody is inside", ""

        lost = [name for name in inside if moment.conditions.get(name) != "linked"]
        if not lost and len(inside) > 1:
            return _GREEN, f"All {self._trace.naming.noun}s are in contact with the base station", ""
        if not lost:
            relays = len(moment.chains[0]) - 2
            kind = "relay" if self._trace.routers else "robot"
            detail = f"The chain of links leads over {counted(relays, kind)}." if relays else "The link is direct."
            return _GREEN, f"{self._trace.naming.call(inside[0], 'The')} is in contact with the base station", detail

        title = f"No contact with {', '.join(map(self._trace.naming.call, lost))}"
        if (one := self._break_at(moment)) is not None:
            return _RED, title, f"The chain broke: {name_cause(Break(true=(one,)), self._trace.naming)}."
        made_s = self._run.metrics.chain_made_s
        if made_s is None or moment.time_s < made_s:
            detail = "The numbered discs are robots." if self._run.metrics.robots else ""
            return _GREY, f"{title} yet", detail
        return _RED, title, ""

    # --- Shapes

    def _lay_out(self, sheet: MapSheet, moment: Moment) -> Scene:
        scene = Scene([], [], [], [])
        labels = []
        taken = [*self._written[sheet]]

        for thing in self._trace.scenery.things:
            if thing.span_s[0] <= moment.time_s < thing.span_s[1]:
                scene.paths.append(("thing", sheet.outline(shapely.Polygon(thing.outline))))
                if len(self._trace.scenery.things) == 1 and sheet.has(corner := max(thing.outline, key=lambda p: p[1])):
                    labels.append(("obstacle", _THING, Box(*sheet.point(corner), 3.0, 3.0)))

        for link in (link for chain in moment.chains for link in pairwise(chain) if any(map(sheet.has, link))):
            scene.paths.append(("chain", sheet.line(link)))
        for track in self._tracks_at(moment):
            if not track.is_lost:
                scene.paths.append(("belief", sheet.way(np.array(track.path))))
            if sheet.has(track.position):
                scene.beliefs.append((sheet.point(track.position), sheet.scale * track.radius_m))
                room = name_likeliest(track)
                text = "track lost" if track.is_lost else f"believed: {room}" if room else "believed"
                labels.append((text, _BELIEF, Box(*sheet.point(track.position), 5.0, 5.0)))

        broken = self._break_at(moment)
        chained = [place for chain in moment.chains for place in chain]
        closers = broken.closed_by if broken is not None and name_closers(broken) else ()
        for trail in sorted(self._trails, key=lambda one: one.role == "tracked_agent"):
            until = int(np.searchsorted(trail.times_s, moment.time_s, side="right"))
            condition = moment.conditions.get(trail.peer) if trail.is_peer else "linked"
            if not until or condition is None or not sheet.has(trail.positions[until - 1]):
                continue
            x, y = sheet.point(trail.positions[until - 1])
            if trail.role == "tracked_agent":
                since = int(np.searchsorted(trail.times_s, moment.time_s - TRAIL_S))
                scene.paths.append(("trail", sheet.way(trail.positions[since:until])))
            relays = any(math.dist(place, trail.positions[until - 1]) < ON_CHAIN_M for place in chained)
            kind = "relay" if relays and trail.role == "robot" else trail.role
            scene.symbols.append((trail.peer, "down" if condition == "down" else kind, (x, y)))
            taken.append(Box(x, y, SYMBOL, SYMBOL))
            if label := _label_of(trail, condition == "down", trail.peer in closers, self._trace.naming):
                labels.append((*label, taken[-1]))

        layout = LabelLayout(sheet.width, sheet.height, taken)
        for text, colour, beside in reversed(labels):  # the persons' labels are placed first
            if at := layout.place(text, LETTER, beside):
                scene.labels.append((text, colour, at))
        return scene

    def _tracks_at(self, moment: Moment) -> Iterator[TrackReport]:
        """Yield the latest track of each person with steps who is inside."""
        for name, tracks in self._tracks.items():
            after = bisect_right(tracks, moment.time_s, key=lambda entry: entry[0])
            if after and name in moment.conditions and moment.time_s < tracks[after - 1][0] + TRACK_LASTS_S:
                yield tracks[after - 1][1]

    def _draw_strip(self, until_s: float) -> Iterator[tuple[str, str]]:
        """Yield the colour and the SVG path of each piece of the timeline up to a moment.

        The timeline also shows breaks that fall between two frames.
        """
        per_s = WIDTH / self._trace.duration_s
        half_s = 0.5 / self._trace.control_hz
        for colour, from_s, to_s in self._spells:
            if from_s <= until_s:
                x = per_s * (from_s - half_s)
                width = max(per_s * (min(to_s, until_s) - from_s + 2 * half_s), 1.0)
                yield colour, f"M{x:.1f} {self._height}v-{STRIP}h{width:.1f}v{STRIP}z"

    @cached_property
    def _spells(self) -> list[tuple[str, float, float]]:
        """The successive colours of the band, each with the first and the last moment at which it is shown."""
        spells = ((colour, [*some]) for colour, some in groupby(self._moments, lambda one: self._headline(one)[0]))
        return [(colour, some[0].time_s, some[-1].time_s) for colour, some in spells]

    def _fill(self, **values: object) -> str:
        """Fill the template, in which each sheet has a cell of its own."""
        cells = {}
        for number, sheet in enumerate(self._sheets):
            row, column = divmod(number, self._columns)
            x = (column + 0.5) * WIDTH / self._columns - 0.5 * sheet.width
            cells[sheet] = x, BAND + row * math.ceil(sheet.height)
        return render("animation.svg", width=WIDTH, height=self._height, cells=cells, **values)


def _rasterise(svg: str, *, system: bool = False) -> Image.Image:
    """Render an SVG in RGBA. ``system`` adds the system's fonts, which load slowly but cover more writing systems."""
    png = resvg_py.svg_to_bytes(svg, style_sheet=_STYLE, font_files=_FONTS, skip_system_fonts=not system)
    return Image.open(io.BytesIO(png)).convert("RGBA")


def _label_of(trail: Trail, is_down: bool, closes_gap: bool, naming: Naming) -> tuple[str, str] | None:
    """Return the label beside a peer and its colour; None if the peer gets no label."""
    name = "base station" if trail.role == "base_station" else naming.call(trail.peer, "")
    if is_down:
        return f"{name} is down", _RED
    if trail.role == "tracked_agent":
        return name, _PERSON
    if closes_gap:
        return f"{name} closes the gap", _BLUE
    return (name, _INK) if trail.role == "base_station" or trail.lies_on_floor else None
