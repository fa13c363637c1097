"""Joins a ROS domain, over DDS or through rmw_zenoh. Only the chosen middleware is imported."""

from __future__ import annotations

from agents.ros2.middleware import Node

__all__ = ["Node", "open_node"]


def open_node(domain: int | None = None, interface: str = "", zenoh_router: str = "", name: str = "sightline") -> Node:
    """Join a ROS domain: through a router of rmw_zenoh if one is given, else over DDS.

    Args:
        domain: ``ROS_DOMAIN_ID`` of the other nodes; None: the value of that variable here, or 0.
        interface: for DDS, the address of the network interface to use; empty: the default of
            docs/reference/ros2.md#the-network.
        zenoh_router: endpoint of the router, such as ``tcp/127.0.0.1:7447``.
        name: the node's name in the graph.

    Raises:
        NoRosDomain: there is no such interface, or no router answers.
        ModuleNotFoundError: DDS is asked for, and cyclonedds is not installed.
    """
    if zenoh_router:
        from agents.ros2.zenoh_node import ZenohNode

        return ZenohNode(zenoh_router, domain, name)
    from agents.ros2.node import Ros2Node

    return Ros2Node(domain, interface, name)
