"""The answer to "how many robots does this floor need?", as ``sightline size --json`` prints it.

Shares run from 0 to 1. Positions are (x, y) in metres, in the map frame. In a building they are those of
the plane, until :func:`launcher.simulate.sizing.in_frame.in_frame` gives them their storeys. Unset fields are not
printed.
"""

from __future__ import annotations

from typing import Literal

from msgspec import UNSET, Struct, UnsetType

from protocol.messages import Point


class StoreyFacts(Struct, frozen=True, kw_only=True):
    """What the geometry says of one storey."""

    name: str
    toured: bool
    """Whether the person can get there."""
    reached: float
    """The share of the person's floor on it that any chain reaches."""
    robots: int | None
    """Of the answer's robots on wheels, those that start there; None if all climb."""


class RoughAnswer(Struct, frozen=True, kw_only=True):
    """What the floor's geometry says, without any mission."""

    robots: int
    """A first guess: the chains, and by sight some robots that go ahead of the person."""
    chain: int
    """The robots in the shortest chain that reaches practically all the floor that any chain reaches."""
    reached: tuple[float, ...]
    """By the number of robots from 0: the share of the person's floor that a standing chain of that many reaches."""
    walkable: float
    """The share of the drawn floor that the person can get to."""
    persons: int
    """How many persons go their own ways."""
    standing: int | UnsetType = UNSET
    """If no robot in a building climbs: the robots of all storeys that such chains need. One chain has fewer."""
    storeys: tuple[StoreyFacts, ...] | UnsetType = UNSET
    """Of a building, with the team of the first guess."""
    routers: int | UnsetType = UNSET
    """The placed routers of the scenario, which all these figures count on."""

    def reached_by(self, robots: int) -> float:
        """The share of the person's floor that a standing chain of any number of robots reaches."""
        return self.reached[min(robots, len(self.reached) - 1)]


class LostContact(Struct, frozen=True, kw_only=True):
    """A time in which a person had no chain."""

    at_s: float
    lasted_s: float
    position: Point
    """Of the person, when it began."""
    storey: str | UnsetType = UNSET


class Death(Struct, frozen=True, kw_only=True):
    """A robot of the chain that was killed for good during a tour."""

    at_s: float
    gap_s: float
    """For how long contact was lost because of it."""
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
    """Where each person walked. In a building, each path is a piece on one storey or flight."""
    storeys: tuple[str, ...] | UnsetType = UNSET
    """Of each path. A flight has a name such as ``stairs from ground to first``."""
    goals_reached: int = 0
    """By the person who reached the fewest."""
    pace: float | None = None
    """The share of their speed at which a person got on who heeds the advice; None for others."""
    stalled: bool = False
    """Whether such a person was held back for so long that the tour was ended."""
    failures: tuple[str, ...] = ()
    load: float | None = None
    """The share of the time in which the team kept its radio's channel busy; None if no channel is modelled."""
    death: Death | None = None


class UnfinishedTour(Struct, frozen=True, kw_only=True):
    """The part of a tour that was simulated when the time ran out."""

    robots: int
    done: float
    """The share of the tour."""
    counted_s: float
    contact: float


class TeamGain(Struct, frozen=True, kw_only=True):
    """How much more contact a team had than a smaller one, on the tours that both made."""

    over: int
    """The robots of the smaller team."""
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
    """Over the next smaller team that was simulated."""


class SpareTeam(Struct, frozen=True, kw_only=True):
    """A larger team, and what became of it in tours in which a robot of its chain died."""

    robots: int
    tours: int
    """0: it was not simulated, and has one robot more than the answer."""
    survives: bool | None = None
    """Whether contact always came back, and reached the aim apart from these gaps; None after too few tours."""
    contact: float | None = None
    """Apart from these gaps."""
    longest_gap_s: float | None = None
    failed: tuple[int, ...] = ()
    """The robots of the smaller teams that did not survive."""


class RadioLoad(Struct, frozen=True, kw_only=True):
    """Shares of the time in which the radio's one channel is busy."""

    team: float
    """With the team's own messages, as simulated."""
    voice: float
    """With one voice along the whole team, as calculated for the lowest rate."""
    carries: bool


class WeakPlace(Struct, frozen=True, kw_only=True):
    """A place around which the person was when contact broke."""

    number: int
    """From 1, the costliest first."""
    position: Point
    room: str
    """Empty if no room with a name is there."""
    breaks: int
    lost_s: float
    storey: str | UnsetType = UNSET
    """On a flight, the storey at its nearer end. With a storey, the position is in the building's frame."""


class BasePlace(Struct, frozen=True, kw_only=True):
    """A position of the base station that was considered."""

    position: Point
    start: Point
    """Of the person."""
    suggested: bool
    """Whether it is the position that the scenario has."""
    chosen: bool
    """Whether it is the position that the answer is about."""
    chain: int
    """As in the rough answer."""
    in_swing: bool = False
    """Whether it is on a landing, or a door may sweep over it (:mod:`launcher.describe.starter.in_the_way`)."""
    team: TeamContact | None = None
    """The tours by which it was compared, which have the same team at all positions; None if there was no time."""
    gain: TeamGain | None = None
    """Of the chosen position over this one."""
    storey: str | UnsetType = UNSET
    """With a storey, both positions are in the building's frame."""


class Remedy(Struct, frozen=True, kw_only=True):
    """Something that the remarks advise."""

    kind: Literal["heeds", "faster", "base", "doors", "smaller", "time"]
    """A person who heeds the advice, faster robots, another position of the base station, a look at the map's doors,
    smaller robots, or more time."""
    time_s: int | None = None
    """For ``time``: how much."""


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
    """Whether that team has reached the aim, and tours or geometry have shown that one robot fewer does not."""
    spare: SpareTeam | None = None
    """The team that is to survive the death of a robot; None unless the answer has reached the aim."""
    radio: RadioLoad | None = None
    """With ``robots`` robots; None if no channel is modelled."""
    headline: str = ""
    remarks: tuple[str, ...] = ()
    """What the headline does not say, and how far it can be trusted."""
    aim: float
    """The share of the time in contact that is asked for."""
    rough: RoughAnswer
    teams: tuple[TeamContact, ...] = ()
    """The smallest first."""
    weak_places: tuple[WeakPlace, ...] = ()
    """Of the tours with ``robots`` or more robots. Only a finished answer has them."""
    covered: float = 0.0
    """The share of the person's floor that the tours with ``robots`` robots passed."""
    progress: float = 0.0
    finished: bool = False
    ended_by: Literal["", "time", "answer", "user"] = ""
    """``answer``: more tours would not change it, or all that were asked for are done."""
    spent_s: float = 0.0
    tour_cost_s: float | None = None
    """About how long one tour takes to simulate on this machine."""
    tours: tuple[TourResult, ...] = ()
    quick: bool = False
    beyond_quick: str = ""
    check: None = None
    """These three never change. Programs read their keys."""
    base: Point | None = None
    """The position of the base station that the answer is about."""
    places: tuple[BasePlace, ...] = ()
    """The most promising first; empty if no other position was considered."""
    remedies: tuple[Remedy, ...] = ()
    storeys: tuple[StoreyFacts, ...] | UnsetType = UNSET
    """Of a building, with the recommended team."""
    base_storey: str | UnsetType = UNSET
    mixes: tuple[TeamMix, ...] = ()
    """Those that are expected to reach the aim, the fewest robots first. The scenario's own routers do not count."""
    with_routers: str = ""
    """The mixes in words."""
    unfinished: tuple[UnfinishedTour, ...] = ()
    """First tours that outlasted the time. They count for no team, because a tour begins with its easiest part."""
