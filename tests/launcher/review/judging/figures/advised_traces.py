"""Traces with advice, and missions of a crew, made by hand."""

from msgspec import structs

from agents.core import advice_text as words
from agents.core.records import Advised
from agents.mission import Mission, OnDemand, PersonTraits, RosterEntry
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.figures.setback_traces import PLACES
from tests.launcher.review.judging.made_traces import judge, tracks

DURATION_S = 100.0


def advised(at_s, what, text="", *, who="agent", is_own=False, reason=""):
    return at_s, who, Advised(what=what, text=text or words.WORDS[what], is_own=is_own, reason=reason)


def team(duration_s, **ways):
    """Everybody stands, except those who are given a function of the time. None: the peer has no track."""
    return [
        record
        for peer, way in (PLACES | ways).items()
        if way is not None
        for record in tracks(peer, way, 0.0, duration_s, rate_hz=2.0)
    ]


def judge_mission(records, duration_s=DURATION_S):
    return judge([*team(duration_s), *records], duration_s)


def crew_mission(**ben: object) -> Mission:
    mission = make_mission()
    base, _, *robots = mission.roster
    persons = [RosterEntry(name=name, role="tracked_agent", start=(1.0, 1.0)) for name in ("anna", "ben")]
    traits = PersonTraits(behaviour=OnDemand(), radius_m=0.2, speed_m_s=0.5)
    crew = {"anna": traits, "ben": structs.replace(traits, **ben)}
    return structs.replace(mission, roster=(base, *persons, *robots)).with_crew(crew)
