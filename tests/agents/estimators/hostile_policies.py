"""Policies and estimators that do to their process what users' libraries do. Most begin in the second second.

Like PyTorch and JAX, this module starts a thread as it is imported, for which a fork would wait for ever.
"""

# ruff: noqa: ARG002, NPY002 - the seam gives the arguments, and users draw from the global generators

import ctypes
import os
import random
import signal
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from itertools import count

import numpy as np

from agents.estimators import PositionEstimate
from agents.policies import Abilities, Posts

POOL = ThreadPoolExecutor(1)
POOL.submit(int).result()

WEIGHT = np.random.uniform()

CALLS = count()

POST = (1.5, 8.0)


class Pooled:
    """Keeps one relay, whose goal is an array from the pool. It serves as an estimator, too."""

    def __init__(self, site):
        self.site = site

    def plan(self, situation):
        if situation.request.time_s > 1.0:
            self.misbehave()
        return Posts({"robot1": POOL.submit(np.array, POST).result()})

    def update(self, ranges, time_s):
        if time_s > 1.0:
            self.misbehave()
        return PositionEstimate(POOL.submit(np.array, POST).result())

    def misbehave(self):
        pass


class Drawing(Pooled):
    """Prints its seed and all that could carry over from another mission, also past Python's own stream."""

    def __init__(self, site):
        super().__init__(site)
        self.own_calls = count()

    def misbehave(self):
        line = f"drawn {self.site.seed} {np.random.uniform()} {random.random()} {next(self.own_calls)}\n"
        print(line, end="", flush=True)
        os.write(1, f"kept {self.site.seed} {WEIGHT} {next(CALLS)}\n".encode())


class Exiting(Pooled):
    def misbehave(self):
        sys.exit()


class Dying(Pooled):
    def misbehave(self):
        os._exit(0)


class DyingAtOnce(Pooled):
    def __init__(self, site):
        os.kill(os.getpid(), signal.SIGKILL)


class Hanging(Pooled):
    abilities = Abilities(patience_s=1.0)

    def misbehave(self):
        while True:
            with suppress(Exception):
                time.sleep(0.05)


class Waiting(Pooled):
    """Its limit is longer than a test's run."""

    def misbehave(self):
        time.sleep(3600.0)


class Locking(Pooled):
    """Waits in compiled code that keeps the interpreter's lock, and that no signal ends."""

    abilities = Abilities(patience_s=3.0)

    def misbehave(self):
        libc = ctypes.PyDLL(None)
        mutex = ctypes.create_string_buffer(64)
        libc.pthread_mutex_lock(mutex)
        libc.pthread_mutex_lock(mutex)
