"""The two programs of the teleoperation example, with a session of the test in the place of the chain."""

from __future__ import annotations

import json
import math
import subprocess
import sys
import time
from contextlib import ExitStack

import pytest
import zenoh

from protocol.buses.zenoh_settings import free_endpoints, open_session
from tests.places import ROOT
from tests.processes.keyed_team import wait_for


@pytest.mark.processes
@pytest.mark.long
def test_the_base_station_steers_to_the_lamp_and_the_robot_obeys_no_late_command(tmp_path):
    base, agent, driver = free_endpoints(3)
    roster = [{"name": "base", "endpoint": base}, {"name": "agent", "endpoint": agent, "start": [6.0, 9.8]}]
    (mission := tmp_path / "mission.json").write_text(json.dumps({"team": "team", "roster": roster}))
    with ExitStack() as stack:
        at_base, at_agent, body = (stack.enter_context(open_session(one, ())) for one in (base, agent, driver))
        pictures = at_agent.declare_subscriber("team/data/agent/camera")
        commands = at_base.declare_subscriber("team/data/base/drive")
        poses = []
        said = []
        body.declare_subscriber("body/v1/agent/pose", lambda one: poses.append(json.loads(one.payload.to_bytes())))
        for name, *more in (("robot", driver), ("base",)):
            command = [sys.executable, ROOT / "examples" / f"teleoperation_{name}.py", mission, *more]
            stack.callback(stack.enter_context(subprocess.Popen(command)).kill)

        def carry_until_the_lamp():
            if (picture := pictures.try_recv()) is not None:
                at_base.put(picture.key_expr, picture.payload, congestion_control=zenoh.CongestionControl.BLOCK)
            if (order := commands.try_recv()) is not None:
                said.append(order.payload.to_bytes())
                at_agent.put(order.key_expr, said[-1])
            return poses and math.dist((poses[-1]["x_m"], poses[-1]["y_m"]), (6.8, 10.4)) < 0.3

        wait_for(carry_until_the_lamp, "the robot reaches the lamp")
        late = [one for one in said if json.loads(one)["speed_m_s"] > 0.0][-1]
        time.sleep(1.0)
        poses.clear()
        at_agent.put("team/data/base/drive", late)
        wait_for(lambda: len(poses) > 10, "further poses")
        assert poses[1] == poses[-1]
