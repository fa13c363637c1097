"""Adds this host's load to the recording of a running mission, on the team's timelines. It needs only ``rerun-sdk``.

    python examples/add_to_recording.py runs/latest

The program writes a file of its own among those of the peers, and Sightline merges them all when the run ends. The
viewer then shows the curve in the tab "Your logs". Copy the program, and log whatever you like in its loop.
"""

import argparse
import json
import os
import time
from pathlib import Path

import rerun as rr

PERIOD_S = 0.5

parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
parser.add_argument("run", type=Path, help="folder of the run on this host")
run = parser.parse_args().run.resolve()
if not (run / "recordings").is_dir() or (run / "run.rrd").exists():
    parser.error(f"no mission is running in {run}; start one first, such as `sightline demo`")
mission = json.loads((run / "mission.json").read_text(encoding="utf-8"))
began_s = mission["epoch_unix_s"]
factor = mission["real_time_factor"]

# Files with the same two ids become one recording.
rr.init("sightline", recording_id=f"{mission['team']}-{began_s:.6f}", send_properties=False)
rr.set_log_time_enabled(False)
rr.save(run / "recordings" / f"load-{os.getpid()}.rrd")

while not (run / "run.rrd").exists():
    now_s = time.time()
    rr.set_time("wall_time", timestamp=now_s)
    rr.set_time("run_time", duration=factor * (now_s - began_s))
    rr.log("host/load", rr.Scalars(os.getloadavg()[0]))
    time.sleep(PERIOD_S)
