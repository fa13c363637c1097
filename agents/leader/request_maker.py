"""Builds plan requests from a peer's belief about the floor, the links, the persons and the robots."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace

from agents.belief.links.carried_routers import CarriedRouters
from agents.belief.links.link_margins import Margins
from agents.belief.links.link_monitor import LinkWatch
from agents.belief.tracking.crew_tracker import CrewTracker
from agents.belief.tracking.target import Target
from agents.core.briefing import Team
from agents.core.radio import Radio
from agents.core.records import LogLine
from agents.core.role import Effect, Record
from agents.core.wording import describe_place
from agents.policies.onset import Onset
from agents.policies.request import PlanRequest
from planning.environment.named_rooms import Room
from planning.links.link_model import LinkModel
from planning.world.world import World
from protocol.messages import Point


class RequestMaker:
    """Builds the plan request from what this peer believes.

    The request maker is kept from one term to the next.

    Args:
        team: has the robots' traits.
        radio: gives the links that plans rely on.
        world: returns the floor as the team believes it to be at present.
        tracker: estimates the persons' positions.
        link_watch: knows which links and routers deliver no messages.
        margins: returns what is measured of the links at present.
        carried: knows which routers have been put down; None if no router is carried.
    """

    def __init__(
        self,
        team: Team,
        radio: Radio,
        world: Callable[[], World],
        tracker: CrewTracker,
        link_watch: LinkWatch,
        margins: Callable[[], Margins] = Margins,
        carried: CarriedRouters | None = None,
    ) -> None:
        self._margins = margins
        self.held_course: Callable[[str, float], Point | None] = lambda *_: None
        """Returns :attr:`Target.held_course` for a person and a time."""
        self.carried = carried or CarriedRouters(team)
        self.last: PlanRequest | None = None
        """The request that was made last."""
        self.tracker = tracker
        self._world = world
        self._link_watch = link_watch
        self._robots = team.robots
        self._margin_m = radio.margin_m
        self._links = self._explained = radio.planned_links(world().sight(radio.margin_m))

    @property
    def world(self) -> World:
        """The floor as the team believes it to be."""
        return self._world()

    def make(
        self, targets: tuple[Target, ...], onset: Onset, routers: Mapping[str, Point], now_s: float
    ) -> PlanRequest:
        """A request without earlier plans or tasks. ``routers`` has both the placed and the dropped routers."""
        if (sight := self.world.sight(self._margin_m)) is not self._links.sight:
            self._links = replace(self._links, sight=sight)
        self._links = self._link_watch.measure(self._links, routers, now_s)
        self.last = PlanRequest(
            world=self.world,
            links=self._links,
            targets=tuple(self._add_course(one, now_s) for one in targets),
            robots=self._robots,
            onset=onset,
            time_s=now_s,
            margins=self._margins(),
        )
        return self.last

    def _add_course(self, target: Target, now_s: float) -> Target:
        """A person who waits for the robots does not rest, so no robot needs to stop beside them for ranges."""
        course = self.held_course(target.name, now_s) if target.ranged_by and not target.has_called else None
        return target if course is None else replace(target, held_course=course, standing=None)

    @property
    def rooms(self) -> Sequence[Room]:
        """The rooms of the present map. In a building, they also name the storeys."""
        return self._world().free.rooms

    def explain(self, links: LinkModel) -> Iterator[Effect]:
        """Log the routers and links that the next plan newly avoids. These lines explain why a chain moves."""
        before = self._explained
        self._explained = links
        for router in sorted(links.silent_routers - before.silent_routers):
            yield _warning(f"no messages arrive via {router}: plans avoid it where possible")
        rooms = links.sight.rooms if links.sight.building else ()
        for end, other in links.dead:
            if (end, other) not in before.dead:
                places = f"{describe_place(end, rooms)} and {describe_place(other, rooms)}"
                despite = "despite line of sight" if links.radio is None else "although the radio should carry"
                yield _warning(f"no radio contact between {places} {despite}: plans avoid this link where possible")


def _warning(text: str) -> Effect:
    return Record(LogLine(level="warning", text=text))
