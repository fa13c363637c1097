"""The four kinds of advice, the pace that each allows, and the texts that the person reads."""

from __future__ import annotations

from typing import Final, Literal, TypeAlias

from protocol.messages import Advice, ChainReport, Point

Counsel: TypeAlias = Literal["go", "slow", "wait", "back"]
"""The kind of an advice: its field ``what``."""

BY_STRICTNESS: Final[tuple[Counsel, ...]] = ("go", "slow", "wait", "back")
"""The kinds of advice, the mildest first."""

PACES: Final[dict[Counsel, float]] = {"go": 1.0, "slow": 0.5, "wait": 0.0, "back": 0.0}
"""Kind of advice → the speed at which the person then moves forward, as a share of their full speed."""

REACTS_S: Final = 0.7
"""Time from an advice until a person follows it."""

WORDS: Final[dict[Counsel, str]] = {"go": "Go on.", "slow": "Slow down.", "wait": "Wait here.", "back": "Go back."}
"""The default text of each kind of advice."""

OUT_OF_CONTACT: Final = "Out of contact. Go back the way you came."
WAY_OUT: Final = "Out of contact. Take the shortest way back to where you came in."
RISKY: Final = "Slow down. Contact may break here."
STEP_BACK: Final = "Go back. Step away to let the robot out of your way."
STEP_ASIDE: Final = "Step aside to let the robot pass, and wait there."
FOLLOW: Final = "Go back towards the base station. The robots have to move back."
NO_BASE: Final = "Wait here. The robots have no contact with the base station."
INTERRUPTED: Final = "Wait here. Contact is interrupted."
UNLED: Final = "Wait here. The team gives no advice at present."
AT_THE_END: Final = "Wait here, or turn back. The robots cannot follow any farther."
OUT_OF_REACH: Final = "Wait here, or turn back. The radios reach no farther."
LATE: Final = "Wait here, or turn back. The robots are late."
NEEDED_ELSEWHERE: Final = "Wait here, or turn back. The robots are too few, and others need them."
GIVEN_UP: Final = "Go back. The robots are too few, and have to follow others."
LEAVE: Final = "Go on. Take the shortest way out."
LEAVE_SLOWLY: Final = "Slow down. Contact may break on the way out."
LEAVE_ALONE: Final = "Out of contact. Go on by the shortest way out."
LONG_NO_BASE: Final = "Wait here, or leave the building. The robots have no contact with the base station."
LONG_UNLED: Final = "Wait here, or leave the building. The team gives no advice at present."

OPEN_ENDED: Final = (AT_THE_END, OUT_OF_REACH, LATE, NEEDED_ELSEWHERE)
"""The texts of the leader's advice to wait when the wait may never end."""

WITHOUT_CONTACT: Final = (OUT_OF_CONTACT, WAY_OUT, INTERRUPTED, NO_BASE, LONG_NO_BASE, LEAVE_ALONE)
"""The texts that tell the person that they have no contact with the base station."""


def denies_contact(what: Counsel, text: str, chain: ChainReport) -> bool:
    """Whether an advice implies that the person has no contact, whatever the report of their chain says.

    "Go back" implies that the person has no contact. The exception is a team that has given up following a person: that
    person is sent back while still in contact.
    """
    return text in WITHOUT_CONTACT or (what == "back" and not any(one.state == "given_up" for one in chain.persons))


def make_advice(
    what: Counsel, reason: str, text: str = "", for_s: float | None = None, way: tuple[Point, ...] = ()
) -> Advice:
    """An advice whose source, epoch and validity are set later. Without a text, it gets the default of its kind."""
    text = text or WORDS[what]
    return Advice(epoch=0, what=what, for_s=for_s, way=way[:64], valid_for_s=0.0, text=text, reason=reason)


def describe_wait(for_s: float) -> str:
    """The text that asks the person to wait for about ``for_s`` seconds."""
    return f"Wait here for about {max(round(for_s), 1)} s."
