"""Joins pages to one end of the chain: texts, maydays and voice, and what the chain can carry."""

from __future__ import annotations

import math
import threading
from collections.abc import Callable
from typing import TYPE_CHECKING, Final

from agents.mission import Mission, RosterEntry
from launcher.watch.console.conversation import SHOWN_CHANNELS, Conversation
from launcher.watch.console.frames import Acknowledge, CapacityFrame, ConsoleFrame, TextLine, TextsFrame, Write
from protocol.buses.data_client import ANSWER_WITHIN_S, DataClient, Tidings
from protocol.carrying.channels import MAYDAY, VOICE
from protocol.carrying.mayday_answers import acknowledgement_of, ending_of, is_answer
from protocol.carrying.notices import Capacity, Receipt
from protocol.carrying.text_time import encoding_of

if TYPE_CHECKING:
    from protocol.credentials.identity import Identity

ASK_S: Final = 2.0
HURRY_S: Final = 0.25
"""Times between two queries for the peer's texts. ``ASK_S`` is the usual time. ``HURRY_S`` applies while texts wait for
the peer, or the peer does not answer. Each arrival and each receipt causes a query at once."""

STANDS_S: Final = 3.0
"""Greatest age of a capacity, or of a refusal of voice, that pages still get. The peer repeats both once a second."""

WAITED_S: Final = 1.0
"""A text that has waited for the peer for longer than this states when it was written. A mayday always does."""

PAUSE_S: Final = 0.3
"""A speaker who is silent for this long loses the turn, so that others can speak."""


class SpeakersTurn:
    """Lets one speaker through at a time, because a decoder cannot take the packets of two."""

    def __init__(self) -> None:
        self._speaker: object = None
        self._until_s = -math.inf

    def speaker(self, now_s: float) -> object:
        """Return the speaker who has the turn; None if nobody has it."""
        return self._speaker if now_s < self._until_s else None

    def take(self, speaker: object, now_s: float) -> bool:
        """Whether a packet of this speaker passes now."""
        if speaker != self._speaker and now_s < self._until_s:
            return False
        self._speaker = speaker
        self._until_s = now_s + PAUSE_S
        return True


class Talk:
    """The link of a server's pages to the base station or to the person's peer. Any thread may call it.

    Args:
        mission: the team's mission.
        peer: the peer at this end of the chain.
        now_s: returns the mission time.
        identity: the identity under which to send, in a team that has credentials.
    """

    def __init__(
        self, mission: Mission, peer: RosterEntry, now_s: Callable[[], float], identity: Identity | None
    ) -> None:
        self.play: Callable[[bytes], None] = lambda _: None
        """The callback for each packet of voice that arrives. It is called from another thread."""
        self._now_s = now_s
        self._real_time_factor = mission.real_time_factor
        self._lock = threading.Lock()
        self._changed = threading.Event()
        self._open = True
        self._conversation = Conversation(peer.name if identity is None else identity.name)
        self._speaking = SpeakersTurn()
        self._hearing = SpeakersTurn()
        self._capacities: dict[str, tuple[Capacity, float]] = {}
        """Name of a crew's person, or "" → the latest capacity and the time at which it arrived. The dictionary is
        replaced as a whole, because other threads read it."""
        self._refusal = "", -math.inf
        self._told: list[ConsoleFrame] = []
        channels = (*SHOWN_CHANNELS, VOICE)
        self._client = DataClient(mission.team, peer.name, peer.endpoint, self._hear, identity, channels)
        self._following = threading.Thread(target=self._follow_texts, name="talk", daemon=True)
        self._following.start()

    @property
    def lines(self) -> tuple[TextLine, ...]:
        """The latest texts of this end, the oldest first."""
        with self._lock:
            return self._conversation.lines

    def greeting(self) -> list[ConsoleFrame]:
        """Return the frames that a new page needs first."""
        now_s = self._now_s()
        refusal, refusal_s = self._refusal
        since_s = now_s - STANDS_S
        speaker = self._hearing.speaker(now_s)
        fresh = {agent: capacity for agent, (capacity, at_s) in self._capacities.items() if at_s > since_s}
        with self._lock:
            texts = TextsFrame(lines=self._conversation.lines, is_whole=self._conversation.has_learnt)
        return [
            texts,
            CapacityFrame(
                capacity=min(fresh.values(), key=lambda one: (not one.route, one.at_least_bit_s), default=None),
                voice_refusal=refusal if refusal_s > since_s else "",
                crew={agent: capacity for agent, capacity in fresh.items() if agent},
                speaker=str(speaker) if speaker in fresh else "",
            ),
        ]

    def look(self) -> list[ConsoleFrame]:
        """Return the frames that have changed since the last call."""
        before = self._told
        self._told = self.greeting()
        return [frame for frame in self._told if frame not in before]

    def write(self, wish: Write | Acknowledge) -> None:
        """Send a page's text, or its answer to a mayday. The text is queued here while the peer is down."""
        at_s = self._now_s()
        if isinstance(wish, Write):
            channel = str(wish.channel)
            text = wish.text
            at_s = max(at_s - wish.age_s * self._real_time_factor, 0.0)
        else:
            channel = MAYDAY
            text = (ending_of if wish.ends else acknowledgement_of)(wish.at_s)
        with self._lock:
            self._conversation.write(wish.token, channel, text, at_s, wish.agent or "")
        self._changed.set()

    def speak(self, page: object, packet: bytes, agent: str = "") -> None:
        """Send a packet of a page's voice, to all or to one person, unless another page is speaking. Never waits."""
        if self._speaking.take(page, self._now_s()):
            self._client.put(VOICE, packet, agent)

    def close(self) -> None:
        """Close the link to the peer, and end the thread that follows its texts."""
        self._open = False
        self._changed.set()
        self._client.close()
        self._following.join(ANSWER_WITHIN_S)  # no thread may be inside zenoh when the process ends

    def _hear(self, tidings: Tidings) -> None:
        now_s = self._now_s()
        if isinstance(tidings, Capacity):
            self._capacities = self._capacities | {tidings.agent: (tidings, now_s)}
        elif tidings.channel != VOICE:
            if isinstance(tidings, Receipt):
                with self._lock:
                    self._conversation.hear(tidings)
            self._changed.set()
        elif isinstance(tidings, Receipt):
            self._refusal = tidings.reason, now_s
        elif self._hearing.take(tidings.sender, now_s):
            self.play(tidings.payload)

    def _follow_texts(self) -> None:
        """Query the peer for its texts, and send the peer the texts that it lacks, until this link is closed."""
        while self._open:
            past = self._client.past_texts()
            with self._lock:
                due = [] if past is None else self._conversation.learn(past, self._now_s())
                hurries = past is None or self._conversation.is_sending
            for line in due:
                has_waited = self._now_s() > line.at_s + WAITED_S
                is_dated = not is_answer(line.text) if line.channel == MAYDAY else has_waited
                encoding = encoding_of(line.at_s) if is_dated else None
                self._client.put(line.channel, line.text.encode(), *line.agents, encoding=encoding)
            self._changed.wait(HURRY_S if hurries else ASK_S)
            self._changed.clear()
