"""A robot's body in a program of its own, with nothing but eclipse-zenoh and json. Put your robot in the marked place.

    python examples/robot_body.py robot2 --at 3,4

The scenario says `driver = "zenoh"` for this robot. docs/reference/drivers.md tells more.
"""

import argparse
import json
import math
import os
import queue
import time

os.environ.setdefault("ZENOH_RUNTIME", "(rx: (worker_threads: 16))")

import zenoh

PERIOD_S = 0.05


def main() -> None:
    """Say where the body is, twenty times a second, and move it as it is told."""
    parser = argparse.ArgumentParser(description="Moves the body of a robot that has the driver 'zenoh'.")
    parser.add_argument("robot", help="its name, such as robot2")
    parser.add_argument("--at", default="0,0", metavar="X,Y", help="where the body stands, metres")
    parser.add_argument("--connect", metavar="ENDPOINT", help="of the driver; 127.0.0.1 if not given")
    options = parser.parse_args()
    x_m, y_m = map(float, options.at.split(","))
    port = 17500 + int(options.robot.removeprefix("robot"))
    config = zenoh.Config()
    for place, value in {
        "mode": "peer",
        "connect/endpoints": [options.connect or f"tcp/127.0.0.1:{port}"],
        "connect/timeout_ms": -1,  # go on dialling until the team runs
        "connect/exit_on_failure": False,
        "connect/retry": {"period_init_ms": 200, "period_max_ms": 500, "period_increase_factor": 2},
        "listen/endpoints": [],
        "scouting/multicast/enabled": False,
    }.items():
        config.insert_json5(place, json.dumps(value))

    told = queue.SimpleQueue()  # zenoh calls back from its own threads, which must only enqueue
    way = []
    speed_m_s = 0.0
    until_s = 0.0
    number = -1
    with zenoh.open(config) as session:
        session.declare_subscriber(f"body/v1/{options.robot}/waypoints", told.put)
        session.declare_subscriber(f"body/v1/{options.robot}/stop", told.put)
        while True:
            while not told.empty():
                said = json.loads(told.get().payload.to_string())
                if said["number"] > number:
                    number = said["number"]
                    way = said.get("way", [])
                    speed_m_s = said.get("speed_m_s", 0.0)
                    until_s = time.monotonic() + said.get("valid_for_s", 0.0)
            left_m = speed_m_s * PERIOD_S if time.monotonic() < until_s else 0.0
            while way and left_m > 0.0:  # here a real robot would set the speeds of its wheels
                away_m = math.dist((x_m, y_m), way[0])
                share = min(1.0, left_m / away_m) if away_m else 1.0
                x_m = x_m + share * (way[0][0] - x_m)
                y_m = y_m + share * (way[0][1] - y_m)
                left_m -= share * away_m
                if share == 1.0:
                    del way[0]
            session.put(f"body/v1/{options.robot}/pose", json.dumps({"x_m": x_m, "y_m": y_m}))
            time.sleep(PERIOD_S)


if __name__ == "__main__":
    main()
