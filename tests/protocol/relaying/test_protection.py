"""With keys, nothing that is forged, replayed, cut or huge gets past a relay, and a revoked peer is shut out."""

from __future__ import annotations

import time
from random import Random

import pytest
import zstandard
from cryptography.hazmat.primitives.serialization import Encoding
from hypothesis import given
from hypothesis import strategies as st

from protocol.credentials import identity
from protocol.credentials.identity import Identity
from protocol.credentials.key_folder import KeyFolder
from protocol.credentials.seal import Seal, SealedVote, encode_seal, join_seal, split_seal
from protocol.keys import Address
from protocol.messages import MAXIMUM_PAYLOAD_BYTES
from protocol.relaying.frames import FRAME, GREETING, HEAD_BYTES
from protocol.relaying.memory import WINDOW, SeenParcels
from protocol.relaying.packing import Packer
from protocol.schemas import example_payloads
from tests.protocol.relaying.relay_team import TEAM, RelayTeam, hall, names_of

NAMES = names_of(4)


def keys_in(path):
    folder = KeyFolder(path)
    folder.create()
    for name in (*NAMES, "ada"):
        folder.add(name)
    return folder


@pytest.fixture
def keys(tmp_path):
    return keys_in(tmp_path / "keys")


@pytest.fixture
def team(keys):
    team = RelayTeam(4, identity=lambda name: Identity(keys.path, name, NAMES[:-1]))
    team.run(1.0)
    return team


def test_a_far_program_can_check_the_origins_seal_and_the_air_shows_nothing(team, keys):
    team.run(3.0)  # each peer has reported its links to all
    before = len(team.sent)
    for _ in range(5):
        key, payload = team.say("base", "advice")
        team.run(0.2)
    *_, (_, last) = team.messages("agent")
    visitor = Identity(keys.path, "ada", ())
    assert (last.key, last.payload, visitor.judge(key, payload, last.seal)) == (key, payload, "")
    certificate = keys.credential("base", time.time()).certificate.public_bytes(Encoding.DER)
    frames = [datagram for *_, datagram in team.sent if datagram[0] == FRAME]
    assert not any(secret in frame for frame in frames for secret in (certificate[-32:], key.encode(), b"robot"))
    lengths = [len(datagram) for *_, datagram in team.sent[before:] if datagram[0] == FRAME]
    assert sum(length > len(certificate) for length in lengths) < 5, "the 15 frames of the advice lack the certificate"


def test_a_member_cannot_speak_for_another(team):
    false = Address(TEAM, "base", "order_reply").key
    team.relays["robot1"].say(false, b'{"incarnation":0,"sequence":99999}', team.time.now_s)
    team.settle("robot1")
    team.run(0.1)
    _, payload = team.say("base", "order_reply")
    team.run(0.1)
    assert team.refusals("robot2") == {"robot1 signed it, but may not publish on this key"}
    assert [one.payload for name in ("robot2", "agent") for _, one in team.messages(name)] == [payload, payload]


def test_replayed_reflected_and_altered_datagrams_change_nothing_and_keep_no_link_alive(team):
    team.say("base", "order_reply")
    team.run(0.1)
    recorded = [datagram for *_, datagram in team.sent]
    chance = Random(1)
    team.links, heard = set(), len(team.messages("robot1"))
    for _ in range(15):
        for datagram in chance.sample(recorded, 40):
            place = chance.randrange(len(datagram))
            altered = datagram[:place] + bytes([datagram[place] ^ chance.randrange(1, 256)]) + datagram[place + 1 :]
            for one in (datagram, altered, datagram[:place], datagram + bytes(2000)):
                team.arrive("robot1", one)
        team.run(0.1)
    assert (len(team.messages("robot1")), team.present("robot1")) == (heard, set())
    assert team.relays["robot1"].neighbourhood.heard(team.time.now_s) == ()


def test_the_greeting_of_an_earlier_process_does_not_displace_the_present_one(team):
    old = next(one for _, speaker, _, one in team.sent if speaker == "base" and one[0] == GREETING)
    team.restart("base")
    team.run(0.5)
    team.arrive("robot1", old)
    team.say("base", "order_reply")
    team.run(0.02)
    assert team.messages("robot1", "order_reply")


def test_a_stranger_and_an_operator_get_no_link(team, keys, tmp_path):
    foreign = Identity(keys_in(tmp_path / "other").path, "robot2", ()).frame_keys(TEAM)
    for introduction in (foreign.introduction, team.identities["agent"].frame_keys(TEAM).introduction):
        team.arrive("base", bytes((GREETING, 2)) + introduction)
        team.run(0.1)
    assert team.refusals("base") == {
        "its certificate was issued by another authority",
        "agent signed it, but may not speak as robot2",
    }
    assert list(team.relays["base"].neighbourhood.links) == [1]


