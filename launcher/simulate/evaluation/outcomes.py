"""Stores the outcome of each mission as a line of JSON, so that an interrupted evaluation can resume."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from itertools import count
from pathlib import Path
from typing import Any, Final

import msgspec

from agents.core.plug_ins import TRACK
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.judging.breaks.chain_breaks import ChainBreak
from launcher.review.judging.broken_moment import BrokenMoment
from launcher.review.judging.figures.report_faults import RoleFault
from launcher.review.judging.locating.report_locating import LocatingFigures
from launcher.simulate.evaluation.axes import World, name_method
from launcher.simulate.evaluation.range_tap import RangedWalk
from launcher.simulate.evaluation.tracks import KeptTrack
from launcher.wording import counted
from maps.user_text import decode_any
from protocol.messages import Point

SET_ASIDE: Final = "set_aside.jsonl"

_UNREADABLE: Final = (msgspec.DecodeError, UnicodeDecodeError, RecursionError)


class Shift(msgspec.Struct, frozen=True, kw_only=True):
    """A decision that changed the links of the deployment."""

    at_s: float
    places: dict[str, Point]
    """The position of each peer."""
    goals: dict[str, Point]
    """The goal of each relay."""
    before: tuple[tuple[str, str], ...]
    """The links before the decision."""
    links: tuple[tuple[str, str], ...]
    """The links after the decision."""


class Outcome(msgspec.Struct, frozen=True, kw_only=True):
    """The results of one mission."""

    state: str
    """A digest of everything that affects the mission, including the seed and Sightline's source. The code of plug-ins
    is not included."""
    map: str
    policy: str
    behaviour: str
    team: str
    """The team's size as written on the command line."""
    robots: int
    seed: int
    duration_s: float
    chain: float
    """Share of the time since the first deployment in which a chain joined the base station and the person, from 0 to
    1."""
    visible: float
    """Share of that time in which any member of the team saw the person."""
    hindsight: float
    """A lower bound on the contact of a team that knows the person's whole path in advance (:mod:`.hindsight`)."""
    driven_m: float
    walked_m: float
    overlaps: int
    breaks: tuple[ChainBreak, ...]
    moment: BrokenMoment | None
    failures: tuple[str, ...]
    shifts: tuple[Shift, ...] = ()
    """Some changes of links, only for missions like those of the thesis
    (:mod:`launcher.simulate.evaluation.thesis_section`)."""
    found_s: float | None = None
    """The time at which the team first saw the person; None if it never did."""
    away_s: float | None = None
    """The time that the farthest robot needs to drive to a hidden person's start; None if the person is not hidden."""
    at_most: float = 1.0
    """An upper bound on the contact of any team with these starts (:mod:`launcher.simulate.evaluation.head_start`)."""
    first_deployment_s: float = 0.0
    """The time from which shares are counted."""
    chain_made_s: float | None = 0.0
    """The time at which a chain first joined the base station and the person; None if none ever did."""
    persons: dict[str, float] = {}
    """For each person of a crew who entered the building, the share of the time in contact. With a crew, ``chain`` and
    ``visible`` refer to all persons together."""
    counted_s: float | None = None
    """With a crew: the time since the first deployment in which anybody was inside."""
    ran_empty: int = 0
    """Number of robots whose batteries ran empty."""
    role_faults: tuple[RoleFault, ...] = ()
    """The robots that were hit by the scenario's faults of the relay or the escort, with the times of these faults."""
    quick: bool = False
    """Whether the mission was a quick tour. This version runs none, so it never reuses such an outcome."""
    estimator: str = TRACK
    locating: LocatingFigures | None = None
    """The figures of the estimator; None if the team located nobody."""
    progress_m_min: float | None = None
    """The person's progress towards their goals (:mod:`.pace`); None without goals."""
    held: float | None = None
    """Share of the time in which advice held the person; None if they ignore advice."""
    policy_share: float | None = None
    """Share of the robots' time with a task in which that task came from the policy; None if no robot ever had a
    task."""
    weighted_share: float | None = None
    """Share of that time in which a weight or term of the options had acted on the task; None without any."""
    plug_ins: tuple[str, ...] = ()
    """The user's own classes that took part."""
    ranged: tuple[RangedWalk, ...] | None = None
    """The ranges and true positions that replays need; None if they were not asked for."""
    world: World = "whole"
    """The world in which the mission ran. The fast world does not judge overlaps or single breaks, and has no offline
    optimum."""
    hold_up_s: float | None = None
    """The longest time for which robots barred a person's way; None in the fast world."""
    tracks: tuple[KeptTrack, ...] | None = None
    """The true tracks of the peers; None if they were not asked for."""
    policy_options: dict[str, Any] = {}
    """The policy's options, from the command line and from the scenario."""
    estimator_options: dict[str, Any] = {}
    """The estimator's options, from the command line and from the scenario."""
    sources: dict[str, str] = {}
    """A digest of the source of the user's policy and estimator, by the name of the class."""
    series: dict[str, int] = {}
    """For each plug-in, the series to which the mission belongs (:mod:`.reuse`)."""

    @property
    def follows_advice(self) -> bool:
        """Whether any person followed advice. Waiting raises contact, so such missions are pooled apart."""
        return self.held is not None

    @property
    def method(self) -> str:
        """Policy and estimator in one name."""
        return name_method(self.policy, self.estimator)

    @property
    def lost_s(self) -> float:
        """Seconds without a chain since the first deployment, whatever the reason."""
        counted_s = self.duration_s - self.first_deployment_s if self.counted_s is None else self.counted_s
        return (1.0 - self.chain) * counted_s

    @property
    def unmade_s(self) -> float:
        """The part of :attr:`lost_s` that passed before the chain was first made."""
        made_s = self.duration_s if self.chain_made_s is None else self.chain_made_s
        unmade_s = max(0.0, made_s - self.first_deployment_s)
        return min(unmade_s, self.lost_s) if self.persons else unmade_s

    @property
    def cell(self) -> tuple[str, str, str, str]:
        """The map, behaviour, method and team, which all missions of a cell have in common."""
        return self.map, self.behaviour, self.method, self.team


