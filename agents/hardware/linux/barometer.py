"""A barometer of Linux's Industrial I/O subsystem (IIO), such as a BMP280, read from sysfs.

The kernel's ``Documentation/ABI/testing/sysfs-bus-iio`` defines the files. Pressures are in kilopascals there.
"""

from __future__ import annotations

import math
from pathlib import Path
from time import monotonic
from typing import Final

from agents.hardware.checked_pressure import LEAST_PA, MOST_PA
from agents.hardware.linux.faults import Unreadable, check_texts

DEVICES: Final = Path("/sys/bus/iio/devices")

READS_EVERY_S: Final = 0.2
"""Least time between two readings. Each starts a conversion, which warms the chip."""

FROZEN_S: Final = 4.0
"""Time with an unchanged value after which a barometer counts as frozen."""

CHANNELS: Final = "in_pressure", "in_pressure0"


class IioBarometer:
    """The sensor ``barometer``.

    Args:
        device: the chip's ``name``, the name of its folder in sysfs, or the folder's absolute path. If this is empty,
            the host's only barometer is used.
    """

    def __init__(self, _name: str, *, device: str = "") -> None:
        self._device = device
        self._trouble = ""
        self._channel: Path | None = None
        self._read_s = self._changed_s = -math.inf
        self._last_pa = math.nan

    @staticmethod
    def check_options(_name: str, *, device: object = "") -> None:
        """Raise ValueError if an option is no text."""
        check_texts(device=device)

    def air_pressure(self) -> float | None:
        """Return the pressure in pascals; None if the next reading is not due yet, or if it fails."""
        if (now_s := monotonic()) < self._read_s + READS_EVERY_S:
            return None
        self._read_s = now_s
        try:
            self._channel = self._channel or _find_channel(self._device)
            pressure_pa = _read_pa(self._channel)
        except Unreadable as problem:
            self._channel = None  # a chip that comes back may have another number
            self._trouble = str(problem)
            return None
        if pressure_pa != self._last_pa:
            self._last_pa = pressure_pa
            self._changed_s = now_s
        frozen = f"{self._channel.parent} repeats one pressure; check the barometer's wiring, or reload its driver"
        self._trouble = frozen if now_s >= self._changed_s + FROZEN_S else ""
        return pressure_pa  # even a frozen value, so that the team raises its alarm

    def trouble(self) -> str:
        """Return the present problem with its remedy; empty if there is none."""
        return self._trouble


def _find_channel(device: str) -> Path:
    """The common beginning of the paths of a barometer's files, such as ``…/iio:device0/in_pressure``."""
    is_path = Path(device).is_absolute()
    folders = [Path(device)] if is_path else sorted(DEVICES.glob("iio:device*"))
    channels = [
        folder / channel
        for folder in folders
        for channel in CHANNELS
        if any((folder / f"{channel}_{kind}").exists() for kind in ("input", "raw"))
    ]
    if not channels:
        raise Unreadable(
            f"there is no barometer in {device if is_path else DEVICES}; check its wiring and load its driver, "
            "on a Raspberry Pi with dtoverlay=i2c-sensor,bmp280"
        )
    chosen = [one for one in channels if is_path or device in ("", one.parent.name, _name_of(one.parent))]
    if len(chosen) == 1:
        return chosen[0]
    known = ", ".join(f"{one.parent.name} ({_name_of(one.parent)})" for one in channels)
    fault = "the host has several barometers" if chosen else f"the host has no barometer '{device}'"
    raise Unreadable(f"{fault}; set device to one of {known}")


def _name_of(folder: Path) -> str:
    try:
        return (folder / "name").read_text(errors="replace").strip()
    except OSError:
        return "unnamed"


def _read_pa(channel: Path) -> float:
    processed, raw, offset, scale = (Path(f"{channel}_{kind}") for kind in ("input", "raw", "offset", "scale"))
    if processed.exists() or not raw.exists():
        pressure_kpa = _read_number(processed)
    else:
        offset, scale = (one if one.exists() else _shared(one) for one in (offset, scale))
        pressure_kpa = (_read_number(raw) + (_read_number(offset) if offset.exists() else 0.0)) * _read_number(scale)
    if LEAST_PA <= 1e2 * pressure_kpa <= MOST_PA and _name_of(channel.parent) == "bme680":
        return 1e2 * pressure_kpa  # its driver gave hectopascals until Linux's commit ae1f7b93b520, of 2024
    if not LEAST_PA <= 1e3 * pressure_kpa <= MOST_PA:
        raise Unreadable(
            f"{channel.parent} reads {pressure_kpa:g} kPa, which is no pressure of the air; check its wiring and driver"
        )
    return 1e3 * pressure_kpa


def _shared(file: Path) -> Path:
    """Return the file that applies to all pressure channels of a chip."""
    return file.with_name(file.name.replace("pressure0", "pressure"))


def _read_number(file: Path) -> float:
    try:
        return float(file.read_bytes())
    except PermissionError as problem:
        raise Unreadable(f"{file} may not be read; let the peer's user read it, by a rule for udev") from problem
    except OSError as problem:
        remedy = "check the barometer's wiring, and that no other program has enabled its buffer"
        raise Unreadable(f"{file} cannot be read ({problem.strerror}); {remedy}") from problem
    except ValueError as problem:
        raise Unreadable(f"{file} holds no number; reload the barometer's driver") from problem
