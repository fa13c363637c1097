"""A driver in a building keeps its own frame, learns its storey, and may read a barometer."""

from __future__ import annotations

import math

import numpy as np
import pytest
import shapely
from msgspec import structs

from agents.belief.locating.height import Barometer
from agents.core.plug_ins import DriverChoice
from agents.core.role import Publish, Woken
from agents.driver import Pose, Ranged, Scan
from agents.hardware.base_radio import BaseRadio
from agents.hardware.checked_driver import CheckedDriver
from agents.mission import brief
from agents.peer.composition import Casting
from protocol.messages import AirPressure
from tests.missions import make_mission
from tests.small_building import house_floor

UP = (8.0, 2.0), (2026.0, 2.0), (2026.0, 6.0), (1017.0, 6.0), (1017.0, 7.0)
"""A way in the plane from the foot of the stairs to a metre beyond their head."""


class Climber:
    """Walks along its way, and scans the walls of the storey that it was told."""

    def __init__(self) -> None:
        self.way = []
        self.told = []
        self.now_s = 0.0
        self.speed_m_s = 0.0
        self.said_off_m = 0.0

    def begin(self, x_m, y_m):
        self.at = np.array([x_m, y_m])

    def advance(self, now_s):
        left_m = self.speed_m_s * (now_s - self.now_s)
        self.now_s = now_s
        while self.way and left_m >= (away_m := math.dist(self.at, self.way[0])):
            self.at = np.array(self.way.pop(0))
            left_m = left_m - away_m
        if self.way:
            self.at = self.at + (self.way[0] - self.at) * left_m / away_m

    def pose(self):
        return Pose(self.at[0], self.at[1] + self.said_off_m, 0.0)

    def drive(self, way, speed_m_s, _valid_for_s):
        self.way = list(way)
        self.given = list(way)
        self.speed_m_s = speed_m_s

    def stop(self):
        self.way = []

    def ranges(self):
        return [Ranged(tuple(self.at), 2.0, 0.1)]

    def laser_scan(self):
        walls = shapely.box(0, 0, 10, 10 if self.told[-1] == ("first", "") else 8).exterior
        turns = np.exp(1j * np.arange(90) * math.tau / 90)
        rays = shapely.linestrings([[self.at, self.at + 20.0 * np.array([one.real, one.imag])] for one in turns])
        ranges_m = shapely.distance(shapely.Point(self.at), shapely.intersection(rays, walls))
        return Scan(self.pose(), 0.0, math.tau / 90, ranges_m.tolist())

    def set_storey(self, name, stairs_to):
        self.told.append((name, stairs_to))


def build(start, climb_m_s=0.5, driver=None):
    mission = make_mission((1.0, 1.0), (2.0, 1.0), [start], climb_m_s=climb_m_s)
    driver = driver or Climber()
    checked = CheckedDriver(brief(mission), "robot1", lambda: driver, house_floor())
    checked.live_virtually()
    checked.advance(0.0)
    return checked, driver


def live(checked, from_s, until_s):
    places = []
    for now_s in np.arange(from_s + 0.25, until_s + 0.1, 0.25).tolist():
        checked.advance(now_s)
        places.append(checked.place)
    return places


def test_a_robot_climbs_a_flight_and_comes_back_in_its_own_frame() -> None:
    checked, climber = build((8.0, 1.1))
    checked.follow(UP, 1.0, 10.0)
    assert climber.given == [(8.0, 2.0), (8.0, 6.0), (8.0, 7.0)]
    for x, y in live(checked, 0.0, 6.5):
        assert x == pytest.approx(8.0 if y < 2.0 else 2026.0 if y < 6.0 else 1017.0)
    assert checked.place == pytest.approx((1017.0, 7.0))
    assert checked.ranges()[-1].anchor == pytest.approx((1017.0, 7.0))
    assert shapely.box(1008.99, -0.01, 1019.01, 10.01).covers(shapely.MultiPoint(checked.scan().hits))
    checked.follow([*UP[-2::-1], (8.0, 1.0)], 0.9, 10.0)
    assert live(checked, 6.5, 14.0)[-1] == pytest.approx((8.0, 1.0))
    on_stairs = "ground", "first"
    assert climber.told == [("ground", ""), on_stairs, ("first", ""), on_stairs, ("ground", "")]
    assert not checked.mishaps()


