"""Keys that two processes share, and the tags that they make with them.

Checking a signature takes many times as long as checking a tag, and each message has many receivers. So a message
carries a *tag*, a short keyed hash, for each process that the sender knows. It also carries a signature for everybody
else. Only the sender and one receiver can make a given tag. A tag convinces that receiver and nobody else, so a
forwarded message needs its signature.

Each process makes an X25519 key when it starts, and *introduces* itself: it signs that key, and adds the key to its
seals now and then. Two processes that have received each other's introductions share a secret. From that secret they
derive a key for each direction. A process that starts again introduces itself anew.

Sources: authenticators after M. Castro and B. Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999; X25519,
RFC 7748; HKDF, RFC 5869; BLAKE2, RFC 7693.
"""

from __future__ import annotations

from dataclasses import dataclass
from hashlib import blake2b
from hmac import compare_digest
from typing import Final

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

from protocol.credentials.certificates import Certified, Credential
from protocol.credentials.seal import Introduction, introduced_content

TAG_BYTES: Final = 12

MARK_BYTES: Final = 4
"""Number of leading bytes of the receiver's exchange key that stand before each tag."""

_DOMAIN: Final = b"sightline/tag/1\0"


@dataclass(frozen=True, slots=True)
class _Partner:
    """Another process with which this one shares keys."""

    introduced: tuple[int, int]
    """The times at which the partner's certificate and exchange key were made. A partner with later times replaces a
    partner of the same name."""
    exchange_key: bytes
    ours: blake2b
    """The keyed hash from which the tags for the partner are made."""
    theirs: blake2b
    """The keyed hash from which the partner's tags for this process are made."""


class SharedKeys:
    """The keys that one process shares with others.

    Args:
        name: the holder's name.
        credential: the holder's key and certificate.
        now_s: the present time, in seconds since 1970.
    """

    def __init__(self, name: str, credential: Credential, now_s: float) -> None:
        self._name = name
        self._key = X25519PrivateKey.generate()
        self._public_key = self._key.public_key().public_bytes_raw()
        made_us = int(1e6 * now_s)
        signature = credential.key.sign(introduced_content(self._public_key, made_us))
        self.introduction = Introduction(made_us, self._public_key, signature)
        """The signed exchange key that others need to share a key with this process."""
        self._partners: dict[str, _Partner] = {}
        """Name → the latest process of that name. The dictionary is replaced as a whole, because other threads read it
        to make tags."""

    def meet(self, known: Certified, introduction: Introduction) -> None:
        """Share keys with the process that introduces itself, unless it or a newer process of its name is known.

        Takes about 0.3 ms for a new process. A forged introduction changes nothing.

        Args:
            known: the certificate that has signed the introduction. The caller has checked that it is valid.
            introduction: the other process's introduction.
        """
        name = known.holder.name
        introduced = (known.made_ns, introduction.made_us)
        partner = self._partners.get(name)
        if name == self._name or (partner is not None and introduced <= partner.introduced):
            return
        if (secret := self._secret(known, introduction)) is None:
            return
        us = (self._name, self._public_key)
        them = (name, introduction.exchange_key)
        ours, theirs = (blake2b(key=key, digest_size=TAG_BYTES) for key in _both_ways(_DOMAIN, secret, us, them))
        self._partners = {**self._partners, name: _Partner(introduced, introduction.exchange_key, ours, theirs)}

    def derive(self, purpose: bytes, known: Certified, introduction: Introduction) -> tuple[bytes, bytes] | None:
        """Derive two keys of 32 bytes for a purpose other than tags: one for sending, and one for receiving.

        Returns None if the introduction is forged.
        """
        if (secret := self._secret(known, introduction)) is None:
            return None
        return _both_ways(
            purpose, secret, (self._name, self._public_key), (known.holder.name, introduction.exchange_key)
        )

    def _secret(self, known: Certified, introduction: Introduction) -> bytes | None:
        theirs = introduction.exchange_key
        try:
            known.public_key.verify(introduction.signature, introduced_content(theirs, introduction.made_us))
            return self._key.exchange(X25519PublicKey.from_public_bytes(theirs))
        except (InvalidSignature, ValueError):  # forged, malformed, or a key that gives a publicly known secret
            return None

    def tags(self, content: bytes, to: str) -> bytes:
        """Return the concatenated tags for some content.

        Args:
            content: the bytes that the signature covers.
            to: the only receiver; empty: all processes that have introduced themselves.
        """
        partners = self._partners
        listeners = partners.values() if not to else [partners[to]] if to in partners else ()
        if not listeners:
            return b""
        digest = blake2b(content).digest()
        return b"".join([one.exchange_key[:MARK_BYTES] + _tag(one.ours, digest) for one in listeners])

    def vouch(self, known: Certified, content: bytes, tags: bytes) -> bool:
        """Whether the holder of this certificate has made one of the tags, for this process and this content."""
        partner = self._partners.get(known.holder.name)
        if partner is None or partner.introduced[0] != known.made_ns:
            return False
        place = tags.find(self._public_key[:MARK_BYTES]) + MARK_BYTES
        if place < MARK_BYTES:
            return False
        return compare_digest(tags[place : place + TAG_BYTES], _tag(partner.theirs, blake2b(content).digest()))


def _both_ways(purpose: bytes, secret: bytes, us: tuple[str, bytes], them: tuple[str, bytes]) -> tuple[bytes, bytes]:
    """A key for each direction. Each key depends on both names and both exchange keys, so no key is used twice."""

    def one_way(sender: tuple[str, bytes], receiver: tuple[str, bytes]) -> bytes:
        sender_name, sender_key = sender
        receiver_name, receiver_key = receiver
        context = b"".join((purpose, sender_key, receiver_key, sender_name.encode(), b"\0", receiver_name.encode()))
        return HKDF(SHA256(), 32, None, context).derive(secret)

    return one_way(us, them), one_way(them, us)


def _tag(tagging: blake2b, digest: bytes) -> bytes:
    made = tagging.copy()
    made.update(digest)
    return made.digest()
