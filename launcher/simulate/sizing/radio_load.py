"""Judges whether the radio's channel has the capacity for a team's messages and one voice stream."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from launcher.simulate.sizing.answer import RadioLoad, TourResult
from launcher.simulate.virtual_team.shared_channel import RATES, airtime_s

VOICE_PER_S = 50
VOICE_BYTES = 150
"""The number of packets per second of the web pages' voice stream, and the length of one packet on the air."""

MOST_LOAD: Final = 0.5
"""Greatest acceptable load. The rest is left for collisions and retries, which the simulated channel lacks. The value
is chosen, not measured."""


def judge_load(tours: Sequence[TourResult]) -> RadioLoad | None:
    """Judge the load in the busiest of one team's tours; None if the tours model no channel."""
    loads = [one.load for one in tours if one.load is not None]
    if not loads:
        return None
    voice = (tours[0].robots + 1) * VOICE_PER_S * airtime_s(VOICE_BYTES, RATES[-1][1])
    return RadioLoad(team=max(loads), voice=voice, carries=max(loads) + voice <= MOST_LOAD)
