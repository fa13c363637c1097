"""Validates the results of drivers, so that no impossible value reaches a peer."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Mapping
from typing import Any, Final

from agents.core.briefing import Ranging, Team
from agents.driver import Pose, Ranged
from agents.hardware.failure_codes import is_failure_code
from protocol.messages import Point, Slant

AGENT: Final = "agent"
"""The name of the person in a mission with a single person."""

FARTHEST_M: Final = 1e7
"""Greatest valid coordinate. No map is larger, and messages hold no greater coordinates."""

LONGEST_M: Final = 1e4
"""Greatest valid range. Messages hold no longer ranges."""

OLDEST_S: Final = 10.0
"""Greatest valid age of a range."""

WEAKEST_DBM: Final = -130.0
"""The weakest signal that a radio can receive."""

BLOCKED: Final = "the robot is blocked"
"""The beginning of the sentence about an obstacle."""

BESIDE_M: Final = 2.0
"""Greatest distance between a radio and its body."""


class Wrong(str):
    """A short description of the fault in a driver's answer."""

    __slots__ = ()


def said(problem: BaseException) -> str:
    """Return an exception's type and text in one short line."""
    text = " ".join(str(problem).split())
    return f"{type(problem).__name__}: {text[:200]}" if text else type(problem).__name__


def checked_pose(answer: Any, error_m: float) -> Pose | Wrong:
    """Return a pose in plain numbers, or why the answer is not a valid pose.

    Args:
        answer: the result of :meth:`agents.driver.Driver.pose`.
        error_m: greatest error that the mission allows.
    """
    if isinstance(answer, Wrong):
        return answer
    if answer is None:
        return Wrong("the robot is not localised")
    if not isinstance(answer, Pose):
        return Wrong(f"pose() returned {_kind(answer)} instead of a Pose")
    try:
        heading_rad = None if answer.heading_rad is None else float(answer.heading_rad)
        x, y, turned_rad = map(float, answer.odometry or (0.0, 0.0, 0.0))
        odometry = (x, y, turned_rad) if answer.odometry and heading_rad is not None else None
        pose = Pose(float(answer.x_m), float(answer.y_m), heading_rad, float(answer.error_m), odometry)
    except (TypeError, ValueError):
        return Wrong(f"pose() returned values that are not numbers: {str(answer)[:200]}")
    is_place = all(abs(value) <= FARTHEST_M for value in (pose.x_m, pose.y_m, x, y, turned_rad))
    if not (is_place and pose.error_m >= 0.0 and math.isfinite(heading_rad or 0.0)):
        return Wrong(f"pose() returned an impossible pose: {str(pose)[:200]}")
    if pose.error_m > error_m + 1e-9:
        return Wrong(f"the pose error of {pose.error_m:.2f} m exceeds robots.pose_error_m = {error_m:g}")
    return pose


def checked_obstacle(answer: Any) -> str:
    """Return a text on the obstacle or the fault in a result of :meth:`agents.driver.Driver.blocked`; else empty."""
    if isinstance(answer, Wrong):
        return answer
    if not isinstance(answer, str | bool | None):
        return f"blocked() returned {_kind(answer)} instead of a string"
    text = "" if isinstance(answer, bool) else " ".join((answer or "").split())[:200]
    return f"{BLOCKED}{text and ': '}{text}" if answer else ""


def checked_qualities(answer: Any, peers: Collection[str]) -> tuple[dict[str, float], str]:
    """Return the valid values of :meth:`agents.driver.Driver.link_qualities`, and a text on any invalid value."""
    return _checked_links("link_qualities()", answer, peers, lambda share: 0.0 <= share <= 1.0, "a share from 0 to 1")


def checked_signals(answer: Any, peers: Collection[str]) -> tuple[dict[str, float], str]:
    """Return the valid values of :meth:`agents.driver.Driver.signal_strengths`, and a text on any invalid value."""
    return _checked_links("signal_strengths()", answer, peers, is_signal, f"a power between {WEAKEST_DBM:g} and 0 dBm")


def is_signal(signal_dbm: float) -> bool:
    """Whether a radio can have received this power. Some drivers report 0 if they have no measurement."""
    return WEAKEST_DBM <= signal_dbm < 0.0


def as_number(value: Any) -> float:
    """Return a value as a float. Anything that is not a number gives NaN, which fails every test of a bound."""
    try:
        return float(value)
    except (TypeError, ValueError, OverflowError):
        return math.nan


def _checked_links(
    method: str, answer: Any, peers: Collection[str], is_valid: Callable[[float], bool], wanted: str
) -> tuple[dict[str, float], str]:
    if isinstance(answer, Wrong):
        return {}, answer
    if not isinstance(answer, Mapping):
        is_missing = isinstance(answer, tuple) and not answer
        return {}, "" if is_missing else f"{method} returned {_kind(answer)} instead of a dict"
    values = {}
    wrong = ""
    for key, value in answer.items():
        if (name := str(key)) not in peers:
            wrong = wrong or f"{method} named {name[:32]!r}, which is not another peer of the team"
        elif is_valid(number := as_number(value)):
            values[name] = number
        else:
            shown = f"{value!r:.40}" if math.isnan(number) else f"{number:g}"
            wrong = wrong or f"{method} returned {shown} for {name}, which is not {wanted}"
    return values, wrong


