"""A scenario in a house with stairs."""

import json

HOUSE = """
[storeys.ground]
map = "floor.json"
[storeys.first]
map = "floor.json"
[[stairs]]
ends = [[8.0, 2.0, "ground"], [8.0, 6.0, "first"]]
[base]
position = [1.0, 1.0]
[agent]
start = [3.0, 1.0]
behaviour = "script"
goals = [[2.0, 7.0, "first"]]
[robots]
count = 4
climbs = true
[radio]
model = "sight"
"""

STAIRS = '[[stairs]]\nends = [[8.0, 2.0, "ground"], [8.0, 6.0, "first"]]\n'


def write(folder, *changes):
    (folder / "floor.json").write_text(json.dumps({"outer": [[0, 0], [10, 0], [10, 8], [0, 8]]}))
    text = HOUSE
    for old, new in zip(changes[::2], changes[1::2], strict=True):
        assert old in text
        text = text.replace(old, new)
    (folder / "house.toml").write_text(text)
    return folder / "house.toml"
