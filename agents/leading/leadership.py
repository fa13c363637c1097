"""Leading the team: a part of every peer that has a vote, idle while another one leads.

Each term has a :class:`~agents.leading.term_of_office.TermOfOffice`, which is dropped whole when the term ends.
What was planned for it is ignored, and the next leader begins from what it has heard itself
(:mod:`agents.team.latest_reports`).

Every peer prepares its planner beside its control loop as soon as it starts. A leader that is elected earlier has the
team hold until the planner is ready. That takes a moment where the map has been compiled before, and the election need
not know what leading needs.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple, Protocol

from agents.briefing import Briefing
from agents.leading.acting_term import ActingTerm
from agents.leading.batteries.relief_desk import ReliefDesk
from agents.leading.operator_desk import OperatorDesk
from agents.leading.planner.result import PlanResult
from agents.leading.request_maker import RequestMaker
from agents.leading.steered_term import SteeredTerm
from agents.leading.term_of_office import TermOfOffice
from agents.policies.request import Bids, PlanRequest
from agents.role import Compute, Effect, Event, JobDone
from agents.situation.alarm_book import Concern
from agents.steering.held_ground import HeldGround
from agents.team.allegiance import AT_ONCE_S, Allegiance
from agents.team.direction import Direction
from agents.team.latest_reports import LatestReports
from agents.team.silences import Silences
from agents.team.standing_orders import StandingOrders
from agents.team.surroundings import OwnBody
from agents.team.topology import TeamTree
from protocol.messages import Mayday, Point, Term

PREPARING: Final = "preparing to plan"
PLANNING: Final = "planning"
"""Names of the jobs beside the control loop."""

GRACE_S: Final = 1.5
"""How long the first plan waits for robots that have not been heard, counted from when this peer started."""


class Planner(Protocol):
    """The part of a team planner that is used here. Pure, so that jobs can run it."""

    def prepare(self) -> None:
        """Build or load all that planning needs."""

    def object_to(self, place: Point, robot: str | None = None) -> str:
        """Why a robot cannot be sent to a position, or no robot if none is named; empty if it can."""

    def plan(self, request: PlanRequest) -> PlanResult:
        """Where everybody should stand, and how everybody gets there."""


class Auctions(Protocol):
    """The part of an auctioneer that is used here."""

    @property
    def busy(self) -> bool:
        """Whether an auction of this peer is open."""

    def hold(self, request: PlanRequest, /) -> Iterable[Effect]:
        """Open an auction for a request."""

    def take(self) -> Bids | None:
        """The outcome of the auction that has just closed, once; else None."""


class Steering(NamedTuple):
    """The arguments that only a :class:`~agents.leading.steered_term.SteeredTerm` takes."""

    held: HeldGround
    direction: Direction
    silences: Silences


class Leadership:
    """Begins and ends this peer's terms as the leader, and runs their planning jobs.

    Args:
        briefing: has the team, the rates, and the choices for planning.
        allegiance: says whether this peer leads.
        tree: negotiates the team's tree.
        orders: takes this peer's own orders.
        reports: latest reports of the others.
        requests: gathers what this peer believes.
        planner: returns that of the present map.
        auctioneer: holds an auction before each plan; None: the leader plans alone.
        body: this peer's own body, if it is a robot.
        now_s: the present time.
        relief: says which robots are to charge; None: none ever is.
        motion: what the terms need if robots steer themselves; else the class of the terms, as for stages.
    """

    hears = frozenset({"state", "intent"})

    def __init__(
        self,
        briefing: Briefing,
        allegiance: Allegiance,
        tree: TeamTree,
        orders: StandingOrders,
        reports: LatestReports,
        requests: RequestMaker,
        planner: Callable[[], Planner],
        auctioneer: Auctions | None,
        body: OwnBody | None,
        now_s: float,
        relief: ReliefDesk | None = None,
        *,
        motion: Steering | type[TermOfOffice],
    ) -> None:
        self._briefing = briefing
        self._allegiance = allegiance
        self._tree = tree
        self._orders = orders
        self._reports = reports
        self._requests = requests
        self._planner = planner
        self._body = body
        self._complete_by_s = now_s + GRACE_S
        self._auctioneer = auctioneer
        self._relief = relief
        self._motion = motion
        self._desk = OperatorDesk(briefing.team, briefing.planning, orders)
        self._prepared = False
        self._leading: TermOfOffice | None = None
        self._asked: TermOfOffice | None = None
        """The term whose request the planning job answers."""
        self._calling: list[str] = []

    @property
    def _term(self) -> Term | None:
        return self._motion.direction.term if isinstance(self._motion, Steering) else self._allegiance.term

    @property
    def next_s(self) -> float:
        """When leading needs attention next."""
        term = self._term
        leading = self._leading
        if leading is None:
            return math.inf if term is None else AT_ONCE_S
        return leading.next_s if term == leading.term else AT_ONCE_S

    @property
    def aside(self) -> Mapping[str, Point]:
        """Robots that take no part in the plan as they do not get on, and where they stand; empty unless it leads."""
        return {} if self._leading is None else self._leading.aside

    @property
    def left_out(self) -> Mapping[str, Point]:
        """Robots for which the map has no room where they stand, and their positions; empty unless it leads."""
        return {} if self._leading is None else self._leading.left_out

    @property
    def battery_concerns(self) -> Sequence[Concern]:
        """What is wrong with batteries; empty unless it leads."""
        return () if self._relief is None else self._relief.concerns

    def note_mayday(self, call: Mayday) -> None:
        """Take a call for help that this peer has received itself. :meth:`handle` dates it."""
        self._calling += call.agents

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Begin or end a term, and lead in it."""
        if self._calling:
            self._desk.note("mayday", self._calling, now_s)
            self._calling = []
        if self._prepared and self._leading is None and self._asked is None and self._term is None:
            return ()
        effects: list[Effect] = []
        if not self._prepared:
            self._prepared = True
            effects.append(Compute(PREPARING, self._planner().prepare))
        term = self._term
        if term is None:
            self._leading = None
        elif self._leading is None or self._leading.term != term:
            self._leading = self._begin(term, now_s)
        leading = self._leading
        if isinstance(event, JobDone) and event.job == PLANNING:
            asked = self._asked
            self._asked = None
            if leading is not None and leading is asked:
                leading.take(event, now_s)
        if leading is not None:
            leading.lead(now_s)
            request = self._ask(leading, now_s, effects)
            if request is not None:
                self._asked = leading
                effects += self._requests.explain(request.links)
                effects.append(Compute(PLANNING, self._planner().plan, (request,)))
            effects += leading.collect()
        return effects

    def _begin(self, term: Term, now_s: float) -> TermOfOffice:
        arguments = (
            self._briefing,
            term,
            self._allegiance,
            self._tree,
            self._orders,
            self._reports,
            self._requests,
            self._body,
            self._desk,
        )
        if not isinstance(self._motion, Steering):
            return self._motion(*arguments, now_s=now_s, complete_by_s=self._complete_by_s)
        kind = ActingTerm if self._motion.direction.acts else SteeredTerm
        begun = kind(*arguments, **self._motion._asdict(), now_s=now_s, complete_by_s=self._complete_by_s)
        if isinstance(self._leading, SteeredTerm):
            begun.inherit(self._leading)
        return begun

    def _direct(self, request: PlanRequest | None) -> PlanRequest | None:
        """The request with the robots that are to charge."""
        return request if request is None or self._relief is None else self._relief.direct(request)

    def _ask(self, leading: TermOfOffice, now_s: float, effects: list[Effect]) -> PlanRequest | None:
        """The request to plan now. With auctions, one has to close first."""
        busy = self._asked is not None
        if self._auctioneer is None or isinstance(leading, ActingTerm):
            return self._direct(leading.ask(now_s, busy=busy))
        bids = None if busy else self._auctioneer.take()
        if bids is not None:
            request = self._direct(leading.ask_now(now_s))
            return None if request is None else replace(request, bids=bids)
        draft = self._direct(leading.draft(now_s, busy=busy or self._auctioneer.busy))
        if draft is not None:
            effects += self._auctioneer.hold(draft)
        return None
