"""The recommended size of a team, as ``sightline size --json`` prints it.

Shares run from 0 to 1. Positions are (x, y) in metres, in the map frame. In a building, positions refer to the plane in
which the storeys are laid out. :func:`launcher.simulate.sizing.in_frame.in_frame` converts them to the building's
frame, with their storeys. Unset fields are not printed.
"""

from __future__ import annotations

from typing import Literal

from msgspec import UNSET, Struct, UnsetType

from protocol.messages import Point


class StoreyFacts(Struct, frozen=True, kw_only=True):
    """The results of the geometric analysis for one storey."""

    name: str
    toured: bool
    """Whether the person can get to the storey."""
    reached: float
    """The share of the person's floor on this storey that any chain reaches."""
    robots: int | None
    """The number of the answer's robots on wheels that start on this storey; None if all robots climb."""


class RoughAnswer(Struct, frozen=True, kw_only=True):
    """The estimate from the floor's geometry, without any mission."""

    robots: int
    """The rough number (:meth:`launcher.describe.starter.chain_reach.ChainReach.count_roughly`)."""
    chain: int
    """The length of the shortest chain that reaches practically all the reachable floor, in robots."""
    reached: tuple[float, ...]
    """The share of the person's floor that a static chain of 0, 1, 2… robots reaches."""
    walkable: float
    """The share of the drawn floor that the person can get to."""
    persons: int
    """The number of persons who choose their own paths."""
    standing: int | UnsetType = UNSET
    """The number of robots that the static chains of all storeys need together, if no robot in a building climbs. A
    single chain needs fewer robots."""
    storeys: tuple[StoreyFacts, ...] | UnsetType = UNSET
    """The storeys of a building, with the rough number of robots."""
    routers: int | UnsetType = UNSET
    """The number of the scenario's placed routers. All figures of this answer assume these routers."""

    def reached_by(self, robots: int) -> float:
        """The share of the person's floor that a standing chain of any number of robots reaches."""
        return self.reached[min(robots, len(self.reached) - 1)]


class LostContact(Struct, frozen=True, kw_only=True):
    """A time in which a person had no chain."""

    at_s: float
    lasted_s: float
    position: Point
    """The person's position when the break began."""
    storey: str | UnsetType = UNSET


class Death(Struct, frozen=True, kw_only=True):
    """The permanent failure of a robot of the chain during a tour."""

    at_s: float
    gap_s: float
    """The time for which contact was lost because of the death."""
    is_healed: bool
    """Whether contact came back before the tour ended."""


class TourResult(Struct, frozen=True, kw_only=True):
    """One simulated mission. Tours with the same number have the same goals and the same seed for all teams."""

    robots: int
    tour: int
    counted_s: float
    """The time since the first deployment."""
    contact: float
    """The share of that time in contact."""
    breaks: tuple[LostContact, ...] = ()
    paths: tuple[tuple[Point, ...], ...] = ()
    """The paths that the persons walked. In a building, each path is a piece on one storey or flight."""
    storeys: tuple[str, ...] | UnsetType = UNSET
    """The storey of each path. A flight has a name such as ``stairs from ground to first``."""
    goals_reached: int = 0
    """The number of goals that were reached. With several persons, the smallest number counts."""
    pace: float | None = None
    """The mean speed of a person who heeds the advice, as a share of their own speed; None if no person heeds it."""
    stalled: bool = False
    """Whether a person who heeds the advice was held back for so long that the tour was ended."""
    failures: tuple[str, ...] = ()
    load: float | None = None
    """The share of the time in which the team kept its radio's channel busy; None if no channel is modelled."""
    death: Death | None = None


class UnfinishedTour(Struct, frozen=True, kw_only=True):
    """The part of a tour that was simulated when the time ran out."""

    robots: int
    done: float
    """The share of the tour that was simulated."""
    counted_s: float
    contact: float


class TeamGain(Struct, frozen=True, kw_only=True):
    """How much more contact a team had than a smaller one, on the tours that both made."""

    over: int
    """The size of the smaller team."""
    tours: int
    gain: float
    low: float
    high: float
    """The ends of the 95 % interval, by Student's t; -1 and 1 after a single tour."""


class TeamContact(Struct, frozen=True, kw_only=True):
    """All tours of teams of one size."""

    robots: int
    tours: int
    counted_s: float
    contact: float
    low: float
    high: float
    """The ends of the 95 % interval (:func:`launcher.simulate.sizing.contact.bound_loss`)."""
    breaks: int
    longest_break_s: float
    pace: float | None
    stalled: int
    """The number of tours that stalled."""
    gain: TeamGain | None
    """The gain over the next smaller team that was simulated."""


