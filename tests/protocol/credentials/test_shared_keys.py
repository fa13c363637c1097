"""Who shares a key with the speaker checks a tag; nothing else convinces them, and all others go on as ever."""

from __future__ import annotations

import msgspec
import pytest
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.serialization import Encoding
from hypothesis import given, settings
from hypothesis import strategies as st

from protocol.credentials import verifier as verifiers
from protocol.credentials.certificates import Certified, Credential, issue, make_authority
from protocol.credentials.holders import holder_named
from protocol.credentials.seal import Seal, decode_seal, encode_seal
from protocol.credentials.shared_keys import SharedKeys
from protocol.credentials.signer import Signer
from protocol.credentials.verifier import MessageVerifier

NOW_S = 1_800_000_000.0
AUTHORITY = make_authority(int(1e9 * NOW_S), 100.0)
KEY = "office/v1/robot1/state"
PAYLOAD = b'"here"'


def credential(name: str, made_s: float = NOW_S) -> Credential:
    return issue(AUTHORITY, holder_named(name), int(1e9 * made_s), 10.0)


class Process:
    """One process of a peer."""

    def __init__(self, name: str, own: Credential, now_s: float = NOW_S) -> None:
        self.name = name
        self.now_s = now_s
        shared_keys = SharedKeys(name, own, now_s)
        self.signer = Signer(own, shared_keys)
        self.verifier = MessageVerifier(AUTHORITY.certificate, None, shared_keys)

    def say(self, key: str = "", payload: bytes = PAYLOAD) -> Seal:
        self.now_s += 2.0  # so that each message bears an introduction
        seal = decode_seal(self.signer.seal(key or f"office/v1/{self.name}/state", payload, self.now_s))
        assert seal is not None
        return seal

    def judge(self, seal: Seal, key: str = KEY, payload: bytes = PAYLOAD) -> str:
        return self.verifier.judge(key, payload, encode_seal(seal), 1e-6 * seal.signed_us)


def met(*processes: Process) -> None:
    """Each hears all others."""
    for one in processes:
        seal = one.say()
        for other in processes:
            if other is not one:
                assert other.judge(seal, f"office/v1/{one.name}/state") == ""


@pytest.fixture(scope="module")
def owners() -> dict[str, Credential]:
    return {name: credential(name) for name in ("robot1", "robot2", "robot3", "ada")}


@pytest.fixture
def team(owners: dict[str, Credential]) -> tuple[Process, ...]:
    processes = tuple(Process(name, owners[name]) for name in ("robot1", "robot2", "robot3"))
    met(*processes)
    return processes


