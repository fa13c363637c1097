"""Measures whether the host has stalled a test: ``python stalls.py`` watches its parent until it reads a line.

A stall is a late wake-up, or time that the test's processes waited for a core while other work had the cores. A test
that only starves itself has no stall. The watch is a process of its own, because a thread would also wait for the
interpreter's lock, and because tests fork.
"""

from __future__ import annotations

import os
import select
import subprocess
import sys
import time
from collections import defaultdict
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

STALL_S = 0.2
"""The shortest stall, which is two control periods."""

NAP_S = 0.05
WINDOW_S = 1.0
TICK_S = 1.0 / os.sysconf("SC_CLK_TCK")


class Usage(NamedTuple):
    """The kernel's counters at one moment, in seconds."""

    host_s: float
    """The busy time of all cores, including the time that a hypervisor took."""
    own_s: float
    """The processor time of the test's processes."""
    waited_s: dict[str, float]
    """The time that each of their threads has waited for a core."""


def read_usage(root: int, proc: Path = Path("/proc")) -> Usage:
    """The counters of a process and its descendants. The fields are those of proc(5)."""
    user, nice, system, _, _, irq, softirq, steal = map(int, (proc / "stat").read_text().split()[1:9])
    children = defaultdict(list)
    ticks = defaultdict(int)
    for folder in proc.iterdir():
        with suppress(OSError, ValueError, IndexError):  # it is no process, or has just ended
            pid, fields = int(folder.name), (folder / "stat").read_bytes().rpartition(b")")[2].split()
            children[int(fields[1])].append(pid)
            ticks[pid] = sum(map(int, fields[11:15]))
    family = [root]
    waited_s = {}
    for pid in family:
        family.extend(children.pop(pid, ()))
        with suppress(OSError, IndexError):
            for thread in (proc / f"{pid}/task").iterdir():
                waited_s[thread.name] = 1e-9 * int((thread / "schedstat").read_bytes().split()[1])
    busy = user + nice + system + irq + softirq + steal
    return Usage(busy * TICK_S, sum(ticks[pid] for pid in family) * TICK_S, waited_s)


def starved_s(before: Usage, after: Usage) -> float:
    """How long the test waited for a core between two readings, as far as other work can explain it."""
    waited_s = sum(now_s - before.waited_s.get(thread, 0.0) for thread, now_s in after.waited_s.items())
    return min(waited_s, after.host_s - before.host_s - max(after.own_s - before.own_s, 0.0))


def describe_stall(late_s: float, lost_s: float) -> str:
    """The worst wake-up and the worst window in words; empty if neither is a stall."""
    findings = {
        f"a wake-up came {late_s:.2f} s late": late_s,
        f"other work kept the test from a core for {lost_s:.2f} s within {WINDOW_S:g} s": lost_s,
    }
    return ", and ".join(text for text, lasted_s in findings.items() if lasted_s >= STALL_S)


class StallWatch:
    """Watches this process and its descendants from now on."""

    def __init__(self) -> None:
        command = [sys.executable, "-I", "-S", __file__]
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.process.stdout.readline()
        self._stall: str | None = None

    def finish(self) -> str:
        """End the watch, and describe the stall; empty if there was none. Later calls give the same answer."""
        if self._stall is None:
            self._stall = self.process.communicate("\n")[0].strip()  # a fork may keep the pipe open, hence the line
        return self._stall


def main() -> None:
    root = os.getppid()
    late_s = 0.0
    lost_s = 0.0
    ends = False
    usage = read_usage(root)
    read_s = woke_s = time.monotonic()
    print("watching", flush=True)
    while not ends:
        ends = bool(select.select([sys.stdin], [], [], NAP_S)[0])
        late_s = max(late_s, time.monotonic() - woke_s - NAP_S)
        woke_s = time.monotonic()
        if ends or woke_s >= read_s + WINDOW_S:
            before = usage
            usage = read_usage(root)
            read_s = woke_s
            lost_s = max(lost_s, starved_s(before, usage))
    print(describe_stall(late_s, lost_s))


if __name__ == "__main__":
    main()
