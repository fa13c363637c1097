"""A leader's orders, made by hand."""

from __future__ import annotations

from protocol.messages import Authority, DeploymentOrder, Placement, Warrant


def deployment(sequence: int, epoch: int = 1) -> DeploymentOrder:
    return DeploymentOrder(
        authority=Authority(epoch=epoch, leader="base", sequence=sequence),
        warrant=Warrant(lease_s=0.8, marks=()),
        decision=sequence,
        placements=(
            Placement(robot="robot1", position=(4.5, 3.5), cell=0),
            Placement(robot="robot2", position=(1.0, 1.0), spare=True),
        ),
        edges=(("base", "robot1"), ("robot1", "agent")),
        cost=2.0,
        relays_needed=1,
        reason="the agent left",
    )
