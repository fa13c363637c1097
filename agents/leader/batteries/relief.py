"""Lets the leader decide once a second which robots are to charge, and publishes each robot's duty.

A *roll* is a snapshot of the robots and their batteries. The *rota* (:mod:`agents.leader.batteries.charging_schedule`)
turns a roll into *duties*, such as "in use" or "going home". *Home* is where a robot charges, near the base station.
Every voter receives the duties, so a new leader continues with them.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final, Literal

from agents.belief.team.direction import Direction
from agents.belief.team.election import Allegiance
from agents.belief.team.standing_orders import StandingOrders
from agents.core.briefing import Team
from agents.core.periodic import Rhythm
from agents.core.records import LogLine
from agents.core.role import Compute, Effect, Event, Heard, JobDone, Publish, Record
from agents.leader.batteries import battery_text as words
from agents.leader.batteries.battery_monitor import BatteryWatch, HeardBattery
from agents.leader.batteries.chargers import NEAR_M, HomeSurvey, survey
from agents.leader.batteries.charging_schedule import AWAY, Roll, Rota
from agents.leader.batteries.reserve import Reserve
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.reporting.alarms import Concern
from planning.environment.named_rooms import Room
from protocol.messages import Duty, Point, ReliefReport, RobotDuty, Term

SURVEYING: Final = "surveying the path home"
"""Name of the background job that measures the paths home."""

ROLL_S: Final = 1.0
"""Time between two rolls."""

RECENT_ROLLS: Final = 30
"""Number of past rolls whose need for relays is remembered. Posts that were needed then will probably be needed
again."""

ASSUMED_S: Final = 600.0
"""Driving time on a full charge that is assumed if a robot reports no ``endurance_s``. Such a robot reports no
``full_in_s`` either. The forecast needs ``full_in_s``, so it never rests on this assumed time."""

AT_CHARGER_M: Final = 0.8
"""A robot within this distance of its charging position has arrived."""

MOVED_M: Final = 0.2
"""A robot that has moved farther than this distance between two rolls counts as driving."""

PLUGGED_S: Final = 60.0
"""An alarm is raised if the charge of a robot at home has not risen for this time."""


class ReliefDesk:
    """Manages the batteries. Every voter has a desk, which is idle unless the voter is the leader or an acting leader.

    The desk is also idle until some robot has reported its charge.

    Args:
        team: has the robots.
        allegiance: tells whether this peer is the leader.
        orders: has the plan in force, and the operators' instructions.
        batteries: has the last battery report of each robot.
        position_of: returns the position of a robot; None if the robot is absent or lost.
        roadmap: returns the roadmap of the present map.
        rooms: the named rooms of the map.
        direction: tells whether this peer is an acting leader. If None, only an elected leader sends robots home.
    """

    hears = frozenset({"relief"})
    next_s = math.inf

    def __init__(
        self,
        team: Team,
        allegiance: Allegiance,
        orders: StandingOrders,
        batteries: BatteryWatch,
        position_of: Callable[[str], Point | None],
        roadmap: Callable[[], Roadmap],
        rooms: Sequence[Room] = (),
        direction: Direction | None = None,
    ) -> None:
        self.concerns: list[Concern] = []
        """The present alarms about batteries; empty unless this peer leads."""
        self._team = team
        self._orders = orders
        self._heard = batteries.heard
        self._office = direction or allegiance
        self._position_of = position_of
        self._roadmap = roadmap
        self._rooms = rooms
        self._rhythm = Rhythm(ROLL_S, 0.0)
        self._is_surveying = False
        self._term: Term | None = None
        self._rota = Rota({})
        self._epoch = 0
        self._duties: dict[str, RobotDuty] = {}
        """Robot → its duty as last published by any leader."""
        self._known_orders: set[str] = set()
        """The ids of the orders ``go`` that were in force when these duties were given."""
        self._posts: deque[int] = deque(maxlen=RECENT_ROLLS)
        """The number of relays that were needed at each of the last rolls."""
        self._were: dict[str, Point] = {}
        """Where the robots were at the last roll."""
        self._risen: dict[str, tuple[float, float]] = {}
        """Robot at home → its charge after the last rise, and the mission time of that rise."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Remember another leader's duties, or begin or end a roll."""
        if not self._heard:
            return ()

        term = self._office.term
        if term != self._term:
            self._term = term
            self.concerns = []
            self._rota = Rota({name: one.duty for name, one in self._duties.items()})

        if isinstance(event, Heard) and isinstance(report := event.envelope.body, ReliefReport):
            if term is None and report.epoch >= self._epoch:
                self._epoch = report.epoch
                self._duties = {one.robot: one for one in report.robots if one.robot in self._team.robots}
                self._known_orders = {*self._list_sent().values()}
        elif isinstance(event, JobDone) and event.job == SURVEYING:
            self._is_surveying = False
            if term is not None and not event.failure:
                return [*self._call_roll(event.result, term, now_s)]
        elif term is not None and not self._is_surveying and self._rhythm.due(now_s):
            self._is_surveying = True
            return (Compute(SURVEYING, survey, (self._roadmap(), self._positions())),)
        return ()

    def direct(self, request: PlanRequest) -> PlanRequest:
        """The plan request, with the robots that are to charge added.

        These robots are listed in ``homeward``, so that the policy can weigh their drive home against the chain. If the
        policy cannot do that, or during a search, the robots are also listed in ``sent``, like robots that an operator
        has sent. A robot that is in both lists waits until the new relays are at their posts.

        An *overdue* robot has just enough charge left to drive home. It is listed in ``sent`` and ``recalled``, but not
        in ``homeward``. So it drives home even if links break. Any other robot obeys an operator's new order.
        """
        if not any(one.place for one in self._duties.values()):
            return request

        why = None if request.previous is None else request.previous.why
        weighs = self._roadmap().abilities.batteries and not (why is not None and why.searches)
        overdue = self._rota.overdue
        obeying = self._list_newly_sent() - overdue
        homes = {name: one.place for name, one in self._duties.items() if one.place and name not in obeying}

        # A robot that has left an operator's goal to charge was overdue, though a new leader may not know that.
        recalled = frozenset(name for name in homes if name in overdue or name in request.sent)
        homeward = {name: place for name, place in homes.items() if name not in recalled}
        sent = {**request.sent, **{name: place for name, place in homes.items() if name in recalled or not weighs}}
        return replace(request, homeward=homeward, sent=sent, recalled=recalled)

    def object_to_sending(self, robot: str, now_s: float) -> str:
        """Why a robot's battery does not let an operator send it anywhere; empty if it does, or if it is unknown."""
        duty = self._duties.get(robot)
        if duty is None or robot not in self._heard:
            return ""

        reserve = self._reserve(robot, self._heard[robot], duty.home_s or 0.0, now_s)
        is_too_low = robot in self._rota.overdue or reserve.leaves_in_s <= 0.0
        return words.describe_refusal(duty) if is_too_low else ""

    def _list_sent(self) -> dict[str, str]:
        """Robot that an operator has sent somewhere → the id of that order."""
        standing = self._orders.book.ledger.standing
        return {order.robot: entry.order.correlation for order, entry in standing if order.robot and order.place}

    def _list_newly_sent(self) -> set[str]:
        """The robots that operators have sent somewhere since the duties were given."""
        return {name for name, order in self._list_sent().items() if order not in self._known_orders}

    def _positions(self) -> dict[str, Point]:
        return {name: position for name in self._team.robots if (position := self._position_of(name)) is not None}

    def _call_roll(self, found: HomeSurvey, term: Term, now_s: float) -> Iterator[Effect]:
        """Apply the rota to the present team, update the duties and the alarms, and publish the duties."""
        positions = self._positions()
        order = self._orders.latest
        instructions = [one for one in self._orders.instructions if one.agent is None]
        held = {one.robot for one in instructions if one.what in ("hold", "leave", "free")}
        heard = {name: self._heard[name] for name in positions if name in self._heard}
        empty = {name for name, (report, _) in heard.items() if report.charge == 0.0 and not report.charging}

        homes_s = {name: length_m / self._team.robots[name].speed_m_s for name, length_m in found.lengths_m.items()}
        reserves = {name: self._reserve(name, heard[name], homes_s.get(name, 0.0), now_s) for name in heard}
        sent = self._list_sent()
        posts = order.relays_needed if order is not None and order.decision else len(positions)
        if order is not None and order.decision:
            self._posts.append(posts)

        roll = Roll(
            reserves={name: one for name, one in reserves.items() if name not in held | empty | found.stranded},
            others=len(positions.keys() - (heard.keys() - (found.stranded - empty)) - held - sent.keys()),
            relays=() if order is None else {relay.robot for relay in order.relays},
            at_home={name for name in heard if self._is_home(name, positions[name])},
            driving={name for name, at in positions.items() if math.dist(at, self._were.get(name, at)) > MOVED_M},
            sent=sent.keys(),
            newly_sent=self._list_newly_sent(),
            posts=posts,
            recent_posts=max(self._posts, default=0),
            most_posts=found.most_relays,
        )
        self._rota.update(roll)
        self._were = positions
        self._known_orders = {*sent.values()}

        before = self._duties
        self._duties = {}
        self._epoch = max(term.epoch, self._epoch)
        places = self._choose_places(found.positions, before, positions)

        for name, (report, _) in heard.items():
            duty: Duty = "empty" if name in empty else self._rota.duties.get(name, "in_use")
            self._duties[name] = entry = RobotDuty(
                robot=name,
                charge=report.charge,
                endurance_s=report.endurance_s,
                duty=duty,
                place=places.get(name),
                home_s=round(homes_s[name], 1) if name in homes_s else None,
            )
            was = before[name].duty if name in before else "in_use"
            if duty != was and not {duty, was} <= {"in_use", "ready"}:
                yield Record(LogLine(level="warning" if duty == "empty" else "info", text=words.describe_duty(entry)))

        # An instruction that names no robot holds all robots.
        halted = reserves.keys() if None in held else held - {one.robot for one in instructions if one.what != "hold"}
        unplugged = self._find_unplugged(now_s)
        self.concerns = [
            *(words.empty(name, positions[name], self._rooms) for name in sorted(empty)),
            *(
                words.no_relief(name, reserves[name].leaves_in_s, self._team.naming)
                for name in self._rota.unrelieved(roll)
                if name not in halted
            ),
            *(
                words.held_low(name)
                for name, reserve in reserves.items()
                if name in halted and reserve.due_in_s <= 0.0 and name not in {*empty, *roll.at_home}
            ),
            *(words.not_charging(name, positions[name], self._rooms) for name in unplugged),
            *(words.order_suspended(name) for name in places if name in sent and name not in {*halted, *unplugged}),
        ]
        yield Publish(self._report(roll, positions.keys() - heard.keys()))

    def _reserve(self, name: str, heard: HeardBattery, home_s: float, now_s: float) -> Reserve:
        """The reserve of a robot. If its last report is old, the robot is assumed to have driven since that report."""
        report, heard_s = heard
        build = self._team.robots[name]
        endurance_s = report.charge * ASSUMED_S
        battery_s = ASSUMED_S
        if report.endurance_s is not None:
            endurance_s = report.endurance_s
            battery_s = max(endurance_s / report.charge if report.charge else 0.0, 1.0)
        endurance_s -= max(now_s - heard_s - ROLL_S, 0.0)
        return Reserve(endurance_s=endurance_s, battery_s=battery_s, charge_s=build.charge_s, home_s=home_s)

    def _is_home(self, name: str, position: Point) -> bool:
        """Whether a robot charges, or stands where it can charge."""
        known = self._duties.get(name)
        if self._heard[name].report.charging:
            return True
        if known is not None and known.duty == "charging":  # it may have moved aside for another robot
            return math.dist(position, self._team.base_position) <= NEAR_M + AT_CHARGER_M
        return known is not None and known.place is not None and math.dist(position, known.place) <= AT_CHARGER_M

    def _choose_places(
        self, spots: tuple[Point, ...], before: Mapping[str, RobotDuty], positions: Mapping[str, Point]
    ) -> dict[str, Point]:
        """A charging position for each robot that is to charge. A robot keeps the position that it has."""
        away = [name for name, duty in self._rota.duties.items() if duty in AWAY]
        places = {name: place for name in away if name in before and (place := before[name].place) in spots}
        apart_m = 2.0 * self._team.envelope.clear_radius_m
        for name in away:
            if name not in places:
                others = [position for other, position in positions.items() if other != name]
                free = [spot for spot in spots if spot not in places.values()]
                clear = [spot for spot in free if all(math.dist(spot, other) >= apart_m for other in others)]
                places[name] = (clear or free or [self._team.starts[name]])[0]
        return places

    def _find_unplugged(self, now_s: float) -> list[str]:
        """The robots that are at home to charge, but whose charge has not risen for :data:`PLUGGED_S`."""
        before = self._risen
        self._risen = {}
        for name, duty in self._duties.items():
            if duty.duty == "charging" and not self._heard[name].report.charging:
                known = before.get(name)
                self._risen[name] = (duty.charge, now_s) if known is None or duty.charge > known[0] else known
        return [name for name, (_, since_s) in self._risen.items() if now_s >= since_s + PLUGGED_S]

    def _report(self, roll: Roll, untold: Iterable[str]) -> ReliefReport:
        """The ``relief`` message, with the duties and the forecast of how long the batteries last.

        ``untold`` names the robots that report no battery. If such a robot is simulated by Sightline itself, it is
        assumed never to run empty. If a user's driver moves it, the forecast is unknown. The forecast is also unknown
        if a robot in the roll reports no ``full_in_s``.
        """
        reports = [self._heard[name].report for name in roll.reserves]
        outlook: Literal["for_good", "limited", "unknown"] = "unknown"
        lasts_s = None
        is_untold = any(self._team.robots[name].has_driver for name in untold)
        if all(one.full_in_s is not None for one in reports) and not is_untold:
            found_s = self._rota.lasts_s(roll)
            outlook, lasts_s = ("for_good", None) if found_s == math.inf else ("limited", round(found_s, 1))

        return ReliefReport(
            epoch=self._epoch,
            robots=tuple(self._duties.values()),
            outlook=outlook,
            lasts_s=lasts_s,
            text=words.describe_outlook(outlook, lasts_s),
        )
