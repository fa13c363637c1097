"""Measures this host's processor: how many cores the peers may use, how busy these are, and how fast. Linux."""

from __future__ import annotations

import math
import os
import time
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path
from typing import Final

from launcher.run.hosts.kit.survey import ProcessorSurvey

REFERENCE_S: Final = 0.00106
"""Time that :func:`_time_work` takes with Python 3.11 on the reference processor, a Xeon of 2 GHz."""

PEER_CORES: Final = 0.25
"""Number of reference cores that one peer needs while the team follows a walking person. The leader needs twice as
many."""

FULL: Final = 0.7
"""Share of the cores in use above which a host's peers are sometimes late."""

WATCHES_S: Final = 1.0
TRIALS: Final = 100
"""Number of timings. The quickest timing counts. Each timing is short, so that some run without interruption."""

PROC: Final = Path("/proc")
CGROUPS: Final = Path("/sys/fs/cgroup")


def survey_processor() -> ProcessorSurvey:
    """Watch the load for a second, and then time some work."""
    cores = os.sched_getaffinity(0)
    began_s = time.monotonic()
    others_s = _busy_s(cores) - time.process_time()
    time.sleep(WATCHES_S)
    busy = max(_busy_s(cores) - time.process_time() - others_s, 0.0) / (time.monotonic() - began_s)
    usable = usable_cores()
    speed = measure_speed()
    return ProcessorSurvey(cores=usable, busy=min(max(busy - (len(cores) - usable), 0.0), usable), speed=speed)


def usable_cores() -> float:
    """The number of cores that this process may use."""
    return min(len(os.sched_getaffinity(0)), quota())


def measure_speed() -> float:
    """Return a core's speed relative to the reference. It is measured in processor time, which load hardly changes."""
    return REFERENCE_S / max(min(_time_work() for _ in range(TRIALS)), 1e-5)


def quota() -> float:
    """Return the number of cores that the control groups allow this process; inf without a limit."""
    least = math.inf
    with suppress(OSError):
        for line in (PROC / "self/cgroup").read_text(errors="replace").splitlines():
            if line.startswith("0::/"):
                own = Path(line.removeprefix("0::/"))
                for group in (own, *own.parents):
                    with suppress(OSError, ValueError):  # "max" is no number
                        allowed_us, period_us = map(float, (CGROUPS / group / "cpu.max").read_bytes().split())
                        least = min(least, allowed_us / period_us)
    return least


def _busy_s(cores: Collection[int]) -> float:
    """Return the time for which these cores were busy, or taken by a hypervisor. Niced programs do not count."""
    names = {f"cpu{core}".encode() for core in cores}
    ticks = 0
    for name, *times in map(bytes.split, (PROC / "stat").read_bytes().strip().splitlines()):
        if name in names:
            user, _nice, system, _idle, _waiting, *interrupted_or_stolen = map(int, times[:8])
            ticks += user + system + sum(interrupted_or_stolen)
    return ticks / os.sysconf("SC_CLK_TCK")


def _time_work() -> float:
    """The processor time of a fixed piece of pure Python, in seconds. A peer mostly runs such code."""
    began_s = time.thread_time()
    nearest = dict[int, float]()
    for number in range(2_000):
        point = (number * 0.5, number % 97)
        nearest[number % 512] = min(math.dist(point, (3.0, 4.0)), nearest.get(number % 512, math.inf))
    return time.thread_time() - began_s
