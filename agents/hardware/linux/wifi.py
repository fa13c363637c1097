"""The signal strengths of a Wi-Fi card, from the kernel's nl80211 through pyroute2. That needs no privileges."""

from __future__ import annotations

import asyncio
import errno
import math
from collections.abc import Iterable, Iterator, Sequence
from time import monotonic
from typing import Any, Final

from psutil import net_if_stats

from agents.hardware.linux.faults import Unreadable, check_texts
from agents.hardware.linux.stations import Station, StationSignals

READS_EVERY_S: Final = 0.3

ANSWERS_S: Final = 1.5
"""Longest wait for the kernel's reply."""

STATION = 2
ACCESS_POINT = 3
AD_HOC = 1
MESH = 7
"""The types of interfaces that have stations, as ``enum nl80211_iftype`` numbers them."""

ESTABLISHED: Final = 4
"""The only state of ``enum nl80211_plink_state`` in which the link to a station of an 802.11s mesh carries data."""


class WifiSignals:
    """The sensor ``wifi``.

    Args:
        interface: a name such as ``wlan0``. The default is the host's only ad hoc or mesh interface. If the host has no
            such interface, the default is its only Wi-Fi interface.
    """

    def __init__(self, _name: str, *, interface: str = "") -> None:
        self._wanted = interface
        self._trouble = ""
        self._addresses: tuple[str, ...] = ()
        self._signals = StationSignals()
        self._read_s = -math.inf

    @staticmethod
    def check_options(_name: str, *, interface: object = "") -> None:
        """Raise ValueError if an option is no text."""
        check_texts(interface=interface)

    def signal_strengths(self) -> dict[str, float]:
        """MAC address → the mean power of its latest frames, dBm."""
        if (now_s := monotonic()) >= self._read_s + READS_EVERY_S:
            self._read_s = now_s
            try:
                self._read(now_s)
            except Unreadable as problem:
                self._trouble = str(problem)
        return self._signals.signals_dbm(now_s)

    def addresses(self) -> tuple[str, ...]:
        """The MAC address of the interface, once it has been found."""
        return self._addresses

    def trouble(self) -> str:
        """Return the present problem with its remedy; empty if there is none."""
        return self._trouble

    def _read(self, now_s: float) -> None:
        interface, rows = asyncio.run(_ask_kernel(self._wanted))
        self._addresses = (interface.get_attr("NL80211_ATTR_MAC"),)
        self._signals.note(_stations(rows), now_s)
        _check_up(_name_of(interface))
        useless = f"the driver of {_name_of(interface)} gives no possible signal strength; use another card"
        self._trouble = useless if self._signals.is_useless(now_s) else ""


async def _ask_kernel(wanted: str) -> tuple[Any, list[Any]]:
    """The interface and its stations. pyroute2's synchronous class leaks its sockets if the kernel has no nl80211."""
    from pyroute2.iwutil import AsyncIW  # slow, and the launcher loads this module only to check options
    from pyroute2.netlink.exceptions import NetlinkError

    try:
        async with asyncio.timeout(ANSWERS_S), AsyncIW() as kernel:
            kernel.module_err_level = "debug"
            await kernel.setup_endpoint()
            interface = _choose([one async for one in await kernel.get_interfaces_dump()], wanted)
            index = interface.get_attr("NL80211_ATTR_IFINDEX")  # it changes when the card is plugged in again
            return interface, [one async for one in await kernel.get_stations(index)]
    except TimeoutError as problem:
        raise Unreadable("nl80211 does not answer; check the card with `iw dev`") from problem
    except (NetlinkError, OSError) as problem:
        if isinstance(problem, NetlinkError) and problem.code == errno.ENOENT:
            raise Unreadable("the kernel has no nl80211; plug in a Wi-Fi card, and load its driver") from problem
        raise Unreadable(f"nl80211 fails with {problem}; check the card with `iw dev`") from problem


def _name_of(interface: Any) -> str:
    return str(interface.get_attr("NL80211_ATTR_IFNAME") or "")


def _check_up(name: str) -> None:
    """Raise Unreadable if an interface is down. Its empty table of stations would look like being out of reach."""
    state = net_if_stats().get(name)
    if state is not None and "up" not in state.flags.split(","):  # `isup` is false also for a client out of reach
        raise Unreadable(f"{name} is down; switch flight mode off, and keep the host awake")


def _choose(interfaces: Sequence[Any], wanted: str) -> Any:
    types = {_name_of(one): one.get_attr("NL80211_ATTR_IFTYPE") for one in interfaces}
    usable = [name for name, kind in types.items() if name and kind in (STATION, ACCESS_POINT, AD_HOC, MESH)]
    if not usable:
        raise Unreadable("the host has no Wi-Fi interface; plug in a card, and check it with `iw dev`")
    if wanted:
        chosen = [wanted] if wanted in usable else []
    else:
        chosen = [name for name in usable if types[name] in (AD_HOC, MESH)] or usable
    if len(chosen) != 1:
        fault = "the host has several Wi-Fi interfaces" if chosen else f"the host has no Wi-Fi interface '{wanted}'"
        raise Unreadable(f"{fault}; set interface to the team's: {' or '.join(usable)}")
    return next(one for one in interfaces if _name_of(one) == chosen[0])


def _stations(rows: Iterable[Any]) -> Iterator[Station]:
    """The stations with a link. A row without the time of its last frame may be a minute old, and is left out."""
    for row in rows:
        address = row.get_attr("NL80211_ATTR_MAC")
        info = row.get_attr("NL80211_ATTR_STA_INFO")
        is_linked = address and info and info.get_attr("NL80211_STA_INFO_PLINK_STATE") in (None, ESTABLISHED)
        if is_linked and (inactive_ms := info.get_attr("NL80211_STA_INFO_INACTIVE_TIME")) is not None:
            last_dbm = info.get_attr("NL80211_STA_INFO_SIGNAL")
            mean_dbm = info.get_attr("NL80211_STA_INFO_SIGNAL_AVG")
            yield Station(address, inactive_ms / 1e3, last_dbm, mean_dbm)