class RangeCheckpoint:
    """Passes only valid ranges, and no more of them than the mission's rate allows.

    Args:
        team: has the names that ranges may go to.
        ranging: has the rate of ranges.
        name: the name of the robot, or of the person whose tag measures.
    """

    def __init__(self, team: Team, ranging: Ranging, name: str) -> None:
        self._name = name
        self._speeds_m_s = {person: traits.speed_m_s for person, traits in team.persons.items()}
        """Name of each other end whose ranges locate a person → the greatest rate at which that range can change."""
        self._known = frozenset(team.voters.voters) - {name}
        self._is_tag = name in team.persons
        if self._is_tag:
            self._speeds_m_s = {radio: team.persons[name].speed_m_s + team.speed_of(radio) for radio in team.radios}
        self._rate_hz = ranging.rate_hz
        self._least_m = 0.0 if ranging.tag is None else team.traits_of(name).range_bound_m
        """Least error bound of a range. It is needed for worn tags: a driver knows its radio's noise, but not how the
        building affects the ranges."""
        self._credits = dict.fromkeys(self._speeds_m_s, 1.0)
        self._checked_s = math.nan

    def check(self, answer: Any, place: Point, now_s: float) -> tuple[list[Ranged], str]:
        """Return the valid ranges of an answer, and the fault of the first invalid range.

        The bound of a range to a person is widened by the distance that the person can have walked since the last call.
        Such a range always names the person in ``to``. A range that a tag has measured names the radio instead, and its
        bound also covers the motion of that radio.

        Args:
            answer: the result of :meth:`agents.driver.Driver.ranges`.
            place: the body's position.
            now_s: the present time.
        """
        passed_s = 0.0 if math.isnan(self._checked_s) else now_s - self._checked_s
        self._checked_s = now_s
        self._credits = {person: min(2.0, left + self._rate_hz * passed_s) for person, left in self._credits.items()}
        if isinstance(answer, Wrong):
            return [], answer
        if not isinstance(answer, list | tuple):
            return [], f"ranges() returned {_kind(answer)} instead of a list"

        taken = []
        wrong = ""
        for reported in reversed(answer):  # the latest first, because the rate may not allow all
            checked = self._check_one(reported, place)
            if isinstance(checked, Wrong):
                wrong = checked
            elif is_failure_code(checked.range_m):
                continue
            elif checked.to not in self._credits:
                taken.append(checked)
            elif self._credits[checked.to] >= 1.0 - 1e-9:
                self._credits[checked.to] -= 1.0
                walked_m = self._speeds_m_s[checked.to] * max(passed_s, checked.age_s)
                bound_m = max(checked.bound_m, self._least_m) + walked_m
                taken.append(Ranged(checked.anchor, checked.range_m, bound_m, checked.to, slant=checked.slant))
        return taken[::-1], wrong

    def _check_one(self, answer: Any, place: Point) -> Ranged | Wrong:
        if not isinstance(answer, Ranged):
            return Wrong(f"ranges() returned a list with {_kind(answer)} instead of a Ranged")
        try:
            x, y = map(float, answer.anchor)
            range_m = float(answer.range_m)
            bound_m = float(answer.bound_m)
            age_s = float(answer.age_s)
        except (TypeError, ValueError):
            return Wrong(f"ranges() returned values that are not numbers: {str(answer)[:200]}")

        if answer.to == self._name:
            return Wrong("ranges() returned a range to itself")
        to = str(answer.to or AGENT)
        persons = [*self._speeds_m_s]
        if self._is_tag and to not in persons:
            return Wrong(f"ranges() returned a range to {to[:32]!r}; name the radio in `to`: {', '.join(persons)}")
        if to == AGENT and to not in persons:
            if len(persons) > 1:
                return Wrong(f"ranges() returned a range to no one; name the person in `to`: {', '.join(persons)}")
            to = persons[0]
        if to not in self._known and to not in persons:
            return Wrong(f"ranges() returned a range to {str(answer.to)[:32]!r}, which is not in the team")

        if not (0.0 <= range_m <= LONGEST_M and 0.0 <= bound_m <= LONGEST_M):
            return Wrong(f"ranges() returned a range of {range_m:g} m with an error bound of {bound_m:g} m")
        if not 0.0 <= age_s <= OLDEST_S:
            return Wrong(f"ranges() returned a range with an age of {age_s:g} s")
        if not (self._is_tag or math.dist((x, y), place) <= BESIDE_M):
            return Wrong(f"ranges() returned a range measured at ({x:.1f}, {y:.1f}) m, far from the robot")
        return Ranged((x, y), range_m, bound_m, to, age_s, answer.slant if isinstance(answer.slant, Slant) else None)


def _kind(answer: Any) -> str:
    name = type(answer).__name__
    return f"{'an' if name[:1].lower() in 'aeiou' else 'a'} {name}"