@pytest.fixture
def checked(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Keys of messages whose signature was checked."""
    checked: list[str] = []
    is_signed = verifiers._is_signed

    def check(known: Certified, key: str, *rest: object) -> bool:
        checked.append(key)
        return is_signed(known, key, *rest)

    monkeypatch.setattr(verifiers, "_is_signed", check)
    return checked


def unsigned(seal: Seal) -> Seal:
    return msgspec.structs.replace(seal, signature=bytes(64))


def test_a_tag_takes_the_place_of_a_signature_for_its_listener_only(
    team: tuple[Process, ...], owners: dict[str, Credential], checked: list[str]
) -> None:
    speaker, listener, _ = team
    seal = speaker.say()
    assert listener.judge(seal) == ""
    assert checked == []
    assert listener.judge(unsigned(speaker.say())) == ""
    stranger = MessageVerifier(AUTHORITY.certificate)
    assert stranger.judge(KEY, PAYLOAD, encode_seal(seal), 1e-6 * seal.signed_us) == "", "an operator, or a newcomer"
    assert stranger.judge(KEY, PAYLOAD, encode_seal(unsigned(speaker.say())), speaker.now_s) == "it was altered"
    assert listener.judge(msgspec.structs.replace(speaker.say(), tags=b"")) == "", "stripped: the signature counts"
    assert len(checked) == 3


def test_all_other_checks_stay(team: tuple[Process, ...]) -> None:
    speaker, listener, other = team
    seal = speaker.say()
    assert listener.judge(seal) == ""
    assert listener.judge(seal) == "it was replayed"
    false = speaker.say("office/v1/robot3/state")
    assert listener.judge(false, "office/v1/robot3/state") == "robot1 signed it, but may not publish on this key"
    late = listener.verifier.judge(KEY, PAYLOAD, encode_seal(speaker.say()), speaker.now_s + 11.0)
    assert "more than 10 s ago" in late
    listener.verifier.revoked = {"robot1": int(1e9 * NOW_S)}
    assert listener.judge(speaker.say()) == "the certificate of robot1 was revoked"
    assert other.judge(speaker.say()) == ""


def test_a_vote_counts_by_its_signature_only(team: tuple[Process, ...], checked: list[str]) -> None:
    speaker, listener, _ = team
    key = "office/v1/robot1/vote/robot2"
    seal = speaker.say(key)
    assert seal.tags == b""
    forged = msgspec.structs.replace(unsigned(seal), tags=speaker.say().tags)
    assert listener.judge(forged, key) == "it was altered"
    assert listener.judge(seal, key) == ""
    assert checked == [key, key]


@given(data=st.data())
@settings(max_examples=60, deadline=None)
def test_no_tag_convinces_anybody_of_what_its_speaker_has_not_said(data: st.DataObject) -> None:
    speaker, listener, other = TEAM
    seal = speaker.say()
    payload = PAYLOAD
    key = KEY
    match data.draw(st.sampled_from(["tags", "payload", "time", "key", "speaker", "listener"])):
        case "tags":
            tags = bytearray(seal.tags)
            place = tags.index(listener.verifier._shared_keys.introduction.exchange_key[:4])
            tags[place + data.draw(st.integers(0, 15))] ^= 1 << data.draw(st.integers(0, 7))
            seal = msgspec.structs.replace(seal, tags=bytes(tags))
        case "payload":
            payload = data.draw(st.binary(max_size=9).filter(lambda other: other != PAYLOAD))
        case "time":
            later_us = seal.signed_us + data.draw(st.integers(1, 1000))
            seal = msgspec.structs.replace(seal, signed_us=later_us)
        case "key":
            key = "office/v1/robot1/intent"
        case "speaker":  # somebody who shares a key with the listener speaks for somebody who does, too
            certificate = speaker.say().certificate
            seal = msgspec.structs.replace(other.say(KEY), certificate=certificate)
        case "listener":  # its tag, presented to somebody else as theirs
            tags = seal.tags.replace(_mark(listener), b"\0\0\0\0").replace(_mark(other), _mark(listener))
            seal = msgspec.structs.replace(seal, tags=tags)
    assert listener.judge(unsigned(seal), key, payload) == "it was altered"
    assert listener.judge(speaker.say()) == "", "and what was refused has changed nothing"


def _mark(process: Process) -> bytes:
    return process.verifier._shared_keys.introduction.exchange_key[:4]


def test_who_starts_again_is_known_again_at_the_first_word(
    team: tuple[Process, ...], owners: dict[str, Credential], checked: list[str]
) -> None:
    speaker, listener, _ = team
    for name in ("robot1", "robot2"):
        again = Process(name, owners[name], speaker.now_s + 1.0)
        speaker, listener = (again, listener) if name == "robot1" else (speaker, again)
        assert listener.judge(speaker.say()) == "", "by its signature"
        met(speaker, listener)
        checked.clear()
        assert listener.judge(speaker.say()) == ""
        assert checked == [], name


def test_nobody_replaces_the_exchange_key_of_another(
    team: tuple[Process, ...], owners: dict[str, Credential], checked: list[str]
) -> None:
    speaker, listener, other = team
    earlier = Process("robot1", owners["robot1"], NOW_S - 60.0).say().introduction
    forged = msgspec.structs.replace(other.say().introduction, made_us=int(1e6 * speaker.now_s))
    weak = msgspec.structs.replace(forged, exchange_key=bytes(32))
    for introduction in (earlier, forged, weak):
        assert listener.judge(msgspec.structs.replace(speaker.say(), introduction=introduction)) == ""
    assert listener.judge(speaker.say()) == ""
    assert checked == []


def test_a_key_shared_before_a_revocation_does_not_speak_for_the_next_certificate(team: tuple[Process, ...]) -> None:
    thief, listener, _ = team
    replacement = credential("robot1", NOW_S + 100.0)
    listener.verifier.revoked = {"robot1": int(1e9 * (NOW_S + 50.0))}
    thief.now_s = NOW_S + 101.0
    false = msgspec.structs.replace(thief.say(), certificate=replacement.certificate.public_bytes(Encoding.DER))
    assert listener.judge(false) == "it was altered"


def test_the_introduction_is_what_the_documentation_says(owners: dict[str, Credential]) -> None:
    introduction = Process("robot1", owners["robot1"]).say().introduction
    assert introduction is not None
    content = b"sightline/introduction/1\0" + introduction.made_us.to_bytes(8, "big") + introduction.exchange_key
    public_key = owners["robot1"].key.public_key()
    public_key.verify(introduction.signature, content)
    with pytest.raises(InvalidSignature):
        public_key.verify(introduction.signature, content + b"\0")


TEAM = tuple(Process(name, credential(name)) for name in ("robot1", "robot2", "robot3"))
met(*TEAM)
