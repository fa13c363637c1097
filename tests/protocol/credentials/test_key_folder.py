"""Keys as files: who can read them, what a host gets, and what is said when something is missing."""

from __future__ import annotations

import stat
import time
from pathlib import Path

import pytest

from protocol.credentials.certificates import Credential
from protocol.credentials.holders import KeyFault, holder_named, is_exposed
from protocol.credentials.identity import Identity
from protocol.credentials.key_folder import KeyFolder

KEY = "office/v1/robot1/state"


@pytest.fixture
def folder(tmp_path: Path) -> KeyFolder:
    folder = KeyFolder(tmp_path / "keys")
    folder.create()
    for name in ("base", "robot1", "ada"):
        folder.add(name)
    return folder


def test_private_keys_are_for_their_owner_alone(folder: KeyFolder) -> None:
    modes = {file.name: stat.S_IMODE(file.stat().st_mode) for file in folder.path.iterdir()}
    assert {name: mode for name, mode in modes.items() if name.endswith(".key")} == dict.fromkeys(
        ["authority.key", "base.key", "robot1.key", "ada.key"], 0o600
    )
    credential = folder.credential("ada", time.time())
    assert isinstance(credential, Credential)
    secret = credential.key.private_bytes_raw()
    assert secret.hex() not in repr(credential)
    assert repr(secret) not in repr(credential)


def test_a_host_gets_its_own_private_keys_only(folder: KeyFolder, tmp_path: Path) -> None:
    folder.revoke("ada")
    folder.hand_out(["robot1"], tmp_path / "host")
    assert {file.name for file in (tmp_path / "host").iterdir()} == {
        "authority.crt",
        "revoked.json",
        "robot1.crt",
        "robot1.key",
    }
    assert stat.S_IMODE((tmp_path / "host" / "robot1.key").stat().st_mode) == 0o600
    there = Identity(tmp_path / "host", "robot1", ())
    here = Identity(folder.path, "base", ())
    assert here.judge(KEY, b"{}", there.seal(KEY, b"{}")) == ""


def test_a_revoked_name_is_refused_by_whoever_runs_and_can_be_made_anew(
    folder: KeyFolder, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("protocol.credentials.identity.LOOK_S", 0.0)
    lost = Identity(folder.path, "robot1", ())
    base = Identity(folder.path, "base", ())
    assert base.judge(KEY, b"{}", lost.seal(KEY, b"{}")) == ""
    folder.revoke("robot1")
    assert base.judge(KEY, b"{}", lost.seal(KEY, b"{}")) == "the certificate of robot1 was revoked"
    with pytest.raises(KeyFault, match=r"robot1 was revoked; `sightline keys add robot1 .*/keys` makes a new one"):
        Identity(folder.path, "robot1", ())
    folder.add("robot1")
    assert base.judge(KEY, b"{}", Identity(folder.path, "robot1", ()).seal(KEY, b"{}")) == ""


def test_what_is_missing_or_damaged_is_said_with_a_remedy(folder: KeyFolder, tmp_path: Path) -> None:
    with pytest.raises(KeyFault, match="has an authority already"):
        folder.create()
    with pytest.raises(KeyFault, match=r"there is no .*robot9\.crt; `sightline keys add robot9 .*/keys` makes it"):
        folder.credential("robot9", time.time())
    with pytest.raises(KeyFault, match=r"there is no .*authority\.crt; `sightline keys init .*/nowhere` makes it"):
        KeyFolder(tmp_path / "nowhere").add("robot1")
    with pytest.raises(KeyFault, match="no certificate of robot9; it knows ada, base, robot1"):
        folder.revoke("robot9")
    (folder.path / "ada.key").write_bytes((folder.path / "base.key").read_bytes())
    with pytest.raises(KeyFault, match=r"ada\.key is not the key of its certificate"):
        folder.credential("ada", time.time())
    (folder.path / "ada.crt").write_text("-----BEGIN CERTIFICATE-----\n")
    with pytest.raises(KeyFault, match=r"ada\.crt is not a certificate"):
        folder.ends_s("ada")
    for name in ("operator", "authority", "../robot1", "Robot1", ""):
        with pytest.raises(KeyFault, match="cannot be a name"):
            holder_named(name)


def test_only_loopback_needs_no_keys() -> None:
    inside = ["tcp/127.0.0.1:17447", "tcp/[::1]:17447", "tcp/localhost:1", "tls/127.1.2.3:4", ""]
    outside = ["tcp/0.0.0.0:17502", "tcp/[::]:17502", "tcp/10.0.0.5:17502", "tcp/base.example:17447"]
    assert [is_exposed(endpoint) for endpoint in inside + outside] == [False] * len(inside) + [True] * len(outside)