def test_a_peer_that_restarts_on_the_stairs_goes_on_from_there() -> None:
    checked, climber = build((2026.0, 5.1))
    assert (tuple(climber.at), climber.told) == ((8.0, 5.1), [("ground", "first")])
    checked.follow(UP[2:], 1.0, 10.0)
    assert live(checked, 0.0, 2.5)[-1] == pytest.approx((1017.0, 7.0))


def test_a_robot_on_wheels_stays_on_its_storey_whatever_its_pose_says() -> None:
    checked, climber = build((8.0, 1.9), climb_m_s=None)
    climber.said_off_m = 0.2
    assert live(checked, 0.0, 0.5)[-1] == pytest.approx((8.0, 2.1))


def test_scans_refute_a_wrong_pose_by_the_map_of_the_storey() -> None:
    climber = Climber()
    climber.said_off_m = 0.9
    checked, _ = build((1012.0, 8.5), driver=climber)
    live(checked, 0.0, 3.0)
    said = " ".join(mishap.text for mishap in checked.mishaps())
    assert "from its start position (3.0, 8.5) m on storey first" in said
    assert "its scans fit the map 0.9 m from its pose" in said
    assert checked.lost


def test_a_driver_that_fails_to_take_its_storey_is_told_again() -> None:
    class Slow(Climber):
        laser_scan = None

        def set_storey(self, name, stairs_to):
            if self.now_s < 0.5:
                raise OSError("no map server")
            super().set_storey(name, stairs_to)

    checked, climber = build((1012.0, 8.5), driver=Slow())
    live(checked, 0.0, 1.0)
    assert climber.told == [("first", "")]
    assert [one.text for one in checked.mishaps()] == ["driver of robot1: set_storey() raised OSError: no map server"]


class Weather:
    """A radio with a barometer."""

    def __init__(self, _name, reading=100800):
        self.reading = reading

    def ranges(self):
        return []

    def air_pressure(self):
        return self.reading


@pytest.mark.parametrize(
    ("reading", "fault"),
    [
        (1008.2, "returned 1008.2, which is not from 30000 to 120000 pascals"),
        (math.nan, "returned nan"),
        ("high", "a value of type str instead of a number"),
        (None, "gives no readings"),
    ],
)
def test_a_pressure_that_cannot_be_is_ignored_and_named_once(reading, fault) -> None:
    radio = BaseRadio(brief(make_mission((1.0, 1.0), (2.0, 1.0), [(1.0, 2.0)])), "base", lambda: Weather("", reading))
    radio.live_virtually()
    for second in range(12):
        radio.advance(float(second))
        assert radio.read_pressure((1.0, 1.0), float(second)) is None
    (mishap,) = radio.mishaps()
    assert fault in mishap.text


def test_the_drivers_of_a_real_person_and_of_the_base_station_publish_the_pressure() -> None:
    mission = make_mission((1.0, 1.0), (2.0, 1.0), [(1.0, 2.0)], announces=False, agent_simulated=False, barometer=True)
    readings = {"base": 100800.0, "agent": 100758.5}
    drivers = {
        name: DriverChoice(driver=f"{__name__}:Weather", options={"reading": reading}, folder="")
        for name, reading in readings.items()
    }
    casting = Casting(structs.replace(mission, drivers=drivers), house_floor())
    for name, reading in readings.items():
        role, body = casting.cast(name)
        body.live_virtually()
        (barometer,) = (part for part in role.parts if isinstance(part, Barometer))
        said = []
        for now_s in (0.0, 0.5, 1.0):
            body.advance(now_s)
            said += barometer.handle(Woken(body.pose()), now_s)
        assert said == [Publish(AirPressure(pressure_pa=reading))] * 2
