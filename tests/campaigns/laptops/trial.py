"""Sets three laptops up with the manual's commands, and lets the person walk two laps.

The person opens the page after three minutes, and first calls mayday from an office. In the second lap, they stop where
they need the router most. Its adapter goes down there, and comes back. Then it is switched off, and later on again.
"""

from __future__ import annotations

import json
import shutil
import time
from collections.abc import Callable
from contextlib import ExitStack, closing
from itertools import combinations
from pathlib import Path
from typing import NamedTuple

import msgspec
import numpy as np

from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.describe.scenario_file.scenario import read_scenario
from launcher.review.judging.report import Metrics
from planning.environment import Environment
from planning.environment.named_rooms import room_at
from planning.radio.coverage import LIVE_SHARE, Coverage
from planning.radio.radio_model import RadioModel
from protocol.messages import Point
from tests.campaigns.air.medium import Medium
from tests.campaigns.laptops.judge import Moment
from tests.campaigns.laptops.laptop import Laptop
from tests.campaigns.laptops.phone import Phone
from tests.campaigns.laptops.walk import BASE, BEFORE_OFFICE, IN_OFFICE, PIXEL_M, RATE_HZ, Walk, draw_floor, make_lap

TRUE_RADIO = RadioModel(model="path-loss", links="radio", wall_db=10.0)
"""The scenario keeps the default walls of 7 dB."""

NOISE_DB = 1.5
"""The standard deviation of a card's reading."""

OFF_S = 20.0
BOOT_S = 25.0
TICK_S = 0.25
"""How long the router is off, how long the person then waits for it, and how often the links change."""

OPENS_S = 180.0
"""The person opens the page this long after their laptop has printed its address."""

PAIRS = list(combinations(range(3), 2))
"""Of the base station, the router and the person, in this order."""


class Times(NamedTuple):
    """Seconds into the walk."""

    mayday_s: float
    flight_mode_s: float
    off_s: float


class Outcome(NamedTuple):
    run: Path
    commands: list[str]
    """All that was typed until the first text."""
    truth: list[Moment]
    texts: list[dict]
    """As the phone shows them in the end."""
    review: str
    metrics: Metrics
    """What `sightline review` prints, without and with --json."""
    office: str
    """The name that `new` has given to the room of the mayday."""
    base_printed: str
    leaks: list[Path]
    """The files on the other laptops that hold the page's secret or the hotspot's password."""


class Air:
    """The true radio between the laptops."""

    def __init__(self, floor: Environment, base: Point, router: Point) -> None:
        self._coverage = Coverage(TRUE_RADIO, floor, seed=1)
        self._standing = [base, router]
        self._chance = np.random.default_rng(1)

    def links(self, person: Point) -> tuple[list[float], list[float]]:
        """For each of :data:`PAIRS`, the share of the packets that arrive, and the signal in dBm as a card reads it."""
        ends = np.array([*self._standing, person])[np.array(PAIRS).T]
        signals_dbm = self._coverage.signals_dbm(*ends) + self._chance.normal(0.0, NOISE_DB, len(PAIRS))
        return self._coverage.direct_shares(*ends).tolist(), signals_dbm.tolist()

    def need_of_router_db(self, person: Point) -> float:
        """By how much the router's route is alive and the direct link dead, whichever is less."""
        to_router, direct, from_router = self._coverage.margins_db(
            *np.array([*self._standing, person])[np.array(PAIRS).T]
        )
        return min(to_router, from_router, -direct)


