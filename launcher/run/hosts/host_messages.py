"""What the launchers of one team on several hosts say to each other.

Those who join ask the one that runs, five times a second, and it answers. During a run they share the team's radio, so
the answer waits until there is news. Both say what is so and what shall be, rather than what has changed. So a lost
answer costs nothing, and one who comes late needs no history. Only commands are numbered, as each is to be carried out
once. Each exchange also compares the clocks (:mod:`launcher.run.hosts.clock_match`).
Hosts that are out of range ask over others (:mod:`launcher.run.hosts.uplink`).
"""

from __future__ import annotations

from typing import Annotated, Final, Literal

import msgspec

from launcher.run.hosts.kit.survey import HostSurvey
from protocol.messages import Name, Point

ASK_EVERY_S: Final = 0.2
ANSWER_WITHIN_S: Final = 1.0
GONE_AFTER_S: Final = 2.5
"""A host that has not asked for this long is out of reach."""

CALM_S: Final = 5.0
"""Time for which an answer without news is held back during a run."""

LEASE_MS: Final = 10_000
"""Of the links between launchers. A short one would cost more packets than all that they say."""

LONGEST_WAIT_S: Final = 10.0
"""No question waits longer for its answer."""

PARTING_S: Final = 3 * ASK_EVERY_S
"""Launchers stay for this long after the last recording has arrived, so that the hosts behind them learn that too."""


class PeerThere(msgspec.Struct, frozen=True, kw_only=True):
    """A peer on the host that asks."""

    name: Name
    runs: bool = False
    """Whether it has a process."""
    gone: str = ""
    """Why it will not come back by itself; empty if it will."""
    incarnation: int = 0
    place: Point | None = None
    """Where its body is."""


class GaugedLink(msgspec.Struct, frozen=True, kw_only=True):
    """What the host of one peer has received over UDP from that of another (:mod:`launcher.run.hosts.link_gauge`)."""

    speaker: Name
    hearer: Name
    delivery: float
    """The share of the datagrams that arrived."""
    bit_s: float | None
    """The rate at which a burst arrived; None: no burst did."""


class HostReport(msgspec.Struct, frozen=True, kw_only=True):
    """A launcher that joins says how things are, and asks what to do."""

    joined: str
    """Names this process."""
    peers: tuple[PeerThere, ...]
    version: str
    """Of Sightline."""
    mission: str
    """Digest of the mission that it has been prepared for (:func:`launcher.run.hosts.host_folder.digest_mission`)."""
    unix_s: float
    """What its wall clock shows. Only people are told."""
    clock_error_s: float | None = None
    """How wrong its mission time may be; None: it is still finding out."""
    unheard: tuple[tuple[Name, Name], ...] = ()
    """Before the run: a peer here, and one of another host that has not answered it of late."""
    run: str = ""
    """The run that its peers take part in (:attr:`agents.mission.Mission.recording_id`)."""
    delivered: bool = False
    """Whether nothing is left to send of what it recorded."""
    done: int | None = None
    """Number of the last command that it has carried out; None: it has just started, and earlier ones do not concern
    it."""
    over: tuple[Name, ...] = ()
    """The launchers that pass this report on, the nearest to its sender first."""
    meeting: str = ""
    """:attr:`HostWord.meeting` of the last answer. A report counts only with the right one, …"""
    number: int = 0
    """… and only if this has risen. So a host that has passed a report on cannot use it again, in any run."""
    waits_s: Annotated[float, msgspec.Meta(ge=0, le=CALM_S)] = 0.0
    """For how long the answer may wait for news."""
    links: tuple[GaugedLink, ...] | None = None
    """None until it has measured them for ``doctor``."""
    kit: HostSurvey | None = None
    """None until it has surveyed its kit for ``doctor``."""


class RunBegins(msgspec.Struct, frozen=True, kw_only=True):
    """The run that those who ask shall take part in."""

    folder: str
    """Name of its folder."""
    run: str
    epoch_unix_s: float
    began_s: float
    """When mission time began, by the clock of the host that answers."""
    duration_s: float | None
    incarnations: dict[Name, int]
    """The next one of each peer that asks."""


class HostCommand(msgspec.Struct, frozen=True, kw_only=True):
    """Do this once with the process of a peer."""

    number: int
    action: Literal["kill", "pause", "start"]
    who: Name
    for_s: float | None = None
    lose_disk: bool = False
    place: Point | None = None


class HostWord(msgspec.Struct, frozen=True, kw_only=True):
    """The answer of the launcher that runs the team."""

    heard_s: float
    """When the question arrived, by the clock of the host that answers;"""
    said_s: float
    """and when the answer left."""
    meeting: str = ""
    """Names the process that answers."""
    refused: str = ""
    """Why the sender cannot take part."""
    missing: tuple[Name, ...] = ()
    """Who has not joined yet."""
    begins: RunBegins | None = None
    over: bool = False
    """Whether the run is over, and all processes shall end."""
    awaited: tuple[Name, ...] = ()
    """After the run: peers whose hosts are still sending their recordings, and may need others to pass them on."""
    commands: tuple[HostCommand, ...] = ()
    lost: dict[Name, dict[Name, int]] = {}
    """Speaker → hearer → percentage of messages that are lost on purpose."""
    paces: dict[Name, float] = {}
    """Bodies that drive another share of their speed than all of it."""
    gauges: bool = False
    """Whether the hosts shall measure their links."""
    surveys: bool = False
    """Whether they shall survey their kits."""


def meeting_key(team: str) -> str:
    """The key under which the launcher of a run answers."""
    return f"host/v1/{team}/run"


def offer_key(team: str, name: str) -> str:
    """The key under which a launcher offers its neighbours a route to the launcher of the run."""
    return f"host/v1/{team}/offer/{name}"


def errand_key(team: str, name: str) -> str:
    """The key under which a launcher takes questions to pass on."""
    return f"host/v1/{team}/errand/{name}"


def echo_key(team: str, peer: str) -> str:
    """The key under which the host of a peer answers before the run."""
    return f"host/v1/{team}/echo/{peer}"
