"""A robot of your own as the tracked agent, with nothing but eclipse-zenoh and json. It drives along some waypoints.

    sightline run examples/own_robot.toml
    python examples/own_robot.py 4.5,10.5 6.8,10.4 8,7.4 18,7.4

It tells its peer its pose and its path, and heeds the team's advice. Put your robot in the marked place.
docs/reference/drivers.md tells more.
"""

import argparse
import json
import math
import os
import time
from collections import deque

os.environ.setdefault("ZENOH_RUNTIME", "(rx: (worker_threads: 16))")

import zenoh

PERIOD_S = 0.05
PATH_EVERY_S = 1.0
PACES = {"go": 1.0, "slow": 0.5, "wait": 0.0, "back": 0.5}


def move(position: list[float], ahead: list[list[float]], behind: list[list[float]], step_m: float) -> list[float]:
    """A step towards the next waypoint. One that is reached goes from ``ahead`` to ``behind``."""
    if not ahead or not step_m:
        return position
    if (away_m := math.dist(position, ahead[0])) <= step_m:
        behind.insert(0, ahead.pop(0))
        return behind[0]
    return [here + (there - here) * step_m / away_m for here, there in zip(position, ahead[0], strict=True)]


def main() -> None:
    """Say where the robot is, twenty times a second, and what it plans, once a second."""
    parser = argparse.ArgumentParser(description="Plays a robot that has the pose_driver 'zenoh'.")
    parser.add_argument("waypoints", nargs="+", metavar="X,Y", help="metres; the robot stands at the first")
    parser.add_argument("--name", default="agent", help="of the agent")
    parser.add_argument("--speed", type=float, default=0.8, metavar="M_S", help="metres per second")
    parser.add_argument("--connect", default="tcp/127.0.0.1:17499", metavar="ENDPOINT", help="of the driver")
    options = parser.parse_args()
    position, *ahead = ([float(value) for value in one.split(",")] for one in options.waypoints)
    config = zenoh.Config()
    for place, value in {
        "mode": "peer",
        "connect/endpoints": [options.connect],
        "connect/timeout_ms": -1,  # go on dialling until the team runs
        "connect/exit_on_failure": False,
        "connect/retry": {"period_init_ms": 200, "period_max_ms": 500, "period_increase_factor": 2},
        "listen/endpoints": [],
        "scouting/multicast/enabled": False,
    }.items():
        config.insert_json5(place, json.dumps(value))

    told = deque(maxlen=1)  # zenoh calls back from its own threads, which must only enqueue
    key = f"body/v1/{options.name}"
    behind = [position]
    what = "wait"
    void_s = 0.0
    path_s = 0.0
    with zenoh.open(config) as session:
        session.declare_subscriber(f"{key}/advice", told.append)
        while True:
            if told:
                advice = json.loads(told.pop().payload.to_string())
                if advice["what"] != what:
                    print(f"{advice['what']} at {position[0]:.2f},{position[1]:.2f}", flush=True)
                what = advice["what"]
                void_s = time.monotonic() + advice["valid_for_s"]
            step_m = PACES[what] * options.speed * PERIOD_S if time.monotonic() < void_s else 0.0
            # Here a real robot would limit its speed, and read its localiser and its planner.
            route, passed = (behind, ahead) if what == "back" else (ahead, behind)
            position = move(position, route, passed, step_m)
            session.put(
                f"{key}/pose", json.dumps({"x_m": position[0], "y_m": position[1], "measured_unix_s": time.time()})
            )
            if time.monotonic() >= path_s:
                path_s = time.monotonic() + PATH_EVERY_S
                session.put(f"{key}/path", json.dumps({"way": [position, *route] if route else []}))
            time.sleep(PERIOD_S)


if __name__ == "__main__":
    main()
