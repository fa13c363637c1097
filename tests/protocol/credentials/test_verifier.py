"""Whoever may not say something is refused by name, and what they try changes nothing for the others."""

from __future__ import annotations

import msgspec
import pytest
from cryptography.hazmat.primitives.serialization import Encoding
from hypothesis import given, settings
from hypothesis import strategies as st

from protocol.credentials import verifier as verifiers
from protocol.credentials.certificates import Credential, issue, make_authority
from protocol.credentials.holders import Holder, holder_named
from protocol.credentials.signer import RENEW_S, Signer
from protocol.credentials.verifier import FRESH_S, MessageVerifier
from protocol.election.roster import Roster
from protocol.keys import Address
from protocol.messages import BODY_MESSAGES, Envelope, Heartbeat, Term, Vote, encode, kind_of
from protocol.messages.examples import EXAMPLES
from protocol.relaying.parcels import NEIGHBOURS

NOW_S = 1_800_000_000.0
VOTERS = ("base", "robot1", "robot2", "robot3")
AUTHORITY = make_authority(int(1e9 * NOW_S), 100.0)


def credential(name: str, authority: Credential = AUTHORITY, days: float = 10.0, made_s: float = NOW_S) -> Credential:
    return issue(authority, holder_named(name), int(1e9 * made_s), days)


SIGNERS = {name: Signer(credential(name)) for name in (*VOTERS, "agent", "ada", "robot1_driver", "base_driver")}
BODY = Heartbeat(role="robot", mode="moving")
PAYLOAD = encode(Envelope(sender="robot1", incarnation=0, sequence=4, sent_at_s=NOW_S, body=BODY))
KEY = "office/v1/robot1/heartbeat"


@pytest.fixture
def verifier() -> MessageVerifier:
    return MessageVerifier(AUTHORITY.certificate, Roster(VOTERS))


def test_everybody_may_say_what_is_theirs(verifier: MessageVerifier) -> None:
    for name, key in {
        "robot1": KEY,
        "agent": "office/v1/agent/intent",
        "ada": "office/v1/operator/ada/order",
        "robot1_driver": "body/v1/robot1/pose",
        "robot2": "body/v1/robot2/stop",
        "base_driver": "body/v1/base/range",
    }.items():
        assert verifier.judge(key, PAYLOAD, SIGNERS[name].seal(key, PAYLOAD, NOW_S), NOW_S) == ""


@pytest.mark.parametrize(
    ("name", "key"),
    [
        ("robot2", KEY),
        ("ada", KEY),
        ("robot1", "office/v1/operator/robot1/order"),
        ("robot1", "office/v1/operator/ada/order"),
        ("ada", "office/v1/operator/launcher/goal"),
        ("robot1_driver", KEY),
        ("robot1_driver", "body/v1/robot2/pose"),
        ("robot1_driver", "body/v1/robot1/stop"),
        ("robot2", "body/v1/robot1/waypoints"),
        ("ada", "body/v1/ada/stop"),
        ("robot1", "nonsense"),
    ],
)
def test_nobody_speaks_for_another(verifier: MessageVerifier, name: str, key: str) -> None:
    refusal = verifier.judge(key, PAYLOAD, SIGNERS[name].seal(key, PAYLOAD, NOW_S), NOW_S)
    assert refusal == f"{name} signed it, but may not publish on this key"


def test_certificates_that_do_not_count_are_named(verifier: MessageVerifier) -> None:
    def refusal(one: Credential, at_s: float = NOW_S) -> str:
        return verifier.judge(KEY, PAYLOAD, Signer(one).seal(KEY, PAYLOAD, at_s), at_s)

    assert (
        verifier.judge(KEY, PAYLOAD, None, NOW_S) == verifier.judge(KEY, PAYLOAD, b"\xc1", NOW_S) == "it is not signed"
    )
    foreign = make_authority(int(1e9 * NOW_S), 100.0)
    assert refusal(credential("robot1", foreign)) == "its certificate was issued by another authority"
    assert refusal(foreign) == "its certificate was issued by another authority"
    assert refusal(AUTHORITY) != ""
    assert refusal(credential("robot1", made_s=NOW_S - 11 * 86400.0)) == "the certificate of robot1 has expired"
    assert refusal(credential("robot1", made_s=NOW_S + 2.0 * 86400.0), NOW_S - 1.0) == "", "this clock is behind"
    stolen = credential("robot1", made_s=NOW_S - 60.0)
    assert refusal(stolen) == ""
    verifier.revoked = {"robot1": int(1e9 * (NOW_S - 30.0))}
    assert refusal(stolen) == "the certificate of robot1 was revoked"
    assert refusal(credential("robot1", made_s=NOW_S + 1.0), NOW_S + 1.0) == ""


