"""Print the configuration with which a stock zenoh router joins a team. This needs nothing but Python.

    python examples/router_config.py runs/latest/mission.json > router.json5
    zenohd --config router.json5

Programs connect to the router as clients. docs/guides/program.md says what they subscribe to.
"""

import argparse
import json
from pathlib import Path

parser = argparse.ArgumentParser(description="Prints the configuration of a zenoh router for a team.")
parser.add_argument("mission", type=Path, help="mission.json of the run")
parser.add_argument("--listen", default="tcp/127.0.0.1:7447", metavar="ENDPOINT", help="for programs")
parser.add_argument("--keys", nargs=2, metavar=("FOLDER", "NAME"), help="the router's credentials, if the team has any")
parser.add_argument("--only", metavar="PEER", help="connect to this peer alone, as ad hoc radios require")
options = parser.parse_args()
roster = json.loads(options.mission.read_bytes())["roster"]
peers = {peer["name"]: peer["endpoint"] for peer in roster if peer["endpoint"]}
if options.only and options.only not in peers:
    parser.error(f"the team has no peer '{options.only}'; choose one of {', '.join(peers)}")
endpoints = [peers[options.only]] if options.only else list(peers.values())
config = {
    "mode": "router",
    "listen": {"endpoints": [options.listen]},
    "connect": {
        "endpoints": [endpoint.replace("tcp/", "tls/") for endpoint in endpoints] if options.keys else endpoints,
        "timeout_ms": -1,  # go on dialling: peers may come later, or come back
        "exit_on_failure": False,
        "retry": {"period_init_ms": 200, "period_max_ms": 500, "period_increase_factor": 2},
    },
    "scouting": {"multicast": {"enabled": False}, "gossip": {"enabled": False}},
    "transport": {"unicast": {"qos": {"enabled": False}}},  # or a message of a higher priority overtakes others
}
if options.keys:
    folder = Path(options.keys[0]).absolute()
    name = options.keys[1]
    tls = {
        "root_ca_certificate": str(folder / "authority.crt"),
        "connect_certificate": str(folder / f"{name}.crt"),
        "connect_private_key": str(folder / f"{name}.key"),
        "enable_mtls": True,
        "verify_name_on_connect": False,
    }
    config["transport"]["link"] = {"tls": tls}
print(json.dumps(config, indent=2))
