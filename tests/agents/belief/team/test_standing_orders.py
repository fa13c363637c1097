"""What a peer remembers of orders, whether they count for it or not."""

from __future__ import annotations

from types import SimpleNamespace

from agents.belief.team.standing_orders import StandingOrders
from protocol.messages import Authority, DeploymentOrder, MemberWay, OrderedMotion, Warrant


def order(epoch: int, plan: int, revision: int, sequence: int) -> DeploymentOrder:
    way = MemberWay(
        member="robot2",
        waypoints=((0.0, 0.0), (1.0 + plan, 0.0)),
        stages=(0, 1),
        radius_m=0.2,
        speed_m_s=1.0,
        scheduled=True,
    )
    motion = OrderedMotion(plan=plan, revision=revision, first_stage=0, released=0, ways=(way,), connection="none")
    authority = Authority(epoch=epoch, leader="robot2", sequence=sequence)
    return DeploymentOrder(
        authority=authority,
        warrant=Warrant(lease_s=0.8, marks=()),
        decision=1,
        placements=(),
        edges=(),
        cost=0.0,
        relays_needed=0,
        reason="",
        motion=motion,
    )


def test_who_comes_back_learns_where_others_were_sent_though_the_order_has_run_out() -> None:
    refusals = iter(["", "stale", "of an earlier epoch", "stale"])
    allegiance = SimpleNamespace(
        name="robot1", incarnation=0, take=lambda *_: next(refusals), given_after_s=lambda _: 0.0, instructed=None
    )
    orders = StandingOrders(allegiance)
    for given in (order(6, 0, 1, 10), order(6, 1, 0, 40), order(5, 9, 9, 90), order(6, 0, 2, 30)):
        orders.give(given, 1.0)
    epoch, motion = orders.motions["robot2"]
    assert (epoch, motion.plan, motion.revision) == (6, 1, 0), "the latest, in whatever order they come"
    assert orders.latest is not None
    assert orders.latest.authority.sequence == 10, "and yet it does not follow it"
