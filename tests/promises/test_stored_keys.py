"""A key folder that commit 342f85a7 made still works, and so do the messages that it signed with these keys.

The keys are test material. Every test here takes the time of the signatures for the present, so no certificate expires.
"""

from __future__ import annotations

import json
import shutil
import time
from base64 import b64decode
from pathlib import Path

import pytest

from protocol.credentials.identity import Identity
from protocol.credentials.key_folder import KeyFolder
from tests.promises.commits import FOLDERS

KEYS = KeyFolder(FOLDERS["342f85a7"] / "test_keys")
SIGNED = [json.loads(line) for line in (FOLDERS["342f85a7"] / "signed_messages.jsonl").read_bytes().splitlines()]
THEN_S = SIGNED[0]["signed_s"]
VOTERS = ("base", "robot1", "robot2", "robot3")
REVOKED = "the certificate of robot4 was revoked"


def identity(name: str, folder: Path = KEYS.path) -> Identity:
    return Identity(folder, name, VOTERS, lambda: THEN_S)


def test_each_name_keeps_its_office_and_the_revoked_one_stays_void() -> None:
    offices = dict.fromkeys((*VOTERS, "anna", "robot4"), "peer") | dict.fromkeys(("ada", "launcher"), "operator")
    assert {name: KEYS.office(name) for name in KEYS.names()} == offices | {"robot1_driver": "driver"}
    assert {name: doubt for name in KEYS.names() if (doubt := KEYS.doubt(name, THEN_S))} == {"robot4": REVOKED}


def test_what_was_signed_then_is_taken_unless_its_key_is_revoked() -> None:
    listener = identity("robot3")
    doubts = {one["key"]: listener.judge(one["key"], one["payload"].encode(), b64decode(one["seal"])) for one in SIGNED}
    assert doubts == {
        "test/v1/base/vote/robot2": "",
        "test/v1/robot1/vote/robot2": "",
        "test/v1/robot2/deployment": "",
        "test/v1/anna/heartbeat": "",
        "test/v1/operator/ada/order": "",
        "body/v1/robot1/pose": "",
        "test/v1/robot4/heartbeat": REVOKED,
    }


def test_the_stored_authority_makes_a_key_whose_holder_talks_with_the_others(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = shutil.copytree(KEYS.path, tmp_path / "keys")
    with monkeypatch.context() as patch:
        patch.setattr(time, "time_ns", lambda: int(1e9 * THEN_S))
        KeyFolder(folder).add("robot5")
    new, old = identity("robot5", folder), identity("base")
    for speaker, listener in ((new, old), (old, new)):
        key = f"test/v1/{speaker.name}/heartbeat"
        assert listener.judge(key, b"{}", speaker.seal(key, b"{}")) == ""
