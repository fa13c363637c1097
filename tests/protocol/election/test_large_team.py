"""Many voters on one busy machine: whoever answers others all the time is late for everything else."""

from __future__ import annotations

from collections.abc import Callable

from protocol.core import Tick
from protocol.election.election import Election
from protocol.election.roster import Roster
from protocol.election.times import ROUND_S
from tests.protocol.election.election_team import Peer, Team
from tests.protocol.election.one_voter import requests

MESSAGE_S = 0.0004
"""Time that the machine needs for a message. If 19 voters ask one another eight times a second, it needs more than it
has; a leader with its followers needs an eighth."""


class BusyMachine(Team):
    """All peers share one processor, where each message waits for those before it."""

    free_from_s = 3.0
    """Until then it starts programs."""

    def _arrive(self, peer: Peer, happen: Callable[[], None]) -> None:
        self.free_from_s = max(self.free_from_s, self.time.now_s) + MESSAGE_S
        self.time.call_at(self.free_from_s, super()._arrive, peer, happen)


def test_a_large_team_on_a_busy_machine_elects_somebody_all_the_same() -> None:
    team = BusyMachine(19, 0)
    team.run(12.0)
    (leader,) = team.leaders()
    assert leader.mind is not None
    assert {team.obeys(name) for name in team.peers} == {leader.mind.term}
    terms = len(team.terms)
    team.run(5.0)
    assert len(team.terms) == terms, "and it goes on to lead"


def test_a_voter_that_has_asked_in_vain_for_long_asks_again_as_soon_as_another_comes() -> None:
    roster = Roster(("base", *(f"robot{number}" for number in range(1, 19))), ("agent",))
    alone = Election(roster, team="t", name="robot1", incarnation=0, promise=None, seed=0, now_s=0.0)
    asked_s = []
    now_s = 0.0
    while len(asked_s) < 8:
        effects = alone.handle(Tick(), now_s)
        asked_s += [now_s] * len(requests(effects))
        now_s = effects[-1].time_s
    assert now_s - asked_s[-1] > 10 * ROUND_S
    alone.hasten(asked_s[-1])
    assert alone.handle(Tick(), asked_s[-1])[-1].time_s <= asked_s[-1] + ROUND_S
