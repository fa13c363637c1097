"""Traces of robots that wait for each other."""

from agents.core.records import Track
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from planning.environment.named_rooms import Room
from planning.space import ONE_FLOOR
from protocol.messages import DrivingReport
from tests.missions import make_mission

OUTLINE = [(0, 0), (12, 0), (12, 8), (0, 8)]
HALL = Environment(OUTLINE).with_rooms([Room("Hall", OUTLINE)])


def behind(number, activity="blocked"):
    return DrivingReport(activity=activity, limit="ground", waits_for=f"robot{number}")


def trace_of(
    *robots, place=lambda number, _: (float(number), 2.0), more=(), duration_s=30.0, space=ONE_FLOOR, **settings
):
    """Each robot has a report, or a function of the tenth of a second. None stands for no record."""
    records = list(more)
    for number, says in enumerate(robots, 1):
        for tenth in range(round(10 * duration_s)):
            if (driving := says(tenth) if callable(says) else says) is not None:
                position = place(number, tenth / 10)
                track = Track(
                    role="robot", position=position, velocity=(0, 0), radius_m=0.2, mode="yielding", driving=driving
                )
                records.append((tenth / 10 + 0.004 * number, f"robot{number}", track))
    mission = make_mission((1.0, 1.0), (9.0, 7.0), [(1.0, 2.0)] * len(robots), **settings)
    return MissionTrace.of(records, mission, duration_s, space=space)
