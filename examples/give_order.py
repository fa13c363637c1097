"""Give a running team an order: python examples/give_order.py runs/latest/mission.json hold .

Or: go_on; leave robot3; go robot3 12.5,4; go_on robot3; meet 12.5,4; close 3,1 5,1 5,2 3,2 (the corners of a
polygon); open 3,1 5,1 5,2 3,2. In a building, a position ends with the number of its storey: meet 12.5,4,1.
Needs only eclipse-zenoh. Exit status 1: no.
"""

import json
import os
import queue
import sys
import time
from pathlib import Path

os.environ.setdefault("ZENOH_RUNTIME", "(rx: (worker_threads: 16))")  # a vanishing peer must not stop the others

import zenoh

mission = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
what, *words = sys.argv[2:]
endpoints = [peer["endpoint"] for peer in mission["roster"] if peer["endpoint"]]
config = zenoh.Config()
config.insert_json5("listen/endpoints", "[]")
config.insert_json5("connect/endpoints", json.dumps(endpoints))
config.insert_json5("connect/timeout_ms", "-1")
config.insert_json5("connect/exit_on_failure", "false")
config.insert_json5("scouting/multicast/enabled", "false")

began_ms = int(time.time() * 1000)
replies = queue.SimpleQueue()
order = {"kind": "order", "correlation": str(began_ms), "what": what, "given_s": time.time()}
order["robot"] = next((word for word in words if "," not in word), None)
if points := [
    [*map(float, numbers[:2]), *map(int, numbers[2:])] for word in words if len(numbers := word.split(",")) > 1
]:
    order |= {"area": points} if what in ("close", "open") else {"place": points[0]}
envelope = {"schema": 1, "sender": "visitor", "sent_at_s": time.time(), "body": order}
with zenoh.open(config) as session:
    session.declare_subscriber(f"{mission['team']}/v1/*/order_reply", replies.put)
    for sequence in range(40):  # again and again until the leader replies; there may be none at the moment
        envelope["incarnation"] = int(time.time() * 1000)  # or a later program of this name would silence this one
        session.put(f"{mission['team']}/v1/operator/visitor/order", json.dumps({**envelope, "sequence": sequence}))
        time.sleep(0.25)
        while not replies.empty():
            reply = json.loads(replies.get().payload.to_string())["body"]
            if reply["correlation"] == order["correlation"]:
                print("yes" if reply["accepted"] else f"no: {reply['reason']}")
                sys.exit(not reply["accepted"])
sys.exit("nobody answers: does the team run, and does anybody lead?")
