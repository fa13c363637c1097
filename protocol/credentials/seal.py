"""The seal of a message: who signed it and when. The seal travels in the zenoh attachment, beside the payload.

An attachment is a MessagePack array with six items, of which the first three suffice:

1. the time;
2. the certificate (DER);
3. the signature;
4. the votes for the signer, which only orders carry;
5. the signer's introduction;
6. the signer's tags (:mod:`protocol.credentials.shared_keys`).

The signature is Ed25519. It covers ``sightline/1``, a zero byte, the time (8 bytes, big-endian), the length of the key
expression (2 bytes), the key expression, and the payload. The payload names the sender's incarnation, and counts the
sender's messages.

An introduction is nil, or an array with three items. These are the time at which the signer's process began
(microseconds), the process's exchange key (X25519, 32 bytes), and an Ed25519 signature. That signature covers
``sightline/introduction/1``, a zero byte, that time (8 bytes, big-endian) and the exchange key.

A tag has 16 bytes: 4 bytes of the receiver's exchange key, and 12 bytes of a keyed hash of the signed content.
"""

from __future__ import annotations

from typing import Final

import msgspec

from protocol.messages import Count

_DOMAIN: Final = b"sightline/1\0"
_INTRODUCTION: Final = b"sightline/introduction/1\0"


class SealedVote(msgspec.Struct, frozen=True, array_like=True):
    """A ``vote`` as it was sent to the signer of an order."""

    voter: str
    payload: bytes
    signed_us: Count
    certificate: bytes
    signature: bytes


class Introduction(msgspec.Struct, frozen=True, array_like=True):
    """The exchange key (X25519) of a process, signed by its holder."""

    made_us: Count
    """Time at which the process began, in microseconds since 1970."""
    exchange_key: bytes
    signature: bytes


class Seal(msgspec.Struct, frozen=True, array_like=True):
    """The proof of who has signed a message, and when."""

    signed_us: Count
    """Signing time, in microseconds since 1970 by the signer's clock. It rises with every message."""
    certificate: bytes
    signature: bytes
    votes: tuple[SealedVote, ...] = ()
    introduction: Introduction | None = None
    tags: bytes = b""
    """The tags for the receivers that share a key with the signer."""


_encoder = msgspec.msgpack.Encoder()
_decoder = msgspec.msgpack.Decoder(Seal)


def encode_seal(seal: Seal) -> bytes:
    """The attachment of a message."""
    return _encoder.encode(seal)


def decode_seal(attachment: bytes | None) -> Seal | None:
    """The seal in an untrusted attachment; None if there is none."""
    try:
        return None if attachment is None else _decoder.decode(attachment)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
        return None


def signed_content(key: str, payload: bytes, signed_us: int) -> bytes:
    """Return the bytes that the signature of a message covers."""
    name = key.encode()
    return b"".join((_DOMAIN, signed_us.to_bytes(8, "big"), len(name).to_bytes(2, "big"), name, payload))


def introduced_content(exchange_key: bytes, made_us: int) -> bytes:
    """Return the bytes that the signature of an introduction covers."""
    return b"".join((_INTRODUCTION, made_us.to_bytes(8, "big"), exchange_key))


class _Proof(msgspec.Struct, frozen=True, array_like=True, gc=False):
    signed_us: Count
    signature: bytes


_decode_proof = msgspec.msgpack.Decoder(_Proof).decode
_decode_vote = msgspec.msgpack.Decoder(SealedVote).decode


def split_seal(attachment: bytes) -> tuple[bytes, tuple[bytes, ...]]:
    """Split a seal of this process into the part that is new in each message, and the parts that recur.

    The recurring parts are the seal's certificate, and then each vote followed by that vote's certificate. The
    introduction and the tags are left out, since they prove nothing once the message has been forwarded.
    """
    seal = _decoder.decode(attachment)
    papers = []
    for vote in seal.votes:
        papers += [_encoder.encode(msgspec.structs.replace(vote, certificate=b"")), vote.certificate]
    return _encoder.encode(_Proof(seal.signed_us, seal.signature)), (seal.certificate, *papers)


def join_seal(proof: bytes, papers: tuple[bytes, ...]) -> bytes:
    """The reverse of :func:`split_seal`, for untrusted parts; empty if they make no seal."""
    try:
        signed = _decode_proof(proof)
        votes = []
        for vote, certificate in zip(papers[1::2], papers[2::2], strict=True):
            votes.append(msgspec.structs.replace(_decode_vote(vote), certificate=certificate))
        return _encoder.encode(Seal(signed.signed_us, papers[0], signed.signature, tuple(votes)))
    except (msgspec.DecodeError, ValueError, IndexError, RecursionError):
        return b""
