"""Judges the signal strengths and the neighbours that the peers' radios report."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from typing import Final

import numpy as np

from agents.mission import Mission
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.kit.devices import Device, stated_owners
from launcher.run.hosts.kit.starts import Starts
from launcher.run.hosts.kit.survey import DRIVER, DeviceSurvey
from launcher.run.hosts.places import hosts_of
from planning.radio.path_loss import path_loss_db

WHAT: Final = "signals"

WEAKER_DB: Final = 25.0
"""A signal in line of sight may be this much weaker than the model predicts. Furniture or the type of card can explain
such a difference."""

MARGIN_DB: Final = 10.0
"""Least margin of a link at the start. A weaker link breaks after a few steps."""


def judge_signals(starts: Starts, device: Device, surveys: Mapping[Device, DeviceSurvey]) -> Iterator[Finding]:
    """Report which peers one device hears, and how well. ``surveys`` gives the addresses of all hosts' devices."""
    mission = starts.mission
    survey = surveys[device]
    alike = {other.peer: one for other, one in surveys.items() if other.name == device.name}
    beside = next((names for names in hosts_of(mission).values() if device.peer in names), [device.peer])

    claims = defaultdict[str, list[str]](list)
    for peer, one in alike.items():
        for address in one.addresses:
            claims[address].append(peer)
    for address in survey.addresses:
        if hosts_of(mission) and (twins := [peer for peer in claims[address] if peer not in beside]):
            text = f"{device} has the same address as that of {_listed(twins, starts.mission)}, {address}"
            yield Finding(WHAT, text, "give each card its own address")

    owners = {**{address: peers[0] for address, peers in claims.items()}, **stated_owners(mission, device.name)}
    signals_dbm = {owners[other]: one.median for other, one in survey.signals_dbm.items() if other in owners}
    neighbours = {owners[other] for other in survey.neighbours or () if other in owners}
    if signals_dbm:
        heard = ", ".join(
            f"{starts.mission.naming.call(peer)} at {signals_dbm[peer]:.0f} dBm" for peer in sorted(signals_dbm)
        )
        yield Finding(WHAT, f"{device} hears {heard}")
        yield from _judge_strengths(starts, device, signals_dbm)
    if neighbours:
        yield Finding(WHAT, f"{device} reaches {_listed(neighbours, starts.mission)} directly")

    if device.has_signals:
        # Peers on one host have no radio link to each other, unless their drivers stand for other machines.
        is_own_host = device.name != DRIVER and bool(survey.addresses)
        local = beside if hosts_of(mission) else [*alike]
        expected = [peer for peer in alike if peer != device.peer and not (is_own_host and peer in local)]
        strangers = sorted({*survey.signals_dbm, *(survey.neighbours or ())} - owners.keys())
        yield from _judge_silence(starts, device, expected, {*signals_dbm, *neighbours}, strangers)


def lacking_signals(
    mission: Mission, peers: Collection[str], surveys: Mapping[Device, DeviceSurvey]
) -> Iterator[Finding]:
    """Report the peers that have no device to measure signals. This applies only to real radios with links by radio."""
    able = {device.peer for device, one in surveys.items() if device.has_signals or one.signals_dbm}
    if mission.meeting and mission.radio.links == "radio" and (lacking := {*peers} - able):
        text = f"no signal strengths come from {_listed(lacking, mission)}, so the team learns the loss of walls poorly"
        yield Finding(WHAT, f"{text}; add a sensor that gives them (docs/reference/sensors.md)", careful=True)


def _judge_strengths(starts: Starts, device: Device, signals_dbm: Mapping[str, float]) -> Iterator[Finding]:
    radio = starts.mission.radio
    for peer, signal_dbm in sorted(signals_dbm.items()):
        apart = starts.apart(device.peer, peer)
        text = f"{device} hears {starts.mission.naming.call(peer)}"
        loss_db = float(path_loss_db(radio, np.array([apart.level_m]), np.zeros(1, dtype=np.int64))[0])
        lacks_db = radio.power_dbm - loss_db - signal_dbm
        spare_db = signal_dbm - radio.sensitivity_dbm
        if lacks_db > WEAKER_DB and not (apart.is_hidden or apart.unknown):
            text += f" {lacks_db:.0f} dB weaker than [radio] expects at {apart.level_m:.1f} m in sight"
            remedy = "check the antennas of both, and that radio.power_dbm is what the cards send"
            yield (
                Finding(WHAT, text, remedy)
                if spare_db < MARGIN_DB
                else Finding(WHAT, f"{text}; {remedy}", careful=True)
            )
        elif spare_db < MARGIN_DB:
            text += f" at only {spare_db:+.0f} dB over radio.sensitivity_dbm; if they are near, check both antennas"
            yield Finding(WHAT, text, careful=True)


def _judge_silence(
    starts: Starts, device: Device, expected: Collection[str], heard: Collection[str], strangers: list[str]
) -> Iterator[Finding]:
    silent = [peer for peer in expected if peer not in heard]
    if not expected and not heard:
        text = f"{device} hears no teammate, and no other host has reported such a device; give each host one"
        yield Finding(WHAT, text, careful=True)
    elif not heard and strangers:
        remedy = "put all hosts into one ad hoc network or mesh, without an access point, or give each line its address"
        yield Finding(WHAT, f"{device} hears only strangers, such as {strangers[0]}", remedy)
    elif not heard and not all(starts.apart(device.peer, peer).is_hidden for peer in silent):
        remedy = "check its antenna, and that it is on the team's network and channel"
        yield Finding(WHAT, f"{device} hears no teammate", remedy)
    elif silent:
        names = _listed(silent, starts.mission)
        text = f"{device} does not hear {names}; if they are in range, check their antennas and channels"
        yield Finding(WHAT, text, careful=True)


def _listed(peers: Collection[str], mission: Mission) -> str:
    return ", ".join(map(mission.naming.call, sorted(peers)))