def plan_walk(start: Point, air: Air, *, is_recorded: bool) -> tuple[Walk, Times]:
    """The walk, and the times of its events."""
    walk = Walk(start)
    lap = make_lap(is_recorded=is_recorded)
    needs_db = [air.need_of_router_db(position) for position in lap[::RATE_HZ, 8:]]
    lasting_db = np.lib.stride_tricks.sliding_window_view(needs_db, 7).min(axis=1)  # not in a narrow shadow
    assert lasting_db.max() > 0.0, "the walk never needs the router"
    stop = RATE_HZ * (3 + int(lasting_db.argmax()))
    walk.stand(OPENS_S + 8.0)
    walk.go_to(BEFORE_OFFICE)
    walk.go_to(IN_OFFICE)
    mayday_s = walk.end_s + 4.0
    walk.stand(8.0)
    walk.go_to(BEFORE_OFFICE)
    walk.follow(lap)
    walk.follow(lap[:stop])
    flight_mode_s = walk.end_s + 8.0
    walk.stand(8.0 + 2 * (OFF_S + BOOT_S))
    walk.follow(lap[stop:])
    walk.stand(8.0)
    return walk, Times(mayday_s, flight_mode_s, flight_mode_s + OFF_S + BOOT_S)


def run_trial(folder: Path, environments: list[Path], *, is_recorded: bool) -> Outcome:
    """Run it in a new folder, with an environment of Python for each laptop. The caller has a network of its own."""
    with ExitStack() as stack:
        medium = stack.enter_context(closing(Medium(3)))
        names = "base", "router", "person"
        laptops = [Laptop(medium, host, folder / name, environments[host]) for host, name in enumerate(names)]
        for laptop in laptops:
            stack.callback(laptop.switch_off)
        base, router, person = laptops
        person.lend_built_in_card()
        draw_floor(folder / "shops.png", is_recorded=is_recorded)

        commands = [
            f"sightline new ../shops.png --resolution {PIXEL_M} --north 90 --hosts --routers 1 "
            f"--base {BASE[0]:g},{BASE[1]:g}",
            "sightline prepare shops.toml prepared",
        ]
        for command in commands:
            base.call(command)
        scenario = read_scenario(base.home / "shops.toml")
        floor = Environment.load(base.home / "shops.json")
        ((name, table),) = scenario.routers.items()
        air = Air(floor, scenario.base.position, table.position)
        walk, times = plan_walk(scenario.persons["agent"].start, air, is_recorded=is_recorded)
        for laptop, peer in (router, name), (person, "agent"):
            shutil.copytree(base.home / "prepared" / peer, laptop.home / peer)
            commands.append(f"(copy prepared/{peer})")
        for laptop, home in (router, name), (person, "agent"), (base, "prepared/base"):
            laptop.hear(laptop.adapter(), {})
            laptop.start(f"sh {home}/start.sh")
            commands.append(f"sh {home}/start.sh")
            _wait_until(lambda laptop=laptop: "is in the mesh" in laptop.printed(), [laptop])
        radios = _Radios(medium, laptops, air)
        radios.set(walk.position(0.0), router_is_on=True)
        _wait_until(lambda: "fingerprint" in person.printed(), laptops)

        run = (base.home / "runs" / "latest").resolve()
        epoch_unix_s = RunFolder(run).read_mission().epoch_unix_s
        truth, phone = _walk(walk, times, laptops, radios, f"sh {name}/start.sh", epoch_unix_s)
        (folder / "truth.json").write_text(json.dumps([one._asdict() for one in truth]))
        base.press_ctrl_c()
        assert [laptop.wait() for laptop in laptops] == [130, 0, 0], base.printed()
        review = base.call("sightline review")
        figures = base.call("sightline review --json 2>review.log")
        metrics = msgspec.json.decode(figures, type=Metrics)
        office = room_at(floor.rooms, IN_OFFICE).name
        leaks = _find_leaks(phone, person, [base, router])
        return Outcome(run, commands, truth, phone.texts, review, metrics, office, base.printed(), leaks)