class SpareTeam(Struct, frozen=True, kw_only=True):
    """A larger team, and its results in tours in which a robot of its chain died."""

    robots: int
    tours: int
    """The number of such tours. If this is 0, the team was not simulated. Its size is then the recommended size plus
    one."""
    survives: bool | None = None
    """Whether contact always came back, and reached the aim outside the gaps after deaths; None after too few tours."""
    contact: float | None = None
    """The share of the time in contact, outside the gaps after deaths."""
    longest_gap_s: float | None = None
    failed: tuple[int, ...] = ()
    """The sizes of the smaller teams that did not survive."""


class RadioLoad(Struct, frozen=True, kw_only=True):
    """Shares of the time in which the radio's one channel is busy."""

    team: float
    """The load of the team's own messages, as simulated."""
    voice: float
    """The calculated load of one voice stream that the whole team relays at the lowest rate."""
    carries: bool


class WeakPlace(Struct, frozen=True, kw_only=True):
    """A place near which the person lost contact."""

    number: int
    """The place's rank by lost time. The place with the most lost time has the rank 1."""
    position: Point
    room: str
    """The name of the room; empty if no room with a name is there."""
    breaks: int
    lost_s: float
    storey: str | UnsetType = UNSET
    """The place's storey. On a flight of stairs, it is the storey at the nearer end. If this is set, the position is in
    the building's frame."""


class BasePlace(Struct, frozen=True, kw_only=True):
    """A position of the base station that was considered."""

    position: Point
    start: Point
    """The person's start."""
    suggested: bool
    """Whether it is the position that the scenario has."""
    chosen: bool
    """Whether it is the position that the answer is about."""
    chain: int
    """The number of robots in the chain, as in the rough answer."""
    in_swing: bool = False
    """Whether the position is on a landing, or a door may sweep over it
    (:mod:`launcher.describe.starter.in_the_way`)."""
    team: TeamContact | None = None
    """The tours by which the position was compared. The same team is used at all positions. None if there was no time
    for these tours."""
    gain: TeamGain | None = None
    """The gain of the chosen position over this one."""
    storey: str | UnsetType = UNSET
    """The position's storey. If this is set, both positions are in the building's frame."""


class Remedy(Struct, frozen=True, kw_only=True):
    """A change that the remarks advise."""

    kind: Literal["heeds", "faster", "base", "doors", "smaller", "time"]
    """The kind of change: a person who heeds the advice, faster robots, another position of the base station, a look at
    the map's doors, smaller robots, or more time."""
    time_s: int | None = None
    """The advised time of the search, for the kind ``time``."""


class TeamMix(Struct, frozen=True, kw_only=True):
    """Robots, and routers at the positions that ``sightline place`` proposes."""

    robots: int
    routers: int
    coverage: float
    """The expected share of the person's floor that is in contact."""


class SizeAnswer(Struct, frozen=True, kw_only=True):
    """The answer so far."""

    kind: Literal["rough", "simulated"]
    robots: int
    confirmed: bool = False
    """Whether that team has reached the aim, and tours or geometry have shown that a team with one robot fewer misses
    it."""
    spare: SpareTeam | None = None
    """The team that is to survive the death of a robot; None unless the answer has reached the aim."""
    radio: RadioLoad | None = None
    """The load of the radio with ``robots`` robots; None if no channel is modelled."""
    headline: str = ""
    remarks: tuple[str, ...] = ()
    """Sentences on what the headline leaves out, and on how far it can be trusted."""
    aim: float
    """The share of the time in contact that is asked for."""
    rough: RoughAnswer
    teams: tuple[TeamContact, ...] = ()
    """The simulated teams, the smallest first."""
    weak_places: tuple[WeakPlace, ...] = ()
    """The weak places of the tours with ``robots`` or more robots. Only a finished answer has them."""
    covered: float = 0.0
    """The share of the person's floor that the tours with ``robots`` robots passed."""
    progress: float = 0.0
    finished: bool = False
    ended_by: Literal["", "time", "answer", "user"] = ""
    """The reason why the search ended. ``answer`` means that more tours would not change it, or that all requested
    tours are done."""
    spent_s: float = 0.0
    tour_cost_s: float | None = None
    """About how long one tour takes to simulate on this machine."""
    tours: tuple[TourResult, ...] = ()
    base: Point | None = None
    """The position of the base station that the answer is about."""
    places: tuple[BasePlace, ...] = ()
    """The considered positions of the base station, the most promising first; empty if there was only one."""
    remedies: tuple[Remedy, ...] = ()
    storeys: tuple[StoreyFacts, ...] | UnsetType = UNSET
    """The storeys of a building, with the recommended team."""
    base_storey: str | UnsetType = UNSET
    mixes: tuple[TeamMix, ...] = ()
    """The mixes that are expected to reach the aim, the fewest robots first. The scenario's own routers do not
    count."""
    with_routers: str = ""
    """The mixes in words."""
    unfinished: tuple[UnfinishedTour, ...] = ()
    """The first tours that were not finished when the time ran out. They count for no team, because a tour begins with
    its easiest part."""