class OutcomeFile:
    """A file with one outcome on each line. A line may move to another file, but is never deleted or rewritten.

    Args:
        file: the path. The file is created with the first outcome.
        announce: takes a message whenever lines move to another file.
    """

    def __init__(self, file: Path, announce: Callable[[str], None] = lambda _: None) -> None:
        self._file = file
        self._announce = announce
        self._has_set_aside = False

    def read(self) -> dict[str, Outcome]:
        """Return all outcomes, by their ``state``.

        An incomplete last line is moved to ``cut_off.txt`` in the same folder.

        Raises:
            ScenarioFault: the file holds something else.
        """
        return {outcome.state: outcome for outcome in self.read_all()}

    def read_all(self) -> list[Outcome]:
        """As :meth:`read`, but return the outcome of each line. Several may have one state."""
        return [outcome for _, outcome in self._read_lines()]

    def add(self, outcome: Outcome) -> None:
        """Write an outcome at once."""
        _append(self._file, [msgspec.json.encode(outcome)])

    def set_aside(self, is_doubtful: Callable[[Outcome], bool]) -> None:
        """Move some outcomes to ``set_aside.jsonl`` in the same folder. Sightline never reads that file.

        The file holds only what this object has moved. An earlier file gets a number, as in ``set_aside.1.jsonl``.
        """
        lines = self._read_lines()
        doubtful = [line for line, outcome in lines if is_doubtful(outcome)]
        if not doubtful:
            return

        aside = self._file.with_name(SET_ASIDE)
        if aside.exists() and not self._has_set_aside:
            numbered = (aside.with_suffix(f".{number}.jsonl") for number in count(1))
            aside.rename(next(file for file in numbered if not file.exists()))
        self._has_set_aside = True

        _append(aside, doubtful)
        self._keep_only(line for line, outcome in lines if not is_doubtful(outcome))
        self._announce(f"Moved {counted(len(doubtful), 'stored mission')} with your own code to {aside}.")

    def _read_lines(self) -> list[tuple[bytes, Outcome]]:
        """Each line that is not empty, with its outcome."""
        whole = self._file.read_bytes() if self._file.exists() else b""
        lines = whole.split(b"\n")
        lines[0] = decode_any(lines[0]).content.encode()  # an editor may have put a byte order mark before it
        is_cut_off = bool(lines[-1].strip()) and not _is_json(lines[-1])
        cut_off = [lines.pop()] if is_cut_off else []
        found = [(line, self._decode(line, number)) for number, line in enumerate(lines, 1) if line.strip()]

        if is_cut_off:
            _append(rest := self._file.with_name("cut_off.txt"), cut_off)
            self._keep_only(line for line, _ in found)
            self._announce(f"Moved the last line of {self._file} to {rest}, because it is cut off.")
        return found

    def _keep_only(self, lines: Iterable[bytes]) -> None:
        draft = self._file.with_suffix(".new")  # so that an interruption loses nothing
        draft.write_bytes(b"".join(line + b"\n" for line in lines))
        draft.replace(self._file)

    def _decode(self, line: bytes, number: int) -> Outcome:
        try:
            return msgspec.json.decode(line, type=Outcome)
        except _UNREADABLE as problem:
            raise ScenarioFault(
                f"{self._file}: line {number} is not an outcome of this version ({problem}); name another folder "
                "with --output, or remove that line"
            ) from problem


def _is_json(line: bytes) -> bool:
    try:
        msgspec.json.decode(line)
    except _UNREADABLE:
        return False
    return True


def _append(file: Path, lines: Iterable[bytes]) -> None:
    """Append lines to a file, whose last line may lack its newline."""
    with file.open("a+b") as stream:
        stream.seek(max(stream.tell() - 1, 0))
        line_end = b"" if stream.read(1) in (b"", b"\n") else b"\n"
        stream.write(line_end + b"".join(line + b"\n" for line in lines))
