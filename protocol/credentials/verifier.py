"""Checks each message: its signature, the signer's right to publish it, its age, and that it is no replay.

This module uses neither files nor clocks. A refused message is lost, but everything important is repeated anyway.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

import msgspec
from cryptography import x509
from cryptography.exceptions import InvalidSignature

from protocol import keys
from protocol.credentials.certificates import Certified, recognise
from protocol.credentials.holders import FRESH_S, REPLAYED, TOO_OLD, Doubt, Speaker
from protocol.credentials.seal import Seal, SealedVote, decode_seal, signed_content
from protocol.credentials.shared_keys import SharedKeys
from protocol.election.roster import Roster
from protocol.messages import Authority, Name, Term

MOST_KEYS: Final = 4096
"""Greatest number of zenoh keys, and of certificates, that are remembered at a time."""

MOST_VOTES: Final = 256
"""Greatest number of verified votes that are remembered at a time. A leader replaces each vote every few seconds."""

UNSIGNED: Final = "it is not signed"
ALTERED: Final = "it was altered"


class _Order(msgspec.Struct, frozen=True):
    authority: Authority


class _OrderEnvelope(msgspec.Struct, frozen=True):
    """The fields of a ``deployment`` that the check needs."""

    incarnation: int
    body: _Order


class _Promise(msgspec.Struct, frozen=True):
    promise: Term | None = None


class _VoteEnvelope(msgspec.Struct, frozen=True):
    """The fields of a ``vote`` that the check needs."""

    sender: Name
    body: _Promise


_read_order = msgspec.json.Decoder(_OrderEnvelope).decode
_read_vote = msgspec.json.Decoder(_VoteEnvelope).decode


class MessageVerifier:
    """Checks messages for one receiver.

    Args:
        authority: the certificate of the team's authority.
        roster: the team's roster. An order counts if a majority has promised to follow the
            order's sender. If this is None, no order counts.
        shared_keys: the receiver's shared keys, or None. With shared keys, a known sender's tag is checked instead of
            its signature.
    """

    def __init__(
        self,
        authority: x509.Certificate,
        roster: Roster | None = None,
        shared_keys: SharedKeys | None = None,
    ) -> None:
        self.revoked: Mapping[str, int] = {}
        """Name → time of revocation, in nanoseconds since 1970. Certificates made until then are void."""
        self._authority = authority
        self._roster = roster
        self._shared_keys = shared_keys
        self._known: dict[bytes, Certified | None] = {}
        """Certificate → its content; None if it was issued by another authority."""
        self._signed_us: dict[str, int] = {}
        """Zenoh key → signing time of the last message under it."""
        self._promises: dict[tuple[str, SealedVote], Term | None] = {}
        """(Zenoh key, verified vote) → the promise in that vote."""

    def judge(
        self,
        key: str,
        payload: bytes,
        attachment: bytes | None,
        now_s: float,
        *,
        asked: bool = False,
        brought_by: str = "",
    ) -> Doubt:
        """Return the reason why a message is refused; empty if it is authentic.

        Checking a signature takes about 0.1 ms, and checking a tag takes a tenth of that. An order needs one more
        signature check for each new vote.

        Args:
            key: the key expression under which the message arrived.
            payload: the message's payload.
            attachment: the message's seal.
            now_s: the present time, in seconds since 1970.
            asked: whether the message answers a query, and so may have been received before.
            brought_by: the peer in whose protected frame the message came. Like a tag, such a frame authenticates that
                peer's own messages.
        """
        seal = decode_seal(attachment)
        if seal is None:
            return UNSIGNED
        known = self.recognise(seal.certificate)
        refusal = self.doubt(known, now_s)
        if known is None or refusal:
            return refusal

        if not known.holder.may_say(key):
            return f"{known.holder.name} signed it, but may not publish on this key"
        if not self._is_vouched_for(known, key, payload, seal, brought_by) and not _is_signed(
            known, key, payload, seal
        ):
            return ALTERED

        if abs(now_s - 1e-6 * seal.signed_us) > FRESH_S:
            return TOO_OLD
        if not asked:
            if seal.signed_us <= self._signed_us.get(key, -1):
                return REPLAYED
            if len(self._signed_us) >= MOST_KEYS:
                self._signed_us.clear()
            self._signed_us[key] = seal.signed_us

        if keys.route(key)[0] == "deployment" and not self._is_elected(key, payload, seal, now_s):
            return "its sender was not elected by a majority"
        if self._shared_keys is not None and seal.introduction is not None:
            self._shared_keys.meet(known, seal.introduction)
        return ""

    def speaker(self, key: str, content: bytes, attachment: bytes | None, now_s: float) -> Speaker:
        """Return the signer of some content, without checking its age or the signer's right to publish it."""
        seal = decode_seal(attachment)
        if seal is None:
            return Speaker("", UNSIGNED)
        known = self.recognise(seal.certificate)
        refusal = self.doubt(known, now_s)
        if known is None:
            return Speaker("", refusal)
        return Speaker(known.holder.name, refusal or ("" if _is_signed(known, key, content, seal) else ALTERED))

    def witness(self, key: str, payload: bytes, attachment: bytes) -> float | None:
        """Return the signing time of a message of any age, in seconds since 1970; None if it was invalid at that time.

        A message that a holder signed before its certificate was revoked still counts.
        """
        seal = decode_seal(attachment)
        known = None if seal is None else self.recognise(seal.certificate)
        if seal is None or known is None or not known.holder.may_say(key) or not _is_signed(known, key, payload, seal):
            return None
        signed_s = 1e-6 * seal.signed_us
        revoked_ns = self.revoked.get(known.holder.name, -1)
        is_void = known.made_ns <= revoked_ns <= 1000 * seal.signed_us
        return signed_s if known.begins_s <= signed_s <= known.ends_s and not is_void else None

    def doubt(self, known: Certified | None, now_s: float) -> Doubt:
        """Return the reason why a certificate is invalid now; empty if it is valid."""
        if known is None:
            return "its certificate was issued by another authority"
        if known.made_ns <= self.revoked.get(known.holder.name, -1):
            return f"the certificate of {known.holder.name} was revoked"
        if now_s > known.ends_s:
            return f"the certificate of {known.holder.name} has expired"
        return "" if now_s >= known.begins_s else f"the certificate of {known.holder.name} is not valid yet"

    def recognise(self, certificate: bytes) -> Certified | None:
        """Return the content of a certificate; None if the team's authority has not issued it."""
        if certificate not in self._known:
            if len(self._known) >= MOST_KEYS:
                self._known.clear()
            try:
                self._known[certificate] = recognise(x509.load_der_x509_certificate(certificate), self._authority)
            except (ValueError, x509.InvalidVersion):
                self._known[certificate] = None
        return self._known[certificate]

    def _is_vouched_for(self, known: Certified, key: str, payload: bytes, seal: Seal, brought_by: str) -> bool:
        """Whether a message came in its sender's own frame, or bears the sender's tag for this receiver.

        That is not enough for votes. Votes are forwarded with orders, and further receivers can check only a signature.
        """
        if keys.route(key)[0] == "vote":
            return False
        if known.holder.is_member(brought_by):
            return True
        if self._shared_keys is None or not seal.tags:
            return False
        return self._shared_keys.vouch(known, signed_content(key, payload, seal.signed_us), seal.tags)

    def _is_elected(self, key: str, payload: bytes, seal: Seal, now_s: float) -> bool:
        """Whether a majority has promised to follow an order's sender in its epoch. The sender's own vote counts."""
        address = keys.parse(key)
        roster = self._roster
        try:
            order = _read_order(payload)
        except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
            return False
        if address is None or roster is None:
            return False
        leader = Term(epoch=order.body.authority.epoch, leader=address.speaker, incarnation=order.incarnation)
        votes = {address.speaker}.intersection(roster.voters)
        for vote in seal.votes[: len(roster.voters)]:
            if roster.is_majority(votes):
                break  # and the others need not be checked
            if vote.voter in roster.voters and self._is_for(vote, address, leader, now_s):
                votes.add(vote.voter)
        return roster.is_majority(votes)

    def _is_for(self, vote: SealedVote, order: keys.Address, leader: Term, now_s: float) -> bool:
        """Whether a vote is authentic, recent, and for this leader in this epoch or a later one."""
        known = self.recognise(vote.certificate)
        key = keys.Address(order.team, vote.voter, "vote", to=order.speaker).key
        if known is None or self.doubt(known, now_s) or not known.holder.may_say(key):
            return False
        if abs(now_s - 1e-6 * vote.signed_us) > FRESH_S:
            return False
        if (key, vote) not in self._promises:
            if not _is_signed(known, key, vote.payload, vote):
                return False
            if len(self._promises) >= MOST_VOTES:
                self._promises.clear()
            self._promises[key, vote] = promise_in(vote.payload)
        promise = self._promises[key, vote]
        return (
            promise is not None
            and (promise.leader, promise.incarnation) == (leader.leader, leader.incarnation)
            and promise.epoch >= leader.epoch
        )


def promise_in(vote: bytes) -> Term | None:
    """The promise in the payload of a ``vote``, if there is one."""
    try:
        return _read_vote(vote).body.promise
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
        return None


def _is_signed(known: Certified, key: str, payload: bytes, seal: Seal | SealedVote) -> bool:
    try:
        known.public_key.verify(seal.signature, signed_content(key, payload, seal.signed_us))
    except InvalidSignature:
        return False
    return True
