"""Seals the messages of a peer, a driver or an operator. A leader's orders also get the votes that elected it."""

from __future__ import annotations

from typing import Final

from cryptography.hazmat.primitives.serialization import Encoding

from protocol import keys
from protocol.credentials.certificates import Credential
from protocol.credentials.seal import Seal, SealedVote, decode_seal, encode_seal, signed_content
from protocol.credentials.shared_keys import SharedKeys
from protocol.credentials.verifier import promise_in
from protocol.messages import Term

VOTE_COUNTS_S: Final = 5.0
"""Greatest age of a vote that is added to orders. Votes are renewed several times a second. But a leader still answers
queries with its last order for a while after its term has ended."""

RENEW_S: Final = VOTE_COUNTS_S / 2
"""Time for which a vote is used before a later vote of the same voter replaces it. Reusing a vote saves time, because
receivers check each vote only once."""

INTRODUCE_S: Final = 1.0
"""Time between two introductions in the messages under one zenoh key. The repetitions serve receivers that have just
started."""


class Signer:
    """Signs for one holder of a key.

    Args:
        credential: the holder's key and certificate.
        shared_keys: the shared keys of its process, for tags; None: it only signs.
    """

    def __init__(self, credential: Credential, shared_keys: SharedKeys | None = None) -> None:
        self._key = credential.key
        self.certificate = credential.certificate.public_bytes(Encoding.DER)
        self._signed_us = 0
        self._votes: dict[str, tuple[Term, SealedVote]] = {}
        """Voter → a promise to this holder."""
        self._shared_keys = shared_keys
        self._introduced_us: dict[str, int] = {}
        """Zenoh key → the time at which the last introduction was sent under it."""

    def hear_vote(self, key: str, payload: bytes, attachment: bytes) -> None:
        """Keep an authentic vote for this holder."""
        address = keys.parse(key)
        seal = decode_seal(attachment)
        promise = promise_in(payload)
        if address is None or seal is None or promise is None or promise.leader != address.to:
            return
        vote = SealedVote(address.speaker, payload, seal.signed_us, seal.certificate, seal.signature)
        held = self._votes.get(address.speaker)
        if held is None or held[0] != promise or vote.signed_us - held[1].signed_us >= 1e6 * RENEW_S:
            self._votes[address.speaker] = promise, vote

    def seal(self, key: str, payload: bytes, now_s: float) -> bytes:
        """Return the attachment for a message. Any thread may call this, as queries are answered while others publish.

        Args:
            key: the key expression under which the message is sent.
            payload: the message's payload.
            now_s: the present time, in seconds since 1970.
        """
        signed_us = self._signed_us = max(self._signed_us + 1, int(1e6 * now_s))
        kind, to = keys.route(key)
        votes: tuple[SealedVote, ...] = ()
        if kind == "deployment":
            recent_us = signed_us - 1e6 * VOTE_COUNTS_S
            heard = tuple(self._votes.values())  # a copy, because votes arrive in another thread
            votes = tuple(vote for _, vote in heard if vote.signed_us >= recent_us)

        content = signed_content(key, payload, signed_us)
        introduction = None
        tags = b""
        if self._shared_keys is not None:
            if signed_us - self._introduced_us.get(key, 0) >= 1e6 * INTRODUCE_S:
                self._introduced_us[key] = signed_us
                introduction = self._shared_keys.introduction
            if kind != "vote":  # votes count by their signatures only
                tags = self._shared_keys.tags(content, to)
        return encode_seal(Seal(signed_us, self.certificate, self._key.sign(content), votes, introduction, tags))
