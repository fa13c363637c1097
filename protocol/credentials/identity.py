"""The identity of one key's holder on a bus: it seals and checks messages, and protects the links."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection
from contextlib import suppress
from pathlib import Path
from typing import Final

from protocol import keys
from protocol.credentials.certificates import AUTHORITY, Certified
from protocol.credentials.frame_keys import FrameKeys
from protocol.credentials.holders import ON_THE_ROSTER, Doubt, KeyFault, Speaker
from protocol.credentials.key_folder import REVOKED, KeyFolder
from protocol.credentials.shared_keys import SharedKeys
from protocol.credentials.signer import Signer
from protocol.credentials.verifier import MessageVerifier
from protocol.election.roster import Roster

LOOK_S: Final = 1.0
"""Time between two checks of the list of revoked names."""


class Identity:
    """Seals the messages of one key's holder, and checks those of others.

    Args:
        folder: the folder of the credentials.
        name: the holder whose private key is in that folder.
        voters: the team's roster, which says whose votes make a leader. A plain collection of names counts as a roster
            without a tie-breaker. Without any voter, every ``deployment`` is refused.
        clock: returns the seconds since 1970.

    Raises:
        KeyFault: the holder's credentials are missing, damaged or invalid.
    """

    def __init__(
        self, folder: Path, name: str, voters: Roster | Collection[str], clock: Callable[[], float] = time.time
    ) -> None:
        self.name = name
        self._folder = KeyFolder(folder.absolute())
        self._clock = clock
        credential = self._folder.credential(name, clock())
        shared_keys = None
        if self._folder.office(name) in ON_THE_ROSTER:  # other holders exchange few messages
            shared_keys = SharedKeys(name, credential, clock())
        self._signer = Signer(credential, shared_keys)
        self._shared_keys = shared_keys
        self._verifier = MessageVerifier(self._folder.authority(), _roster_of(voters), shared_keys)
        self._verifier.revoked = self._folder.revoked()
        self._version = self._revoked_at()
        self._looked_s = time.monotonic()

    @property
    def settings(self) -> dict[str, object]:
        """The settings of zenoh for mutual TLS. Certificates name no addresses, because a robot's address changes."""
        folder = self._folder.path
        certificate = str(folder / f"{self.name}.crt")
        private_key = str(folder / f"{self.name}.key")
        return {
            "transport/link/protocols": ["tls"],  # so that zenoh itself neither dials nor accepts a plain link
            "transport/link/tls": {
                "root_ca_certificate": str(folder / f"{AUTHORITY}.crt"),
                "listen_certificate": certificate,
                "listen_private_key": private_key,
                "connect_certificate": certificate,
                "connect_private_key": private_key,
                "enable_mtls": True,
                "verify_name_on_connect": False,
                "close_link_on_expiration": True,
            },
        }

    def seal(self, key: str, payload: bytes) -> bytes:
        """The attachment for a message that is sent now."""
        return self._signer.seal(key, payload, self._clock())

    def judge(
        self, key: str, payload: bytes, attachment: bytes | None, *, asked: bool = False, brought_by: str = ""
    ) -> Doubt:
        """Return why :meth:`~protocol.credentials.verifier.MessageVerifier.judge` refuses a message; else empty."""
        self._look()
        refusal = self._verifier.judge(key, payload, attachment, self._clock(), asked=asked, brought_by=brought_by)
        if not refusal and attachment is not None and keys.route(key) == ("vote", self.name):
            self._signer.hear_vote(key, payload, attachment)
        return refusal

    def frame_keys(self, team: str) -> FrameKeys:
        """Return the keys for the frames of this peer. Call this only once, or nonces would be used twice."""
        assert self._shared_keys is not None  # only peers send frames

        def doubt(known: Certified | None) -> Doubt:
            self._look()
            return self._verifier.doubt(known, self._clock())

        return FrameKeys(team, self._signer.certificate, self._shared_keys, self._verifier.recognise, doubt)

    def speaker(self, key: str, content: bytes, attachment: bytes | None) -> Speaker:
        """Return the signer of a request or a reply (:class:`~protocol.buses.questions.QuestionBus`)."""
        self._look()
        return self._verifier.speaker(key, content, attachment, self._clock())

    def witness(self, key: str, payload: bytes, attachment: bytes) -> float | None:
        """Return a message's signing time, as :meth:`~protocol.credentials.verifier.MessageVerifier.witness` does."""
        self._look()
        return self._verifier.witness(key, payload, attachment)

    def _look(self) -> None:
        """Reload the list of revoked names if it has changed, at most once in :data:`LOOK_S`."""
        if time.monotonic() - self._looked_s <= LOOK_S:
            return
        self._looked_s = time.monotonic()
        version = self._revoked_at()
        if version != self._version:
            with suppress(KeyFault):  # the file may be half copied
                self._verifier.revoked = self._folder.revoked()
                self._version = version

    def _revoked_at(self) -> int:
        """Return the modification time of the list of revoked names; 0 if there is no list."""
        try:
            return (self._folder.path / REVOKED).stat().st_mtime_ns
        except OSError:
            return 0


def _roster_of(voters: Roster | Collection[str]) -> Roster | None:
    if isinstance(voters, Roster):
        return voters
    return Roster(tuple(dict.fromkeys(voters))) if voters else None
