"""Judges a radio's ranges: their presence, their rate, and their offset from the distances between the starts."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import Final

from agents.hardware.uwb.kits import KITS
from agents.mission import brief
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.kit.devices import Device, stated_owners
from launcher.run.hosts.kit.starts import Apart, Starts
from launcher.run.hosts.kit.survey import DRIVER, DeviceSurvey, Series
from launcher.wording import counted, in_prose

WHAT: Final = "ranges"

SLOW = 0.8
"""Share of ``ranging.rate_hz`` below which a rate gets a note."""

TOO_SLOW = 0.5
"""Share of ``ranging.rate_hz`` below which a rate is a fault."""

FEWEST: Final = 6
"""Least number of ranges from which the median can be bounded with a confidence of 95 %."""

STUCK: Final = 20
"""Number of equal ranges that marks a radio as stuck."""


def judge_ranges(starts: Starts, device: Device, survey: DeviceSurvey) -> Iterator[Finding]:
    """Yield at least one finding for each peer to which this device must measure ranges."""
    mission = starts.mission
    owners = stated_owners(starts.mission, device.name)
    ranges_m = {owners[to]: series for to, series in survey.ranges_m.items() if to in owners}
    if device.must_range and survey.stale > sum(series.count for series in ranges_m.values()):
        remedy = "lower the load of its host, and check the age_s of its ranges"
        yield Finding(WHAT, f"most ranges from {device} are too old for its peer", remedy)
        return
    is_full = mission.ranging.at_tag and not device.chooses and len(ranges_m) >= (device.at_once or math.inf)
    for to in device.must_range:
        if to in ranges_m:
            yield from _judge_series(starts, device, to, ranges_m[to])
        elif is_full:
            text = f"{device} has chosen other radios than {to}; to check that one, bring the tag near it"
            yield Finding(WHAT, text, careful=True)
        else:
            yield _explain_silence(starts, device, to, sorted(survey.ranges_m.keys() - owners.keys()))


def _explain_silence(starts: Starts, device: Device, to: str, strangers: list[str]) -> Finding:
    text = f"{device} has no range to {in_prose(to)}"
    apart = starts.apart(device.peer, to)
    if strangers:
        remedy = f"if that is {in_prose(to)}, give it as the address in that line sensors.{device.name}"
        return Finding(WHAT, f"{text}, but to the unknown address {strangers[0]}", remedy)
    if not (starts.is_there(to) and starts.is_there(device.peer)):
        return Finding(WHAT, f"{text}, and {apart.unknown}; to check both radios, bring the tag here", careful=True)
    if apart.is_hidden and not apart.unknown:
        text += ", and the plan shows no line of sight; to check both radios, bring them into sight of each other"
        return Finding(WHAT, text, careful=True)
    remedy = "switch both radios on, set them up, and put them in sight of each other"
    if device.name == DRIVER and device.peer in brief(starts.mission).team.robots:
        remedy += f"; if {device.peer} has no radio, set ranges = false for it"
    return Finding(WHAT, text, remedy)


def _judge_series(starts: Starts, device: Device, to: str, series: Series) -> Iterator[Finding]:
    ranging = starts.mission.ranging
    apart = starts.apart(device.peer, to)
    radio, person = (to, device.peer) if ranging.at_tag else (device.peer, to)
    bound_m = brief(starts.mission).team.traits_of(radio).range_bound_m

    pair = f"{device} ranges {in_prose(to)}"
    said = f"{pair} at {series.rate_hz:.1f} Hz and reads {series.median:.2f} m"
    if apart.unknown or series.count < FEWEST:
        why = apart.unknown or f"it has given only {counted(series.count, 'range')}"
        yield Finding(WHAT, f"{said}; its offset is not known, because {why}", careful=True)
    else:
        offset_m = series.median - _expected_m(starts, device, radio, person, apart)
        error_m = apart.error_m + series.error
        said += f"; against the starts, its offset is {round(offset_m, 2) + 0.0:+.2f} ± {error_m:.2f} m"
        if abs(offset_m) <= error_m:
            yield Finding(WHAT, said)
        elif offset_m > 0.0 and apart.is_hidden:
            yield Finding(WHAT, f"{said}, which the wall between them may cause; check it in sight", careful=True)
        elif -bound_m <= offset_m <= bound_m + ranging.longer_m:
            text = f"{said}, which uses up part of the bounds; {_calibration(starts, device, radio, offset_m)}"
            yield Finding(WHAT, text, careful=True)
        else:
            allowed = f"the team allows for {-bound_m:+.2f} to {bound_m + ranging.longer_m:+.2f} m"
            yield Finding(WHAT, f"{said}, and {allowed}", _calibration(starts, device, radio, offset_m))

    if series.rate_hz < SLOW * ranging.rate_hz:
        text = f"{pair} at only {series.rate_hz:.1f} Hz, and ranging.rate_hz is {ranging.rate_hz:g}"
        remedy = "raise the radio's rate, clear the path between the antennas, or lower ranging.rate_hz"
        is_wrong = series.rate_hz < TOO_SLOW * ranging.rate_hz and not apart.is_hidden
        yield Finding(WHAT, text, remedy) if is_wrong else Finding(WHAT, f"{text}; {remedy}", careful=True)
    if series.spread > 2.0 * bound_m + ranging.longer_m and not apart.is_hidden:
        text = f"{pair} with a scatter of {series.spread:.2f} m, more than the bounds allow"
        yield Finding(WHAT, text, "let both stand still, move the antennas away from metal, or raise ranging.bound_m")
    if series.count >= STUCK and series.distinct == 1:
        text = f"{pair} with one value, {series.count} times; check that it changes when the person takes a step"
        yield Finding(WHAT, text, careful=True)


def _expected_m(starts: Starts, device: Device, radio: str, person: str, apart: Apart) -> float:
    """Return the range that the device would read if the scenario's corrections were exact."""
    mission = starts.mission
    bias_m = mission.ranging.bias_m.get(radio, 0.0) + brief(mission).team.persons[person].range_bias_m
    level_m = apart.level_m * mission.ranging.scale.get(radio, 1.0) + bias_m
    if device.name == DRIVER:
        return math.hypot(level_m, apart.rise_m)
    own, far = (mission.sensors[end][device.name] for end in (device.peer, radio if device.peer == person else person))
    rise_m = apart.rise_m + (far.height_m or 0.0) - (own.height_m or 0.0)
    return math.hypot(level_m, rise_m) + own.offset_m + far.offset_m


def _calibration(starts: Starts, device: Device, radio: str, offset_m: float) -> str:
    check = "check with a tape that both stand at their starts"
    if device.name == DRIVER:
        return f"{check}, and then add {offset_m:+.1f} to ranging.bias_m for {radio}"
    line = starts.mission.sensors[device.peer][device.name]
    check = f"{check} with their antennas at height_m"
    if line.driver in KITS:
        command = f"sightline uwb {line.driver} {line.options.get('port', 'PORT')} --distance 3"
        return f"{check}, and then measure the offset_m of {radio} with `{command}`"
    return f"{check}, and then add {offset_m:+.1f} to offset_m in the line sensors.{device.name} of {radio}"
