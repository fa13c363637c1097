"""Each failure gets one mark on the timeline, at the time at which it began."""

from __future__ import annotations

import pytest

from launcher.watch.console.fault_log import FaultLog
from launcher.watch.console.recorded_messages import make_reel
from protocol.messages import Alarm, AlarmReport, Envelope, Heartbeat
from tests.missions import make_mission

MISSION = make_mission((0.0, 0.0), (1.0, 0.0), [(2.0, 0.0)])
BOTH = frozenset({"base", "robot1"})


def marks(*, silent=(), down=(), alarms=()):
    """The marks of 30 s. Times are tenths of a second: those at which robot1 is silent or down, and those of alarms."""
    log = FaultLog(MISSION)
    for tenth in range(300):
        raised = tuple(
            Alarm(cause=cause, who="robot1", text="", remedy="", since_s=(tenth - span.start) / 10)
            for cause, span in alarms
            if tenth in span[20:]
        )
        bodies = {"base": AlarmReport(epoch=1, alarms=raised), "robot1": Heartbeat(role="robot", mode="holding")}
        said = [
            Envelope(sender=name, incarnation=0, sequence=tenth, sent_at_s=tenth / 10, body=body)
            for name, body in bodies.items()
            if name == "base" or tenth not in {*silent, *down}
        ]
        log.add(tenth / 10, said, BOTH - {"robot1"} if tenth in down else BOTH)
    return [(frame.cause, frame.time_s) for frame in log.frames]


@pytest.mark.parametrize(
    ("case", "expected"),
    [
        ({}, []),
        ({"down": [*range(50, 55), *range(200, 300)]}, [("silent", 5.0), ("silent", 20.0)]),
        ({"silent": range(51, 100)}, [("silent", 5.0)]),
        ({"down": range(50, 100), "alarms": [("robot_silent", range(60, 130))]}, [("silent", 5.0)]),
        ({"alarms": [("robot_silent", range(60, 130))]}, [("silent", 6.0)]),
        ({"alarms": [("robot_stuck", range(60, 130)), ("robot_stuck", range(145, 200))]}, [("robot_stuck", 6.0)]),
        ({"alarms": [("battery_low", range(60, 130))]}, []),
    ],
)
def test_a_failure_has_one_mark_at_its_beginning(case, expected):
    assert marks(**case) == expected


def test_a_replay_marks_a_kill_once_and_at_its_time(overheard):
    log = FaultLog(overheard.mission)
    for moment in make_reel(overheard.records, overheard.mission).moments:
        log.add(moment.time_s, moment.said, moment.up)
    assert [(frame.who, frame.time_s) for frame in log.frames] == [("robot1", pytest.approx(5.0, abs=0.11))]
