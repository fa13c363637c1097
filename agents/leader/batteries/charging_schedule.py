"""Decides which robots charge, and when. The decision uses only times and counts, and no map.

A robot is *due* when its relief has to begin, so that it gets home in time (:mod:`agents.leader.batteries.reserve`). A
robot goes through these duties::

    in_use → being_relieved → going_home → charging → ready → in_use

The rules, the strongest first:

1. A robot that has just enough charge left to drive home leaves, whether relieved or not. It is *overdue*.
2. A robot that is due is relieved, if the others suffice for the posts.
3. If robots are lacking, a charging robot returns before it is full.
4. While the team can spare a robot, one robot leaves early if waiting would make another robot late
   (:mod:`agents.leader.batteries.turns`). Of the standing robots, the robot that is due first leaves. This staggers
   robots that have started together with full batteries. A standing robot without a post also leaves once its battery
   is half empty, since that disturbs no chain.

Only rule 1 overrules an operator who has sent a robot somewhere. That robot charges fully, and then goes there again.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from typing import Final

from agents.leader.batteries.reserve import HANDOVER_S, Reserve
from agents.leader.batteries.turns import WORTH_CHARGING, can_wait, first_gap_s
from protocol.messages import Duty

FULL: Final = 0.95
"""Share of a full charge at which charging ends. Real batteries charge slowly above this share."""

IDLE_ROBOT_CHARGE: Final = 0.5
"""Share of a full charge below which a robot without a post goes to charge."""

AWAY: Final[frozenset[Duty]] = frozenset({"being_relieved", "going_home", "charging"})
"""The duties of robots that the chain cannot count on."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Roll:
    """A snapshot of the robots, their batteries, and the need for relays."""

    reserves: Mapping[str, Reserve]
    """The reserve of each robot that has a battery and takes part."""
    others: int = 0
    """Number of robots that take part and report no battery."""
    relays: Collection[str] = ()
    """The robots that have a post."""
    at_home: Collection[str] = ()
    """The robots that stand where they can charge."""
    driving: Collection[str] = ()
    """The robots that are driving. The planner needs them somewhere, so they are not sent home early."""
    sent: Collection[str] = ()
    """The robots that operators have sent somewhere. They relieve no robot, and stay until they are overdue."""
    newly_sent: Collection[str] = ()
    """Those of ``sent`` whose order has come since the last roll. The order ends their turn at the charger."""
    posts: int = 0
    """The fewest relays that the persons need now."""
    recent_posts: int = 0
    """The most relays that the persons have needed lately. A robot leaves early only if this many robots remain in use.
    Otherwise a robot would leave during a short drop in the need, and be recalled at once."""
    most_posts: int = 0
    """The most relays that the persons can need on this map."""