def test_a_revoked_robot_loses_its_links_within_two_seconds(keys, monkeypatch):
    monkeypatch.setattr(identity, "LOOK_S", 0.0)
    team = RelayTeam(4, hall, identity=lambda name: Identity(keys.path, name, NAMES[:-1]))
    team.run(1.0)
    keys.revoke("robot1")
    team.run(1.1)
    team.say("base", "order_reply")
    team.run(2.0)
    assert team.present("base") == {"robot2", "agent"}
    assert not team.messages("robot1")
    assert "the certificate of robot1 was revoked" in team.refusals("base")


@pytest.mark.parametrize("seed", range(4))
def test_whatever_a_member_puts_into_its_frames_raises_nothing_and_spares_the_others(seed):
    """Its frames are well protected, so all of the parser is reached."""
    team = RelayTeam(4, hall, seed=seed)
    chance = Random(seed)
    team.run(1.0)
    cipher = team.relays["robot1"].neighbourhood.links[0]._cipher
    lock = cipher.lock

    def spoil(head, content):
        spoilt = bytearray(content)
        for _ in range(chance.choice([0, 1, 1, 3])):
            place = chance.randrange(len(spoilt) + 1)
            spoilt[place : place + chance.randrange(3)] = chance.randbytes(chance.randrange(3))
        return lock(head, bytes(spoilt))

    cipher.lock = spoil
    for kind, padding in (("state", 0), ("order_reply", 10), ("ranges", 1500)):
        team.repeat(0.02, team.say, "robot1", kind, padding=padding)
    team.repeat(0.02, team.carry, "robot1", "base", "voice")
    team.run(8.0)
    _, payload = team.say("robot2", "order_reply")
    team.run(0.1)
    assert payload in [one.payload for _, one in team.messages("base")]
    assert team.relays["base"].neighbourhood.damaged > 100


@given(st.binary(max_size=HEAD_BYTES + 30), st.sampled_from([b"", b"\1\1", b"\2\1"]))
def test_any_bytes_are_dropped(rest, head):
    team = RelayTeam(2)
    team.run(0.05)
    team.arrive("base", head + rest)
    assert not team.messages("base")


@pytest.mark.parametrize("kind", sorted(example_payloads()))
def test_packing_is_lossless_and_at_least_halves_a_message(kind):
    payload = example_payloads()[kind]
    assert Packer().unpack(packed := Packer().pack(payload)) == payload
    assert len(packed) < 0.5 * len(payload) + 10


def test_what_would_unpack_to_more_than_a_message_is_dropped():
    unsized = zstandard.ZstdCompressor(write_content_size=False).compress(bytes(100))[4:]
    bombs = Packer().pack(bytes(MAXIMUM_PAYLOAD_BYTES + 1)), unsized, b"", b"\xff" * 20
    assert [Packer().unpack(one) for one in bombs] == [None] * 4


def test_a_seal_with_votes_is_restored_to_the_byte():
    votes = tuple(SealedVote(name, b"{}", 7, name.encode() * 50, bytes(64)) for name in NAMES)
    seal = encode_seal(Seal(1 << 50, bytes(302), bytes(64), votes))
    assert join_seal(*split_seal(seal)) == seal
    assert join_seal(b"", ()) == join_seal(split_seal(seal)[0], (b"a", b"b")) == b""


@given(st.lists(st.tuples(st.integers(0, 2), st.integers(0, 3 * WINDOW)), max_size=60))
def test_parcels_are_new_once_until_they_are_too_old(parcels):
    seen = SeenParcels()
    known = set()
    latest = (-1, -1)
    for incarnation, sequence in parcels:
        old = latest > (incarnation, sequence) and (incarnation < latest[0] or sequence <= latest[1] - WINDOW)
        assert seen.is_new("robot1", incarnation, sequence) == (not old and (incarnation, sequence) not in known)
        known.add((incarnation, sequence))
        latest = max(latest, (incarnation, sequence))


@pytest.mark.filterwarnings("ignore:Parsed a serial number")
def test_no_altered_greeting_raises_or_delays_a_meeting(team):
    true = bytes((GREETING, 1)) + team.identities["robot1"].frame_keys(TEAM).introduction
    for place in range(2, len(true)):
        for change in (1, 0x80, 0xFF):
            team.arrive("base", true[:place] + bytes([true[place] ^ change]) + true[place + 1 :])
    team.repeat(0.001, team.arrive, "base", bytes((GREETING, 1, 0)))
    team.restart("robot1")
    team.run(0.1)
    team.say("base", "order_reply")
    team.run(0.05)
    assert team.messages("robot1", "order_reply")


def test_a_link_works_again_when_a_wrong_clock_is_right_again(keys):
    ahead_s = [0.0]
    team = RelayTeam(2, identity=lambda name: Identity(keys.path, name, ["base"], lambda: time.time() + ahead_s[0]))
    present = []
    for step_s in (0.0, 1e9, 0.0):
        ahead_s[0] = step_s
        team.run(2.5)
        present.append(team.present("base"))
    assert present == [{"agent"}, set(), {"agent"}]
