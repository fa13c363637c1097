"""The programs on the manual's page about messages."""

import re

from tests.places import ROOT

SUBSCRIBING, _QUERY = re.findall(
    r"```python\n(.*?)```", (ROOT / "docs/reference/messages/README.md").read_text(), re.DOTALL
)
QUERYING = SUBSCRIBING.partition("with zenoh.open")[0] + _QUERY
