"""Real peers whose links come and go: afterwards everybody hears everybody, and nobody has heard anything twice.

``python -m tests.campaigns.hops`` does the same for minutes, and measures.
"""

from __future__ import annotations

import time
from collections import Counter
from pathlib import Path
from random import Random

import pytest

from tests.processes.linked_peers import LinkedPeers, row
from tests.processes.test_protected_bus import wait_for

pytestmark = pytest.mark.processes

NAMES = ("base", "robot1", "robot2", "agent")


@pytest.mark.long
def test_links_that_come_and_go_leave_nobody_deaf(tmp_path: Path) -> None:
    chance = Random(1)
    with LinkedPeers(tmp_path, dict.fromkeys(NAMES, 0.05)) as peers:

        def hear_all() -> bool:
            """Whether everybody has heard what everybody else has said since the links are as they are."""
            since_s = peers.changes[-1].at_s
            fresh = {(word.hearer, word.speaker) for word in peers.heard() if word.said_s > since_s}
            return len(fresh) == len(NAMES) * (len(NAMES) - 1)

        up = row(NAMES)
        peers.link(up)
        wait_for(hear_all, "a chain")
        for _ in range(20):
            up ^= {chance.choice(peers.pairs)}
            peers.link(up)
            time.sleep(chance.expovariate(20.0))
        peers.link(row(("robot2", "base", "agent", "robot1")))
        wait_for(hear_all, "another chain")
    words = Counter((word.hearer, word.speaker, word.number) for word in peers.heard())
    assert set(words.values()) == {1}
