"""The storey from two barometers whose offsets nobody knows, and which may freeze, drift or meet a draught."""

import numpy as np
import pytest

from agents.belief.locating.height import PERIOD_S, HeightWatch
from agents.core.briefing import Person
from agents.core.role import Heard
from agents.simulated.barometers import SimulatedBarometer
from protocol.keys import Address
from protocol.messages import AirPressure, Envelope
from tests.small_building import HOUSE

PERSON = Person(
    name="agent", is_named=False, start=(1.0, 1.0), radius_m=0.2, speed_m_s=1.3, announces=False, simulated=True
)
GROUND, FIRST = ([HOUSE.place(corner, storey) for corner in ((0, 0), (2, 0), (2, 2))] for storey in (0, 1))
STEPS = [HOUSE.place(corner, 2) for corner in ((7.6, 2.0), (8.4, 2.0), (8.0, 6.0))]
ANYWHERE = [GROUND, FIRST, STEPS]
UP = [HOUSE.place((8.0, y), 2) for y in np.linspace(2.0, 6.0, 18)]
VISIT = [GROUND[0]] * 20 + UP + [FIRST[0]] * 122 + UP[::-1] + [GROUND[0]] * 40
"""A position for each reading: on the first floor from 19 s to 80 s, and back on the ground floor at 89 s."""


def watch_walk(positions, rings, *, seed=0, begins_s=0.0, fault=lambda _name, _now_s, pressure_pa: pressure_pa):
    """``rings`` are those of the set, or a function of the time that gives them."""
    now_s = begins_s
    watch = HeightWatch(HOUSE, PERSON, "base", lambda: rings(now_s) if callable(rings) else rings)
    barometers = {name: SimulatedBarometer(HOUSE, f"{seed}/{name}") for name in ("base", "agent")}
    for number, position in enumerate(positions):
        now_s = begins_s + PERIOD_S * number
        for name, at in (("base", (0.0, 0.0)), ("agent", position)):
            body = AirPressure(pressure_pa=fault(name, now_s, barometers[name].read(at, now_s)))
            envelope = Envelope(sender=name, incarnation=0, sequence=number, sent_at_s=now_s, body=body)
            watch.handle(Heard(Address("team", name, "pressure"), envelope), now_s)
        yield watch, now_s


def judge_visit(rings, **how):
    """For each reading on a storey, whether the team is sure of it; and all reports. It must never be ruled out."""
    sure = []
    faults = []
    for position, (watch, now_s) in zip(VISIT, watch_walk(VISIT, rings, **how), strict=True):
        faults += watch.faults(now_s)
        if (layer := HOUSE.layer_of(position)) < 2:
            left = [ring for ring, _, _ in watch.narrow(rings(now_s) if callable(rings) else rings, now_s)]
            assert (GROUND, FIRST)[layer] in left, f"the true storey is ruled out at {now_s} s"
            sure.append((FIRST, GROUND)[layer] not in left)
    return sure, faults


def on_stairs_only_then(now_s):
    return ANYWHERE if 9.0 <= now_s <= 21.0 or 79.0 <= now_s <= 91.0 else [GROUND, FIRST]


def added(peer, more_pa):
    return lambda name, now_s, pressure_pa: pressure_pa + (more_pa(now_s) if name == peer else 0.0)


def frozen(peer, since_s, flicker_pa=0.0):
    kept = {}

    def read(name, now_s, pressure_pa):
        if name != peer or now_s < since_s:
            return pressure_pa
        return kept.setdefault(name, pressure_pa) + flicker_pa * (now_s % 1.0 > 0.0)

    return read


SETS = pytest.mark.parametrize("rings", [ANYWHERE, on_stairs_only_then], ids=["near stairs", "away from stairs"])


@SETS
def test_the_barometers_tell_apart_two_storeys_that_the_set_allows(rings):
    unsure = 0
    for seed in range(3):
        sure, faults = judge_visit(rings, seed=seed)
        assert not sure[0], "their difference is not known yet"
        assert not faults
        unsure += sure[5:].count(False)
    assert unsure <= 0.01 * 3 * len(sure)


