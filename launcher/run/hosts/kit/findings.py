"""Judges the surveys of all hosts together. It does no I/O."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from agents.peer.peer_sensors import needs_pressure
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.kit.devices import Device, devices_of, played_kits
from launcher.run.hosts.kit.motion_findings import judge_motion
from launcher.run.hosts.kit.pose_findings import judge_pose
from launcher.run.hosts.kit.pressure_findings import judge_pressure, lacking_barometer
from launcher.run.hosts.kit.processor_findings import judge_processor
from launcher.run.hosts.kit.range_findings import judge_ranges
from launcher.run.hosts.kit.signal_findings import judge_signals, lacking_signals
from launcher.run.hosts.kit.starts import Starts
from launcher.run.hosts.kit.survey import DRIVER, DeviceSurvey, HostSurvey
from launcher.run.hosts.places import hosts_of

LASTING: Final = 0.5
"""A problem counts as a fault if it lasts for at least this share of the time, even if some readings arrive."""

IGNORED: Final = "; that answer is ignored"
"""Suffix of the message about an impossible value. Such a value does not invalidate the other readings."""


def judge_kit(starts: Starts, surveys: Mapping[str, HostSurvey]) -> Iterator[Finding]:
    """The findings of each peer's devices, and then those of the hosts' processors.

    Args:
        starts: the mission on its map.
        surveys: peer → the survey of its launcher. Peers that are left out are not judged.
    """
    mission = starts.mission
    heard = {
        device: survey.devices[peer][device.name]
        for peer, survey in surveys.items()
        for device in devices_of(mission, peer)
        if device.name in survey.devices.get(peer, {})
    }

    if any(played_kits(mission, peer) for peer in surveys):
        who = f"all {mission.naming.noun}s"
        text = f"no ranging kit is opened while {who} are simulated; to check the kits, set simulated = false"
        yield Finding("ranges", text, careful=True)

    for peer, survey in surveys.items():
        devices = devices_of(mission, peer)
        if peer in survey.failures:
            text = f"the process that reads the devices of {mission.naming.call(peer)} {survey.failures[peer]}"
            yield Finding("kit", text, "find the sensor or driver that causes it by removing one after the other")
        for device in devices:
            yield from _judge_device(starts, device, heard) if device in heard else ()
        has_storeys = starts.environment.building is not None
        if has_storeys and needs_pressure(mission, peer) and not any(device.has_pressure for device in devices):
            yield lacking_barometer(starts, peer)

    yield from lacking_signals(mission, surveys.keys(), heard)
    hosts = hosts_of(mission) or {"this machine": [entry.name for entry in mission.processes]}
    for host, peers in hosts.items():
        if (found := next((surveys[peer] for peer in peers if peer in surveys), None)) is not None:
            yield judge_processor(mission, host, peers, found.processor)


def _judge_device(starts: Starts, device: Device, heard: Mapping[Device, DeviceSurvey]) -> Iterator[Finding]:
    survey = heard[device]
    if device.reads_pose:
        yield from judge_pose(starts, device, survey)
    elif survey.trouble:
        yield (trouble := _explain_trouble(device, survey))
        if trouble.remedy and not (survey.ranges_m or survey.signals_dbm):
            return  # all further findings would follow from this one
    yield from judge_ranges(starts, device, survey)
    yield from judge_signals(starts, device, heard)
    if device.has_pressure:
        yield judge_pressure(starts, device, heard)
    if device.counts_steps:
        yield judge_motion(device, survey)


def _explain_trouble(device: Device, survey: DeviceSurvey) -> Finding:
    fault, _, remedy = survey.trouble.removesuffix(IGNORED).partition("; ")
    page = "docs/reference/drivers.md" if device.name == DRIVER else "docs/reference/sensors.md"
    remedy = remedy or f"check that the device is plugged in, its options in the scenario, and its class ({page})"
    if survey.is_silent or (survey.troubled >= LASTING and not survey.trouble.endswith(IGNORED)):
        return Finding("kit", f"{device}: {fault}", remedy)
    return Finding("kit", f"{device}, for {100.0 * survey.troubled:.0f} % of the time: {fault}; {remedy}", careful=True)
