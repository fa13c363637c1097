"""Simulates a ranging radio over the bus: a peer's :class:`Ranger` sends a range request, and the person answers.

The asker sends its position. The person's process answers only if no wall is between and the person is within the
radio's reach. The answer is the distance, with a bounded error. It reveals nothing else about the person's position.
:mod:`agents.simulated.transponder` is the component that answers.

*Both may move* while a request and its answer travel. The range refers to the position that the asker sent, wherever
the asker is by now. The person measures at some moment between request and answer. So when the answer arrives, the
person has moved by at most their speed times the round trip. The range is stamped with the time of arrival, and its
bound is widened by this distance. Answers later than :data:`LATE_S` are ignored, because their bound would be too wide.

An asker that does not know exactly where it is widens the bound by its pose error, too.

This simulated radio is called the *built-in radio*. It often skips the request, and reads the distance directly from
the simulated world (:mod:`agents.simulated.person_ranges`):

- In virtual time, reading directly is the rule. A request is sent only during a fault of the person's process or link,
  because such a fault has to act on real messages.
- In a live run on one machine, the radio reads directly for some seconds after each late answer. A busy machine would
  not delay a real radio.

Whenever the built-in radio ranges the person, it also ranges a team member
(:mod:`agents.belief.locating.radio_checks`). That distance is known, so the second range shows the radio's error. It is
called a *check*, and is shared with the team together with the next range to the person.

A real radio measures by itself and reports through :meth:`agents.driver.RobotDriver.ranges`; the requests then remain
unanswered.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Final

from agents.belief.locating.shared_estimate import MOST_CHECKS, SharedEstimate
from agents.core.briefing import Person, Ranging, RobotTraits
from agents.core.periodic import EARLY_S, Rhythm
from agents.core.role import Effect, Event, Heard, Publish, Ranged, Woken
from agents.slant import USUAL_ANTENNA_M, horizontal
from estimation.measurements.learned_bounds import Check
from protocol.messages import Point, RangeReply, RangeRequest, Slant

if TYPE_CHECKING:
    from agents.belief.locating.radio_checks import RadioChecks

LATE_S: Final = 0.3
"""Answers that take longer than this are ignored."""

AHEAD: Final = 0.25
"""All peers range at the same moments, so that their ranges enter the feasible set together. These moments are
(n − AHEAD) · period, for whole numbers n. The leader plans at whole multiples of the period, so the newest ranges are
ready just before each plan."""

MOST_OPEN: Final = 8
"""Greatest number of requests that wait for an answer."""


class Ranger:
    """Asks for the person's distance, and adds the answers to the shared estimate.

    Args:
        robot: the traits of this peer.
        person: whom it ranges.
        ranging: has the rate, and the known errors.
        name: of this peer.
        estimate: receives the ranges.
        checks: compares ranges to team members with their distances; None: no comparison is made.
    """

    hears = frozenset({"range_reply"})

    def __init__(
        self,
        robot: RobotTraits,
        person: Person,
        ranging: Ranging,
        name: str,
        estimate: SharedEstimate,
        checks: RadioChecks | None = None,
    ) -> None:
        self._name = name
        self._ranging = ranging
        self._checks = checks
        self._simulated: deque[Check] = deque(maxlen=MOST_CHECKS)
        self._real: deque[Check] = deque(maxlen=MOST_CHECKS)
        """The checks of a real radio. They are kept separately, because the checks of the built-in radio say nothing
        about the errors of a real radio."""
        self._robot = robot
        self._person = person
        self._estimate = estimate
        self.note_slant: Callable[[Slant | None, float], None] = lambda *_: None
        """Callback that takes each 3D distance to the person, and the time."""
        period_s = 1.0 / ranging.rate_hz
        self._asking = Rhythm(period_s, -AHEAD * period_s)
        self._reading: tuple[float | None, float] | None = None
        """The range that the built-in radio has just read directly from the simulated world, and its age. The range is
        None if the person did not answer. The whole value is None if no reading was tried."""
        self._is_answered = person.simulated and robot.ranges
        """Whether this peer has the built-in radio, and the person's process simulates the answers."""
        self.answered_late_s = -math.inf
        """When an answer has last come too late to count."""
        self._asked = 0
        self._open: dict[str, tuple[float, Point]] = {}

    @property
    def next_s(self) -> float:
        """When the next range request is due."""
        return self._asking.next_s if self._is_answered else math.inf

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Ask when it is time; take the answers to the last requests, and the ranges of this peer's real radio."""
        match event:
            case Ranged(anchor, range_m, _, to) if to and to != self._person.name:
                if self._checks is not None and (check := self._checks.judge(to, anchor, range_m)) is not None:
                    self._real.append(check)
            case Ranged(anchor, range_m, bound_m):
                self.note_slant(event.slant, now_s)
                return self._share(anchor, range_m, bound_m, self._real, now_s)
            case Woken(position, lost) if self._is_answered and self._asking.due(now_s):
                reading = self._reading
                self._reading = None
                if lost:
                    return ()  # a range from an unknown position tells nothing
                if reading is None:
                    return (self._ask(position, now_s),)
                if reading[0] is not None:
                    range_m, bound_m = self._level(reading[0], self._robot.range_bound_m, now_s)
                    bound_m += self._person.speed_m_s * reading[1]
                    return self._share(position, range_m, bound_m, self._simulated, now_s)
            case Heard(address, envelope) if isinstance(envelope.body, RangeReply):
                if address.speaker == self._person.name and envelope.body.asker == self._name:
                    return self._take(envelope.body, now_s)
        return ()

    def stop_asking(self) -> None:
        """Switch the built-in radio off, because ranging hardware measures the ranges."""
        self._is_answered = False

    def member_to_range(self, now_s: float) -> tuple[str, Point] | None:
        """The member that the built-in radio should range now; None if no range is due or no member stands still."""
        is_due = now_s >= self.next_s - EARLY_S
        return self._checks.next_member() if self._checks is not None and is_due else None

    def take_reading(self, range_m: float | None, age_s: float = 0.0) -> None:
        """Take the built-in radio's range to the person, metres, in place of the next request; None: silence."""
        self._reading = range_m, age_s

    def take_check(self, other: str, anchor: Point, range_m: float | None) -> None:
        """Take the built-in radio's range from ``anchor`` to a team member, metres; None: there was no answer."""
        if self._checks is not None and (check := self._checks.judge(other, anchor, range_m)) is not None:
            self._simulated.append(check)

    def _ask(self, position: Point, now_s: float) -> Effect:
        self._asked += 1
        # The count begins anew after a restart. The time keeps the identifiers of the requests distinct.
        correlation = f"{self._asked}.{max(0, round(1e3 * now_s))}"
        self._open[correlation] = (now_s, position)
        if len(self._open) > MOST_OPEN:
            del self._open[next(iter(self._open))]
        return Publish(RangeRequest(position=position, correlation=correlation, agent=self._person.name))

    def _take(self, reply: RangeReply, now_s: float) -> Iterable[Effect]:
        asked_s, anchor = self._open.pop(reply.correlation, (-math.inf, (0.0, 0.0)))
        round_trip_s = now_s - asked_s
        if not 0.0 <= round_trip_s <= LATE_S:
            self.answered_late_s = now_s
            return ()

        range_m, bound_m = self._level(reply.range_m, reply.bound_m, now_s)
        bound_m += self._person.speed_m_s * round_trip_s
        return self._share(anchor, range_m, bound_m, self._simulated, now_s)

    def _level(self, range_m: float, bound_m: float, now_s: float) -> tuple[float, float]:
        """Project a range of the built-in radio onto the floor. Returns the horizontal range and its bound."""
        if (tag_m := self._person.tag_height_m) is None:
            return range_m, bound_m
        level = horizontal(range_m, bound_m, USUAL_ANTENNA_M, tag_m, self._ranging.longer_m)
        self.note_slant(level.slant, now_s)
        return level.range_m, level.bound_m

    def _share(
        self, anchor: Point, range_m: float, bound_m: float, checks: deque[Check], now_s: float
    ) -> Iterable[Effect]:
        """Share a range, together with the checks that its radio has made since the previous range."""
        range_m, bound_m = self._ranging.corrected(self._name, range_m, bound_m, self._person.range_bias_m)
        self._estimate.checked(checks)
        checks.clear()
        return self._estimate.measured(anchor, range_m, bound_m + self._robot.pose_error_m, now_s)
