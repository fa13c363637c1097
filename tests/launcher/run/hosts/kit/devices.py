"""Sensors and drivers as users write them. Those with a ``port`` lock that file, as a serial port is locked."""

from __future__ import annotations

import fcntl
import os
import random
import threading
from pathlib import Path

from agents.driver import Pose, Ranged
from agents.sensor import MotionReading, SlantRange


def lock(port: str) -> int:
    """Raises BlockingIOError if another process has the port."""
    descriptor = os.open(port, os.O_CREAT | os.O_RDWR)
    fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    return descriptor


class Radio:
    def __init__(self, name: str, port: str = "", reads_m: float = 3.0) -> None:
        self._port = port
        self._reads_m = reads_m
        if port:
            lock(port)
            with Path(f"{port}.log").open("a") as log:
                print("opened by", name, file=log)

    def ranges(self) -> list[SlantRange]:
        print("a line that is no survey")
        return [SlantRange("7", self._reads_m + random.uniform(-0.02, 0.02))]

    def close(self) -> None:
        with Path(f"{self._port}.log").open("a") as log:
            print("closed", file=log)


class Hanging(Radio):
    def ranges(self) -> list[SlantRange]:
        threading.Event().wait()
        return []


class Crashing(Radio):
    def ranges(self) -> list[SlantRange]:
        os._exit(3)


class Card:
    def __init__(self, name: str) -> None: ...

    def signal_strengths(self) -> dict[str, float]:
        return {}


class Barometer:
    def __init__(self, name: str) -> None: ...

    def air_pressure(self) -> float | None:
        return None


class Imu:
    def __init__(self, name: str) -> None: ...

    def motion(self) -> list[MotionReading]:
        return []


class Body:
    """Has no method to release its port, and leaves a mark if it is commanded."""

    def __init__(self, _name: str, port: str = "", reads_m: float = 2.0) -> None:
        self._port = port
        self._reads_m = reads_m
        lock(port)

    def pose(self) -> Pose:
        return Pose(9.0, 14.6)

    def ranges(self) -> list[Ranged]:
        return [Ranged((9.0, 14.6), self._reads_m + random.uniform(-0.02, 0.02), 0.2)]

    def signal_strengths(self) -> dict[str, float]:
        return {"base": -47.0}

    def drive(self, *_: object) -> None:
        Path(f"{self._port}.commanded").touch()

    stop = drive
