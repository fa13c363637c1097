"""What the bus asks of zenoh, told by a stand-in for its session."""

from unittest.mock import Mock

import pytest
from zenoh import Priority

from protocol.buses.zenoh_bus import ZenohBus
from protocol.keys import Address


@pytest.mark.parametrize(
    ("kind", "priority"),
    [
        ("deployment", Priority.INTERACTIVE_HIGH),
        ("acting_tasks", Priority.INTERACTIVE_HIGH),
        ("grants", Priority.DATA),
        ("acting_grants", Priority.DATA),
    ],
)
def test_an_acting_leaders_messages_have_the_priority_of_a_leaders(kind, priority):
    session = Mock()
    ZenohBus(session, "team", "robot1", Mock(), None, None).publish(Address("team", "robot1", kind).key, b"{}")
    assert session.put.call_args.kwargs["priority"] == priority
