"""Draws scenarios as people write them: in every style of TOML, with comments, line ends and encodings of their own."""

from __future__ import annotations

import itertools
import json
import random

LAB = """# Written by hand
map = "hall.json"

[base]
position = [1.5, 3]   # next to the socket

[agent]
start = [5.0, 3]
behaviour = "script"
goals = [[10.5, 2.0]]

# Ask the workshop before you change these
[robots]
starts = [[2, 1], [3, 1]]   # measured with the laser
speed_m_s = 0.9   # our limit indoors
radius_m = 0.2   # with the bumper

# Łódź
[radio]
model = "path-loss"
links = "radio"
wall_db = 15.5   # measured

[routers.shelf]
position = [7.0, 5.0]
"""

STOREYS = ("ground", "the # loft")


def draw_values(rng: random.Random, *, has_storeys: bool) -> dict:
    """The values of a valid scenario in a hall of 12 m by 6 m, or in two such halls."""

    def some(**values):
        return {key: value for key, value in values.items() if rng.random() < 0.5}

    def at(x, y):
        return [x, y, rng.choice(STOREYS)] if has_storeys else [x, y]

    def person(x):
        walk = {"behaviour": "script", "goals": [at(10, 4), at(2.5, 5.0)]} if rng.random() < 0.5 else {}
        return {"start": [x, 3]} | walk | some(heeds=False, speed_m_s=1.1, says=[{"at_s": 2, "text": "[a] # = {b}"}])

    robots = rng.choice([{"count": 2}, {"starts": [[2, 4], [3.0, 4]]}, {"count": 2, "starts": [[2, 4], [3.0, 4]]}])
    robots |= rng.choice([some(radius_m=0.2, speed_m_s=0.9, body="disc"), {"profile": "jackal"}])
    values = some(duration_s=45, seed=7) | {"base": {"position": [1, 2.00001]}}
    values |= rng.choice([{"agent": person(6)}, {"agents": {"anna": person(6), "ben": person(9)}}])
    values["robots"] = robots | some(scanner=True, battery_s=3000, robot2={"speed_m_s": 0.25})

    through_walls = {"model": "path-loss", "links": "radio"} | some(wall_db=15.5, sensitivity_dbm=-88)
    values |= some(radio=rng.choice([through_walls, {"model": "sight"}]), routers={"hall": {"position": at(11, 5)}})
    values |= some(ranging={"tag": "body"}, faults=[{"kind": "kill", "at_s": 5, "who": "robot1"}])
    anchor = {"latitude_deg": 50, "longitude_deg": 8, "bearing_deg": 10}
    values |= rng.choice([{}, {"north_deg": 45}, {"anchor": anchor}])
    if not has_storeys:
        return {"map": "hall.json"} | values

    storeys = {name: {"map": f"{number}.json"} for number, name in enumerate(STOREYS)}
    stairs = [{"ends": [[8, 1, STOREYS[1]], [4, 1, STOREYS[0]]]} | some(width_m=1.2)]
    return values | {"storeys": storeys, "stairs": stairs} | some(lifts=[{"outline": [[0, 5], [1, 5], [1, 6], [0, 6]]}])


class ScenarioWriter:
    """Spells values in random styles. Each comment has its own number, as in ``# note 7;``."""

    def __init__(self, rng: random.Random) -> None:
        self._rng = rng
        self._numbers = itertools.count()

    def write(self, values: dict) -> bytes:
        rng = self._rng
        text = "\n".join(self._table(values, ())) + rng.choice(["", "\n", f"\n\n{self._note()}"])
        text = text.replace("\n", rng.choice(["\n", "\r\n"]))
        return text.encode(rng.choice(["utf-8", "utf-8", "utf-8-sig", "utf-16"]))

    def _table(self, values: dict, path: tuple) -> list[str]:
        lines = []
        below = []
        is_ordered = path == ("storeys",) or path == ("agents",)
        common = self._rng.choice(["header", "dotted", "inline"])
        for name, value in values.items():
            style = common if is_ordered else self._rng.choice(["header", "header", "dotted", "inline"])
            header = self._key(*path, name)
            if isinstance(value, dict) and style == "header":
                below += ["", self._note(), f"[{header}]{self._remark()}", *self._table(value, (*path, name))]
            elif isinstance(value, list) and isinstance(value[0], dict) and style == "header":
                for table in value:
                    below += ["", f"[[{header}]]{self._remark()}", *self._table(table, (*path, name))]
            else:
                lines += self._lines((name,), value, dots=style == "dotted")
        return lines + below

    def _lines(self, key: tuple, value, *, dots: bool) -> list[str]:
        if dots and isinstance(value, dict):
            return [line for name in value for line in self._lines((*key, name), value[name], dots=True)]
        indent, sign = self._rng.choice([("", " = "), ("", " = "), ("\t", "="), ("\xa0 ", "   =\xa0")])
        return [f"{indent}{self._key(*key)}{sign}{self._value(value, rows=True)}{self._remark()}"]

    def _value(self, value, *, rows: bool = False) -> str:
        if isinstance(value, dict):
            return "{ " + ", ".join(f"{self._key(name)} = {self._value(value[name])}" for name in value) + " }"
        if isinstance(value, list) and rows and self._rng.random() < 0.5:
            commas = [*"," * (len(value) - 1), self._rng.choice(["", ","])]
            lines = (f"  {self._value(row)}{comma}{self._remark()}\n" for row, comma in zip(value, commas, strict=True))
            return f"[{self._remark()}\n{''.join(lines)}]"
        if isinstance(value, list):
            return f"[{self._rng.choice([', ', ',']).join(map(self._value, value))}]"
        if isinstance(value, str):
            quote = self._rng.choice(['"', "'", '"""', "'''"])
            return f"{quote}{value}{quote}"
        return json.dumps(value)

    def _key(self, *names: str) -> str:
        quoted = (f"'{name}'" if " " in name or self._rng.random() < 0.1 else name for name in names)
        return self._rng.choice([".", ".", " . "]).join(quoted)

    def _remark(self) -> str:
        return self._rng.choice(["", f"   {self._note()}"])

    def _note(self) -> str:
        return f'# note {next(self._numbers)}; Łódź\xa0"[x] = 1,'
