"""A base station ranges with a radio of its own, stands where the mission says, and goes on if the radio fails."""

from __future__ import annotations

from agents.driver import Ranged
from agents.hardware.base_radio import BaseRadio
from agents.mission import brief
from tests.missions import make_mission


class Radio:
    """Nothing but ranges, and nothing at all from 2 s until 4 s."""

    def __init__(self) -> None:
        self.now_s = 0.0

    def begin(self, x_m: float, y_m: float) -> None:
        self.place = (x_m, y_m)

    def advance(self, now_s: float) -> None:
        self.now_s = now_s

    def ranges(self) -> list[Ranged]:
        if 2.0 <= self.now_s < 4.0:
            raise OSError("unplugged")
        return [Ranged(self.place, 1.5, 0.1)]


def test_a_radio_that_fails_takes_nothing_along_and_is_named_once() -> None:
    mission = make_mission((1.0, 1.0), (2.0, 1.0), [(1.0, 2.0)])
    radio = BaseRadio(brief(mission), "base", Radio)
    radio.live_virtually()
    heard = {}
    said = []
    for second in range(8):
        radio.advance(float(second))
        heard[second] = len(radio.ranges())
        said += [mishap.text for mishap in radio.mishaps()]
        assert (radio.pose(), radio.lost) == ((1.0, 1.0), False)
    assert heard == {0: 1, 1: 1, 2: 0, 3: 0, 4: 1, 5: 1, 6: 1, 7: 1}
    trouble = "ranges() raised OSError: unplugged; such ranges are ignored"
    assert said == [f"driver of base: {trouble}", f"driver of base: over after 1.0 s: {trouble}"]


def test_a_radio_that_cannot_be_built_is_tried_again() -> None:
    mission = make_mission((1.0, 1.0), (2.0, 1.0), [(1.0, 2.0)])
    tries = iter([OSError("no port"), OSError("no port"), None])

    def build() -> Radio:
        if problem := next(tries):
            raise problem
        return Radio()

    radio = BaseRadio(brief(mission), "base", build)
    radio.live_virtually()
    said = []
    for second in (0.0, 2.0, 4.0, 6.0):
        radio.advance(second)
        said += [mishap.text for mishap in radio.mishaps()]
    assert said[0] == "driver of base: __init__() raised OSError: no port; base measures no ranges until this is fixed"
    assert said[1].startswith("driver of base: over")
