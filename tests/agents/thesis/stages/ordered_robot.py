"""A robot under test, and the orders and certificates that it is given."""

from __future__ import annotations

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.belief.team.latest_reports import LatestReports
from agents.core.composite_role import Mind
from agents.core.records import Track
from agents.core.role import Heard, JobDone
from agents.mission import Mission, brief
from agents.thesis.stages.right_of_way import RightOfWay
from agents.thesis.stages.robot import CERTIFICATE, Robot
from planning.environment import Environment
from protocol.keys import Address
from protocol.messages import (
    AnyBody,
    Authority,
    DeploymentOrder,
    Envelope,
    Intent,
    MemberWay,
    OrderedMotion,
    Point,
    State,
    Warrant,
    kind_of,
)
from tests.agents.life import Life
from tests.agents.sworn import sworn
from tests.agents.thesis.stages.floors import floor_of
from tests.agents.thesis.stages.judges import precedences_of
from tests.missions import hazard_finder, steered_body

BAD = (9.0, 9.0)
"""A place that the judge of these tests lets nobody go to."""


def judge(motion: OrderedMotion) -> str:
    assert motion.released == motion.first_stage - 1, "the judge is to remember what it was asked"
    bad = any(BAD in way.waypoints for way in motion.ways)
    return "robot1 goes where it must not" if bad else ""


def say(sender: str, body: AnyBody, sequence: int = 0) -> Heard:
    envelope = Envelope(sender=sender, incarnation=0, sequence=sequence, sent_at_s=0.0, body=body)
    return Heard(Address("team", sender, kind_of(body)), envelope)


def order(
    sequence: int, motion: OrderedMotion | None = None, *, epoch: int = 0, leader: str = "base", sender: str = "base"
) -> Heard:
    deployment = DeploymentOrder(
        authority=Authority(epoch=epoch, leader=leader, sequence=sequence),
        warrant=Warrant(lease_s=1.0, marks=()),
        decision=sequence,
        placements=(),
        edges=(),
        cost=0.0,
        relays_needed=1,
        reason="test",
        motion=motion,
    )
    return say(sender, deployment, sequence)


def way(member: str, *waypoints: Point, stages: tuple[int, ...]) -> MemberWay:
    return MemberWay(member=member, radius_m=0.2, speed_m_s=1.0, waypoints=waypoints, stages=stages)


def go(*waypoints: Point, plan: int = 0, revision: int = 0, released: int = 99) -> OrderedMotion:
    """One stage to each waypoint after the first; the others stand."""
    stages = tuple(range(len(waypoints)))
    still = (0,) * len(waypoints)
    ways = (
        way("base", (1.0, 1.0), stages=still),
        way("robot1", *waypoints, stages=stages),
        way("robot2", (5.0, 5.0), stages=still),
    )
    return OrderedMotion(
        plan=plan,
        revision=revision,
        first_stage=0,
        released=min(released, len(waypoints) - 2),
        ways=ways,
        connection="none",
    )


def certify(life: Life, failure: str = "") -> None:
    """Have the job under way done."""
    life.live_until(life.now_s)
    job = life.jobs.pop()
    assert job.job == CERTIFICATE
    result = None if failure else job.function(*job.arguments)
    life.hear(JobDone(job.job, result, 0.01, failure))
    life.live_until(life.now_s)


def send(life: Life, motion: OrderedMotion) -> None:
    """Told to hold, then to go: as at every fresh start."""
    life.hear(order(1))
    life.live_until(life.now_s)
    life.hear(order(2, motion))
    certify(life)


def state(life: Life) -> State:
    return life.all_said(State)[-1][1]


def tracks(life: Life) -> list[Track]:
    return [record for record in life.records if isinstance(record, Track)]


HALL = Environment([(-50.0, -50.0), (50.0, -50.0), (50.0, 50.0), (-50.0, 50.0)])
FLOOR = floor_of(HALL)


def intend(place: Point, sent_at_s: float = 0.0) -> Heard:
    """The agent says where it is."""
    intent = Intent(position=place, velocity=(0.0, 0.0), mode="arrived")
    envelope = Envelope(sender="agent", incarnation=0, sequence=0, sent_at_s=sent_at_s, body=intent)
    return Heard(Address("team", "agent", "intent"), envelope)


def make_robot(mission: Mission, agent: Point = (-45.0, -45.0)) -> Mind:
    """A robot that has heard the agent once; it stands."""
    allegiance, orders = sworn("robot1")
    place = AnnouncedPlace("agent")
    place.handle(intend(agent), 0.0)
    reports = LatestReports(allegiance, mission.tracked_agent.name)
    right_of_way = RightOfWay(steered_body(mission), brief(mission).rates, FLOOR, hazard_finder(mission, place))
    precedences = precedences_of(mission, HALL)
    robot = Robot(brief(mission), "robot1", judge, precedences, allegiance, orders, reports, right_of_way, 0.0)
    return Mind([orders, reports, place, robot])