class Rota:
    """Assigns the robots' duties during one leader's term.

    Args:
        duties: the duties that the previous leader has published.
    """

    def __init__(self, duties: Mapping[str, Duty]) -> None:
        self.duties = dict(duties)
        """The duty of each robot of the last roll."""
        self.overdue: set[str] = set()
        """The robots that drive home even if the chain breaks."""
        self._front_s = 0.0
        """The driving time from the farthest post to the base station."""

    def update(self, roll: Roll) -> None:
        """Apply the rules to the team as it is now."""
        self.duties = {name: self._advance(name, roll) for name in roll.reserves}

        # Rule 1.
        self.overdue = {
            name
            for name, reserve in roll.reserves.items()
            if name not in roll.at_home and (name in self.overdue or reserve.leaves_in_s <= 0.0)
        }
        self.duties |= dict.fromkeys(sorted(self.overdue), "going_home")

        # Rule 3, and then rule 2.
        self._recall(roll)
        for name in self._working(roll):
            if roll.reserves[name].due_in_s <= 0.0 and (name in roll.at_home or self._spare(roll, roll.posts) > 0):
                self._send(name, roll)

        # Rule 4.
        self._stagger(replace(roll, posts=max(roll.posts, roll.recent_posts)))

    def lasts_s(self, roll: Roll) -> float:
        """How long the present posts can be held, in seconds; infinite if they can be held for ever."""
        robots = {name: one for name, one in roll.reserves.items() if name not in roll.sent}
        # Robots without a battery hold posts for ever, and a relay at home charges at its post.
        held = roll.others + sum(name in roll.relays and name in roll.at_home for name in robots)
        relays = sorted(
            robots.keys() & set(roll.relays) - set(roll.at_home), key=lambda name: (-robots[name].home_s, name)
        )
        relays = relays[: max(roll.posts - held, 0)]

        spares = [
            reserve
            for name, reserve in robots.items()
            if name not in relays and not (name in roll.relays and name in roll.at_home)
        ]
        return first_gap_s([robots[name] for name in relays], spares)

    def unrelieved(self, roll: Roll) -> list[str]:
        """The relays that are due, and whose relief has not begun or is running out of time."""
        return [
            name
            for name, reserve in roll.reserves.items()
            if name in roll.relays
            and name not in roll.at_home
            and (reserve.leaves_in_s < HANDOVER_S if self.duties[name] in AWAY else reserve.due_in_s <= 0.0)
        ]

    def _advance(self, name: str, roll: Roll) -> Duty:
        """The duty that follows from where the robot is."""
        duty = self.duties.get(name, "in_use")
        is_home = name in roll.at_home
        is_full = is_home and roll.reserves[name].charge >= FULL
        if duty not in AWAY or is_full or name in roll.newly_sent:
            return "ready" if is_home and name not in roll.relays else "in_use"
        return self._away_duty(name, roll)

    def _away_duty(self, name: str, roll: Roll) -> Duty:
        if name in roll.at_home:
            return "charging"
        return "being_relieved" if name in roll.relays else "going_home"

    def _send(self, name: str, roll: Roll) -> None:
        self.duties[name] = self._away_duty(name, roll)

    def _recall(self, roll: Roll) -> None:
        """Recall robots from charging until each post has a robot, with one more for a relief or the next post."""
        front_s = max((roll.reserves[name].home_s for name in roll.relays if name in roll.reserves), default=0.0)
        # While posts are vacant, the remaining relays do not show how far away the farthest post is.
        self._front_s = front_s = front_s if len(roll.relays) >= roll.posts else max(front_s, self._front_s)

        away = [name for name, duty in self.duties.items() if duty in AWAY and name not in {*self.overdue, *roll.sent}]
        is_due = any(roll.reserves[name].due_in_s <= 0.0 for name in self._working(roll))
        wanted = roll.posts + (is_due or self._has_plenty(roll))
        for name in sorted(away, key=lambda name: -roll.reserves[name].endurance_s):
            if self._spare(roll, wanted) < 0 and roll.reserves[name].can_serve(front_s):
                self.duties[name] = "in_use"

    def _stagger(self, roll: Roll) -> None:
        """Send one robot home before it is due, if waiting would make another robot late, or if the robot is idle."""
        kept = roll.posts
        if self._has_plenty(roll):
            kept = min(max(roll.posts, roll.most_posts) + 1, self._count(roll) - 1)
        free_turns = self._spare(roll, kept)

        names = self._working(roll)
        standing = [name for name in names if name not in roll.driving and name not in roll.at_home]
        candidates = [name for name in standing if roll.reserves[name].charge < WORTH_CHARGING]
        if free_turns <= 0 or not candidates:
            return

        idle = [
            name for name in candidates if name not in roll.relays and roll.reserves[name].charge < IDLE_ROBOT_CHARGE
        ]
        working = [roll.reserves[name] for name in names]
        if not can_wait(working, self._away(roll), free_turns):
            # A robot without a post goes first if it is due about as soon: it needs no relief.
            self._send(min(candidates, key=lambda name: _urgency_s(roll.reserves[name], name in roll.relays)), roll)
        elif idle:
            self._send(idle[0], roll)

    def _has_plenty(self, roll: Roll) -> bool:
        """Whether the team has enough robots for all posts, for one spare, and for one robot that charges."""
        return self._count(roll) >= roll.posts + 2

    def _count(self, roll: Roll) -> int:
        """The number of robots that take part, without those that operators have sent somewhere."""
        return roll.others + sum(name not in roll.sent for name in roll.reserves)

    def _spare(self, roll: Roll, kept: int) -> int:
        """How many more robots than ``kept`` are in use."""
        return roll.others + len(self._working(roll)) - kept

    def _working(self, roll: Roll) -> list[str]:
        """The robots in use, sorted by the time at which they are due."""
        names = [name for name, duty in self.duties.items() if duty not in AWAY and name not in roll.sent]
        return sorted(names, key=lambda name: roll.reserves[name].due_in_s)

    def _away(self, roll: Roll) -> list[Reserve]:
        return [roll.reserves[name] for name, duty in self.duties.items() if duty in AWAY and name not in roll.sent]


def _urgency_s(reserve: Reserve, has_post: bool) -> float:
    """The key by which robots are sent home early, the least first. A robot with a post counts as due later."""
    return reserve.due_in_s + (reserve.relief_s if has_post else 0.0)
