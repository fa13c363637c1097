"""Describes the hosts that join a run: missing hosts, missing links, and the offsets of clocks."""

from __future__ import annotations

from collections.abc import Sequence
from importlib.metadata import version
from typing import Final

from agents.mission import Mission
from launcher.run.hosts.guest_book import Guest
from launcher.run.hosts.places import address_of
from launcher.run.hosts.team_reach import cut_off, relays_to
from launcher.wording import counted

STEP_S: Final = 1.0
"""Least difference between wall clocks that is reported."""


def describe_guest(mission: Mission, guest: Guest) -> tuple[str, str]:
    """Describe a host that has joined. Also return a remedy, which is empty if nothing is wrong there."""
    names = " and ".join(peer.name for peer in guest.report.peers)
    error_s = guest.report.clock_error_s
    ahead_s = guest.wall_ahead_s
    known = "mission time is not known there yet"
    if error_s is not None:
        known = f"mission time is known there to within {1e3 * error_s:.1f} ms"
    wall = "" if abs(ahead_s) < STEP_S else f"; its wall clock is {_describe_lead(ahead_s)}, which changes nothing"

    odd = ""
    bound_s = mission.ranging.clock_bound_s
    if guest.report.version != (own := version("sightline")):
        odd = f"it has version {guest.report.version}, and this host has {own}: install the same version on all hosts"
    elif mission.is_ranged and (error_s is None or error_s > bound_s / 2):
        odd = f"make ranging.clock_bound_s, {1e3 * bound_s:g} ms, more than twice that error, or use a faster network"

    address = address_of(mission.entry(guest.report.peers[0].name).endpoint)[0]
    return f"{names} joined from {address}{_over(guest.report.over[::-1])}; {known}{wall}", odd


def describe_missing(mission: Mission, missing: Sequence[str]) -> str:
    """Describe the peers that have not joined, and the command to run on their hosts."""
    places = [f"{name} at {address_of(mission.entry(name).endpoint)[0]}" for name in missing]
    return f"{', '.join(places)}: run `sightline join FOLDER {missing[0]}` there"


def describe_deaf(mission: Mission, unheard: Sequence[tuple[str, str]]) -> tuple[str, str]:
    """Describe the peers that have no route to the base station (at least one), and return a remedy."""
    apart = cut_off(mission, unheard)
    name, other = next(pair for pair in unheard if (pair[0] in apart) != (pair[1] in apart))
    return (
        f"no path leads from {mission.base_station.name} to {', '.join(apart)} ({name} gets no answer from {other})",
        f"bring each host into range of a robot, a router or the base station, and {_open_ports(mission)}; if small "
        "packets pass and large ones do not, lower the MTU",
    )


def describe_relays(mission: Mission, unheard: Sequence[tuple[str, str]]) -> str:
    """Describe the routes over relays in a connected team in which some peers do not hear each other directly."""
    name, other = unheard[0]
    more = len({frozenset(pair) for pair in unheard}) - 1
    deaf = f"{name} gets no answer from {other}" + (f" (and {counted(more, 'more pair')})" if more else "")
    far = [f"{peer}{_over(relays)}" for peer, relays in relays_to(mission, unheard).items() if relays]
    reached = "; ".join(far) or "everybody directly"
    return (
        f"{deaf}, so peers relay: {mission.base_station.name} reaches {reached}. If all hosts are in range of each "
        f"other, {_open_ports(mission)}"
    )


def _over(relays: Sequence[str]) -> str:
    return f" over {', then '.join(relays)}" if relays else ""


def _open_ports(mission: Mission) -> str:
    ports = [address_of(place)[1] for place in (*mission.endpoints, mission.meeting)]
    return f"let TCP and UDP ports {min(ports)} to {max(ports)} pass all firewalls, in both directions"


def _describe_lead(ahead_s: float) -> str:
    """Describe how far a clock is ahead or behind."""
    size_s = abs(ahead_s)
    size = f"{size_s / 3600:.1f} h"
    if size_s < 7200:
        size = f"{size_s:.0f} s" if size_s < 120 else f"{size_s / 60:.0f} min"
    return f"{size} {'ahead' if ahead_s > 0 else 'behind'}"
