"""The messages between the launchers of one team on several hosts.

Each joining launcher sends a report to the main launcher five times a second, and gets a reply. During a run these
messages use the team's radio, so the reply is held back until there is news. Reports and replies carry the whole actual
and desired state, not changes. So a lost reply does no harm, and a host that joins late needs no history. Only commands
are numbered, because each must be carried out once.

Each exchange also compares the clocks (:mod:`launcher.run.hosts.clock_match`). A host that is out of range sends its
reports through other hosts (:mod:`launcher.run.hosts.uplink`).
"""

from __future__ import annotations

from typing import Annotated, Final, Literal

import msgspec

from launcher.run.hosts.kit.survey import HostSurvey
from protocol.messages import Name, Point

ASK_EVERY_S: Final = 0.2
ANSWER_WITHIN_S: Final = 1.0
GONE_AFTER_S: Final = 2.5
"""Time without a report after which a host counts as out of reach."""

CALM_S: Final = 5.0
"""Time for which an answer without news is held back during a run."""

LEASE_MS: Final = 10_000
"""Lease of the zenoh links between launchers. With a short lease, keep-alives would outnumber all other packets."""

LONGEST_WAIT_S: Final = 10.0
"""Longest time for which a request waits for its reply."""

PARTING_S: Final = 3 * ASK_EVERY_S
"""Time for which launchers keep relaying after the last recording has arrived, so that distant hosts learn of its
arrival."""


class PeerThere(msgspec.Struct, frozen=True, kw_only=True):
    """The state of a peer on a joining host."""

    name: Name
    runs: bool = False
    """Whether the peer has a process."""
    gone: str = ""
    """The reason why the peer will not restart by itself; empty if it will."""
    incarnation: int = 0
    place: Point | None = None
    """Position of the peer's body."""


class GaugedLink(msgspec.Struct, frozen=True, kw_only=True):
    """The measured quality of the UDP link between two peers' hosts (:mod:`launcher.run.hosts.link_gauge`)."""

    speaker: Name
    hearer: Name
    delivery: float
    """The share of the datagrams that arrived."""
    bit_s: float | None
    """The rate at which a burst arrived; None if no burst has arrived."""


class HostReport(msgspec.Struct, frozen=True, kw_only=True):
    """The report by which a joining launcher states its situation and asks for instructions."""

    joined: str
    """Identifier of the sender's process."""
    peers: tuple[PeerThere, ...]
    version: str
    """The sender's version of Sightline."""
    mission: str
    """Digest of the mission that the host was prepared for (:func:`launcher.run.hosts.host_folder.digest_mission`)."""
    unix_s: float
    """The sender's wall-clock time. It is only shown to users."""
    clock_error_s: float | None = None
    """Bound on the error of the sender's mission time; None while it is being measured."""
    unheard: tuple[tuple[Name, Name], ...] = ()
    """Pairs (a, b) of a peer a on this host and a peer b on another host, where b has not answered a recently. They are
    reported only before the run."""
    run: str = ""
    """The run in which the sender's peers take part (:attr:`agents.mission.Mission.recording_id`)."""
    delivered: bool = False
    """Whether the sender has sent all its recordings."""
    done: int | None = None
    """Number of the last command that the sender has carried out. If this is None, the sender has just started, and
    must not get earlier commands."""
    over: tuple[Name, ...] = ()
    """The launchers that forward this report, beginning with the launcher next to the sender."""
    meeting: str = ""
    """The :attr:`HostWord.meeting` of the last reply. A report with another value is ignored."""
    number: int = 0
    """Sequence number, which must rise. This number and :attr:`meeting` prevent a relay from replaying a report."""
    waits_s: Annotated[float, msgspec.Meta(ge=0, le=CALM_S)] = 0.0
    """Longest time for which the reply may wait for news."""
    links: tuple[GaugedLink, ...] | None = None
    """The links that the sender has measured for ``doctor``; None until the measurement is complete."""
    kit: HostSurvey | None = None
    """The survey of the sender's kit for ``doctor``; None until it is complete."""


class RunBegins(msgspec.Struct, frozen=True, kw_only=True):
    """The run in which the joining hosts are to take part."""

    folder: str
    """Name of the run's folder."""
    run: str
    epoch_unix_s: float
    began_s: float
    """Start of mission time, by the main host's clock."""
    duration_s: float | None
    incarnations: dict[Name, int]
    """The next incarnation of each peer on the joining host."""


class HostCommand(msgspec.Struct, frozen=True, kw_only=True):
    """An action that a host carries out once on the process of a peer."""

    number: int
    action: Literal["kill", "pause", "start"]
    who: Name
    for_s: float | None = None
    lose_disk: bool = False
    place: Point | None = None


class HostWord(msgspec.Struct, frozen=True, kw_only=True):
    """The main launcher's reply to a report."""

    heard_s: float
    """Time at which the report arrived, by the main host's clock."""
    said_s: float
    """Time at which the reply left, by the main host's clock."""
    meeting: str = ""
    """Identifier of the main launcher's process."""
    refused: str = ""
    """The reason why the joining host cannot take part; empty if it can."""
    missing: tuple[Name, ...] = ()
    """The peers that have not joined yet."""
    begins: RunBegins | None = None
    over: bool = False
    """Whether the run is over, and all processes shall end."""
    awaited: tuple[Name, ...] = ()
    """After the run: the peers whose hosts are still sending recordings. Other hosts may have to forward these
    recordings."""
    commands: tuple[HostCommand, ...] = ()
    lost: dict[Name, dict[Name, int]] = {}
    """Speaker → hearer → percentage of messages that are lost on purpose."""
    paces: dict[Name, float] = {}
    """Peer → its speed as a share of its normal speed. Peers with normal speed are left out."""
    gauges: bool = False
    """Whether the hosts are asked to measure their links."""
    surveys: bool = False
    """Whether the hosts are asked to survey their kits."""


def meeting_key(team: str) -> str:
    """The key under which the launcher of a run answers."""
    return f"host/v1/{team}/run"


def offer_key(team: str, name: str) -> str:
    """The key under which a launcher offers its neighbours a route to the launcher of the run."""
    return f"host/v1/{team}/offer/{name}"


def errand_key(team: str, name: str) -> str:
    """The key under which a launcher accepts requests that it is to forward."""
    return f"host/v1/{team}/errand/{name}"


def echo_key(team: str, peer: str) -> str:
    """The key under which the host of a peer answers before the run."""
    return f"host/v1/{team}/echo/{peer}"
