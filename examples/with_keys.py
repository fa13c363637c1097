"""Run another example in a team that has keys.

    python examples/with_keys.py keys visitor examples/give_order.py runs/latest/mission.json hold

The first words are the folder of the keys, and whose to use. Unlike the other examples it needs Sightline.
"""

import json
import runpy
import sys
from pathlib import Path

import zenoh

from protocol.credentials.identity import Identity


class SignedSession:
    """A session of zenoh that signs what is put."""

    def __init__(self, session: zenoh.Session) -> None:
        self._session = session

    def __enter__(self) -> "SignedSession":
        return self

    def __exit__(self, *_: object) -> None:
        self._session.close()

    def __getattr__(self, name: str) -> object:
        return getattr(self._session, name)

    def put(self, key: str, payload: str | bytes, **options: object) -> None:
        """Say something as the holder of the key."""
        content = payload.encode() if isinstance(payload, str) else payload
        self._session.put(key, payload, attachment=identity.seal(key, content), **options)


def open_signed(config: zenoh.Config) -> SignedSession:
    """Open a session whose links are encrypted."""
    for place, value in identity.settings.items():
        config.insert_json5(place, json.dumps(value))
    endpoints = config.get_json("connect/endpoints").replace("tcp/", "tls/")
    config.insert_json5("connect/endpoints", endpoints)
    config.insert_json5("listen/endpoints", "[]")
    return SignedSession(open_plain(config))


folder, name, program, *words = sys.argv[1:]
identity = Identity(Path(folder), name, voters=())
open_plain = zenoh.open
zenoh.open = open_signed
sys.argv = [program, *words]
runpy.run_path(program, run_name="__main__")
