"""What RViz shows of a mission."""

from __future__ import annotations

import math
from typing import Any

import pytest
from msgspec import structs

pytest.importorskip("cyclonedds", reason="cyclonedds is not installed")

from agents.ros2.mission_markers import SEES, MissionMarkers
from protocol.messages import ChainLink, ChainReport, Envelope, EstimateReport, State
from tests.stepped_estimates import KITLESS, LOST, TRACK


def says(peer: str, body: Any) -> Envelope:
    return Envelope(sender=peer, incarnation=0, sequence=0, sent_at_s=0.0, body=body)


def stands(place: tuple[float, float]) -> State:
    return State(position=place, velocity=(0.0, 0.0), mode="holding")


def chain(epoch: int, *links: tuple[str, str, bool | None]) -> ChainReport:
    said = tuple(ChainLink(ends=(a, b), sees=sees, since_s=0.0) for a, b, sees in links)
    return ChainReport(epoch=epoch, leader="base", holds=None, since_s=0.0, links=said, text="")


def test_the_chain_joins_those_whose_places_are_known() -> None:
    markers = MissionMarkers("map", 0.25)
    markers.hear(says("base", stands((1.0, 1.0))), 0.0)
    markers.hear(says("robot1", stands((4.0, 2.0))), 1.0)
    region = ((7.0, 2.0), (8.0, 2.0), (8.0, 3.0))
    markers.hear(says("base", EstimateReport(epoch=2, agent="agent", center=(7.7, 2.3), outline=(region,))), 1.0)
    links = [("base", "robot1", True), ("robot1", "agent", None), ("robot1", "robot9", True)]
    markers.hear(says("base", structs.replace(chain(2, *links), route=("base", "agent"))), 1.0)
    markers.hear(says("robot1", chain(1)), 1.0)  # a leader of before does not count
    drawn = {(marker.ns, marker.id): marker for marker in markers.draw(1.5).markers}
    ends = [(point.x, point.y) for point in drawn["chain", 0].points]
    assert ends == [(1.0, 1.0), (4.0, 2.0), (4.0, 2.0), (7.7, 2.3)]
    assert [color.r for color in drawn["chain", 0].colors[1:3]] == [SEES[True][0], SEES[None][0]]
    assert [(point.x, point.y) for point in drawn["route", 0].points] == [(1.0, 1.0), (7.7, 2.3)]
    assert drawn["route", 0].scale.x > 3.0 * drawn["chain", 0].scale.x
    sides = [(point.x, point.y) for point in drawn["estimate", 0].points]
    assert sides == [region[0], region[1], region[1], region[2], region[2], region[0]]
    assert {marker.text for (space, _), marker in drawn.items() if space == "names"} == {"person", "base", "robot1"}
    assert all(marker.header.frame_id == "map" and marker.lifetime.sec == 1 for marker in drawn.values())

    late = {marker.ns: marker for marker in markers.draw(2.5).markers}
    assert len(late["team"].points) == 2, "the base station has been silent for too long"
    assert [(point.x, point.y) for point in late["chain"].points] == [(4.0, 2.0), (7.7, 2.3)]
    assert [marker.ns for marker in markers.draw(9.0).markers] == ["team"]


@pytest.mark.parametrize(("estimate", "legs"), [(KITLESS, 2), (LOST, 0)])
def test_a_person_with_steps_stands_in_a_circle_at_the_end_of_their_path(estimate: EstimateReport, legs: int) -> None:
    markers = MissionMarkers("map", 0.25)
    markers.hear(says("base", estimate), 0.0)
    drawn = {marker.ns: [(point.x, point.y) for point in marker.points] for marker in markers.draw(0.0).markers}
    assert drawn["team"] == [TRACK.position]
    off = [end for end in drawn["track"] if abs(math.dist(end, TRACK.position) - estimate.track.radius_m) > 1e-9]
    assert len(drawn["track"]) > 20
    assert off == [(1.0, 1.0), (8.0, 1.0), (8.0, 1.0), (8.0, 5.0)][: 2 * legs]
