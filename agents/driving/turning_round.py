"""How near a person can come who is walking away: people need time to turn round.

A robot that takes its person to reverse at full speed in no time trails them by 3 m, and loses them at every corner.
"""

from __future__ import annotations

from typing import Final

PERSON_M_S2: Final = 6.0
"""Greatest acceleration of a person. Chosen: twice what walkers need, who take most of a second to turn round."""


def approach_m(away_m_s: float, top_m_s: float, within_s: float) -> float:
    """How much nearer a person can be after some time, metres; below 0 if they cannot even be back by then.

    Args:
        away_m_s: the speed at which they walk away now; below 0 if they come nearer.
        top_m_s: their greatest speed.
        within_s: the time.
    """
    away_m_s = max(-top_m_s, min(away_m_s, top_m_s))
    turns_s = min(within_s, (away_m_s + top_m_s) / PERSON_M_S2)
    return (0.5 * PERSON_M_S2 * turns_s - away_m_s) * turns_s + top_m_s * (within_s - turns_s)