def _walk(
    walk: Walk, times: Times, laptops: list[Laptop], radios: _Radios, start_router: str, epoch_unix_s: float
) -> tuple[list[Moment], Phone]:
    """Play the walk in real time. Returns the truth, and the phone, whose page is closed."""
    base, router, person = laptops
    phone = None
    events = {
        OPENS_S + 2.0: lambda: phone.write("I set off."),
        times.mayday_s: lambda: phone.write("I need help.", "mayday"),
        times.flight_mode_s: router.begin_flight_mode,
        times.flight_mode_s + OFF_S: router.end_flight_mode,
        times.off_s - 1.0: lambda: _check_rejoined(router),
        times.off_s: router.switch_off,
        times.off_s + 0.5 * OFF_S: lambda: phone.write("Do you hear me?"),
        times.off_s + OFF_S: lambda: router.start(start_router),
    }
    truth = []
    began_s = time.time()
    with ExitStack() as stack:
        while (walked_s := time.time() - began_s) < walk.end_s:
            if phone is None and walked_s >= OPENS_S:
                phone = stack.enter_context(closing(Phone(person.printed(), walk.rows[walk.rows[:, 0] >= OPENS_S])))
            for at_s in [at_s for at_s in events if at_s <= walked_s]:
                events.pop(at_s)()
            assert base.is_busy() and person.is_busy(), base.printed() + person.printed()
            assert router.is_busy() or times.off_s <= walked_s < times.off_s + OFF_S, router.printed()

            position = walk.position(walked_s)
            is_on = router.is_in_mesh()
            to_router, direct, from_router = radios.set(position, router_is_on=is_on)
            runs = is_on and router.is_busy() and "The run has begun" in router.printed().rpartition("$ ")[2]
            has_contact = max(direct, min(to_router, from_router) * runs) >= LIVE_SHARE
            truth.append(Moment(began_s + walked_s - epoch_unix_s, position, runs, has_contact))

            if phone is not None:
                phone.feel(walked_s)
            time.sleep(TICK_S - time.time() % TICK_S)
    return truth, phone


def _check_rejoined(router: Laptop) -> None:
    assert router.is_in_mesh(), "the router's adapter has not come back by itself"


def _find_leaks(phone: Phone, person: Laptop, others: list[Laptop]) -> list[Path]:
    name, password = (person.home / "hotspot.secret").read_text().split()
    assert phone.hotspot == f"WIFI:T:WPA;S:{name};P:{password};;", "the QR code is of another hotspot"
    secrets = password.encode(), phone.address.split("/")[3].encode()
    files = (file for laptop in others for file in laptop.home.rglob("*") if file.is_file())
    return [file for file in files if any(secret in file.read_bytes() for secret in secrets)]


class _Radios:
    """Makes the medium and the cards follow the person."""

    def __init__(self, medium: Medium, laptops: list[Laptop], air: Air) -> None:
        self._medium = medium
        self._laptops = laptops
        self._air = air
        self._adapters = [laptop.adapter() for laptop in laptops]

    def set(self, person: Point, *, router_is_on: bool) -> list[float]:
        """Returns the share of the packets that arrive, for each of :data:`PAIRS`."""
        shares, signals_dbm = self._air.links(person)
        shares = [round(share, 2) * (router_is_on or 1 not in pair) for pair, share in zip(PAIRS, shares, strict=True)]
        self._medium.lose({pair: 1.0 - share for pair, share in zip(PAIRS, shares, strict=True)})
        heard = [(pair, round(dbm)) for pair, share, dbm in zip(PAIRS, shares, signals_dbm, strict=True) if share]
        for host, laptop in enumerate(self._laptops):
            neighbours = {self._adapters[sum(pair) - host]: dbm for pair, dbm in heard if host in pair}
            laptop.hear(self._adapters[host], neighbours)
        return shares


def _wait_until(is_done: Callable[[], bool], laptops: list[Laptop]) -> None:
    until_s = time.time() + 600.0
    while not is_done():
        assert time.time() < until_s and all(map(Laptop.is_busy, laptops)), "\n".join(map(Laptop.printed, laptops))
        time.sleep(0.1)
