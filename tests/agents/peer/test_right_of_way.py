"""A computation in the main thread, beside urgent work in another."""

import threading
import time
from concurrent.futures import ThreadPoolExecutor

from agents.peer import right_of_way
from agents.peer.right_of_way import RightOfWay


def test_a_computation_stands_still_during_urgent_work_and_goes_on_after_it(monkeypatch):
    monkeypatch.setattr(right_of_way, "LONGEST_PAUSE_S", 1e3)
    monkeypatch.setattr(right_of_way, "BLOCKED_S", 1e3)
    way, steps = RightOfWay(), 0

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


def test_urgent_work_gets_a_lock_that_the_paused_computation_holds():
    way, lock, asks = RightOfWay(), threading.Lock(), threading.Event()

    def work():
        with way:
            asks.set()
            return lock.acquire(timeout=60.0)

    with ThreadPoolExecutor() as pool, way.yielding(), lock:
        urgent = pool.submit(work)
        asks.wait()
    assert urgent.result()
