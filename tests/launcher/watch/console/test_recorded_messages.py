"""Recordings give back what a listener has heard."""

from __future__ import annotations

from agents.core.records import Told
from launcher.watch.console.recorded_messages import make_reel
from protocol.messages import Advice, ChainReport, DeploymentOrder, Envelope, Intent, State
from tests.launcher.watch.console.conftest import Overheard


def by_kind(messages: tuple[Envelope, ...]) -> dict[tuple[str, str], Envelope]:
    return {(message.sender, message.kind): message for message in messages}


def test_a_recording_gives_back_what_was_said(overheard: Overheard) -> None:
    mission = overheard.mission
    records = overheard.records
    reel = make_reel(records, mission)
    heard = by_kind(tuple(overheard.feed.latest.values()))
    made = by_kind(reel.latest(len(reel.moments)))
    for kind in ("chain", "estimate", "alarm"):
        said = {key[0]: message.body for key, message in heard.items() if key[1] == kind}
        assert said
        assert said == {key[0]: message.body for key, message in made.items() if key[1] == kind}
    walker = heard["agent", "intent"].body
    walked = made["agent", "intent"].body
    assert isinstance(walker, Intent)
    assert walker == walked
    base = heard["base", "state"].body
    based = made["base", "state"].body
    assert isinstance(base, State)
    assert isinstance(based, State)
    assert (base.position, base.mode) == (based.position, based.mode)
    assert made["robot1", "state"].body.driving == heard["robot1", "state"].body.driving
    order = made["base", "deployment"].body
    assert isinstance(order, DeploymentOrder)
    assert order.edges == (("base", "agent"),)
    assert [moment.up for moment in (reel.moments[30], reel.moments[-1])] == [
        {"base", "agent", "robot1"},
        {"base", "agent"},
    ]
    assert reel.moments[-1].agent == walker.position

    # Recordings of earlier versions do not hold what operators were told.
    earlier = make_reel([record for record in records if not isinstance(record[2], Told)], mission)
    chain = heard["base", "chain"].body
    remade = by_kind(earlier.latest(len(earlier.moments)))["base", "chain"].body
    assert isinstance(chain, ChainReport)
    assert isinstance(remade, ChainReport)
    assert (remade.holds, remade.leader, len(remade.links)) == (chain.holds, chain.leader, len(chain.links))
    assert remade.since_s < chain.since_s + 1.0


def test_a_recording_has_the_advice_and_each_text_from_its_arrival_on(overheard: Overheard) -> None:
    reel = make_reel(overheard.records, overheard.mission)
    heard = overheard.feed.latest["agent", "advice", 0].body
    made = by_kind(reel.latest(len(reel.moments)))["agent", "advice"].body
    assert isinstance(heard, Advice)
    assert isinstance(made, Advice)
    assert (made.what, made.text) == (heard.what, heard.text)
    assert reel.texts(2.9) == ()
    assert [(line.sender, line.text, line.state) for line in reel.texts(4.0)] == [
        ("agent", "a <b>door</b>", "received")
    ]