@given(data=st.data())
@settings(max_examples=50, deadline=None)
def test_whatever_is_altered_or_moved_is_refused(data: st.DataObject) -> None:
    verifier = MessageVerifier(AUTHORITY.certificate, Roster(VOTERS))
    sealed = SIGNERS["robot1"].seal(KEY, PAYLOAD, NOW_S)
    part = data.draw(st.sampled_from(["payload", "seal"]))
    whole = bytearray(PAYLOAD if part == "payload" else sealed)
    whole[data.draw(st.integers(0, len(whole) - 1))] ^= 1 << data.draw(st.integers(0, 7))
    altered = (bytes(whole), sealed) if part == "payload" else (PAYLOAD, bytes(whole))
    assert verifier.judge(KEY, *altered, NOW_S) != ""
    assert verifier.judge("office/v1/robot1/state", PAYLOAD, sealed, NOW_S) == "it was altered"
    assert verifier.judge("factory/v1/robot1/heartbeat", PAYLOAD, sealed, NOW_S) == "it was altered"
    assert verifier.judge(KEY, PAYLOAD, sealed, NOW_S) == ""  # and what was refused has changed nothing


def test_a_message_counts_once_and_only_for_a_while(verifier: MessageVerifier) -> None:
    first, second = (SIGNERS["robot1"].seal(KEY, PAYLOAD, NOW_S) for _ in range(2))
    assert verifier.judge(KEY, PAYLOAD, first, NOW_S) == verifier.judge(KEY, PAYLOAD, second, NOW_S) == ""
    assert (
        verifier.judge(KEY, PAYLOAD, first, NOW_S) == verifier.judge(KEY, PAYLOAD, second, NOW_S) == "it was replayed"
    )
    assert verifier.judge(KEY, PAYLOAD, second, NOW_S, asked=True) == ""
    late = MessageVerifier(
        AUTHORITY.certificate, Roster(VOTERS)
    )  # a peer that has been started again remembers nothing
    assert "more than 10 s ago" in late.judge(KEY, PAYLOAD, second, NOW_S + FRESH_S + 1.0)


def test_a_message_is_authentic_though_another_thread_signs_at_the_same_time(verifier: MessageVerifier) -> None:
    own = credential("robot1")

    class Interrupted:
        """Signs, while somebody else has another message signed."""

        def sign(self, content: bytes) -> bytes:
            signed.append(content)
            if len(signed) == 1:
                signer.seal(KEY, b"other", NOW_S)
            return own.key.sign(content)

    signed: list[bytes] = []
    signer = Signer(Credential(own.certificate, Interrupted()))
    assert verifier.judge(KEY, PAYLOAD, signer.seal(KEY, PAYLOAD, NOW_S), NOW_S) == ""


def vote(voter: str, promise: Term, to: str = "robot1", now_s: float = NOW_S) -> tuple[str, bytes, bytes]:
    body = Vote(candidate=to, correlation="0.1", granted=True, promise=promise, mark="0.1")
    payload = encode(Envelope(sender=voter, incarnation=0, sequence=1, sent_at_s=now_s, body=body))
    key = f"office/v1/{voter}/vote/{to}"
    return key, payload, Signer(credential(voter)).seal(key, payload, now_s)


def order(leader: Signer, epoch: int = 7, incarnation: int = 2) -> tuple[str, bytes, bytes]:
    body = next(body for body in EXAMPLES if kind_of(body) == "deployment")
    authority = msgspec.structs.replace(body.authority, epoch=epoch, leader="robot1")
    body = msgspec.structs.replace(body, authority=authority)
    payload = encode(Envelope(sender="robot1", incarnation=incarnation, sequence=9, sent_at_s=NOW_S, body=body))
    key = Address("office", "robot1", "deployment").key
    return key, payload, leader.seal(key, payload, NOW_S)


def test_an_order_needs_the_votes_of_a_majority() -> None:
    term = Term(epoch=7, leader="robot1", incarnation=2)

    def refusal(*votes: tuple[str, bytes, bytes], **of: int) -> str:
        leader = Signer(credential("robot1"))
        for one in votes:
            leader.hear_vote(*one)
        return MessageVerifier(AUTHORITY.certificate, Roster(VOTERS)).judge(*order(leader, **of), NOW_S)

    unelected = "its sender was not elected by a majority"
    assert refusal(vote("base", term), vote("robot2", term)) == ""  # with its own three of four
    assert refusal(vote("base", term), vote("robot2", term), vote("robot3", term)) == ""
    assert refusal() == refusal(vote("base", term)) == unelected
    assert refusal(vote("base", term), vote("base", term)) == unelected
    assert refusal(vote("base", term), vote("agent", term)) == unelected  # which has no vote
    assert refusal(vote("base", term), vote("robot2", term), epoch=8) == unelected
    assert refusal(vote("base", term), vote("robot2", term), incarnation=3) == unelected
    other = Term(epoch=7, leader="robot3", incarnation=0)
    assert refusal(vote("base", term), vote("robot2", other)) == unelected
    assert refusal(vote("base", term), vote("robot2", term, now_s=NOW_S - 60.0)) == unelected
    forged = vote("robot2", term)
    assert refusal(vote("base", term), (forged[0], forged[1], vote("robot2", other)[2])) == unelected


