"""Pages get every revision of the map once, as a difference."""

from __future__ import annotations

from collections.abc import Iterable

from launcher.watch.console.feed import Feed
from launcher.watch.console.frames import RevisionFrame
from launcher.watch.console.revisions import RevisionLog
from protocol.buses.bus import Received
from protocol.keys import Address
from protocol.messages import Envelope, MapArea, MapCorrections, encode
from tests.corrected_maps import CART, DOOR, GAP, LEG


def areas_after(frames: Iterable[RevisionFrame]) -> set[MapArea]:
    areas: list[MapArea] = []
    for frame in frames:
        areas = [area for index, area in enumerate(areas) if index not in frame.removed] + list(frame.added)
    return set(areas)


def test_the_differences_add_up_to_each_revision_also_when_old_ones_are_merged() -> None:
    whole = RevisionLog()
    short = RevisionLog(keeps_s=1.5)
    for number, areas in enumerate([(CART, LEG), (CART, LEG, DOOR), (GAP, DOOR), (GAP,), (), (LEG,)], 1):
        for log in (whole, short):
            log.add(number, MapCorrections(revision=(1, number), areas=areas))
            assert areas_after(log.frames) == set(areas)
    assert whole.frames[1].added == (DOOR,)
    assert [frame.time_s for frame in short.frames] == [4, 5, 6]
    assert whole.add(7, MapCorrections(revision=(1, 6), areas=(CART,))) is None


def test_the_highest_revision_counts_whoever_publishes_it() -> None:
    feed = Feed(["base", "robot1"])
    for sender, revision in (("robot1", (2, 1)), ("base", (1, 9)), ("stranger", (3, 1))):
        body = MapCorrections(revision=revision)
        envelope = Envelope(sender=sender, incarnation=0, sequence=0, sent_at_s=0.0, body=body)
        feed.hear(Received(Address("team", sender, "map_corrections").key, encode(envelope)))
    assert feed.corrections.revision == (2, 1)
    assert feed.take() == ()
