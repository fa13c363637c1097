"""Tracks which voters this voter no longer hears, and which of them it should hear.

An unheard robot is most likely alive at its post, beyond a gap. The robot is *missed* only if it should be heard: by
the map, a member of this partition has had a link to that post for a while, and yet has heard nothing. Every voter
keeps this account, because any voter may have to close the gap.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Final, NamedTuple

import numpy as np

from agents.core.briefing import Briefing, RobotTraits, Team
from agents.core.periodic import Rhythm
from agents.core.role import Effect, Event, Heard, Woken
from planning.environment.certain_sight import pulled_inside
from planning.links.link_model import LinkModel
from protocol.messages import Capsule, Point, Sighting, State

SILENT_S = 0.7
"""Least time without a message after which a voter is unheard. Each voter reports twice a second."""

SILENT_REPORTS = 1.4
"""Least number of reporting periods without a message after which a voter is unheard."""

REROUTED_S: Final = 0.2
"""Additional delay of a message where peers relay, when a link on its route has failed."""

LOOK_S: Final = 0.2
"""Time between two checks of which unheard voters should be heard."""

MOVED_M: Final = 0.3
"""Distance by which a sighting has to move to count as new."""

SIGHTING_ERROR_M: Final = 0.15
"""A scanner's position of an unheard robot is corrected when it is off by more than this."""

PITCH_M: Final = 0.1
"""An obstacle's position is rounded to this spacing, so that noise in a pose does not create a new obstacle."""

ESCORTS_S: Final = 20.0
"""Time for which an unheard escort is taken to stay with its person."""

WINDING: Final = 1.5
"""The time that a robot takes to reach its post, divided by the time for a straight line at full speed."""

APART_M = 1.0
"""Least distance between two of the positions from which a voter is missed."""

MOST_PLACES = 8
"""Greatest number of positions from which a voter is missed. The positions that were added last are kept."""


class Unheard(NamedTuple):
    """A voter that this voter does not hear. Positions are metres in the map frame."""

    position: Point
    """The voter's position when it was last heard."""
    heard_s: float
    """The time at which the voter was last heard."""
    post: Point | None
    """The position at which the voter is likely to stay; None for an escort."""
    escorts: str | None = None
    missed_from: tuple[Point, ...] = ()
    """The positions from which the voter should have been heard."""
    sighting: Sighting | None = None
    """The last scan result for the voter's reserved area."""
    may_escort: str | None = None
    """The person whom the voter probably still escorts, because an escort drives on without a leader."""


@dataclass(eq=False)
class _Voter:
    """The known facts about one other voter."""

    position: Point
    heard_s: float
    state: State | None = None
    linked_s: float | None = None
    """The time since which a member has had a link to the voter's post; None while no member has such a link."""
    missed_from: list[Point] = field(default_factory=list)
    sighting: Sighting | None = None
    sightings: dict[str, Sighting] = field(default_factory=dict)
    """Member → its last sighting of the voter."""

    @property
    def post(self) -> Point | None:
        """The position at which the voter is likely to stay; None for an escort."""
        if (state := self.state) is None or state.driving is None:
            return self.position
        return None if state.driving.escorts else state.target or self.position


