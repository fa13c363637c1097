"""Traces with setbacks, and the expected texts for robots that wait."""

from __future__ import annotations

from protocol.messages import DrivingReport
from tests.launcher.review.judging.made_traces import judge, tracks

AHEAD = ((1.0, 2.0),)
FREE = DrivingReport(activity="driving", intention=AHEAD)
RESTS = DrivingReport(activity="resting")
IN_DOOR = DrivingReport(activity="waiting", limit="ground", waits_for="robot2", in_door=True, intention=AHEAD)
BEHIND = DrivingReport(activity="driving", limit="person", waits_for="agent", escorts="agent", intention=AHEAD)

WORDS = [
    (FREE, ""),
    (RESTS, ""),
    (DrivingReport(activity="waiting", intention=AHEAD), ""),  # it turns on the spot
    (IN_DOOR, "waits for robot2 in the door"),
    (BEHIND, "slows down for the person in Hall"),
    (DrivingReport(activity="waiting", limit="person", waits_for="anna"), "waits for anna in Hall"),
    (DrivingReport(activity="resting", limit="person", waits_for="anna"), ""),
    (DrivingReport(activity="resting", limit="ground"), ""),
    (DrivingReport(activity="resting", limit="stairs", waits_for="anna"), "waits for anna on the stairs"),
    (DrivingReport(activity="waiting", limit="ground"), "waits for the leader's grant in Hall"),
    (DrivingReport(activity="driving", limit="walls", in_door=True), "slows down for room beside a wall in the door"),
    (DrivingReport(activity="blocked", limit="scan"), "waits because of an obstacle or a silent scanner in Hall"),
    (DrivingReport(activity="resting", limit="lease", in_door=True), "waits for a leader"),
    (DrivingReport(activity="resting", limit="operator"), "waits for a task"),
    (DrivingReport(activity="waiting"), "waits for a link or for room in Hall"),
    (DrivingReport(activity="stuck", limit="ground", waits_for="robot2"), "is stuck in Hall"),
    (DrivingReport(activity="waiting", limit="gravel"), "waits for its limit 'gravel' in Hall"),
]
"""A report → its words for a robot in the room Hall. The console's page is tested against the same."""


PLACES = {"base": (2.0, 9.0), "agent": (9.0, 2.0), "robot1": (1.0, 1.0), "robot2": (1.0, 9.0)}


def team(**ends_s):
    """robot1 is the only relay. Each peer records until its time, or for all 40 s."""
    return [one for peer, place in PLACES.items() for one in tracks(peer, place, 0.0, ends_s.get(peer, 40.0))]


def setbacks(records, **settings):
    return [(one.kind, one.text) for one in judge(records, 40.0, **settings).setbacks]
