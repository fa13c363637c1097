"""Send a picture from the person to the base station, over the chain. This needs zenoh only.

python examples/send_picture.py runs/latest/mission.json photo.jpg [SENDER]
"""

import hashlib
import json
import sys
import time
from pathlib import Path

import zenoh

mission = json.loads(Path(sys.argv[1]).read_bytes())
picture = Path(sys.argv[2]).read_bytes()
persons = {peer["name"]: peer["endpoint"] for peer in mission["roster"] if peer["role"] == "tracked_agent"}
team = mission["team"]
sender = sys.argv[3] if len(sys.argv) > 3 else next(iter(persons))  # with keys: your key's name
person = sender if sender in persons else next(iter(persons))
config = zenoh.Config.from_json5('{mode: "peer", listen: {endpoints: []}, scouting: {multicast: {enabled: false}}}')
config.insert_json5("connect/endpoints", json.dumps([persons[person]]))
with zenoh.open(config) as session:
    receipts = session.declare_subscriber(f"{team}/receipt/{sender}/pictures")
    patience_s = time.monotonic() + 10.0
    while not list(session.get(f"{team}/texts/{person}")):  # a put before the link is up would be lost
        if time.monotonic() > patience_s:
            sys.exit(
                "The person's peer does not answer: check that the mission runs, and whether it needs credentials."
            )
        time.sleep(0.1)
    session.put(f"{team}/data/{sender}/pictures", picture, congestion_control=zenoh.CongestionControl.BLOCK)
    for sample in receipts:
        receipt = json.loads(sample.payload.to_bytes())
        if receipt["digest"] == hashlib.sha256(picture).hexdigest()[:16]:
            print(receipt["state"], receipt["reason"], flush=True)
            if receipt["state"] != "accepted":
                sys.exit(receipt["state"] != "delivered")
