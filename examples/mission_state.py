"""Print the leader, contact and alarms of a mission: python examples/mission_state.py runs/latest/mission.json ."""

import json
import os
import queue
import sys
from pathlib import Path

os.environ.setdefault("ZENOH_RUNTIME", "(rx: (worker_threads: 16))")  # a vanishing peer must not stop the others

import zenoh

mission = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
config = zenoh.Config()
config.insert_json5("listen/endpoints", "[]")
config.insert_json5("connect/endpoints", json.dumps([one["endpoint"] for one in mission["roster"] if one["endpoint"]]))
config.insert_json5("connect/timeout_ms", "-1")  # go on dialling: peers may come later, or come back
config.insert_json5("connect/exit_on_failure", "false")
config.insert_json5("scouting/multicast/enabled", "false")

said = queue.SimpleQueue()
known = set()
places = {}
with zenoh.open(config) as session:
    for kind in ("estimate", "chain", "alarm"):
        session.declare_subscriber(f"{mission['team']}/v1/*/{kind}/**", said.put)  # in a crew, the person follows
    while True:
        body = json.loads(said.get().payload.to_string())["body"]
        if body["kind"] == "estimate" and body["center"]:
            x, y, *_layer = body["center"]
            m2 = body["area_m2"]
            age_s = body["age_s"]
            storeys = body["storeys"]
            who = body["agent"] if mission.get("crew") else "person"
            on = " or".join(f" on {s}" for s in storeys)
            places[who] = f"{who}{on} in a region of {m2:.1f} m² around ({x:.1f}, {y:.1f}), heard {age_s:.1f} s ago"
        elif body["kind"] == "chain":
            persons = "; ".join(places.values()) or "person not found yet"
            print(f"\r{body['leader'] or 'nobody'} leads; {body['text']}; {persons}\033[K", end="", flush=True)
        elif body["kind"] == "alarm":
            alarms = {(alarm["cause"], alarm["who"]): alarm for alarm in body["alarms"]}
            for new in alarms.keys() - known:
                print("\rALARM: {text}\033[K\n       {remedy}".format(**alarms[new]), flush=True)
            for over in known - alarms.keys():
                print("\rover:", *filter(None, over), "\033[K", flush=True)
            known = alarms.keys()
