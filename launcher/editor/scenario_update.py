"""Writes the editor's choices into an existing scenario, and keeps its other keys and its comments.

Three versions of the scenario are compared, each as a table of dotted keys:

- *theirs* is the user's file.
- *before* is what the editor would write for the choices that the user's file states.
- *after* is what the editor would write for the choices on the page.

Only a key that differs between *before* and *after* is touched.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Final, TypeAlias

import tomlkit

from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault, parse_scenario
from launcher.describe.starter.kinds import GENERIC, KINDS
from launcher.describe.starter.radios import RADIOS, name_radio
from launcher.describe.starter.scenario_text import write_scenario
from launcher.editor.draft import EditRefused
from launcher.editor.saving import ScenarioCopy
from maps.user_text import decode
from planning.environment import Environment

_Key: TypeAlias = tuple[str, ...]

_CHOSEN: Final = ("map", "north_deg", "base.position", "base.suggested", "agent.start", "agent.heeds")
_CHOSEN_TABLES: Final = ("storeys", "robots", "radio")
"""The keys that the page sets, and the tables whose keys it sets. Other keys only follow from these, such as the longer
``duration_s`` of slow robots. They yield to a value of the user's own."""


def first_valid(copies: Sequence[ScenarioCopy]) -> ScenarioCopy | None:
    """The first of some versions of a scenario that can be read."""
    for copy in copies:
        with contextlib.suppress(ValueError):
            parse_scenario(decode(copy.content).content, Path(copy.file))
            return copy
    return None


def update_scenario(copy: ScenarioCopy, fresh: bytes, file: Path, floor: Environment) -> bytes:
    """Return the user's scenario with the choices of a fresh one.

    Args:
        copy: the user's scenario. It must be valid.
        fresh: the scenario that the editor has written for the page's choices.
        file: where the result will be saved.
        floor: the floor or building of ``fresh``.

    Raises:
        EditRefused: the user's keys contradict the page's choices.
    """
    text = decode(copy.content).content
    old = parse_scenario(text, Path(copy.file))
    updated = _update(tomlkit.parse(text), old, fresh.decode(), parse_scenario(fresh.decode(), file), floor)
    try:
        parse_scenario(updated, file)
    except ScenarioFault as problem:
        raise EditRefused(f"Nothing was saved, because your own keys do not fit these choices. {problem}") from None
    return copy.content if updated == text else updated.encode()


def _update(document: tomlkit.TOMLDocument, old: Scenario, fresh: str, new: Scenario, floor: Environment) -> str:
    wanted = tomlkit.parse(fresh)
    _rename_storeys(document, [*old.storeys], [*new.storeys])
    for name, identity in (("stairs", "ends"), ("lifts", "outline")):
        _update_list(document, wanted, name, identity)

    person = ("agents", next(iter(old.agents))) if old.agents else ("agent",)
    theirs = _flatten(document.unwrap())
    theirs |= {("agent", *key[len(person) :]): it for key, it in theirs.items() if key[: len(person)] == person}
    written = _write_choices(old)
    before = _flatten(tomlkit.parse(written))
    after = _flatten(wanted)
    _take_positions(before, after, theirs, old, new, floor)

    for key in dict.fromkeys([*after, *before]):  # new keys first, so that no table is empty meanwhile
        is_chosen = ".".join(key) in _CHOSEN or key[0] in _CHOSEN_TABLES
        if not _is_same(before.get(key), after.get(key)) and (is_chosen or _is_same(theirs.get(key), before.get(key))):
            _put(document, (*person, *key[1:]) if key[0] == "agent" else key, after.get(key), before.get(key))
    if old.north_deg != new.north_deg:
        _put(document, ("anchor", "bearing_deg"), None, None)  # it says the same as north_deg

    return _update_comments(document.as_string(), written, fresh)


def _write_choices(scenario: Scenario) -> str:
    """What the editor would write for a scenario's choices. Its map and positions are placeholders."""
    kind = KINDS[scenario.robots.profile or GENERIC.name]
    return write_scenario(
        "",
        (0.0, 0.0),
        (0.0, 0.0),
        kind.climbing if scenario.robots.climbs and scenario.storeys else kind,
        scenario.robot_count,
        suggested=scenario.base.is_suggested,
        heeds=scenario.agent.heeds,
        radio=RADIOS[name_radio(scenario.radio)],
        north_deg=scenario.north_deg,
    )


