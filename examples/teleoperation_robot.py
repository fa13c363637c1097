"""A simulated robot with a camera, which teleoperation_base.py drives over the chain. This needs zenoh only.

python examples/teleoperation_robot.py runs/latest/mission.json [ENDPOINT OF THE DRIVER]
"""

import itertools
import json
import math
import sys
import time
from pathlib import Path

import zenoh

STEP_S = 0.05
VALID_S = 0.8  # a command counts until the picture that it answers is this old
LAMPS = [(6.8, 10.4), (8.0, 7.4), (18.0, 7.4), (8.0, 7.4), (6.8, 10.4), (4.5, 10.5)]  # the next one is lit


def take_picture(bearing_rad: float) -> bytes:
    """A PGM file of 160 x 120 pixels that covers 90 degrees, with the lamp as a white bar and the time as a comment."""
    row = bytes(
        255 if abs(math.radians(45.0 - column * 90.0 / 160) - bearing_rad) < 0.03 else 0 for column in range(160)
    )
    return f"P5\n# {time.monotonic()}\n160 120\n255\n".encode() + row * 120


mission = json.loads(Path(sys.argv[1]).read_bytes())
team = mission["team"]
agent = next(peer for peer in mission["roster"] if peer["name"] == "agent")
config = zenoh.Config.from_json5('{mode: "peer", listen: {endpoints: []}, scouting: {multicast: {enabled: false}}}')
config.insert_json5("connect/endpoints", json.dumps([agent["endpoint"], *(sys.argv[2:] or ["tcp/127.0.0.1:17499"])]))
x_m, y_m = agent["start"]
heading_rad = 0.0
lamps = itertools.cycle(LAMPS)
lamp = next(lamps)
command = {"picture_s": -math.inf}
was_driving = False
with zenoh.open(config) as session:
    commands = session.declare_subscriber(f"{team}/data/base/drive", zenoh.handlers.RingChannel(1))
    for step in itertools.count():
        if (sample := commands.try_recv()) is not None:
            command = json.loads(sample.payload.to_bytes())
        # Both times are of the robot's own clock, so a late command moves it no longer than a punctual one.
        if is_driving := time.monotonic() < command["picture_s"] + VALID_S:
            heading_rad += command["turn_rad_s"] * STEP_S
            x_m += command["speed_m_s"] * STEP_S * math.cos(heading_rad)
            y_m += command["speed_m_s"] * STEP_S * math.sin(heading_rad)
        if is_driving != was_driving:
            print("drives from" if is_driving else "stops at", f"{x_m:.2f},{y_m:.2f}", flush=True)
        was_driving = is_driving
        if math.dist(lamp, (x_m, y_m)) < 0.15:
            lamp = next(lamps)
        session.put("body/v1/agent/pose", json.dumps({"x_m": x_m, "y_m": y_m, "heading_rad": heading_rad}))
        if step % 4 == 0:
            bearing_rad = math.remainder(math.atan2(lamp[1] - y_m, lamp[0] - x_m) - heading_rad, math.tau)
            session.put(f"{team}/data/agent/camera", take_picture(bearing_rad))
        time.sleep(STEP_S)
