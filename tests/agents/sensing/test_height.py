"""The storey from two barometers whose offsets nobody knows."""

import numpy as np

from agents.briefing import Person
from agents.role import Heard
from agents.sensing.height import PERIOD_S, HeightWatch
from agents.simulated.barometers import SimulatedBarometer
from protocol.keys import Address
from protocol.messages import AirPressure, Envelope
from tests.small_building import HOUSE

PERSON = Person(
    name="agent", is_named=False, start=(1.0, 1.0), radius_m=0.2, speed_m_s=1.3, announces=False, simulated=True
)
GROUND, FIRST = ([HOUSE.place(corner, storey) for corner in ((0, 0), (2, 0), (2, 2))] for storey in (0, 1))


def watch_walk(positions, rings, *, seed=0, begins_s=0.0):
    watch = HeightWatch(HOUSE, PERSON, "base", lambda: rings)
    barometers = {name: SimulatedBarometer(HOUSE, f"{seed}/{name}") for name in ("base", "agent")}
    for number, position in enumerate(positions):
        now_s = begins_s + PERIOD_S * number
        for name, at in (("base", (0.0, 0.0)), ("agent", position)):
            body = AirPressure(pressure_pa=barometers[name].read(at, now_s))
            envelope = Envelope(sender=name, incarnation=0, sequence=number, sent_at_s=now_s, body=body)
            watch.handle(Heard(Address("team", name, "pressure"), envelope), now_s)
        yield watch, now_s


def test_the_barometers_tell_apart_two_storeys_that_the_set_allows():
    positions = [GROUND[0]] * 10 + [FIRST[0]] * 100
    unsure = 0
    for seed in range(10):
        walked = zip(positions, watch_walk(positions, [GROUND, FIRST], seed=seed), strict=True)
        told = [watch.storeys([GROUND, FIRST], position, now_s) for position, (watch, now_s) in walked]
        assert told[0] == ("ground", "first"), "their difference is not known yet"
        true = [("ground",)] * 5 + [("first",)] * 100
        assert all(one == right for one, right in zip(told[5:], true, strict=True) if len(one) == 1), "sure and wrong"
        unsure += sum(len(one) > 1 for one in told[5:])
    assert unsure <= 0.01 * 10 * 105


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
    *_, (watch, now_s) = watch_walk([GROUND[0]] * 8 + [FIRST[0]] * 2, [GROUND])
    assert watch.trusted_bounds_m(now_s) == (-np.inf, np.inf)
