"""Simulates a mission with faults, and reads what its peers have recorded."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations, pairwise
from typing import TypeVar

from msgspec import structs

from agents.core.records import AnyRecord, Decision, LogLine, Ordered, TermChange, Track
from agents.mission import Mission, RosterEntry, Scripted
from launcher.describe.scenario_file.fault_timetable import Fault, Timetable
from launcher.simulate.virtual_team import SimulatedTeam
from protocol.messages import Term
from tests.faults.light_team import DEPTH_M, RADIUS_M, LightCasting, lane

ROBOTS = tuple(f"robot{number}" for number in range(1, 5))
TEAM = ("base", *ROBOTS)

Kind = TypeVar("Kind", bound=AnyRecord)


def mission() -> Mission:
    """The agent walks along the room for as long as anybody looks."""
    robots = (RosterEntry(name=name, role="robot", start=lane(number)) for number, name in enumerate(ROBOTS))
    return Mission(
        team="team",
        map_path="",
        roster=(
            RosterEntry(name="base", role="base_station", start=(1.0, DEPTH_M / 2 + 4.5)),
            RosterEntry(name="agent", role="tracked_agent", start=(3.0, DEPTH_M - 1.0)),
            *robots,
        ),
        behaviour=Scripted(goals=((22.0, DEPTH_M - 1.0),), start_after_s=1.0),
        robot_radius_m=RADIUS_M,
        agent_radius_m=RADIUS_M,
        robot_speed_m_s=1.2,
        agent_speed_m_s=0.8,
        control_hz=5.0,
        heartbeat_hz=2.0,
        planning_period_s=0.5,
        decomposition="inflection",
        duration_s=20.0,
        seed=1,
        epoch_unix_s=0.0,
        planning_delay_s=0.05,
    )


class Play:
    """A mission with faults, and what its peers recorded."""

    def __init__(
        self, *faults: Fault, until_s: float, without: str = "", period_s: float = 0.5, **changes: object
    ) -> None:
        self.records: list[tuple[float, str, AnyRecord]] = []
        what = structs.replace(mission(), planning_period_s=period_s, **changes)
        what = structs.replace(what, roster=tuple(entry for entry in what.roster if entry.name != without))
        self.team = SimulatedTeam(
            what,
            LightCasting(what),
            lambda time_s, peer, record: self.records.append((time_s, peer, record)),
            faults=Timetable(faults=faults),
        )
        self.until_s = until_s
        self.team.time.run_until(until_s)
        self.check()

    def check(self) -> None:
        """No two led, and no two were obeyed, at the same time; nobody obeyed a leader that did not lead."""
        led = list(self.spans("leads"))
        obeyed = list(self.spans("obeys"))
        for (_, term, begin_s, end_s), (_, other, from_s, to_s) in combinations(led, 2):
            assert term == other or min(end_s, to_s) <= max(begin_s, from_s), f"{term} and {other} led"
        for (_, term, begin_s, end_s), (_, other, from_s, to_s) in combinations(obeyed, 2):
            same = (term.leader, term.incarnation) == (other.leader, other.incarnation)
            assert same or min(end_s, to_s) <= max(begin_s, from_s), f"{term} and {other} were obeyed"

    def spans(self, what: str) -> Iterator[tuple[str, Term, float, float]]:
        """Who led or obeyed in which term, from when to when."""
        for name in dict.fromkeys(peer for _, peer, _ in self.of(TermChange)):
            offices = [(time_s, record) for time_s, peer, record in self.of(TermChange) if peer == name]
            ends = [time_s for time_s, peer, record in self.of(Track) if peer == name]
            for (begin_s, office), following in zip(offices, [*offices[1:], None], strict=True):
                if (term := getattr(office, what)) is None:
                    continue
                if following is None:
                    end_s = self.until_s if max(ends) > self.until_s - 1.0 else max(ends)
                elif following[1].incarnation != office.incarnation:
                    end_s = max(time_s for time_s in ends if time_s < following[0])
                else:
                    ended_s = following[1].led_until_s if what == "leads" else following[1].obeyed_until_s
                    end_s = following[0] if ended_s is None else ended_s
                yield name, term, begin_s, end_s

    def of(self, kind: type[Kind]) -> list[tuple[float, str, Kind]]:
        """Records of one kind."""
        return [(time_s, peer, record) for time_s, peer, record in self.records if isinstance(record, kind)]

    def leaders(self) -> list[tuple[float, str]]:
        """Who took office when."""
        return [
            (time_s, peer)
            for time_s, peer, record in self.of(LogLine)
            if record.text.startswith("elected leader in epoch")
        ]

    def plans(self) -> list[tuple[float, str, int, int]]:
        """When a plan was ordered first, by whom, in which epoch, and its number."""
        seen: dict[tuple[str, int, int], float] = {}
        for time_s, peer, ordered in self.of(Ordered):
            seen.setdefault((peer, ordered.epoch, ordered.motion.plan), time_s)
        return [(time_s, *what) for what, time_s in seen.items()]

    def decisions(self) -> list[int]:
        return [record.deployment.decision for _, _, record in self.of(Decision)]

    def travelled_m(self, robot: str, begin_s: float, end_s: float) -> float:
        """Along its lane."""
        places = [r.position[0] for t, peer, r in self.of(Track) if peer == robot and begin_s <= t <= end_s]
        return sum(abs(b - a) for a, b in pairwise(places))

    def logs(self, peer: str, word: str) -> list[float]:
        """When a peer has logged a line with this in it."""
        return [time_s for time_s, who, line in self.of(LogLine) if who == peer and word in line.text]
