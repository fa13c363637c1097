"""The keys that protect the frames between two peers: ChaCha20-Poly1305 (RFC 8439), with a key for each direction.

The keys come from the introductions of the two processes (:mod:`protocol.credentials.shared_keys`), so they are new
after each restart. No third peer has these keys. So a revoked peer can neither read nor forge the frames of others.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

import msgspec
from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305

from protocol.credentials.certificates import Certified
from protocol.credentials.holders import Doubt
from protocol.credentials.seal import Introduction
from protocol.credentials.shared_keys import SharedKeys

_PURPOSE: Final = b"sightline/frame/1\0"

_NONCE_BYTES: Final = 12

_decode = msgspec.msgpack.Decoder(tuple[bytes, Introduction]).decode


class FrameCipher:
    """A :class:`protocol.relaying.frames.Cipher`. The header of a frame is its nonce, and so is authenticated."""

    def __init__(self, ours: bytes, theirs: bytes) -> None:
        self._ours = ChaCha20Poly1305(ours)
        self._theirs = ChaCha20Poly1305(theirs)

    def lock(self, head: bytes, content: bytes) -> bytes:
        """Encrypt the content that follows a frame's header. No header may be used twice."""
        return self._ours.encrypt(head.ljust(_NONCE_BYTES, b"\0"), content, None)

    def unlock(self, head: bytes, locked: bytes) -> bytes | None:
        """Decrypt a frame of the other process; None if it is not from that process, or was altered."""
        try:
            return self._theirs.decrypt(head.ljust(_NONCE_BYTES, b"\0"), locked, None)
        except InvalidTag:
            return None


class FrameKeys:
    """The :class:`protocol.relaying.frames.LinkKeys` of a peer's process.

    Args:
        team: the team's name.
        certificate: the peer's certificate, in DER form.
        shared_keys: the shared keys of the process.
        recognise: returns the content of a certificate; None if another authority has issued it.
        doubt: returns the reason why a certificate is invalid now.
    """

    def __init__(
        self,
        team: str,
        certificate: bytes,
        shared_keys: SharedKeys,
        recognise: Callable[[bytes], Certified | None],
        doubt: Callable[[Certified | None], Doubt],
    ) -> None:
        self.introduction = msgspec.msgpack.encode((certificate, shared_keys.introduction))
        self._purpose = _PURPOSE + team.encode() + b"\0"
        self._shared_keys = shared_keys
        self._recognise = recognise
        self._doubt = doubt
        self._met: dict[str, tuple[Certified, int]] = {}
        """Name → the certificate of its latest process, and the time at which that process began."""

    def meet(self, name: str, introduction: bytes) -> FrameCipher | Doubt:
        """The cipher for a new process of a peer, or the reason for a refusal. A known or older process gives ""."""
        try:
            certificate, introduced = _decode(introduction)
        except (msgspec.DecodeError, UnicodeDecodeError, RecursionError):
            return "its sender has no credentials"
        known = self._recognise(certificate)
        if (doubt := self._doubt(known)) or known is None:
            return doubt
        if not known.holder.is_member(name):
            return f"{known.holder.name} signed it, but may not speak as {name}"
        before = self._met.get(name)
        if before is not None and (known.made_ns, introduced.made_us) <= (before[0].made_ns, before[1]):
            return ""  # so a replayed introduction never restores a key whose nonces have been used
        if (keys := self._shared_keys.derive(self._purpose, known, introduced)) is None:
            return "it was altered"
        self._met[name] = known, introduced.made_us
        return FrameCipher(*keys)

    def doubt(self, name: str) -> Doubt:
        """Return the reason why the certificate of a known peer is no longer valid; empty if it is valid."""
        return self._doubt(self._met[name][0])
