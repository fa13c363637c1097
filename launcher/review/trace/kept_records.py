"""Collects the records of a mission as they come, and keeps the bulky kinds compressed."""

from __future__ import annotations

from array import array
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Final

from agents.core.records import (
    AnyRecord,
    Connectivity,
    Echoes,
    Estimate,
    Hearing,
    Lateness,
    Measured,
    Obeyed,
    Planned,
    Stepped,
    Told,
    Track,
    Weighed,
)
from launcher.review.trace.packed_list import PackedList
from protocol.messages import AlarmReport, CoverageReport, EstimateReport, MapCorrections

SIGN_OF_LIFE: Final = Weighed(costs={})
"""A placeholder record that only shows that its peer was running."""


class KeptRecords:
    """The parts of a :class:`~launcher.review.trace.mission_trace.MissionTrace`, under the names that they have there.

    Args:
        ordered: the first records, by time: mission time in seconds, peer, record.
    """

    def __init__(self, ordered: Iterable[tuple[float, str, AnyRecord]] = ()) -> None:
        self.tracks = defaultdict[str, PackedList[tuple[float, Track]]](PackedList)
        self.estimates = PackedList[tuple[float, str, Estimate]]()
        self.hearings = PackedList[tuple[float, str, Hearing]]()
        self.lateness = PackedList[tuple[float, str, Lateness]]()
        self.obeyed = PackedList[tuple[float, str, Obeyed]]()
        self.measured = PackedList[tuple[float, str, Measured]]()
        self.stepped = PackedList[tuple[float, str, Stepped]]()
        self.planned = PackedList[tuple[float, Planned]]()
        self.told_estimates = PackedList[tuple[float, EstimateReport]]()
        self.alarms = PackedList[tuple[float, AlarmReport]]()
        self.coverages = PackedList[tuple[float, CoverageReport]]()
        self.corrections = PackedList[tuple[float, MapCorrections]]()
        self._times_s = array("d")
        self._peers: list[str] = []
        self._records: list[AnyRecord] = []
        for entry in ordered:
            self.add(*entry)

    @property
    def ends_s(self) -> float:
        """The time of the last record; 0 if there is none."""
        return self._times_s[-1] if self._times_s else 0.0

    def add(self, time_s: float, peer: str, record: AnyRecord) -> None:
        """Keep a record that is no earlier than the last one."""
        kept: AnyRecord = SIGN_OF_LIFE
        match record:
            case Track():
                self.tracks[peer].append((time_s, record))
            case Estimate():
                self.estimates.append((time_s, peer, record))
            case Hearing():
                self.hearings.append((time_s, peer, record))
            case Lateness():
                self.lateness.append((time_s, peer, record))
            case Obeyed():
                self.obeyed.append((time_s, peer, record))
            case Measured():
                self.measured.append((time_s, peer, record))
            case Stepped():
                self.stepped.append((time_s, peer, record))
            case Planned():
                self.planned.append((time_s, record))
            case Told(body=EstimateReport() as estimate):
                self.told_estimates.append((time_s, estimate))
            case Told(body=AlarmReport() as report) if report.alarms:
                self.alarms.append((time_s, report))
            case Told(body=CoverageReport() as coverage):
                self.coverages.append((time_s, coverage))
            case Told(body=MapCorrections() as found):
                if not self.corrections or found.revision > self.corrections[-1][1].revision:
                    self.corrections.append((time_s, found))
            case Echoes():
                return  # only drawings show them
            case Weighed() | Connectivity() | Told(body=AlarmReport()):
                pass  # no figure needs them
            case _:
                kept = record

        self._times_s.append(time_s)
        self._peers.append(peer)
        self._records.append(kept)

    def timeline(self) -> Iterator[tuple[float, str, AnyRecord]]:
        """Return all records by time, with :data:`SIGN_OF_LIFE` in place of each bulky one."""
        return zip(self._times_s, self._peers, self._records, strict=True)
