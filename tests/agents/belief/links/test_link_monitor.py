"""When a link counts as dead, and for how long plans do without it."""

from __future__ import annotations

from agents.belief.links.link_monitor import MOST, PATIENCE_S, STOOD_M, TRIED_AGAIN_S, LinkWatch
from protocol.messages import Point

BASE = (1.0, 1.0)
AHEAD = (9.0, 1.0)


class Ears:
    """Who says that it hears whom; all look at their links four times a second."""

    def __init__(self, **hears: set[str]) -> None:
        self.hears = hears
        self.links = LinkWatch(["base", "robot1", "agent"], lambda name: self.hears.get(name))
        self.now_s = 0.0

    def look(self, for_s: float, place: Point = AHEAD, other: str = "robot1") -> bool:
        dead = False
        for _ in range(round(4 * for_s)):
            self.now_s += 0.25
            dead = self.links.note(("base", other), (BASE, place), self.now_s)
            assert self.links.note((other, "base"), (place, BASE), self.now_s) == dead
        return dead


def test_a_link_is_dead_after_both_ends_have_stood_for_a_while_in_sight_and_in_silence() -> None:
    ears = Ears(base={"robot2"}, robot1={"base"})
    assert not ears.look(PATIENCE_S) and ears.look(0.25)
    assert ears.links.places(ears.now_s) == ((BASE, AHEAD),)
    assert ears.look(0.25, (9.0, 3.0)), "it is so on the way, too, but nobody has measured that"
    assert ears.links.places(ears.now_s) == ((BASE, AHEAD),)
    found_s = ears.now_s
    assert ears.links.places(found_s + TRIED_AGAIN_S - 1.0) and not ears.links.places(found_s + TRIED_AGAIN_S)


def test_a_link_lives_again_when_its_ends_hear_each_other_for_a_while() -> None:
    """The network may have failed, and not the place."""
    ears = Ears(base={"robot2"}, robot1={"base"})
    assert ears.look(PATIENCE_S + 0.25)
    ears.hears["base"] = {"robot1"}
    assert not ears.look(5.0, (9.0, 3.0)) and ears.links.places(ears.now_s), "that was another link"
    ears.hears["base"] = {"robot2"}
    assert ears.look(PATIENCE_S + 0.25)
    ears.hears["base"] = {"robot1"}
    assert not ears.look(PATIENCE_S - 0.25) and ears.links.places(ears.now_s)
    assert not ears.look(0.25) and not ears.links.places(ears.now_s)


def test_who_drives_passes_or_has_not_said_whom_it_hears_makes_no_dead_links() -> None:
    ears = Ears(base=set())
    for step in range(20):
        assert not ears.look(0.25, (9.0, 1.0 + 1.1 * STOOD_M * step))
    for _ in range(3):
        assert not ears.look(PATIENCE_S - 0.5)
        ears.now_s += 1.5  # out of sight
    assert not ears.look(5.0, other="router1")
    assert not Ears().look(5.0)
    assert not ears.links.places(ears.now_s)


def test_only_the_latest_count() -> None:
    ears = Ears(base=set())
    places = [(9.0, float(y)) for y in range(MOST + 2)]
    for place in places:
        assert ears.look(PATIENCE_S + 0.25, place)
    assert ears.links.places(ears.now_s) == tuple((BASE, place) for place in places[2:])