class Silences:
    """Keeps one voter's account of the unheard voters. Positions are metres in the map frame.

    This component needs no wake-ups of its own, because a peer is woken often for its body anyway.

    Args:
        briefing: gives the voters, their starts, and the rates of their messages.
        name: this voter's name.
        links: returns the links that plans rely on.
        now_s: the present time. Until a voter is first heard, it counts as heard at this time, at its start position.
    """

    hears = frozenset({"state", "heartbeat", "vote", "vote_request"})
    next_s = math.inf

    def __init__(self, briefing: Briefing, name: str, links: Callable[[], LinkModel], now_s: float) -> None:
        team = briefing.team
        rates = briefing.rates
        self._drives_in_parts = briefing.drives_in_parts
        self.silent_s = max(SILENT_S, SILENT_REPORTS / max(rates.control_hz, rates.heartbeat_hz))
        self.silent_s += REROUTED_S * briefing.radio.is_relayed
        self._voters = {one: _Voter(team.starts[one], now_s) for one in team.voters.voters if one != name}
        self._team = team
        self._hears_all = not briefing.radio.is_relayed
        """Whether every peer hears every other directly. No gap can then explain a silence."""
        self._links = links
        self._position = team.starts[name]
        self._looking = Rhythm(LOOK_S, now_s)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note which voters are heard, and check which unheard voters should be heard."""
        if isinstance(event, Heard) and (voter := self._voters.get(event.envelope.sender)) is not None:
            voter.heard_s = now_s
            if isinstance(state := event.envelope.body, State):
                voter.state = state
                voter.position = state.position
                self.note_sightings(state.sightings, now_s, event.envelope.sender)
            if voter.linked_s is not None or voter.missed_from or voter.sighting is not None:
                voter.linked_s = None
                voter.missed_from = []
                voter.sighting = None
                voter.sightings = {}
        elif isinstance(event, Woken):
            self._position = event.position
            if self._looking.due(now_s) and (names := self.names(now_s)):
                self._find_missed(names, now_s)
        return ()

    def note_sightings(self, sightings: Iterable[Sighting], now_s: float, member: str = "") -> None:
        """Note the sightings by a member's scanner. By default the member is this voter.

        A member repeats its sighting long after the scan. So only a change counts, and the latest change wins.
        """
        for sighting in sightings:
            voter = self._voters.get(sighting.robot)
            if voter is None or now_s <= voter.heard_s + self.silent_s:
                continue
            if _is_news(sighting, voter.sightings.get(member)):
                voter.sightings[member] = sighting
                voter.sighting = sighting if _is_news(sighting, voter.sighting) else voter.sighting

    def names(self, now_s: float) -> list[str]:
        """The voters that are unheard."""
        return [name for name, one in self._voters.items() if now_s > one.heard_s + self.silent_s]

    def unheard(self, now_s: float) -> dict[str, Unheard]:
        """Return the known facts about each unheard voter."""
        found = {}
        for name in self.names(now_s):
            one = self._voters[name]
            links = self._links()
            # A revision of the map may explain the silence. For example, a door may have shut.
            post = one.post or one.position
            stands = one.sighting is not None and one.sighting.position is not None
            missed = tuple(at for at in one.missed_from if stands or _nearest_linked(links, [at], post) is not None)
            missed = (post,) if self._hears_all else missed

            escorts = None if one.state is None or one.state.driving is None else one.state.driving.escorts
            goes_on = escorts if self._drives_in_parts and not stands and now_s < one.heard_s + ESCORTS_S else None
            found[name] = Unheard(
                position=one.position,
                heard_s=one.heard_s,
                post=one.post,
                escorts=escorts,
                missed_from=missed,
                sighting=one.sighting,
                may_escort=goes_on,
            )
        return found

    def lacks_base(self, now_s: float) -> bool:
        """Whether the base station is unheard."""
        return self._team.base in self.names(now_s)

    def is_answered(self, keeper: str, now_s: float) -> bool:
        """Whether some voter is heard, and reports that it accepts the grants of the leader ``keeper``."""
        states = (one.state for one in self._voters.values() if now_s <= one.heard_s + self.silent_s)
        return any(one and one.ground and one.ground.heard and one.ground.heard.leader == keeper for one in states)

    def absent(self, now_s: float, freed: Collection[str] = ()) -> list[str]:
        """The unheard robots, except those that an operator has ``freed``."""
        return [name for name in self.names(now_s) if name in self._team.robots and name not in freed]

    def unaccounted(self, now_s: float, freed: Collection[str] = ()) -> list[Point]:
        """Return the last positions of the :meth:`absent` robots, except those that a scanner has found standing."""
        robots = (self._voters[name] for name in self.absent(now_s, freed))
        return [one.position for one in robots if one.sighting is None or one.sighting.position is None]

    def wrecks(self, now_s: float, freed: Collection[str] = ()) -> tuple[Capsule, ...]:
        """The bodies of the unheard robots that a scanner has found, except those that an operator has ``freed``."""
        return list_wrecks(self._team, {name: self._voters[name].sighting for name in self.absent(now_s, freed)})

    def news(self, now_s: float) -> object:
        """A value that changes when a voter falls silent, is heard again, is first missed, or is sighted."""
        return [(name, bool(self._voters[name].missed_from), self._voters[name].sighting) for name in self.names(now_s)]

    def _find_missed(self, names: list[str], now_s: float) -> None:
        links = self._links()
        heard = [one for name, one in self._voters.items() if name not in names]
        members = [self._position, *(member.position for member in heard)]

        for name in names:
            one = self._voters[name]
            post = one.post or one.position
            if _nearest_linked(links, members, post) is None:
                one.linked_s = None
                continue

            if one.linked_s is None:
                is_first_look = now_s < one.heard_s + self.silent_s + 1.5 * LOOK_S
                one.linked_s = one.heard_s if is_first_look else now_s
                if (
                    post != one.position and _nearest_linked(links, members, one.position) is None
                ):  # the voter is still on its way to the post
                    drives_s = WINDING * links.sight.space.from_above_m(one.position, post) / self._team.speed_of(name)
                    one.linked_s = max(one.linked_s, one.heard_s + drives_s)

            # A member is no witness if it has sent nothing since `due_s`. It may be beyond the same gap, and about to
            # count as unheard.
            due_s = one.linked_s + self.silent_s
            witnesses = [self._position] if now_s >= due_s else []
            witnesses += [each.position for each in heard if each.heard_s >= due_s]

            place = _nearest_linked(links, witnesses, post)
            near = [] if place is None else [at for at in one.missed_from if math.dist(place, at) <= APART_M]
            if (
                place is not None and _nearest_linked(links, near, post) is None
            ):  # a map revision may have cut the links from the positions in `near`
                one.missed_from = [*(at for at in one.missed_from if at not in near), place][-MOST_PLACES:]


def list_wrecks(team: Team, sightings: Mapping[str, Sighting | None]) -> tuple[Capsule, ...]:
    """Return the discs round the unheard robots that a scanner has found. Leader and robots plan round the same discs.

    Paths are planned for the disc that a robot sweeps when it turns, but a robot passes a wreck lengthways. So each
    wreck's disc is smaller by the width that this saves, for the robot that saves least.
    """
    saved_m = min((2.0 * (robot.radius_m - robot.box.side_m) for robot in team.robots.values()), default=0.0)
    return tuple(
        make_disc(one.position, max(wreck_radius_m(team.robots[name]) - saved_m, 0.0))
        for name, one in sightings.items()
        if one is not None and one.position is not None
    )


def wreck_radius_m(robot: RobotTraits) -> float:
    """How far a robot's body may reach from where a scanner has found it."""
    return robot.radius_m + min(robot.pose_error_m, SIGHTING_ERROR_M)


def make_disc(position: Point, radius_m: float) -> Capsule:
    """Return the reserved area of a robot that stands at a position; metres, map frame."""
    x, y = (PITCH_M * round(one / PITCH_M) for one in position)
    return x, y, x, y, radius_m


def _is_news(sighting: Sighting, before: Sighting | None) -> bool:
    """Whether a sighting is new. Noise must not move an obstacle, because each move recomputes the paths round it."""
    if before is None or before.position is None or sighting.position is None:
        return sighting != before
    return math.dist(before.position, sighting.position) > MOVED_M


def _nearest_linked(links: LinkModel, members: list[Point], post: Point) -> Point | None:
    """The position of the nearest member that has a link to a post; None if no member has such a link."""
    if not members:
        return None
    inside = pulled_inside(links.sight, [post, *members])
    rows = np.flatnonzero(links.linked(inside[:1], inside[1:])[0]).tolist()
    return min((members[row] for row in rows), key=lambda one: math.dist(one, post), default=None)