def _take_positions(
    before: dict[_Key, Any],
    after: dict[_Key, Any],
    theirs: Mapping[_Key, Any],
    old: Scenario,
    new: Scenario,
    floor: Environment,
) -> None:
    """Put the user's maps and positions into ``before``. Leave the robots' starts out if they can stay."""
    placed = [("map",), ("base", "position"), ("agent", "start"), ("robots", "count"), ("robots", "starts")]
    placed += [("base", "suggested")] * old.base.is_suggested
    for key in (*placed, *(key for key in theirs if key[0] == "storeys")):
        before[key] = theirs.get(key)
    if old.storeys:
        after.pop(("agent", "barometer"), None)  # it is added once, when a floor becomes a building

    def serving(one: Scenario) -> object:
        return one.storeys and (len(one.storeys), len(one.stairs), one.robots.climbs, name_radio(one.radio))

    starts = old.robots.starts
    is_same_team = old.robot_count == new.robot_count and serving(old) == serving(new)
    has_moved = not _is_same(old.base.position, new.base.position)
    if is_same_team and not (starts and (has_moved or not floor.contains(starts).all())):
        for table in (before, after):
            table.pop(("robots", "count"), None)
            table.pop(("robots", "starts"), None)


def _rename_storeys(document: tomlkit.TOMLDocument, old: list[str], new: list[str]) -> None:
    """Let the user's positions follow each storey that has got another name."""
    renamed = {was: now for was, now in zip(old, new, strict=False) if was not in new and now not in old}
    if not renamed or len(new) < len(old):
        return

    def follow(value: Any) -> None:
        items = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
        for item in items:
            follow(item)
        is_position = isinstance(value, list) and len(value) > 2 and isinstance(value[0], int | float)
        if is_position and isinstance(value[-1], str) and value[-1] in renamed:
            value[-1] = renamed[value[-1]]

    follow(document)


def _update_list(document: tomlkit.TOMLDocument, wanted: tomlkit.TOMLDocument, name: str, identity: str) -> None:
    """Update a list of tables, such as the stairs. Tables with the same points in ``identity`` are the same thing."""

    def points_of(table: Mapping[str, Any]) -> set[str]:
        return {str([it if isinstance(it, str) else round(float(it), 3) for it in point]) for point in table[identity]}

    missing = list(wanted.get(name, []))
    tables = document.get(name, [])
    for index in reversed(range(len(tables))):
        table = tables[index]
        match = next((one for one in missing if points_of(one) == points_of(table)), None)
        if match is None:
            del tables[index]
            continue
        missing.remove(match)
        for key in dict.fromkeys([*match, *table]):
            if not _is_same(table.get(key), match.get(key)):
                _put(table, (key,), match.get(key), None)

    if not tables:
        _put(document, (name,), wanted.get(name), None)
        return
    for table in missing:
        tables.append(table if isinstance(tables, tomlkit.items.AoT) else table.unwrap())


def _update_comments(text: str, written: str, fresh: str) -> str:
    """Renew the editor's own lines of comment: the two at the top, and the request to state north."""
    was, now = ([line for line in one.splitlines(keepends=True) if line.startswith("#")] for one in (written, fresh))
    for index, line in enumerate(was):
        text = text.replace(line, now[index] if index < len(now) else "", 1)
    return text


def _flatten(table: Mapping[str, Any], place: _Key = ()) -> dict[_Key, Any]:
    """The values of nested tables by their dotted keys. Stairs and lifts are left out."""

    def entries() -> Iterator[tuple[_Key, Any]]:
        for name, value in table.items():
            if isinstance(value, dict) and value:
                yield from _flatten(value, (*place, name)).items()
            elif place or name not in ("stairs", "lifts"):
                yield (*place, name), value

    return dict(entries())


def _is_same(one: Any, other: Any) -> bool:
    """Whether two values are equal. Numbers in lists are compared in millimetres, as the editor writes them."""
    if not (isinstance(one, list | tuple) and isinstance(other, list | tuple)):
        return bool(one == other)
    rounded = ([round(float(it), 3) if isinstance(it, float) else it for it in items] for items in (one, other))
    return len(one) == len(other) and all(map(_is_same, *rounded))


def _put(table: Any, key: _Key, value: Any, written: Any) -> None:
    """Set a dotted key, or remove it if ``value`` is None. The comment stays, unless it is that of ``written``."""
    name, *rest = key
    if rest:
        if name not in table and value is not None:
            table[name] = {}
        if name in table:
            _put(table[name], tuple(rest), value, written)
            if not table[name]:
                del table[name]
    elif value is None:
        table.pop(name, None)
    else:
        is_outdated = _comment_of(table.get(name)) == _comment_of(written)
        comment = _comment_of(value)
        table[name] = value
        if is_outdated and _comment_of(table[name]):
            table[name].trivia.comment = comment


def _comment_of(value: Any) -> str:
    return value.trivia.comment if isinstance(value, tomlkit.items.Item) else ""
