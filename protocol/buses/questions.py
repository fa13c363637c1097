"""Questions and answers between two processes outside of any team: launchers on different hosts, before and in a run.

An answer proves that messages pass in both directions, through the same settings as a team's
(:mod:`protocol.buses.zenoh_settings`). In a team with keys both are signed, an answer together with its question.
The signatures stay valid when somebody else passes a question on, and brings the answer back.
"""

from __future__ import annotations

import atexit
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Any, Final, TypeAlias

import msgspec
import zenoh

from protocol.buses.zenoh_settings import LEASE_MS, REMOTE_ANSWERS_MS, open_session
from protocol.credentials.holders import Speaker

if TYPE_CHECKING:
    from protocol.credentials.identity import Identity

CLOSED_WITHIN_S: Final = 1.0
"""Longest wait in :meth:`QuestionBus.close`; zenoh itself waits up to 10 s for a stuck listener."""

MOST_PENDING: Final = 128
"""Most questions under one key whose answers are awaited from elsewhere; further ones stay unanswered."""

Responder: TypeAlias = Callable[[bytes, Speaker], bytes | None]
"""Answers a question of somebody, in a thread of the bus; None: it stays unanswered."""


class SignedWords(msgspec.Struct, frozen=True):
    """A question or an answer as it travels."""

    key: str
    content: bytes
    seal: bytes | None
    """None if it is not signed."""


class QuestionBus:
    """A session for questions and answers.

    Args:
        listen: endpoint for others to dial; None: accept no connections.
        connect: endpoints to dial, as of :func:`protocol.buses.zenoh_settings.open_session`.
        identity: whose keys protect the links, and sign; None: nobody is authenticated.
        lease_ms: a link is given up after a silence of this length.

    Raises:
        BusUnavailable: an endpoint is malformed, or the port to listen on is not available.
    """

    def __init__(
        self, listen: str | None, connect: Sequence[str], identity: Identity | None = None, lease_ms: int = LEASE_MS
    ) -> None:
        self._session = open_session(listen, connect, identity, lease_ms=lease_ms)
        self._identity = identity
        self._listening: list[Any] = []
        self._workers: set[threading.Thread] = set()

    def answer(self, key: str, answer: Responder, *, waits: bool = False) -> Callable[[], None]:
        """Answer all questions under a key from now on. Return a function that ends this.

        Args:
            key: of the questions.
            answer: is called with each.
            waits: whether ``answer`` may wait for others. Each question then has a thread of its own.
        """
        questions = self._session.declare_queryable(key, allowed_origin=zenoh.Locality.REMOTE)
        self._listening.append(questions)
        room = threading.Semaphore(MOST_PENDING)

        def answer_one(question: Any) -> None:
            try:
                self._reply(question, key, answer)
            finally:
                room.release()

        def answer_all() -> None:
            for question in questions:  # until the queryable is undeclared
                if not room.acquire(blocking=False):
                    question.drop()
                elif waits:
                    self._spawn(answer_one, question)
                else:
                    answer_one(question)

        def withdraw() -> None:
            self._listening.remove(questions)
            questions.undeclare()

        self._spawn(answer_all)
        return withdraw

    def ask(self, key: str, question: bytes, within_s: float, of: str = "") -> dict[str, bytes]:
        """Ask all who answer under a key, or under keys that match an expression. Return key → answer.

        Returns as soon as all have answered, or ``within_s`` is over; those who have not are missing. In a team with
        keys only the answer of ``of`` counts, unless that is empty.
        """
        asked = self.sign(key, question)
        answers = self.ask_signed(asked, within_s)
        return {answer.key: answer.content for answer in answers if not of or self.is_answer(answer, asked, of)}

    def sign(self, key: str, question: bytes) -> SignedWords:
        """A question of this process, which anybody can pass on."""
        return SignedWords(key, question, None if self._identity is None else self._identity.seal(key, question))

    def ask_signed(self, question: SignedWords, within_s: float) -> list[SignedWords]:
        """Ask anybody's question as :meth:`ask` does, and return the answers unchecked."""
        with suppress(zenoh.ZError):  # the session is closed
            replies = self._session.get(
                question.key,
                payload=question.content,
                attachment=question.seal,
                target=zenoh.QueryTarget.ALL,
                consolidation=zenoh.ConsolidationMode.NONE,
                timeout=within_s,
                congestion_control=zenoh.CongestionControl.DROP,
                allowed_destination=zenoh.Locality.REMOTE,
            )
            return [_words(reply.ok) for reply in replies if reply.ok is not None]
        return []

    def is_answer(self, answer: SignedWords, question: SignedWords, of: str) -> bool:
        """Whether ``of`` has given this answer to this question. Always true in a team without keys."""
        if self._identity is None:
            return True
        return self._identity.speaker(answer.key, _exchange(question, answer.content), answer.seal) == Speaker(of)

    def close(self, within_s: float = CLOSED_WITHIN_S) -> None:
        """Leave, and wait at most ``within_s`` for that. zenoh frees the port only when no dial is pending."""
        closing = threading.Thread(target=self._close, name="questions end", daemon=True)
        closing.start()
        # A thread that returns from zenoh while the interpreter ends would abort the process.
        atexit.register(closing.join, 1e-3 * REMOTE_ANSWERS_MS + CLOSED_WITHIN_S)
        closing.join(within_s)

    def _close(self) -> None:
        for listening in self._listening:
            listening.undeclare()
        self._session.close()
        while self._workers:
            time.sleep(0.005)

    def _spawn(self, work: Callable[..., None], *arguments: Any) -> None:
        def run() -> None:
            try:
                work(*arguments)
            finally:
                self._workers.discard(worker)

        worker = threading.Thread(target=run, name="answers", daemon=True)
        self._workers.add(worker)
        worker.start()

    def _reply(self, question: Any, key: str, answer: Responder) -> None:
        with question, suppress(zenoh.ZError):  # loses this answer only
            asked = _words(question)
            identity = self._identity
            speaker = Speaker() if identity is None else identity.speaker(asked.key, asked.content, asked.seal)
            if (said := answer(asked.content, speaker)) is not None:
                question.reply(key, said, attachment=self.sign(key, _exchange(asked, said)).seal)


def _exchange(question: SignedWords, answer: bytes) -> bytes:
    """What the signature of an answer is over.

    That includes the question's key and seal. Else whoever passes a question on could spoil these, and bring back an
    authentic refusal.
    """
    return msgspec.msgpack.encode((question, answer))


def _words(said: Any) -> SignedWords:
    """The content of a query or a sample of zenoh's."""
    content = b"" if said.payload is None else bytes(said.payload.to_bytes())
    seal = None if said.attachment is None else bytes(said.attachment.to_bytes())
    return SignedWords(str(said.key_expr), content, seal)
