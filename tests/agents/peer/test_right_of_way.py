"""A computation in the main thread, beside urgent work in another."""

import logging
import signal
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from functools import cached_property
from importlib import import_module
from itertools import count

from numba.core.compiler_lock import global_compiler_lock

from agents.peer import right_of_way
from agents.peer.right_of_way import RightOfWay


def test_a_computation_stands_still_during_urgent_work_and_goes_on_after_it(monkeypatch):
    monkeypatch.setattr(right_of_way, "LONGEST_PAUSE_S", 1e3)
    monkeypatch.setattr(right_of_way, "BLOCKED_S", 1e3)
    way = RightOfWay()
    steps = 0

    def work():
        gained = []
        for _ in range(5):
            before = steps
            while steps < before + 100:
                time.sleep(0.001)
            with way:
                before = steps
                time.sleep(0.01)  # gives up the interpreter, as a kernel does
                gained.append(steps - before)
        return gained

    with ThreadPoolExecutor() as pool, way.yielding():
        urgent = pool.submit(work)
        while not urgent.done():
            steps += 1
    assert max(urgent.result()) <= 1


def test_tables_wait_for_long_urgent_work_for_as_long_as_that_gets_on(monkeypatch):
    monkeypatch.setattr(right_of_way, "LONGEST_PAUSE_S", 1e3)
    nanoseconds = count()  # a clock that never stands still, however busy this host is
    monkeypatch.setattr(time, "clock_gettime_ns", lambda _: next(nanoseconds))
    way = RightOfWay()
    steps = 0

    def work():
        while not steps:
            time.sleep(0.001)
        with way:
            before = steps
            time.sleep(0.3)
            return steps - before

    class Tables:
        @cached_property
        def lazy(self):
            nonlocal steps
            while not urgent.done():
                steps += 1
            return urgent.result()

    with ThreadPoolExecutor() as pool, way.yielding():
        urgent = pool.submit(work)
        assert Tables().lazy <= 1


def test_urgent_work_gets_a_lock_that_the_paused_computation_holds(monkeypatch):
    monkeypatch.setattr(right_of_way, "LONGEST_PAUSE_S", 1e3)
    way = RightOfWay()
    lock = threading.Lock()
    asks = threading.Event()

    def work():
        with way:
            asks.set()
            return lock.acquire(timeout=60.0)

    with ThreadPoolExecutor() as pool, way.yielding(), lock:
        urgent = pool.submit(work)
        asks.wait()
    assert urgent.result()


def test_nothing_is_paused_where_it_may_hold_a_shared_lock(monkeypatch, tmp_path):
    way = RightOfWay()
    pauses = []
    monkeypatch.setattr(way, "_read_working", lambda: pauses.append(True))

    def interrupt(*_):
        signal.raise_signal(right_of_way.PAUSE)

    def is_paused(function, *arguments):
        pauses.clear()
        function(*arguments)
        return bool(pauses)

    handler = logging.Handler()
    handler.emit = interrupt
    (tmp_path / "interrupted.py").write_text(f"import signal; signal.raise_signal({right_of_way.PAUSE:d})")
    monkeypatch.syspath_prepend(tmp_path)
    with way.yielding():
        assert not is_paused(handler.handle, logging.makeLogRecord({}))
        assert not is_paused(import_module, "interrupted")
        assert not is_paused(global_compiler_lock(interrupt))
        assert is_paused(interrupt)
    assert not is_paused(interrupt), "the result is being delivered"
