"""The obstacles of a part without a leader: who finds them, who gets them, and how long they last."""

from types import SimpleNamespace

import numpy as np
import shapely

from agents.core.role import JobDone, Woken
from agents.mapping.part_map import OUTLASTS_S, PartMap
from agents.mapping.patches import PLAN
from agents.mapping.tile_message import pack_tile
from planning.environment import Environment
from planning.mapping.raster import FREE, OCCUPIED, TILE
from protocol.messages import ActingTasks, MapArea, MapCorrections, MapObservation, Term
from tests.agents.belief.team.parted_team import BEAT, VOTERS, Voter, heard

ROOM = Environment([(0, 0), (10, 0), (10, 6), (0, 6)])
CRATE = shapely.box(2.0, 2.0, 2.6, 2.6)
WOKEN = Woken((0.0, 0.0))
ELECTED = Term(epoch=1, leader="robot1", incarnation=0)


def observation(*, has_crate=True):
    cells = np.full((TILE, TILE), FREE, np.int8)
    cells[8:20, 8:20] = OCCUPIED if has_crate else FREE
    return heard("robot2", MapObservation(revision=(0, 0), tiles=(pack_tile((1, 1), cells),)))


class MappingVoter(Voter):
    """A voter with a part's map, and a stand-in for the team's."""

    def __init__(self, name):
        super().__init__(name)
        self.atlas = SimpleNamespace(plan=SimpleNamespace(world=SimpleNamespace(free=ROOM)))
        self.revised = PLAN
        self.added = ()
        self.part_map = PartMap(self, self.direction)

    def add(self, areas):
        self.added = areas

    def take(self, event, now_s):
        """The jobs that it begins."""
        self.handle(event, now_s)
        return [*self.part_map.handle(event, now_s)]

    def finish(self, jobs, now_s):
        (job,) = jobs
        return self.take(JobDone(job.job, job.function(*job.arguments), 0.0), now_s)


def acting():
    voter = MappingVoter("robot1")
    voter.take(heard("base", BEAT), 3.0)
    voter.take(WOKEN, 3.0)
    assert voter.direction.acts
    voter.direction.give((), None, 3.0)
    return voter


def with_crate():
    voter = acting()
    voter.finish(voter.take(observation(), 3.0), 3.1)
    return voter, heard("robot1", voter.direction.give((), None, 3.2))


def test_the_acting_leader_finds_an_obstacle_and_its_members_get_it_with_their_tasks():
    voter, _ = with_crate()
    (area,) = voter.added
    assert area.kind == "obstacle" and shapely.hausdorff_distance(shapely.Polygon(area.outline), CRATE) < 0.1
    member = MappingVoter("base")
    member.take(heard("robot1", voter.direction.give((), None, 3.3)), 0.3)
    assert member.added == (area,)
    voter.finish(voter.take(observation(has_crate=False), 4.2), 4.2)
    voter.take(heard("base", BEAT), 4.2)
    member.take(heard("robot1", voter.direction.give((), None, 4.3)), 1.3)
    assert voter.added == member.added == ()


def test_a_voter_that_does_not_act_finds_nothing():
    voter = MappingVoter("robot1")
    assert voter.take(observation(), 0.1) == [] and voter.added == ()


def test_one_job_runs_at_a_time_with_a_pause_between_two_also_after_a_failure():
    voter = acting()
    (job,) = voter.take(observation(), 3.0)
    assert voter.take(observation(), 5.0) == []
    assert voter.take(JobDone(job.job, None, 0.0, "failed"), 5.0) == voter.take(WOKEN, 5.9) == []
    assert voter.added == ()
    assert voter.finish(voter.take(WOKEN, 6.0), 6.0) == voter.take(WOKEN, 9.0) == []
    assert len(voter.added) == 1


def test_an_obstacle_that_the_revision_has_is_not_added_again():
    voter = acting()
    voter.revised = MapCorrections(revision=(1, 1), areas=with_crate()[0].added)
    voter.finish(voter.take(observation(), 3.0), 3.1)
    assert voter.added == ()


def test_a_member_takes_only_obstacles_from_the_one_that_acts():
    member = MappingVoter("robot2")
    outline = tuple(CRATE.exterior.coords[:-1])
    areas = tuple(MapArea(kind=kind, outline=outline) for kind in ("obstacle", "thin", "floor", "closed"))
    member.take(heard("robot1", ActingTasks(sequence=1, members=VOTERS, areas=areas)), 0.1)
    assert member.added == areas[:2]


def test_obstacles_outlast_an_election_until_a_revision_can_have_them():
    voter, tasks = with_crate()
    member = MappingVoter("base")
    member.take(tasks, 3.2)
    for one in (voter, member):
        one.take(WOKEN, 3.3)
        one.obey(Term(epoch=1, leader="robot3", incarnation=0), 99.0)
        for now_s, count in ((3.4, 1), (3.2 + OUTLASTS_S, 1), (3.5 + OUTLASTS_S, 0)):
            one.take(WOKEN, now_s)
            assert len(one.added) == count


def test_they_also_outlast_the_election_of_the_one_that_acts():
    voter = acting()
    voter.finish(voter.take(observation(), 5.3), 5.3)  # after its last tasks
    voter.term = ELECTED
    voter.take(WOKEN, 5.4)  # it has given no order yet
    assert len(voter.added) == 1
    voter.obey(ELECTED, 99.0)
    for now_s, count in ((5.5, 1), (5.2 + OUTLASTS_S, 1), (5.5 + OUTLASTS_S, 0)):
        voter.take(WOKEN, now_s)
        assert len(voter.added) == count


def test_tiles_of_an_earlier_time_of_acting_bring_back_no_obstacle():
    voter = acting()
    voter.finish(voter.take(observation(has_crate=False), 3.0), 3.1)
    assert voter.take(observation(), 3.2) == [], "it waits for the next job"
    voter.term = ELECTED
    voter.obey(ELECTED, 600.0)
    voter.take(WOKEN, 3.3)
    voter.term = None
    assert voter.take(WOKEN, 600.0) == [] and voter.direction.acts
