"""A user's program at one end of the chain: ``python -m tests.processes.talking_program TEAM ENDPOINT KEYS NAME``.

It prints a line of JSON for each datum, receipt, capacity and chain report, and for any further keys that follow NAME.
It puts each line of its input as a text, or as voice if it begins with "voice". A line "unsigned" is not signed.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path
from queue import SimpleQueue
from threading import Thread

import zenoh

from protocol.buses.zenoh_settings import open_session
from protocol.credentials.identity import Identity


def show(heard: SimpleQueue) -> None:
    while True:
        print(json.dumps(heard.get()), flush=True)


def main(team: str, endpoint: str, keys: str, name: str, *further: str) -> None:
    identity = Identity(Path(keys), name, ())
    heard = SimpleQueue()
    session = open_session(None, [endpoint], identity)
    for expression in ("data/**", "receipt/**", "capacity/*", "v1/*/chain", *further):
        session.declare_subscriber(
            f"{team}/{expression}",
            lambda sample: heard.put((str(sample.key_expr), sample.payload.to_string())),
            allowed_origin=zenoh.Locality.REMOTE,
        )
    Thread(target=show, args=(heard,), daemon=True).start()
    for line in sys.stdin:
        key = f"{team}/data/{name}/{'voice' if line.startswith('voice') else 'text'}"
        text = line.strip().encode()
        session.put(key, text, attachment=None if text.startswith(b"unsigned") else identity.seal(key, text))
    session.close()


if __name__ == "__main__":
    main(*sys.argv[1:])
