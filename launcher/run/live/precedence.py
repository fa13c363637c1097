"""Gives the base station priority on a host that is fully loaded by its team. Linux.

The base station usually leads, and a leader needs more processor time than a robot. A fully loaded host gives each peer
the same share. The leader then reads its votes too late, and loses its lease. Several acting leaders plan in its place,
and load the host even more. By contrast, a robot that is a little late merely follows the person less closely.
"""

from __future__ import annotations

import asyncio
import os
from contextlib import suppress
from pathlib import Path
from typing import Final

PEERS_PER_CORE: Final = 3
"""Number of peers that nearly use up a core of 2 GHz."""

NICENESS: Final = 2
"""Niceness of the other peers. On a fully loaded host, each of them gets two thirds of the base station's share. A
smaller share would be harmful on a very slow host: robots would be late by seconds, and count as down."""

AGAIN_S: Final = 0.11
"""Time between two attempts. The kernel accepts only one change of a session's niceness in 0.1 s, across all users."""

ATTEMPTS: Final = 100


def is_crowded(peers: int) -> bool:
    """Whether this many peers may fill the cores that this process can use."""
    return peers >= PEERS_PER_CORE * len(os.sched_getaffinity(0))


async def give_way(pid: int) -> None:
    """Lower the priority of a process and its group, as soon as it leads that group. A refusal is ignored.

    With ``autogroup`` (sched(7)), the kernel first shares the processor among sessions. So the session's niceness is
    raised too.
    """
    with suppress(OSError):
        for _ in range(ATTEMPTS):
            await asyncio.sleep(AGAIN_S)
            if os.getpgid(pid) != pid:
                continue
            niceness = os.getpriority(os.PRIO_PROCESS, 0) + NICENESS
            os.setpriority(os.PRIO_PGRP, pid, niceness)
            with suppress(BlockingIOError):
                if os.getsid(pid) == pid:
                    Path(f"/proc/{pid}/autogroup").write_text(str(NICENESS), encoding="ascii")
                return
