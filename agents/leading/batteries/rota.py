"""Decides which robots charge, and when. Pure: it knows times and counts, and no map.

A robot goes through these duties::

    in_use → being_relieved → going_home → charging → ready → in_use

The rules, the strongest first:

1. A robot that has just enough charge left to drive home goes, relieved or not. It is *overdue*.
2. A robot that is due is relieved, if the others suffice for the posts.
3. If robots are lacking, a charging robot returns before it is full.
4. While the team can spare a robot, the standing robot that is due first goes early if waiting would make another
   one late (:mod:`agents.leading.batteries.turns`). This staggers robots that have started full together. A standing
   robot without a post also goes once it is half empty, since that disturbs no chain.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from typing import Final

from agents.leading.batteries.reserve import HANDOVER_S, Reserve
from agents.leading.batteries.turns import WORTH_CHARGING, can_wait, first_gap_s
from protocol.messages import Duty

FULL: Final = 0.95
"""Charging ends here: real batteries take long for the rest."""

IDLE_CHARGES: Final = 0.5
"""A robot without a post goes to charge below this charge."""

AWAY: Final[frozenset[Duty]] = frozenset({"being_relieved", "going_home", "charging"})


@dataclass(frozen=True, slots=True, kw_only=True)
class Roll:
    """The team at one moment."""

    reserves: Mapping[str, Reserve]
    """The reserve of each robot that has a battery and takes part."""
    others: int = 0
    """Number of robots that take part and tell of no battery."""
    relays: Collection[str] = ()
    """The robots that have a post."""
    at_home: Collection[str] = ()
    """The robots that stand where they can charge."""
    driving: Collection[str] = ()
    """The robots that drive. The planner wants them somewhere, so they are not sent home early."""
    sent: Collection[str] = ()
    """The robots that operators have sent somewhere. They relieve nobody, and stay until they are overdue."""
    posts: int = 0
    """The fewest relays that the persons need now."""
    recent_posts: int = 0
    """The most that they have needed lately. A robot that went early at a lull would be called back at once."""
    most_posts: int = 0
    """The relays that they may come to need."""


class Rota:
    """The duties in one leader's term.

    Args:
        duties: those that the leader before has published.
    """

    def __init__(self, duties: Mapping[str, Duty]) -> None:
        self.duties = dict(duties)
        """The duty of each robot of the last roll."""
        self.overdue: set[str] = set()
        """The robots that drive home whatever becomes of the chain."""
        self._front_s = 0.0
        """The drive from the farthest post to the base station."""

    def update(self, roll: Roll) -> None:
        """Apply the rules to the team as it is now."""
        self.duties = {name: self._advance(name, roll) for name in roll.reserves}
        self.overdue = {
            name
            for name, one in roll.reserves.items()
            if name not in roll.at_home and (name in self.overdue or one.leaves_in_s <= 0.0)
        }
        self.duties |= dict.fromkeys(sorted(self.overdue), "going_home")
        self._recall(roll)
        for name in self._working(roll):
            if roll.reserves[name].due_in_s <= 0.0 and (name in roll.at_home or self._spare(roll, roll.posts) > 0):
                self._send(name, roll)
        self._stagger(replace(roll, posts=max(roll.posts, roll.recent_posts)))

    def lasts_s(self, roll: Roll) -> float:
        """How long the present posts can be held; infinite: for good."""
        robots = {name: one for name, one in roll.reserves.items() if name not in roll.sent}
        # Robots without a battery hold posts for good, and a relay at home charges at its post.
        held = roll.others + sum(name in roll.relays and name in roll.at_home for name in robots)
        relays = sorted(
            robots.keys() & set(roll.relays) - set(roll.at_home), key=lambda name: (-robots[name].home_s, name)
        )
        relays = relays[: max(roll.posts - held, 0)]
        spares = [
            one
            for name, one in robots.items()
            if name not in relays and not (name in roll.relays and name in roll.at_home)
        ]
        return first_gap_s([robots[name] for name in relays], spares)

    def unrelieved(self, roll: Roll) -> list[str]:
        """The relays that are due, and whose relief has not begun or is running out of time."""
        return [
            name
            for name, one in roll.reserves.items()
            if name in roll.relays
            and name not in roll.at_home
            and (one.leaves_in_s < HANDOVER_S if self.duties[name] in AWAY else one.due_in_s <= 0.0)
        ]

    def _advance(self, name: str, roll: Roll) -> Duty:
        """The duty that follows from where the robot is."""
        duty = self.duties.get(name, "in_use")
        is_home = name in roll.at_home
        if duty not in AWAY or (is_home and roll.reserves[name].charge >= FULL):
            return "ready" if is_home and name not in roll.relays else "in_use"
        return self._away_duty(name, roll)

    def _away_duty(self, name: str, roll: Roll) -> Duty:
        if name in roll.at_home:
            return "charging"
        return "being_relieved" if name in roll.relays else "going_home"

    def _send(self, name: str, roll: Roll) -> None:
        self.duties[name] = self._away_duty(name, roll)

    def _recall(self, roll: Roll) -> None:
        """Call robots back until each post has one, and there is one to spare for a relief or the next post."""
        front_s = max((roll.reserves[name].home_s for name in roll.relays if name in roll.reserves), default=0.0)
        # While posts are vacant, the relays that are left do not tell how far the farthest is.
        self._front_s = front_s = front_s if len(roll.relays) >= roll.posts else max(front_s, self._front_s)
        away = [name for name, duty in self.duties.items() if duty in AWAY and name not in {*self.overdue, *roll.sent}]
        is_due = any(roll.reserves[name].due_in_s <= 0.0 for name in self._working(roll))
        wanted = roll.posts + (is_due or self._has_plenty(roll))
        for name in sorted(away, key=lambda name: -roll.reserves[name].endurance_s):
            if self._spare(roll, wanted) < 0 and roll.reserves[name].can_serve(front_s):
                self.duties[name] = "in_use"

    def _stagger(self, roll: Roll) -> None:
        """Send one robot before it is due, if that is wise."""
        kept = roll.posts
        if self._has_plenty(roll):
            kept = min(max(roll.posts, roll.most_posts) + 1, self._count(roll) - 1)
        turns = self._spare(roll, kept)
        names = self._working(roll)
        standing = [name for name in names if name not in roll.driving and name not in roll.at_home]
        worth = [name for name in standing if roll.reserves[name].charge < WORTH_CHARGING]
        if turns <= 0 or not worth:
            return
        idle = [name for name in worth if name not in roll.relays and roll.reserves[name].charge < IDLE_CHARGES]
        working = [roll.reserves[name] for name in names]
        if not can_wait(working, self._away(roll), turns):
            # A robot without a post goes first if it is due about as soon: it needs no relief.
            self._send(min(worth, key=lambda name: _urgency_s(roll.reserves[name], name in roll.relays)), roll)
        elif idle:
            self._send(idle[0], roll)

    def _has_plenty(self, roll: Roll) -> bool:
        """Whether the team can keep a spare in use while another robot charges."""
        return self._count(roll) >= roll.posts + 2

    def _count(self, roll: Roll) -> int:
        return roll.others + sum(name not in roll.sent for name in roll.reserves)

    def _spare(self, roll: Roll, kept: int) -> int:
        """How many more robots than ``kept`` are in use."""
        return roll.others + len(self._working(roll)) - kept

    def _working(self, roll: Roll) -> list[str]:
        """The robots in use, the one that is due first at the front."""
        names = [name for name, duty in self.duties.items() if duty not in AWAY and name not in roll.sent]
        return sorted(names, key=lambda name: roll.reserves[name].due_in_s)

    def _away(self, roll: Roll) -> list[Reserve]:
        return [roll.reserves[name] for name, duty in self.duties.items() if duty in AWAY and name not in roll.sent]


def _urgency_s(one: Reserve, has_post: bool) -> float:
    return one.due_in_s + (one.relief_s if has_post else 0.0)
