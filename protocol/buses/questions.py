"""Questions and answers between processes outside of any team, such as the launchers on different hosts.

An answer proves that messages pass in both directions, with the zenoh settings that a team uses
(:mod:`protocol.buses.zenoh_settings`). In a team with credentials, the question is signed, and the answer is signed
together with its question. The signatures stay valid when a third process relays the question and its answer.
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
"""Greatest number of questions under one key that may wait for an answer at the same time. Further questions get no
answer."""

Responder: TypeAlias = Callable[[bytes, Speaker], bytes | None]
"""A function that answers a question of a sender, in a thread of the bus. It returns None to give no answer."""


class SignedWords(msgspec.Struct, frozen=True):
    """A question or an answer as it is sent, with its key and signature."""

    key: str
    content: bytes
    seal: bytes | None
    """The signature; None if the content is not signed."""


class QuestionBus:
    """A session for questions and answers.

    Args:
        listen: the endpoint for others to dial; None to accept no connections.
        connect: the endpoints to dial, as for :func:`protocol.buses.zenoh_settings.open_session`.
        identity: the credentials that protect the links and sign the messages; None to authenticate nobody.
        lease_ms: the length of a silence after which a link is given up.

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
        """Answer all questions under a key from now on. Return a function that stops the answering.

        Args:
            key: the key of the questions.
            answer: is called with each question.
            waits: whether ``answer`` may wait for others. Each question then has a thread of its own.
        """
        questions = self._session.declare_queryable(key, allowed_origin=zenoh.Locality.REMOTE)
        self._listening.append(questions)
        free_slots = threading.Semaphore(MOST_PENDING)

        def answer_one(question: Any) -> None:
            try:
                self._reply(question, key, answer)
            finally:
                free_slots.release()

        def answer_all() -> None:
            for question in questions:  # until the queryable is undeclared
                if not free_slots.acquire(blocking=False):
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
        """Ask every process that answers under a key, or under keys that match an expression. Return key → answer.

        This returns as soon as all have answered, or after ``within_s``. In a team with credentials, only the answer of
        the sender ``of`` counts, unless ``of`` is empty.
        """
        asked = self.sign(key, question)
        answers = self.ask_signed(asked, within_s)
        return {answer.key: answer.content for answer in answers if not of or self.is_answer(answer, asked, of)}

    def sign(self, key: str, question: bytes) -> SignedWords:
        """Return a signed question of this process, which any other process can relay."""
        return SignedWords(key, question, None if self._identity is None else self._identity.seal(key, question))

    def ask_signed(self, question: SignedWords, within_s: float) -> list[SignedWords]:
        """Ask a question that any process has signed, and return the answers without verifying them."""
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
            return [_read_signed(reply.ok) for reply in replies if reply.ok is not None]
        return []

    def is_answer(self, answer: SignedWords, question: SignedWords, of: str) -> bool:
        """Whether the sender ``of`` has given this answer to this question. Always True without credentials."""
        if self._identity is None:
            return True
        return self._identity.speaker(answer.key, _exchange(question, answer.content), answer.seal) == Speaker(of)

    def close(self, within_s: float = CLOSED_WITHIN_S) -> None:
        """Close the session, and wait at most ``within_s``. zenoh frees the port only when no dial is pending."""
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
            asked = _read_signed(question)
            identity = self._identity
            speaker = Speaker() if identity is None else identity.speaker(asked.key, asked.content, asked.seal)
            if (said := answer(asked.content, speaker)) is not None:
                question.reply(key, said, attachment=self.sign(key, _exchange(asked, said)).seal)


def _exchange(question: SignedWords, answer: bytes) -> bytes:
    """Return the bytes that the signature of an answer covers.

    These bytes include the question's key and signature. Otherwise a relaying process could corrupt that key or that
    signature, and bring back an authentic refusal.
    """
    return msgspec.msgpack.encode((question, answer))


def _read_signed(said: Any) -> SignedWords:
    """Return the key, content and signature of a zenoh query or sample."""
    content = b"" if said.payload is None else bytes(said.payload.to_bytes())
    seal = None if said.attachment is None else bytes(said.attachment.to_bytes())
    return SignedWords(str(said.key_expr), content, seal)