def test_votes_with_orders_are_checked_once_and_a_revocation_counts_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    checked: list[str] = []
    is_signed = verifiers._is_signed
    monkeypatch.setattr(verifiers, "_is_signed", lambda *of: checked.append(of[1]) or is_signed(*of))
    leader = Signer(credential("robot1"))
    verifier = MessageVerifier(AUTHORITY.certificate, Roster(VOTERS))
    term = Term(epoch=7, leader="robot1", incarnation=2)
    key, payload, _ = order(leader)

    def votes_checked(at_s: float, *voters: str) -> int:
        """Of an order given after these have voted anew."""
        checked.clear()
        for voter in voters:
            leader.hear_vote(*vote(voter, term, now_s=at_s))
        assert verifier.judge(key, payload, leader.seal(key, payload, at_s), at_s) == ""
        return len(checked) - 1

    assert votes_checked(NOW_S, "base", "robot2", "robot3") == 2, "with its own a majority of four"
    assert [votes_checked(NOW_S + after_s, "base", "robot2", "robot3") for after_s in (0.5, 1.0, 2.0)] == [0, 0, 0]
    assert votes_checked(NOW_S + 2.0 + RENEW_S, "base", "robot2", "robot3") == 2, "before they are too old"
    verifier.revoked = {"base": int(1e9 * NOW_S)}
    assert votes_checked(NOW_S + 5.0) == 1, "another one takes its place"
    verifier.revoked = {"base": int(1e9 * NOW_S), "robot2": int(1e9 * NOW_S)}
    sealed = leader.seal(key, payload, NOW_S + 5.1)
    assert verifier.judge(key, payload, sealed, NOW_S + 5.1) == "its sender was not elected by a majority"


def test_the_seal_is_what_the_documentation_says(verifier: MessageVerifier) -> None:
    """A program in another language: only the words of docs/reference/keys.md, and none of our code."""
    own = credential("ada")
    key = "office/v1/operator/ada/goal"
    payload = b"{}"
    time_us = int(1e6 * NOW_S)
    head = b"sightline/1\0" + time_us.to_bytes(8, "big") + len(key).to_bytes(2, "big")
    signature = own.key.sign(head + key.encode() + payload)
    attachment = msgspec.msgpack.encode([time_us, own.certificate.public_bytes(Encoding.DER), signature])
    assert verifier.judge(key, payload, attachment, NOW_S) == ""


@pytest.mark.parametrize("name", ["stairs", "robot2"])
def test_a_router_can_neither_steer_nor_vote_whatever_its_name(name: str, verifier: MessageVerifier) -> None:
    router = Signer(issue(AUTHORITY, Holder(name, "router"), int(1e9 * NOW_S), 10.0))
    speakers = (name, "robot1", f"operator/{name}", "operator/launcher")
    tried = {f"office/v1/{speaker}/{kind_of(body)}" for speaker in speakers for body in EXAMPLES}
    tried |= {f"body/v1/{robot}/{kind}" for robot in (name, "robot1") for kind in BODY_MESSAGES}
    tried |= {f"office/v1/{name}/vote/robot1", f"office/data/{name}/mayday", f"office/data/{name}/links"}
    tried.add(f"office/v1/{name}/{NEIGHBOURS}")
    sealed = {key: router.seal(key, PAYLOAD, NOW_S) for key in tried}
    kinds = "heartbeat", "links", "addresses", "sensor_faults", "probe_reply", NEIGHBOURS
    reports = {f"office/v1/{name}/{kind}" for kind in kinds}
    assert {key for key in tried if not verifier.judge(key, PAYLOAD, sealed[key], NOW_S, brought_by=name)} == reports
    assert {key for key in tried if verifier.witness(key, PAYLOAD, sealed[key])} == reports, "nor if it is passed on"

    term = Term(epoch=7, leader="robot1", incarnation=2)
    leader = Signer(credential("robot1"))
    key, payload, _ = vote(name, term)
    leader.hear_vote(*vote("base", term))
    leader.hear_vote(key, payload, router.seal(key, payload, NOW_S))
    assert verifier.judge(*order(leader), NOW_S) == "its sender was not elected by a majority"
