"""Reconstructs the messages of a mission from its records.

A recording contains the messages that operators got. A recording in an older format lacks them, so its chain and region
are reconstructed from what the peers knew. Simulated bodies are shown at their true positions, whereas the original
messages had the positions that the robots believed.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import groupby, tee
from typing import Final

from msgspec import structs

from agents.core.records import (
    Advised,
    AnyRecord,
    Carried,
    Charge,
    Connectivity,
    Decision,
    Estimate,
    Measured,
    Mishap,
    Ordered,
    TermChange,
    Told,
    TopologyChange,
    Track,
)
from agents.mission import Mission
from agents.reporting.situation_text import describe_chain
from launcher.watch.console.reel import MOMENT_S, Instant, Reel
from launcher.watch.console.worded_estimates import worded
from protocol.messages import (
    Advice,
    AnyBody,
    Authority,
    BatteryReport,
    ChainLink,
    ChainReport,
    DeploymentOrder,
    Envelope,
    EstimateReport,
    Intent,
    LinkReport,
    MapCorrections,
    MemberTree,
    State,
    Topology,
    Warrant,
)

PRESENT_S: Final = 2.0
"""A peer that has recorded nothing for this long was down."""

UNTIL_NEXT_S: Final = 86400.0
"""Validity of reconstructed advice. Only changes of the advice are recorded, so each advice has to outlast the longest
mission."""

FATAL_FAULTS: Final = ("kill", "crash")
"""The kinds of fault that end a process."""


def make_reel(records: Iterable[tuple[float, str, AnyRecord]], mission: Mission) -> Reel:
    """Return the moments of a recorded mission.

    Args:
        records: mission time in seconds, peer and record, sorted by time.
        mission: the mission.
    """
    known, ahead = tee(records)
    remade = _Remade(mission, complete=any(isinstance(record, Told) for _, _, record in ahead))
    del ahead  # otherwise tee would keep all records that this iterator has not read

    reel = Reel()
    names = {entry.name for entry in mission.roster}
    seen_s = dict[str, float]()
    persons = mission.person_traits
    number = 0

    for moment, group in groupby(known, key=lambda entry: int(entry[0] / MOMENT_S)):
        at_s = round((moment + 1) * MOMENT_S, 3)
        tracks: dict[str, Track] = {}
        said: list[Envelope] = []
        for time_s, peer, record in group:
            if peer in names:
                seen_s[peer] = time_s
            if isinstance(record, Track):
                tracks[peer] = record
                continue
            if isinstance(record, Told) and isinstance(record.body, MapCorrections):
                reel.revisions.add(at_s, record.body)
                continue
            if isinstance(record, Carried):
                reel.add_arrival(time_s, peer, record, mission)
            if isinstance(record, Mishap) and record.kind in FATAL_FAULTS and not record.over:
                for name in record.who:
                    seen_s.pop(name, None)
            for sender, body in remade.bodies(time_s, peer, record):
                number += 1
                said.append(_envelope(sender, number, mission.epoch_unix_s + time_s, body))

        for peer, track in tracks.items():
            if (state := _report(track, announces=peer in persons and persons[peer].announces)) is not None:
                number += 1
                said.append(_envelope(peer, number, mission.epoch_unix_s + at_s, state))

        up = frozenset(peer for peer, last_s in seen_s.items() if last_s > at_s - PRESENT_S)
        places = {name: tracks[name].position for name in persons if name in tracks and persons[name].simulated}
        reel.add(Instant.of(at_s, tuple(said), up, places))
    return reel


class _Remade:
    """Reconstructs messages from records, and remembers the state that later messages repeat.

    Args:
        mission: the mission.
        complete: whether the recording contains the messages that operators got.
    """

    def __init__(self, mission: Mission, *, complete: bool) -> None:
        self._base = mission.base_station.name
        self._agent = mission.tracked_agent.name
        self._complete = complete
        self._order: DeploymentOrder | None = None
        self._persons = mission.person_traits.keys()
        self._advice: dict[str, Advice] = {}
        """The latest advice on the device of each person."""
        self._leader: str | None = None
        self._epoch = 0
        self._holds: tuple[bool | None, float] = (None, 0.0)
        """Whether the chain holds, and since when."""

    def bodies(self, time_s: float, peer: str, record: AnyRecord) -> Iterator[tuple[str, AnyBody]]:
        """Yield the messages that a record stands for, each with its sender."""
        match record:
            case Told(body=body):
                yield peer, body
            case Advised(what=what, text=text):
                epoch = 0 if record.is_own else self._epoch
                agent = peer if peer in self._persons else self._agent
                self._advice[agent] = Advice(
                    epoch=epoch,
                    what=what,
                    valid_for_s=UNTIL_NEXT_S,
                    text=text,
                    agent=agent,
                    source=record.source,
                    reason=record.reason,
                )
                yield peer, self._advice[agent]
            case Mishap(over=False) if record.kind in FATAL_FAULTS:
                for agent in self._advice.keys() & record.who:
                    yield agent, structs.replace(self._advice[agent], valid_for_s=0.0)
            case Measured(links=links):
                yield peer, LinkReport(links=links)
            case Charge(charge=charge, endurance_s=endurance_s, charging=charging):
                yield peer, BatteryReport(charge=charge, endurance_s=endurance_s, charging=charging)
            case Decision(deployment=order):
                self._order = order
                yield peer, order
            case Ordered(motion=motion) if self._order is not None:
                self._order = structs.replace(self._order, motion=motion)
                yield peer, self._order
            case TopologyChange(committed=True):
                yield peer, _topology(peer, record)
            case TermChange(leads=leads):
                if leads is not None:
                    self._leader = peer
                    self._epoch = leads.epoch
                elif self._leader == peer:
                    self._leader = None
            case Connectivity() if not self._complete:
                yield self._leader or self._base, self._chain(time_s, record)
            case Estimate() if not self._complete and peer == self._base:
                yield (
                    peer,
                    EstimateReport(
                        epoch=self._epoch,
                        agent=self._agent,
                        center=record.center,
                        area_m2=record.area_m2,
                        outline=record.rings,
                        age_s=record.age_s,
                    ),
                )

    def _chain(self, time_s: float, seen: Connectivity) -> ChainReport:
        if seen.chain_connected is not self._holds[0]:
            self._holds = seen.chain_connected, time_s
        holds = self._holds[0]
        since_s = time_s - self._holds[1]
        edges = () if self._order is None else self._order.edges
        sights = {frozenset(link) for link in seen.links}
        known = len(edges) == len(seen.tree_links)
        links = tuple(
            ChainLink(ends=edge, sees=frozenset(places) in sights if known else None, since_s=0.0)
            for edge, places in zip(edges, seen.tree_links if known else [()] * len(edges), strict=True)
        )
        return ChainReport(
            epoch=self._epoch,
            leader=self._leader,
            holds=holds,
            since_s=since_s,
            links=links,
            text=describe_chain(holds, since_s, links, self._agent, None),
        )


def _report(track: Track, *, announces: bool) -> State | Intent | None:
    """Return a peer's message about its own body; None for an agent that announces nothing."""
    if track.role != "tracked_agent":
        return State(
            position=track.position,
            velocity=track.velocity,
            mode=track.mode,
            target=track.target,
            path=track.path,
            heading_rad=track.heading_rad,
            driving=track.driving,
        )
    if not announces:
        return None
    return Intent(position=track.position, velocity=track.velocity, mode=track.mode, goal=track.target, path=track.path)


def _topology(leader: str, change: TopologyChange) -> Topology:
    tree = MemberTree(number=change.number, members=change.members, edges=change.edges, reason=change.reason)
    authority = Authority(epoch=change.number[0], leader=leader, sequence=0)
    return Topology(authority=authority, warrant=Warrant(lease_s=0.0, marks=()), committed=tree)


def _envelope(sender: str, number: int, sent_at_s: float, body: AnyBody) -> Envelope:
    return worded(Envelope(sender=sender, incarnation=0, sequence=number, sent_at_s=sent_at_s, body=body))
