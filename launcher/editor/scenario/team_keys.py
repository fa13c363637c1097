"""The keys that the controls of robots, radio, person and north set."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from launcher.describe.scenario_file.radio_table import LOSS_KEYS, USUAL
from launcher.describe.scenario_file.robot_tables import is_outpaced, with_profile
from launcher.describe.scenario_file.scenario import Scenario
from launcher.describe.starter.kinds import GENERIC, OfferedKind
from launcher.describe.starter.radios import BY_SIGHT, RADIOS, OfferedRadio, name_radio
from launcher.describe.starter.scenario_text import DURATION_S, SLOW_DURATION_S
from launcher.editor.scenario.positions import person_paths
from launcher.editor.scenario.proposal import Proposal, loses_comment
from launcher.editor.scenario.toml_spans import KeyPath
from launcher.editor.scenario.toml_text import TomlText

_GENERIC_KEYS: Final = {key: GENERIC.table[key] for key in ("speed_m_s", "radius_m", "body")}
"""The keys that describe the generic robot, which has no profile."""

_ABILITIES: Final = ("speed_m_s", "deceleration_m_s2", "turning_rad_s", "turning_rad_s2", "wheel_m_s")
"""A value of these keys contradicts a profile if it is greater than the profile's. A smaller value is a limit."""

_COUNT: Final = ("robots", "count")
_STARTS: Final = ("robots", "starts")


def choose_kind(text: TomlText, scenario: Scenario, kind: OfferedKind) -> Proposal:
    """Set ``robots.profile``."""
    if kind.name == (scenario.robots.profile or GENERIC.name):
        return Proposal(text, text)
    stated = text.get(("robots",)) or {}

    if kind is GENERIC:
        chosen = text
        for key in (key for key in _GENERIC_KEYS if key not in stated):
            if key != "radius_m" or "footprint" not in stated:
                chosen = chosen.set(("robots", key), _GENERIC_KEYS[key])
        fitted = chosen.remove(("robots", "profile"))
        shown = chosen if loses_comment(chosen, fitted) else fitted
        return Proposal(shown, fitted, "This robot has no profile.", may_keep=False)

    chosen = fitted = text.set(("robots", "profile"), kind.name)
    for key in _find_contradictions(stated, kind):
        fitted = fitted.remove(("robots", key))
    reason = f"A {kind.model} has a radius of {kind.radius_m:.2f} m, and drives at most {kind.speed_m_s:.2g} m/s."
    person = scenario.agent
    if person.simulated and not person.heeds and is_outpaced(kind.speed_m_s, person.speed_m_s):
        reason += " The person has to wait for it."
        fitted = choose_heeding(fitted, heeds=True).chosen
    if kind.is_slow and scenario.duration_s == DURATION_S:
        fitted = fitted.set(("duration_s",), SLOW_DURATION_S)
    return Proposal(chosen, fitted, reason)


def _find_contradictions(stated: dict[str, Any], kind: OfferedKind) -> list[str]:
    """The keys of ``[robots]`` that describe another robot than one of this kind."""
    model = with_profile({"profile": kind.name})
    keys: list[str] = [key for key in _ABILITIES if key in stated and key in model and stated[key] > model[key]]
    if stated.get("acceleration_m_s2", 0.0) > (kind.acceleration_m_s2 or model["deceleration_m_s2"]):
        keys.append("acceleration_m_s2")
    if stated.get("radius_m", kind.radius_m) < kind.radius_m:
        keys.append("radius_m")
    if "footprint" in stated:
        keys.append("footprint")
    if stated.get("body") == "disc":
        keys.append("body")
    if _GENERIC_KEYS.items() <= stated.items():
        keys += _GENERIC_KEYS
    return keys


