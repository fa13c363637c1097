"""The texts between person and base station, as one end of the chain knows them. Times are mission time, in seconds.

This module does no input or output. The peer at this end keeps the texts and their states. This module adds the texts
that the peer does not have: texts that the peer has not accepted yet, and texts that the peer has refused.

An operator's answers to a mayday (:mod:`protocol.carrying.mayday_answers`) are shown as states of that mayday. In a
crew, the answers go to the person who has called, and count for nobody else.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from typing import Final

from msgspec import structs

from launcher.watch.console.frames import TextLine, TextState
from protocol.carrying.channels import MAYDAY, TEXT
from protocol.carrying.mayday_answers import acknowledgement_of, ending_of, is_answer
from protocol.carrying.notices import PastText, Receipt, digest_of

SHOWN_CHANNELS: Final = (TEXT, MAYDAY)

MOST_LINES: Final = 200
"""Greatest number of texts that are kept. The oldest texts are forgotten first. Maydays are forgotten only after all
other texts."""

AGAIN_S: Final = 2.0
"""Time after which a text is sent to the peer again, if the peer's answers show that it still lacks the text."""


class Conversation:
    """The texts of one end, in the order in which they became known there.

    Args:
        sender: the name under which this end's pages send.
    """

    def __init__(self, sender: str) -> None:
        self._sender = sender
        self._lines: dict[str, TextLine] = {}
        self._put_s: dict[str, float] = {}
        """Id of a line that the peer does not have → when the line was last sent to the peer; minus infinity if
        never."""
        self._ids: dict[tuple[str, str, float, str], str] = {}
        """Sender, channel, time and person of each text in the peer's last answer → id of its line."""
        self.has_learnt = False
        """Whether the peer has reported its texts yet."""

    @property
    def lines(self) -> tuple[TextLine, ...]:
        """The lines that pages show."""
        return fold_answers(self._lines.values())

    @property
    def is_sending(self) -> bool:
        """Whether there are texts that the peer has neither accepted nor refused."""
        return bool(self._put_s)

    def write(self, token: str, channel: str, text: str, at_s: float, agent: str = "") -> None:
        """Add a page's text, for one person of a crew or for all. A text with a repeated token is sent only once."""
        if token not in self._lines:
            self._put_s[token] = -math.inf
            self._add(
                TextLine(
                    id=token,
                    sender=self._sender,
                    channel=channel,
                    text=text,
                    at_s=at_s,
                    state="sending",
                    agents=_named(agent),
                )
            )

    def hear(self, receipt: Receipt) -> None:
        """Note a refusal. The peer reports all other states together with its texts."""
        if receipt.state != "refused":
            return
        content = receipt.sender, receipt.channel, receipt.digest
        if line := self._find_put(*content, receipt.agent) or self._find_put(*content, ""):
            del self._put_s[line.id]
            agents = _named(receipt.agent)  # if the text was for all, the other persons may have got it
            self._lines[line.id] = structs.replace(line, state="refused", reason=receipt.reason, agents=agents)

    def learn(self, past: Sequence[PastText], now_s: float) -> list[TextLine]:
        """Merge the texts that the peer has just reported. Return the lines that are to be sent to the peer now."""
        known = self._ids
        self._ids = {}
        for text in past:
            if text.channel not in SHOWN_CHANNELS:
                continue
            key = text.sender, text.channel, text.at_s, text.agent
            is_new = key not in known
            name = known.get(key, f"{text.sender}/{text.channel}/{text.at_s!r}{text.agent}")
            if is_new and text.state != "received":
                own = self._find_put(text.sender, text.channel, digest_of(text.text.encode()), text.agent)
                if own is not None:
                    name = own.id
                    del self._put_s[name]
            self._ids[key] = name
            if is_new or name in self._lines:
                fields = structs.asdict(text)
                self._add(TextLine(id=name, agents=_named(fields.pop("agent")), **fields))

        if not self.has_learnt:  # the peer's stored texts are older than those that pages wrote before its first answer
            self.has_learnt = True
            told = set(self._ids.values())
            self._lines = dict(sorted(self._lines.items(), key=lambda entry: entry[0] not in told))

        due = [name for name, put_s in self._put_s.items() if now_s >= put_s + AGAIN_S]
        self._put_s |= dict.fromkeys(due, now_s)
        return [self._lines[name] for name in due]

    def _find_put(self, sender: str, channel: str, digest: str, agent: str) -> TextLine | None:
        """Return the oldest line with this content that has been sent to the peer, but not yet confirmed."""
        put = (self._lines[name] for name, put_s in self._put_s.items() if put_s > -math.inf)
        alike = (one for one in put if (one.sender, one.channel, one.agents) == (sender, channel, _named(agent)))
        return next((one for one in alike if digest_of(one.text.encode()) == digest), None)

    def _add(self, line: TextLine) -> None:
        self._lines[line.id] = line
        if len(self._lines) > MOST_LINES:
            settled = [one for one in self._lines.values() if one.id not in self._put_s]
            if settled:
                del self._lines[min(settled, key=lambda one: one.channel == MAYDAY).id]


def _named(agent: str) -> tuple[str, ...]:
    return (agent,) if agent else ()


def fold_answers(lines: Iterable[TextLine]) -> tuple[TextLine, ...]:
    """Return the lines without the answers to maydays. Each mayday carries the states of its answers instead."""
    shown = list[TextLine]()
    answers = dict[tuple[str, tuple[str, ...]], TextState]()
    for line in lines:
        if line.channel == MAYDAY and is_answer(line.text) and line.state != "refused":  # the operator must see why
            answers[line.text, line.agents] = line.state
        else:
            shown.append(line)
    for row, line in enumerate(shown):
        if line.channel == MAYDAY:
            acknowledgement, ending = (
                answers.get((text, line.agents)) or answers.get((text, ()))
                for text in (acknowledgement_of(line.at_s), ending_of(line.at_s))
            )
            shown[row] = structs.replace(line, acknowledgement=acknowledgement, ending=ending)
    return tuple(shown)
