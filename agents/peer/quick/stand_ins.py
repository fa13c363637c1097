"""What takes the place of the election, the agreement on the tree, and each robot's own estimate in a quick tour."""

# ruff: noqa: ARG002, ARG005 - a stand-in takes all the arguments of what it stands for

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable
from typing import Final

from agents.briefing import Briefing, Person
from agents.role import Effect, Event, Heard
from agents.sensing.latest_ranges import LATEST_S, LatestRanges
from agents.sensing.shared_estimate import SharedEstimate
from agents.sensing.sighted_set import AgentSight, PersonSet
from agents.sensing.walked_region import WalkedRegion
from agents.team.allegiance import Allegiance
from agents.team.topology import TeamTree
from estimation.measurements.learned_bounds import LearnedBounds
from protocol.election import LEASE_S
from protocol.election.membership import Presence
from protocol.messages import Authority, Instructed, NamedEdge, Term, Warrant

ELECTED_S: Final = 0.1
"""Mission time at which the leader's term begins. The first election takes about so long."""

_WARRANT: Final = Warrant(lease_s=LEASE_S, marks=())


class FixedAllegiance(Allegiance):
    """An allegiance to one leader, who is never elected and never replaced. Each order is obeyed for a lease.

    Args:
        name: of this voter.
        leader: the name of the leader.
        has_majority: says whether the leader is joined to a majority of the voters at present.
    """

    hears = frozenset({"state", "intent"})

    def __init__(self, name: str, leader: str, has_majority: Callable[[], bool]) -> None:
        self.name, self.incarnation, self.is_restarted, self.instructed = name, 0, False, None
        self.is_there = lambda peer, incarnation: self.presence(peer) is Presence.PRESENT
        self._term, self._has_majority = Term(epoch=1, leader=leader, incarnation=0), has_majority
        self._now_s, self._until_s = 0.0, -math.inf
        self._heard_s: dict[str, float] = {}

    @property
    def next_s(self) -> float:
        """When the term begins."""
        return ELECTED_S if self._now_s < ELECTED_S else math.inf

    @property
    def term(self) -> Term | None:
        """The one term, if this voter is the leader."""
        return self._term if self.name == self._term.leader and self._now_s >= ELECTED_S else None

    @property
    def followed(self) -> Term:
        """The one term."""
        return self._term

    @property
    def obeyed_until_s(self) -> float:
        """The end of the last order's lease."""
        return self._until_s

    def leads(self, now_s: float) -> bool:
        """Whether this voter is the leader, and has a majority."""
        return self.term is not None and self._has_majority()

    def obeyed(self, now_s: float) -> Term | None:
        """The one term, during the lease of the last order."""
        return self._term if now_s < self._until_s else None

    def warrant(self, now_s: float) -> Warrant | None:
        """A warrant for an order, while this voter leads."""
        return _WARRANT if self.leads(now_s) else None

    def take(
        self, kind: str, authority: Authority, sender: str, incarnation: int, warrant: Warrant, now_s: float
    ) -> str:
        """Obey an order, which is never refused."""
        self._until_s = now_s + warrant.lease_s
        return ""

    def note_obeyed(self, until_s: float, now_s: float) -> Iterable[Effect]:
        """Record nothing: the term never changes."""
        return ()

    def given_after_s(self, warrant: Warrant) -> float:
        """The present time: orders arrive at once."""
        return self._now_s

    def remember(self, instructed: Instructed) -> None:
        """Keep the instructions, without a disk."""
        self.instructed = instructed

    def presence(self, peer: str) -> Presence:
        """Whether a peer was heard within a lease."""
        is_heard = peer == self.name or self._now_s < self._heard_s.get(peer, -math.inf) + LEASE_S
        return Presence.PRESENT if is_heard else Presence.GONE

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note the time, and who is heard."""
        self._now_s = now_s
        if isinstance(event, Heard):
            self._heard_s[event.envelope.sender] = now_s
        return ()


class SettledTree(TeamTree):
    """A tree that needs no agreement: each one that the leader plans is in force."""

    def __init__(self) -> None:
        pass

    def is_in_force(self, edges: Collection[NamedEdge]) -> bool:
        """Always."""
        return True

    def look(self, now_s: float) -> list[Effect]:
        """Judge no link."""
        return []


class PooledEstimate(SharedEstimate):
    """A robot's estimate that keeps only the robot's own ranges, and reads the set from the team's one estimate.

    Args:
        pool: the team's estimate, which has to be given the messages of this one.
        briefing: of the mission.
        person: whose position is estimated.
        name: of the robot.
        sight: returns that of the present map.
    """

    def __init__(
        self, pool: SharedEstimate, briefing: Briefing, person: Person, name: str, sight: Callable[[], AgentSight]
    ) -> None:
        super().__init__(briefing.team, person, briefing.ranging, name, 0, sight, seed=briefing.seed)
        self._pool = pool

    @property
    def newest_s(self) -> float:
        """Time of the newest range of this robot or the team."""
        return max(self._newest_s, self._pool.newest_s)

    @property
    def radios(self) -> LearnedBounds:
        """What the team knows of the radios."""
        return self._pool.radios

    def state_at(self, now_s: float) -> PersonSet:
        """The team's set."""
        return self._pool.state_at(now_s)

    def where(self, now_s: float) -> tuple[WalkedRegion, float] | None:
        """Where the person may have been, by the team's set."""
        return self._pool.where(now_s)

    def latest(self, now_s: float, over_s: float = LATEST_S) -> LatestRanges:
        """The team's last ranges."""
        return self._pool.latest(now_s, over_s)

    def seen_by(self, now_s: float) -> frozenset[str]:
        """The peers that range the person."""
        return self._pool.seen_by(now_s)
