"""A packet goes straight to its far end, or round a link that a fault has cut."""

from protocol.carrying.routes import KnownLinks, next_hop


def test_a_packet_goes_straight_if_it_can():
    assert next_hop(KnownLinks({"robot1", "agent"}, ["robot1"]), "agent") == "agent"


def test_a_robot_that_it_has_not_passed_helps_otherwise():
    links = KnownLinks({"robot2", "robot3", "anna"}, ["robot1", "robot2", "robot3"])
    hops = [next_hop(links, "ben", passed) for passed in ([], ["robot2"], ["robot2", "robot3"])]
    assert hops == ["robot2", "robot3", None]
