"""Both ends' texts, over the carriers of two peers whose link the test cuts."""

from __future__ import annotations

from launcher.watch.console.conversation import AGAIN_S, MOST_LINES, Conversation
from launcher.watch.console.talk import SpeakersTurn
from protocol.carrying.carrier import Carrier, CarrierEffect, Handover
from protocol.carrying.mayday_answers import acknowledgement_of, ending_of
from protocol.carrying.notices import Receipt
from protocol.carrying.routes import KnownLinks

LINKS = KnownLinks({"agent", "base"})


class Ends:
    """The person's peer and the base station, each with the conversation of its pages."""

    def __init__(self) -> None:
        self.now_s = 1.0
        self.linked = True
        self.loses_puts = False
        self.peers = {
            name: Carrier(name, 0, to, {}, lambda: LINKS) for name, to in (("agent", "base"), ("base", "agent"))
        }
        self.pages = {name: Conversation(name) for name in self.peers}
        self._tokens = 0

    def write(self, name: str, channel: str, text: str) -> None:
        self._tokens += 1
        self.pages[name].write(str(self._tokens), channel, text, self.now_s)

    def wait(self, time_s: float) -> None:
        for _ in range(round(time_s / 0.25)):
            self.now_s += 0.25
            for name, peer in self.peers.items():
                for line in self.pages[name].learn(peer.past_texts, self.now_s):
                    self.now_s += 1e-3
                    if not self.loses_puts:
                        self._carry(name, peer.put(name, line.channel, line.text.encode(), "", self.now_s))
                self._carry(name, peer.wake(self.now_s))

    def shown(self, name: str) -> list[tuple[str, str, str | None]]:
        return [(line.text, line.state, line.acknowledgement) for line in self.pages[name].lines]

    def _carry(self, name: str, effects: list[CarrierEffect]) -> None:
        for effect in effects:
            if isinstance(effect, Receipt):
                self.pages[name].hear(effect)
            elif isinstance(effect, Handover) and self.linked:
                self._carry(effect.neighbour, self.peers[effect.neighbour].hear(effect.payload, self.now_s))


def test_equal_texts_wait_through_a_break_and_arrive_once_each() -> None:
    ends = Ends()
    ends.linked = False
    ends.write("agent", "text", "OK")
    ends.write("agent", "text", "OK")
    assert ends.shown("agent") == [("OK", "sending", None)] * 2
    ends.wait(3 * AGAIN_S)
    assert (ends.shown("agent"), ends.shown("base")) == ([("OK", "waiting", None)] * 2, [])
    ends.linked = True
    ends.wait(5.0)
    assert ends.shown("agent") == [("OK", "delivered", None)] * 2
    assert ends.shown("base") == [("OK", "received", None)] * 2


def test_a_text_that_the_own_peer_missed_is_put_again_and_not_taken_for_an_older_one() -> None:
    ends = Ends()
    ends.write("agent", "mayday", "help")
    ends.wait(1.0)
    ends.pages["agent"] = Conversation("agent")
    ends.loses_puts = True  # the server of the page was started again
    for _ in range(2):  # as a page does whose connection broke
        ends.pages["agent"].write("same", "mayday", "help", ends.now_s)
    ends.wait(1.0)
    assert sorted(state for _, state, _ in ends.shown("agent")) == ["delivered", "sending"]
    ends.loses_puts = False
    ends.wait(3 * AGAIN_S)
    assert ends.shown("base") == [("help", "received", None)] * 2


def test_a_refused_text_says_why() -> None:
    ends = Ends()
    ends.write("base", "text", "ü" * 1001)
    ends.wait(2 * AGAIN_S)
    (line,) = ends.pages["base"].lines
    assert (line.state, ends.shown("agent"), ends.pages["base"].is_sending) == ("refused", [], False)
    assert "2002 bytes" in line.reason


def test_a_late_acknowledgement_counts_only_for_the_mayday_that_the_operator_saw() -> None:
    ends = Ends()
    ends.write("agent", "mayday", "first")
    ends.wait(1.0)
    ends.linked = False
    ends.write("agent", "mayday", "second")
    ends.wait(1.0)
    ends.write("base", "mayday", acknowledgement_of(ends.pages["base"].lines[0].at_s))
    ends.wait(1.0)
    assert ends.shown("base") == [("first", "received", "waiting")]
    ends.linked, ends.pages["base"] = True, Conversation("base")  # a console that opens later
    ends.wait(5.0)
    assert ends.shown("agent") == [("first", "delivered", "received"), ("second", "delivered", None)]
    assert ends.shown("base") == [("first", "received", "delivered"), ("second", "received", None)]


def test_both_ends_know_which_mayday_an_operator_has_ended() -> None:
    ends = Ends()
    for text in ("first", "second"):
        ends.write("agent", "mayday", text)
        ends.wait(1.0)
    ends.write("base", "mayday", ending_of(ends.pages["base"].lines[0].at_s))
    ends.wait(1.0)
    assert [line.ending for line in ends.pages["base"].lines] == ["delivered", None]
    assert [line.ending for line in ends.pages["agent"].lines] == ["received", None]


def test_a_text_that_has_waited_for_a_new_server_comes_last() -> None:
    ends = Ends()
    ends.write("agent", "text", "first")
    ends.wait(1.0)
    ends.pages["agent"] = Conversation("agent")
    ends.write("agent", "text", "second")
    ends.wait(1.0)
    assert [line.text for line in ends.pages["agent"].lines] == ["first", "second"]


def test_chatter_does_not_push_a_mayday_off_the_console() -> None:
    ends = Ends()
    ends.write("agent", "mayday", "help")
    ends.wait(1.0)
    for number in range(MOST_LINES + 50):
        ends.write("agent", "text", str(number))
        if number % 50 == 49:
            ends.wait(1.0)
    shown = ends.shown("base")
    assert (len(shown), shown[0][0], shown[-1][0]) == (MOST_LINES, "help", str(MOST_LINES + 49))


def test_a_second_speaker_gets_the_turn_only_in_a_pause() -> None:
    turn = SpeakersTurn()
    packets = [("ada", 0.0), ("bob", 0.01), ("ada", 0.2), ("bob", 0.4), ("bob", 0.6), ("ada", 0.62)]
    assert [turn.take(*packet) for packet in packets] == [True, False, True, False, True, False]
