"""Reads the pose driver of an agent that is a robot, as its peer would. The driver gets no advice and no command."""

from __future__ import annotations

import math
from collections import deque
from functools import partial
from itertools import pairwise
from time import monotonic

from msgspec import structs

from agents.core.records import Mishap
from agents.hardware.checked_agent import CheckedAgent
from agents.hardware.checked_sensor import Readings
from agents.hardware.loading import build
from agents.mission import Mission, brief
from launcher.run.hosts.kit.survey import DeviceSurvey, PoseSurvey
from launcher.run.hosts.kit.tally import Tally
from protocol.messages import Intent, Point


class PoseEar:
    """Polls one pose driver, with the checks of a run.

    Args:
        mission: names the driver.
        name: the agent's name.
        start: the agent's start position, in the driver's frame; metres.
        window_s: length of the period that a survey covers.
    """

    def __init__(self, mission: Mission, name: str, start: Point, window_s: float) -> None:
        driver = partial(build, mission.drivers[name], name, mission.keys)
        self._agent = CheckedAgent(brief(mission), name, driver, None, mission.person_traits[name].pose_error_m)
        self._agent.place = start
        self._name = name
        self._began_s = monotonic()
        self._trouble = ""
        self._tally = Tally(window_s, self._began_s)
        self._intents: deque[Intent | None] = deque(maxlen=math.ceil(window_s * mission.control_hz))

    def look(self, _waits_s: float) -> None:
        """Poll the driver once. The timeouts of a peer apply."""
        agent = self._agent
        agent.advance(monotonic() - self._began_s)
        for error in agent.mishaps():
            if isinstance(error, Mishap):
                self._trouble = "" if error.over else error.text.removeprefix(f"driver of {self._name}: ")
        self._intents.append(agent.intent())
        trouble = agent.failed_sensors().get("pose", self._trouble)  # the cause, and not that the robot is lost
        self._tally.add(Readings(monotonic(), signals_dbm=agent.signal_strengths, trouble=trouble))

    def survey(self) -> DeviceSurvey:
        """Return the summary of the recent polls."""
        survey = self._tally.survey()
        trusted = [one for one in self._intents if one is not None]
        if not trusted:
            return survey
        route_m = sum(math.dist(*leg) for leg in pairwise(trusted[-1].path))
        pose = PoseSurvey(position=trusted[-1].position, trusted=len(trusted) / len(self._intents), route_m=route_m)
        return structs.replace(survey, pose=pose)

    def close(self, _waits_s: float) -> None:
        """Have the driver release its robot."""
        self._agent.close()
