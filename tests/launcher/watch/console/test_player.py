"""Simulations and recordings are played at any speed, and from anywhere."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Literal

import pytest

from agents.mission import Mission
from launcher.watch.console.frames import (
    AnswerFrame,
    Ask,
    ConsoleFrame,
    EndedFrame,
    MessagesFrame,
    PastFrame,
    PeersFrame,
    PlanFrame,
    Play,
    PlayingFrame,
    TruthFrame,
)
from launcher.watch.console.player import Player
from launcher.watch.console.reel import Instant, Reel
from launcher.watch.console.source import Reply
from protocol.messages import Envelope, GoalReply, Heartbeat, MapReport

MAP = MapReport(name="room", outer=((0.0, 0.0), (4.0, 0.0), (4.0, 3.0)))
DURATION_S = 40.0


@dataclass
class Growing:
    """A mission in which base says a number ten times a second, and whose machine manages five seconds at a time."""

    mission: Mission
    source: Literal["simulation", "recording"] = "simulation"
    map: MapReport = MAP
    plans: tuple[PlanFrame, ...] = ()
    reel: Reel = field(default_factory=Reel)
    duration_s: float = DURATION_S
    orders: tuple[str, ...] = ("order",)

    def go_on(self, time_s: float) -> None:
        until_s = min(time_s, self.reel.ends_s + 5.0)
        while (next_s := round(self.reel.ends_s + 0.1, 3)) <= until_s + 1e-6:
            number = round(10 * next_s)
            body = Heartbeat(role="base_station", mode="holding")
            said = [Envelope(sender="base", incarnation=0, sequence=number, sent_at_s=next_s, body=body)]
            if number == 200:
                reply = GoalReply(correlation="once", accepted=True)
                said.append(Envelope(sender="agent", incarnation=0, sequence=1, sent_at_s=next_s, body=reply))
            up = frozenset({"base"} if next_s < 10.0 else {"base", "agent"})
            self.reel.add(Instant(next_s, tuple(said), up, (next_s, 0.0)))

    def ask(self, ask: Ask, reply: Reply) -> None:
        reply(AnswerFrame(id=ask.id, accepted=True, text="done"))


class Watch:
    """A clock that is set by hand."""

    now_s = 0.0

    def __call__(self) -> float:
        return self.now_s


def opened(mission: Mission, watch: Watch) -> Player:
    """A player whose first page has just opened."""
    player = Player(Growing(mission), watch)
    player.greeting()
    return player


def see(player: Player, watch: Watch, after_s: float) -> list[ConsoleFrame]:
    watch.now_s += after_s
    return player.look()


def shown_s(frames: list[ConsoleFrame]) -> float:
    """The latest time of which base's word arrived."""
    return max(said.sent_at_s for frame in frames if isinstance(frame, MessagesFrame) for said in frame.messages)


def test_time_passes_at_the_wanted_speed_and_stands_while_paused(mission: Mission) -> None:
    watch = Watch()
    player = opened(mission, watch)
    assert shown_s(see(player, watch, 1.0)) == 1.0
    player.play(Play(speed=4.0))
    assert shown_s(see(player, watch, 1.0)) == 5.0
    player.play(Play(paused=True))
    paused = see(player, watch, 7.0)
    assert [type(frame) for frame in paused] == [PlayingFrame]
    player.play(Play(paused=False, speed=1.0))
    assert shown_s(see(player, watch, 0.5)) == 5.5


@pytest.mark.parametrize("speed", [0.25, 0.5, 1.0])
@pytest.mark.parametrize("at_s", [0.0, 3.35])
def test_time_passes_also_between_two_moments(mission: Mission, at_s: float, speed: float) -> None:
    watch = Watch()
    player = opened(mission, watch)
    player.play(Play(at_s=at_s, speed=speed))
    see(player, watch, 0.0)
    frames = [frame for _ in range(40) for frame in see(player, watch, 0.15)]
    assert shown_s(frames) == pytest.approx(at_s + 6.0 * speed, abs=0.06)


def test_nothing_is_missed_by_whoever_opens_the_page_late(mission: Mission) -> None:
    watch = Watch()
    player = Player(Growing(mission), watch)
    see(player, watch, 30.0)
    player.greeting()
    assert shown_s(see(player, watch, 0.5)) == 0.5


def test_a_jump_shows_all_that_was_true_then_and_what_is_ahead_comes_as_fast_as_it_can(mission: Mission) -> None:
    watch = Watch()
    player = opened(mission, watch)
    player.play(Play(at_s=23.0, paused=True))
    reached = [shown_s(see(player, watch, 0.1)) for _ in range(5)]
    assert reached == [5.0, 10.0, 15.0, 20.0, 23.0]
    player.play(Play(at_s=9.0))
    playing, peers, latest, truth = see(player, watch, 0.1)
    assert isinstance(playing, PlayingFrame)
    assert playing.at_s == 9.0
    assert peers == PeersFrame(up=("base",))
    assert isinstance(latest, MessagesFrame)
    assert [said.sent_at_s for said in latest.messages] == [9.0]
    assert truth == TruthFrame(time_s=9.0, agent=(9.0, 0.0))
    assert shown_s([frame for frame in player.greeting() if not isinstance(frame, PastFrame)]) == 9.0


def test_a_team_hears_only_those_who_look_at_its_present(mission: Mission) -> None:
    watch = Watch()
    answers = list[AnswerFrame]()
    player = opened(mission, watch)
    see(player, watch, 5.0)
    player.ask(Ask(id=1), answers.append)
    player.play(Play(at_s=2.0))
    see(player, watch, 0.0)
    player.ask(Ask(id=2), answers.append)
    assert [(answer.id, answer.accepted) for answer in answers] == [(1, True), (2, False)]
    assert "the past" in answers[1].text


def test_the_end_is_told_once_and_one_can_go_back_from_there(mission: Mission) -> None:
    watch = Watch()
    player = opened(mission, watch)
    player.play(Play(at_s=100.0))
    frames = [frame for _ in range(12) for frame in see(player, watch, 0.1)]
    assert [frame.text for frame in frames if isinstance(frame, EndedFrame)] == ["The simulation is over."]
    answers = list[AnswerFrame]()
    player.ask(Ask(id=1), answers.append)
    assert [(answer.accepted, answer.text) for answer in answers] == [(False, "the simulation is over")]
    player.play(Play(at_s=3.0))
    see(player, watch, 0.0)
    assert shown_s(see(player, watch, 1.0)) == 4.0
    (past,) = (frame for frame in player.greeting() if isinstance(frame, PastFrame))
    assert [round(frame.time_s) for frame in past.frames] == list(range(1, 41))
    assert sum(said.kind == "goal_reply" for frame in past.frames for said in frame.messages) == 1