def choose_radio(text: TomlText, scenario: Scenario, radio: OfferedRadio) -> Proposal:
    """Set ``model``, ``links`` and ``frequency_ghz`` of ``[radio]``."""
    previous = RADIOS[name_radio(scenario.radio)]
    if radio is previous:
        return Proposal(text, text)
    comments = {key: comment for key, _, comment in radio.lines}

    chosen = text
    for key in ("model", "links") if radio is BY_SIGHT else ("model", "links", "frequency_ghz"):
        value = getattr(radio.table, key)
        if text.get(("radio", key)) is not None or value != getattr(USUAL, key):
            chosen = chosen.set(("radio", key), value, comments.get(key, ""))
    for key, _, comment in previous.lines:  # the editor's own remarks would describe the previous radio
        if chosen.get(("radio", key)) != text.get(("radio", key)):
            chosen = chosen.replace_comment(("radio", key), comment, comments.get(key, ""))

    if radio is BY_SIGHT:
        fitted = chosen
        for key in (*LOSS_KEYS, "learned"):
            fitted = fitted.remove(("radio", key))
        for key in ("through_walls", "wall_m", "model") if scenario.ranging.simulated.through_walls else ():
            fitted = fitted.remove(("ranging", "simulated", key))
        return Proposal(chosen, fitted, "Neither messages nor ranges of this radio pass a wall.")

    wall = ("radio", "wall_db")
    if text.get(wall) is None:
        chosen = chosen.set(wall, radio.table.wall_db, comments["wall_db"])
    fitted = chosen.remove(("radio", "learned"))
    if chosen.get(wall) != radio.table.wall_db:
        fitted = fitted.remove(wall).set(wall, radio.table.wall_db, comments["wall_db"])
    reason = "The loss in a wall depends on the frequency. Keep a value that you have measured with this radio."
    if previous is BY_SIGHT and text.get(("ranging",)) is None and scenario.agent.simulated and scenario.robot_count:
        reason = f"{reason if fitted != chosen else ''} A new scenario with this radio also ranges through walls."
        fitted = fitted.set(("ranging", "tag"), "helmet").set(("ranging", "simulated", "model"), "building")
    return Proposal(chosen, fitted, reason.strip())


def choose_count(text: TomlText, scenario: Scenario, count: int) -> Proposal:
    """Set ``robots.count``. A scenario that gives only ``starts`` needs no such key for fewer robots."""
    if count == scenario.robot_count:
        return Proposal(text, text)
    starts = len(scenario.robots.starts)
    chosen = text if count < starts and text.get(_COUNT) is None else text.set(_COUNT, count)

    fitted = chosen.remove(_STARTS) if count > starts else chosen
    for index in reversed(range(count, starts)):
        fitted = fitted.remove((*_STARTS, index))
    for number in range(count + 1, scenario.robot_count + 1):
        fitted = fitted.remove(("robots", f"robot{number}"))

    if count > scenario.robot_count:
        reason = f"The starts are for {starts} of the {count} robots. To keep them, add the others in the file."
    else:
        reason = "These lines describe robots that leave the team."
    return Proposal(chosen, fitted, reason, may_keep=False)


def with_starts(text: TomlText, starts: Sequence[Sequence[float | str]]) -> TomlText:
    """State the starts that Sightline suggests for robots on wheels in a building."""
    comment = "robots on wheels serve the storey on which they start"
    return text.remove(_STARTS).set(_STARTS, [list(start) for start in starts], comment)


def choose_heeding(text: TomlText, *, heeds: bool) -> Proposal:
    """Set ``heeds`` of the first person."""
    chosen = _set_flag(text, (*person_paths(text)[0], "heeds"), heeds)
    return Proposal(chosen, chosen)


def choose_climbing(text: TomlText, scenario: Scenario, *, climbs: bool) -> Proposal:
    """Set ``robots.climbs``."""
    chosen = _set_flag(text, ("robots", "climbs"), climbs)
    fitted = chosen.set(_COUNT, scenario.robot_count).remove(_STARTS) if climbs and chosen != text else chosen
    return Proposal(chosen, fitted, "Robots that climb can all start at the base station.")


def _set_flag(text: TomlText, path: KeyPath, value: bool) -> TomlText:
    return text if bool(text.get(path)) == value else text.set(path, value)


def set_north(text: TomlText, scenario: Scenario, north_deg: float | None) -> Proposal:
    """Set ``north_deg``, or remove it if north is unknown."""
    if north_deg == scenario.north_deg:
        return Proposal(text, text)
    chosen = text.remove(("north_deg",)) if north_deg is None else text.set(("north_deg",), north_deg)
    fitted = chosen.remove(("anchor", "bearing_deg"))
    shown = text if loses_comment(text, chosen) else chosen
    return Proposal(shown, fitted, "These lines say where north is.", may_keep=False)
