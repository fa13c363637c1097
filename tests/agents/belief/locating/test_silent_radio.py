"""A radio that falls silent in sight of the team has failed; round a corner, it may only be hidden."""

from __future__ import annotations

import math
from types import SimpleNamespace

import numpy as np
import pytest
import shapely
from msgspec import structs

from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.locating.sighted_set import AgentSight
from agents.belief.locating.silent_radio import FAILED_S, SilentRadio
from agents.mission import brief
from planning.environment.visible_region import visible_region
from protocol.messages import Point
from tests.agents.belief.locating.estimate_team import AGENT_RADIUS_M, CORNER, make_estimate, make_mission, settle
from tests.small_building import HOUSE
from tests.tower import GROUND, LOWER_FLIGHT, at, tower

BASE: Point = (9.0, 1.0)


def ranged_at(
    agent: Point, seen_from: Point = BASE, simulated: bool = True, **ranging: float
) -> tuple[SharedEstimate, SilentRadio]:
    """The base station's view of an agent that stood in a room round a corner and answered it until 3 s.

    Since then the base station has been at another place.
    """
    mission = structs.replace(make_mission(0, **ranging), agent_simulated=simulated)
    sight = AgentSight(CORNER, CORNER.inflated(AGENT_RADIUS_M), ranging=mission.ranging)
    estimate = make_estimate(mission, "base", 0, sight)
    for step in range(13):
        list(estimate.measured(BASE, math.dist(BASE, agent), 0.1, 0.25 * step))
        settle(estimate, 0.25 * step)
    told = brief(mission)
    return estimate, SilentRadio(
        told.ranging, told.radio, "robot1", lambda: sight.hidden, lambda: CORNER, estimate, lambda _: seen_from
    )


@pytest.mark.parametrize("simulated", [True, False])
def test_in_the_open_the_radio_has_failed(simulated: bool) -> None:
    """That of a real person, too, whom drivers range."""
    _, radio = ranged_at((6.0, 2.0), simulated=simulated)
    assert not radio.has_failed(BASE, 3.4)  # one answer may be lost
    assert radio.has_failed(BASE, 3.6)
    assert radio.has_failed(BASE, 3.0 + FAILED_S)
    assert not radio.has_failed(BASE, 3.1 + FAILED_S)


@pytest.mark.parametrize(
    ("reported_s", "is_heard", "failed"),
    [
        pytest.param(3.1, True, False, id="the witness is cut off"),
        pytest.param(3.7, True, True, id="it has asked in vain before that"),
        pytest.param(3.1, False, True, id="this robot's own radio may be at fault"),
    ],
)
def test_the_silence_of_a_witness_is_not_that_of_the_person(reported_s, is_heard, failed) -> None:
    _, radio = ranged_at((6.0, 2.0))
    radio._reported_s = lambda _: reported_s
    radio._is_heard = lambda _: is_heard
    assert radio.has_failed(BASE, 3.6), "its next report may yet come"
    assert radio.has_failed(BASE, 4.5) == failed


@pytest.mark.parametrize(
    ("name", "last_report_s", "is_heard", "now_s", "is_mute"),
    [
        pytest.param("base", 3.1, False, 4.5, True, id="ranges and links have ended together"),
        pytest.param("base", 3.1, True, 4.5, False, id="the team hears it again"),
        pytest.param("base", 1.0, False, 4.5, False, id="it has ranged after its links ended"),
        pytest.param("base", 4.2, False, 4.5, False, id="it had links after its last range"),
        pytest.param("robot1", 3.1, False, 4.5, False, id="it did not range the person"),
        pytest.param("base", 3.1, False, 3.1 + FAILED_S, False, id="the silence is too old"),
    ],
)
def test_a_robot_doubts_its_own_radio(name, last_report_s, is_heard, now_s, is_mute) -> None:
    _, radio = ranged_at((3.9, 5.9))
    radio._name = name
    radio._last_report_s = lambda: last_report_s
    radio._is_heard = lambda _: is_heard
    assert radio.may_be_mute(now_s) == is_mute


def test_an_answer_ends_it() -> None:
    estimate, radio = ranged_at((6.0, 2.0))
    assert radio.has_failed(BASE, 4.0)
    list(estimate.measured(BASE, 3.2, 0.1, 4.0))
    assert not radio.has_failed(BASE, 4.1)


