"""Who is let in, and who is turned away."""

from __future__ import annotations

from pathlib import Path

import pytest

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.watch.console.door import Door, open_door

DOOR = Door(port=4711, secret="s3cret")
OWN = {"Host": "127.0.0.1:4711"}


@pytest.mark.parametrize(
    ("path", "headers", "inside"),
    [
        ("/s3cret/", OWN, ""),
        ("/s3cret/map.js?1", OWN, "map.js"),
        ("/s3cret/feed", {**OWN, "Origin": "http://127.0.0.1:4711"}, "feed"),
        ("/s3cret/feed", {"Host": "localhost:8080", "Origin": "http://localhost:8080"}, "feed"),  # through a tunnel
        ("/s3cret/feed", {"Host": "127.0.0.1", "Origin": "http://127.0.0.1"}, "feed"),  # port 80
        ("/s3cret/", {"Host": "localhost"}, ""),
        ("/s3cret/", {"Host": "example.org"}, None),
        ("/s3cret/", {"Host": "localhost:80.example.org"}, None),
        ("/s3cret/feed", {"Host": "127.0.0.1", "Origin": "http://127.0.0.1:8080"}, None),
        ("/s3cret", OWN, None),
        ("/", OWN, None),
        ("/secret/feed", OWN, None),
        ("/s3cret/feed", {**OWN, "Origin": "http://example.org"}, None),
        ("/s3cret/feed", {**OWN, "Origin": "http://127.0.0.1:8080"}, None),  # another server on this machine
        ("/s3cret/feed", {**OWN, "Origin": "null"}, None),
        (
            "/s3cret/feed",
            {"Host": "example.org:4711", "Origin": "http://example.org:4711"},
            None,
        ),  # a name for 127.0.0.1
        ("/s3cret/feed", {}, None),
    ],
)
def test_only_the_servers_own_pages_get_in(path: str, headers: dict[str, str], inside: str | None) -> None:
    assert DOOR.admit(path, headers) == inside


@pytest.mark.parametrize("named", ["[2001:db8::7]", "[2001:db8::7]:8443"])
def test_an_ipv6_address_is_known_with_and_without_a_port(named: str) -> None:
    door = Door(host="2001:db8::7", port=443, secret="x")
    assert door.admit("/x/feed", {"Host": named, "Origin": f"https://{named}"}) == "feed"


def test_a_console_that_is_started_again_has_the_same_address_and_keeps_it_to_itself(tmp_path: Path) -> None:
    note = tmp_path / "console"
    door, listener = open_door(note=note)
    assert note.stat().st_mode & 0o777 == 0o600
    other, elsewhere = open_door(note=note)  # as long as the first one runs
    assert other.port != door.port
    assert other.secret != door.secret
    elsewhere.close()
    listener.close()
    for port in (None, other.port):
        again, listener = open_door(port=port, note=note)
        listener.close()
        assert again == other


def test_an_address_that_is_none_is_refused() -> None:
    with pytest.raises(ScenarioFault, match="cannot listen on here"):
        open_door("here")


def test_other_machines_are_only_told_encrypted() -> None:
    assert Door(host="192.0.2.7", port=1, secret="x").address == "https://192.0.2.7:1/x/"
    assert Door(host="::1", port=1, secret="x").address == "http://[::1]:1/x/"
