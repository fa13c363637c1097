"""The records of a mission whose base station dies."""

from __future__ import annotations

from msgspec import structs

from agents.core.records import Measured, Mishap, Told
from protocol.messages import ChainReport
from tests.launcher.review.judging.breaks.measured_walk import RADIO
from tests.launcher.review.judging.made_traces import Records, tracks
from tests.missions import make_mission

BASE = (1.0, 1.0)
PERSON = (3.0, 1.0)
ROBOT = (2.0, 1.5)

MISSION = structs.replace(make_mission(BASE, PERSON, [ROBOT], radio=RADIO, motion="steering"), announces=False)


def reports(peer: str, from_s: float, until_s: float, *, holds: bool) -> Records:
    """A leader's reports of the chain, twice a second."""
    epoch = 1 if peer == "base" else 2
    route = ("base", "agent") * holds
    return [
        (
            from_s + 0.5 * beat,
            peer,
            Told(
                body=ChainReport(
                    epoch=epoch,
                    leader=peer,
                    holds=holds,
                    rests_on="measurements",
                    since_s=0.5 * beat,
                    links=(),
                    text="",
                    route=route,
                )
            ),
        )
        for beat in range(round(2.0 * (until_s - from_s)) + 1)
    ]


def a_killed_base(leader: str = "base", kind: str = "kill") -> Records:
    """The base station dies at 4 s, and loses its last records. The team reports contact again at 6.7 s."""
    records = [*tracks("base", BASE, end_s=3.6), *tracks("base", BASE, 6.2), *tracks("agent", PERSON)]
    records += [*tracks("robot1", ROBOT), (0.0, "robot1", Measured(links=()))]
    records += [(4.0, "launcher", Mishap(kind=kind, who=("base",), text="base is gone", is_planned=kind == "kill"))]
    records += [(6.1, "launcher", Mishap(kind=kind, who=("base",), text="base was restarted", over=True))]
    records += reports(leader, 0.0, 3.5 if leader == "base" else 4.5, holds=True)  # a probe counts for a second
    return [*records, *reports("robot1", 5.6, 6.6, holds=False), *reports("robot1", 6.7, 9.7, holds=True)]
