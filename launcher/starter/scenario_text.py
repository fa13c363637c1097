"""Writes the text of a short, commented scenario under field conditions."""

from __future__ import annotations

from typing import Any, Final

from launcher.starter.kinds import WALKING_M_S, OfferedKind
from launcher.starter.radios import BY_SIGHT, OfferedRadio
from protocol.messages import Point

DURATION_S: Final = 90
"""The length of a mission under field conditions."""

SLOW_DURATION_S: Final = 300
"""A person who waits for slow robots needs longer to see a few rooms."""

_COMMENT_AT: Final = 26
"""The column of comments."""

_COMMENTS: Final = {
    "profile": "sets size, speed, braking and margins; a key of your own overrides it",
    "scanner": "a laser scanner, which lets a robot pass narrower doors",
    "body": "two driven wheels",
    "pose_noise_m": "standard deviation of the simulated localisation",
}


def write_scenario(
    map_name: str,
    base: Point,
    start: Point,
    kind: OfferedKind,
    count: int,
    *,
    suggested: bool = False,
    heeds: bool = False,
    radio: OfferedRadio = BY_SIGHT,
) -> str:
    """The text of a scenario file in which a person tours a floor.

    Args:
        map_name: the value of ``map``: a packaged map, or a file relative to the scenario, with its ``#`` options.
        base: of the base station; metres, map frame. It is rounded to millimetres.
        start: of the person, likewise.
        kind: of the robots. If they are slow, the person heeds the team's advice.
        count: of the robots.
        suggested: whether Sightline chose the position of the base station.
        heeds: whether the person heeds the advice even if the robots are fast.
        radio: of all peers.
    """
    why = (
        f"waits when told to: robots at {kind.speed_m_s:.2g} m/s cannot keep up otherwise"
        if kind.is_slow
        else "with true, the person waits when the team says so"
    )
    links = "lines of sight" if radio is BY_SIGHT else "radio links"
    lines = [
        f"# A person walks from room to room, and robots keep a chain of {links} to the base station.",
        "# Positions are [x, y] in metres, in the frame of the map. docs/scenario.md lists all keys.",
        _line("map", map_name),
        _line("duration_s", SLOW_DURATION_S if kind.is_slow else DURATION_S),
        "",
        "[base]",
        _line("position", base),
        *[_line("suggested", base, "while the position is this one, `sightline size` also tries others")] * suggested,
        "",
        "[agent]  # the person",
        _line("start", start),
        _line("behaviour", "tour", "visits far rooms at random"),
        _line("speed_m_s", WALKING_M_S),
        _line("announces", False, "tells no route, so the team relies on ranges"),
        _line("heeds", heeds or kind.is_slow, why),
        "",
        "[robots]",
        _line("count", count, "they start around the base station"),
        *(_line(key, value, _COMMENTS.get(key, "")) for key, value in kind.table.items()),
        "",
        "[radio]",
        *(_line(*line) for line in radio.lines),
    ]
    if radio is not BY_SIGHT:
        lines += [
            "",
            "[ranging]  # ultra-wideband, which passes walls too, and then reads long",
            _line("tag", "helmet", 'where the person wears it; "body" gives a larger region'),
            "",
            "[ranging.simulated]",
            _line("model", "building", "errors and lost answers as they are published"),
        ]
    return "\n".join(lines) + "\n"


def _line(key: str, value: Any, comment: str = "") -> str:
    pair = f"{key} = {_spell(value)}"
    return f"{pair:<{_COMMENT_AT - 2}}  # {comment}" if comment else pair


def _spell(value: Any) -> str:
    """A text, a truth value, a number or a position in TOML."""
    if isinstance(value, str):
        return f'"{"".join(map(_escape, value))}"'
    if isinstance(value, bool | int | float):
        return str(value).lower()
    return f"[{', '.join(str(round(float(metres), 3)) for metres in value)}]"


def _escape(sign: str) -> str:
    if sign in '"\\':
        return f"\\{sign}"
    if "\ud800" <= sign <= "\udfff":  # a byte of a file's name that is not UTF-8, which TOML cannot hold
        return "?"
    return sign if sign.isprintable() else f"\\U{ord(sign):08X}"