@pytest.mark.parametrize(("through_walls", "failed"), [(False, False), (True, True)])
def test_round_a_corner_it_may_be_hidden_unless_radios_pass_walls(through_walls: bool, failed: bool) -> None:
    _, radio = ranged_at((3.9, 5.9), through_walls=through_walls)
    assert radio.has_failed(BASE, 3.6) == failed


def test_who_has_driven_round_a_corner_itself_expects_no_answer() -> None:
    _, radio = ranged_at((6.0, 2.0), seen_from=(2.0, 9.0))
    assert not radio.has_failed(BASE, 3.6)


def test_a_little_hidden_ground_explains_the_silence_however_large_the_set() -> None:
    """A single range leaves a long arc. Its end lies round the corner."""
    for range_m in np.arange(5.0, 7.5, 0.05):
        estimate, radio = ranged_at((BASE[0] - range_m, BASE[1]))
        region = estimate.ranges.state_at(3.6).region
        hidden_m2 = region.difference(visible_region(CORNER, BASE)).area
        if 0.02 < hidden_m2 < 0.01 * region.area:
            assert not radio.has_failed(BASE, 3.6)
            return
    pytest.fail("no set has so little hidden ground")


@pytest.mark.parametrize(
    ("image", "failed"),
    [
        pytest.param((2.0, 9.0), True, id="nobody can have been ranged there"),
        pytest.param((3.9, 6.1), False, id="the person may have been ranged at that corner"),
    ],
)
def test_a_mirror_image_behind_a_wall_does_not_explain_the_silence(image, failed, monkeypatch) -> None:
    estimate, radio = ranged_at((6.0, 2.0))
    region = shapely.MultiPoint([(6.0, 2.0), image]).buffer(0.4).intersection(CORNER.polygon)
    state = SimpleNamespace(region=region, radios=estimate.state_at(3.6).radios)
    monkeypatch.setattr(estimate, "state_at", lambda _: state)
    assert radio.has_failed(BASE, 3.6) == failed


def test_a_person_who_was_ranged_in_grazing_sight_is_not_taken_for_their_mirror_image(monkeypatch) -> None:
    """Only an exact pose sees the person's piece of the region, so all of it may be hidden."""
    estimate, radio = ranged_at((6.0, 2.0))
    grazed = shapely.Point(3.9, 6.1).buffer(0.4).intersection(CORNER.polygon)
    state = SimpleNamespace(region=grazed | shapely.Point(6.0, 2.0).buffer(0.4), radios=estimate.state_at(3.6).radios)
    monkeypatch.setattr(estimate, "state_at", lambda _: state)
    monkeypatch.setattr(radio, "_hidden", lambda: lambda *_: grazed)
    assert not radio.has_failed(BASE, 3.6)


@pytest.mark.parametrize(("turns", "layer"), [(True, LOWER_FLIGHT), (True, GROUND), (False, 2)])
def test_barometers_explain_a_silence_only_on_turning_stairs_and_while_they_show_the_far_end(turns, layer) -> None:
    anchor = (7.5, 1.7)
    told = brief(make_mission(0, tag="helmet"))
    estimate = SimpleNamespace(
        newest_s=0.0,
        seen_by=lambda _: {"robot1"},
        latest=lambda *_: SimpleNamespace(ranges=[SimpleNamespace(anchor=anchor, range_m=3.5)]),
        target=lambda _: at(7.7, 5.0, layer),
        position_in=lambda target: target,
    )
    # By time: half way up, at the top, without a barometer, and back at the bottom.
    heights_m = {3.0: (0.5, 2.9), 9.0: (2.3, 4.7), 12.0: (-math.inf, math.inf), 20.0: (-1.2, 1.2)}
    radio = SilentRadio(
        told.ranging,
        told.radio,
        "robot1",
        lambda: None,
        lambda: None,
        estimate,
        lambda _: None,
        building=tower().building if turns else HOUSE,
        heights_m=heights_m.get,
    )
    assert [radio.has_failed(anchor, now_s) for now_s in heights_m] == [True, layer != LOWER_FLIGHT, True, True]
    radio._is_swayed = lambda: True
    radio._judged = None
    assert all(radio.has_failed(anchor, now_s) for now_s in heights_m), "steps may have put the person on those stairs"
