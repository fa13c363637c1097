"""The programs and commands that the README and the manual print."""

import re
import shlex

from tests.places import ROOT


def read_programs(page: str) -> list[str]:
    return re.findall(r"```python\n(.*?)```", (ROOT / page).read_text(encoding="utf-8"), re.DOTALL)


def read_commands(page: str, heading: str, program: str = "sightline") -> list[list[str]]:
    """The arguments of each call of a program in the indented blocks of one section."""
    _, rest = (ROOT / page).read_text(encoding="utf-8").split(f"\n## {heading}\n")
    section = rest.partition("\n## ")[0]
    lines = re.findall(rf"^ {{4}}{program} (.*)", section, re.MULTILINE)
    return [shlex.split(line, comments=True) for line in lines]


SUBSCRIBING, _QUERY = read_programs("docs/reference/messages/README.md")
QUERYING = SUBSCRIBING.partition("with zenoh.open")[0] + _QUERY
