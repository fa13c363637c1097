"""Starts and ends a peer's terms as the leader, and runs the planning jobs of those terms.

Every voter runs this component, which is idle while another peer leads. Each term has a
:class:`~agents.leader.term.TermOfOffice`, which is discarded when the term ends. A plan that was requested
in an ended term is ignored. The next leader starts from the reports that it has received itself
(:mod:`agents.belief.team.latest_reports`).

Every peer prepares its planner in a background job as soon as the peer starts. If a peer is elected before its planner
is ready, the robots stand until the planner is ready. That takes only a moment if the map has been compiled before. So
the election need not know whether a planner is ready.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple, Protocol

from agents.belief.links.silences import Silences
from agents.belief.team.direction import Direction
from agents.belief.team.election import AT_ONCE_S, Allegiance
from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.standing_orders import StandingOrders
from agents.belief.team.surroundings import OwnBody
from agents.belief.team.topology import TeamTree
from agents.core.briefing import Briefing
from agents.core.role import Compute, Effect, Event, JobDone
from agents.leader.acting_term import ActingTerm
from agents.leader.batteries.relief import ReliefDesk
from agents.leader.operator_instructions import OperatorDesk
from agents.leader.planner.result import PlanResult
from agents.leader.policy_monitor import PolicyWatch
from agents.leader.request_maker import RequestMaker
from agents.leader.steered_term import SteeredTerm
from agents.leader.term import TermOfOffice
from agents.policies.request import Bids, PlanRequest
from agents.reporting.alarms import Concern
from agents.robot.steering.held_ground import HeldGround
from protocol.messages import Mayday, Point, Term

PREPARING: Final = "preparing to plan"
"""Name of the background job that prepares the planner."""

PLANNING: Final = "planning"
"""Name of the background job that makes a plan."""

GRACE_S: Final = 1.5
"""How long the first plan waits for robots that have not been heard, counted from when this peer started."""


class Planner(Protocol):
    """The methods of a team planner that the leader calls. They are pure, so jobs can run them."""

    def prepare(self) -> None:
        """Build or load all that planning needs."""

    def object_to(self, place: Point, robot: str | None) -> str:
        """Why ``robot`` cannot be sent to a position; empty if it can. Without ``robot``: why no robot can."""

    def plan(self, request: PlanRequest) -> PlanResult:
        """The goal of each robot, and the task or motion that takes it there."""


class Auctions(Protocol):
    """The methods of an auctioneer that the leader calls."""

    @property
    def busy(self) -> bool:
        """Whether an auction of this peer is open."""

    def hold(self, request: PlanRequest, /) -> Iterable[Effect]:
        """Open an auction for a request."""

    def take(self) -> Bids | None:
        """The outcome of the auction that has just closed; None if there is none. Each outcome is returned once."""


class Steering(NamedTuple):
    """The arguments that only a :class:`~agents.leader.steered_term.SteeredTerm` takes."""

    held: HeldGround
    direction: Direction
    silences: Silences


class Leadership:
    """Begins and ends this peer's terms as the leader, and runs their planning jobs.

    Args:
        briefing: has the team, the rates, and the choices for planning.
        allegiance: tells whether this peer leads.
        tree: negotiates the team's tree of links.
        orders: is given this peer's own orders.
        reports: has the latest reports of the other peers.
        requests: builds the plan requests.
        planner: returns the planner of the present map.
        auctioneer: holds an auction before each plan; None if the leader plans alone.
        body: this peer's own body, if it is a robot.
        now_s: the present time.
        relief: decides which robots are to charge; None if no robot is ever sent to charge.
        motion: the extra arguments of a term, if robots steer themselves. Otherwise the class of the terms, such as the
            class for motion in stages.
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
        self._policy_watch = PolicyWatch(briefing.planning.policy)
        self._prepared = False
        self._leading: TermOfOffice | None = None
        self._asked: TermOfOffice | None = None
        """The term whose request the planning job answers."""
        self._calling: list[str] = []
        """The persons whose maydays have yet to be entered as instructions."""

    @property
    def _term(self) -> Term | None:
        return self._motion.direction.term if isinstance(self._motion, Steering) else self._allegiance.term

    @property
    def next_s(self) -> float:
        """When :meth:`handle` has to be called next."""
        term = self._term
        leading = self._leading
        if leading is None:
            return math.inf if term is None else AT_ONCE_S
        return leading.next_s if term == leading.term else AT_ONCE_S

    @property
    def aside(self) -> Mapping[str, Point]:
        """The stuck robots, which take no part in the plan, and their positions; empty unless this peer leads."""
        return {} if self._leading is None else self._leading.aside

    @property
    def left_out(self) -> Mapping[str, Point]:
        """The positions of the robots that stand where the map has no room for them; empty unless this peer leads."""
        return {} if self._leading is None else self._leading.left_out

    @property
    def battery_concerns(self) -> Sequence[Concern]:
        """The present alarms about batteries; empty unless this peer leads."""
        return () if self._relief is None else self._relief.concerns

    def policy_concerns(self, now_s: float) -> Sequence[Concern]:
        """The present alarm about a user's policy; empty unless this peer leads."""
        return () if self._leading is None else self._policy_watch.concerns(now_s)

    def note_mayday(self, call: Mayday) -> None:
        """Note a call for help that this peer has received itself. The next :meth:`handle` gives the call its time."""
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
            self._policy_watch.note_result(event.failure)
            if leading is not None and leading is asked:
                leading.take(event, now_s)

        if leading is not None:
            leading.lead(now_s)
            request = self._ask(leading, now_s, effects)
            if request is not None:
                self._asked = leading
                self._policy_watch.note_request(now_s)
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
        """The request, with the robots that are to charge added."""
        return request if request is None or self._relief is None else self._relief.direct(request)

    def _ask(self, leading: TermOfOffice, now_s: float, effects: list[Effect]) -> PlanRequest | None:
        """The request to plan now, if any. With auctions, a request is returned only when an auction closes."""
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