@SETS
@pytest.mark.parametrize(
    ("fault", "peer", "word"),
    [
        pytest.param(lambda: frozen("agent", 4.0), "agent", "repeats", id="frozen"),
        pytest.param(lambda: frozen("agent", 12.0, 0.18), "agent", "repeats", id="frozen but for the last digit"),
        pytest.param(lambda: frozen("base", 4.0), "base", "repeats", id="frozen at the base"),
        pytest.param(lambda: added("agent", lambda s: 45.0 * min(s / 70.0, 1.0)), "agent", "shifted", id="30 K more"),
        pytest.param(lambda: added("base", lambda s: 45.0 * min(s / 70.0, 1.0)), "agent", "shifted", id="at the base"),
        pytest.param(lambda: added("agent", lambda s: 30.0 * (s > 30.0)), "agent", "shifted", id="a door upstairs"),
        pytest.param(lambda: added("agent", lambda s: 50.0 * (7.0 < s < 40.0)), "agent", "shifted", id="a stairwell"),
        pytest.param(lambda: added("agent", lambda s: 40.0 * (s < 6.0)), "agent", "shifted", id="a start within it"),
        pytest.param(
            lambda: added("agent", lambda s: 45.0 * min(max(s / 2.0 - 15.0, 0.0), 1.0)), "agent", "shifted", id="in 2 s"
        ),
    ],
)
def test_a_faulty_barometer_rules_out_no_true_storey_and_is_reported(rings, fault, peer, word):
    _, faults = judge_visit(rings, fault=fault())
    assert {one.peer for one in faults} == {peer}
    assert all(word in one.text for one in faults)


def test_a_pressure_that_rises_like_a_descent_is_none_while_the_set_covers_only_the_top_steps():
    top = [HOUSE.place(corner, 2) for corner in ((7.6, 5.2), (8.4, 5.2), (8.0, 6.0))]
    fault = added("agent", lambda now_s: 45.0 * min(max((now_s - 30.0) / 10.0, 0.0), 1.0))
    _, faults = judge_visit(lambda now_s: [GROUND, FIRST, top] if 25.0 < now_s < 79.0 else ANYWHERE, fault=fault)
    assert faults


def test_a_single_wild_reading_spoils_only_itself():
    sure, _ = judge_visit(ANYWHERE, fault=added("agent", lambda now_s: -9000.0 * (now_s == 30.0)))
    assert sure[5:].count(False) <= 3


def test_the_team_is_sure_again_once_the_person_has_left_the_stairwell():
    sure, _ = judge_visit(on_stairs_only_then, fault=added("agent", lambda now_s: 50.0 * (7.0 < now_s < 40.0)))
    assert not any(sure[30:60]) and all(sure[70:])


def test_a_barometer_that_the_set_has_refuted_counts_again_only_after_it_has_followed_a_climb():
    def rings(now_s):
        return [FIRST] if 20.0 <= now_s < 30.0 else [GROUND] if now_s > 92.0 else ANYWHERE

    sealed = SimulatedBarometer(HOUSE, "0/agent")  # its noise goes on, but no air reaches it

    def read(name, now_s, pressure_pa):
        return sealed.read(GROUND[0], now_s) if name == "agent" and now_s < 22.0 else pressure_pa

    told = {
        now_s: (watch.bounds_m(now_s), [*watch.faults(now_s)]) for watch, now_s in watch_walk(VISIT, rings, fault=read)
    }
    assert told[60.0][0] == (-np.inf, np.inf) and "contradicted the ranges" in told[60.0][1][0].text
    assert told[100.0][0][1] < 2.0 and not told[100.0][1]


def test_a_voter_that_has_missed_the_start_is_not_sure_until_the_set_is():
    *_, (watch, now_s) = watch_walk([FIRST[0]] * 10, [GROUND, FIRST], begins_s=60.0)
    assert watch.storeys([GROUND, FIRST], FIRST[0], now_s) == ("first", "ground")
    *_, (watch, now_s) = watch_walk([FIRST[0]] * 10, [FIRST], begins_s=60.0)
    assert watch.storeys([GROUND, FIRST], FIRST[0], now_s) == ("first",)
    assert watch.storeys([GROUND, FIRST], FIRST[0], now_s + 5.0) == ("first", "ground"), "an old reading proves nothing"


def test_a_height_that_contradicts_the_whole_set_is_ignored():
    *_, (watch, now_s) = watch_walk([GROUND[0]] * 10, [GROUND])
    assert watch.storeys([FIRST], FIRST[0], now_s) == ("first",)
    assert watch.allows(np.array(FIRST), now_s).all()
    assert watch.trusted_bounds_m(now_s)[1] < 2.0
    *_, (watch, now_s) = watch_walk([GROUND[0]] * 10, lambda now_s: [FIRST] if now_s > 4.0 else [GROUND])
    assert watch.trusted_bounds_m(now_s) == (-np.inf, np.inf)
