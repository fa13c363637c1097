"""Drive teleoperation_robot.py from the base station, by its pictures alone. This needs zenoh only.

python examples/teleoperation_base.py runs/latest/mission.json
"""

import json
import statistics
import sys
from contextlib import suppress
from pathlib import Path

import zenoh

mission = json.loads(Path(sys.argv[1]).read_bytes())
team = mission["team"]
base = next(peer for peer in mission["roster"] if peer["name"] == "base")
config = zenoh.Config.from_json5('{mode: "peer", listen: {endpoints: []}, scouting: {multicast: {enabled: false}}}')
config.insert_json5("connect/endpoints", json.dumps([base["endpoint"]]))
with suppress(KeyboardInterrupt), zenoh.open(config) as session:
    pictures = session.declare_subscriber(f"{team}/data/agent/camera", zenoh.handlers.RingChannel(1))
    for sample in pictures:  # without pictures there are no commands, and the robot stops
        _, comment, size, _, pixels = sample.payload.to_bytes().split(b"\n", 4)
        width, height = map(int, size.split())
        bright = [column for column in range(width) if pixels[height // 2 * width + column] > 128]
        left = 1.0 - 2.0 * statistics.mean(bright) / width if bright else -1.0  # without a lamp, look to the right
        speed_m_s = 0.5 if abs(left) < 0.3 else 0.0
        command = {"speed_m_s": speed_m_s, "turn_rad_s": left, "picture_s": float(comment[1:])}
        session.put(f"{team}/data/base/drive", json.dumps(command))
