"""Who counts as up for a console that is linked to some peers only."""

from __future__ import annotations

from launcher.watch.console.feed import Feed, PeersUp
from protocol.buses.bus import BusEvent, PeerAppeared, PeerVanished, Received
from protocol.keys import Address
from protocol.messages import Envelope, Heartbeat, encode


def test_a_peer_is_up_while_it_is_linked_or_its_messages_arrive() -> None:
    feed = Feed(["base", "robot1", "robot2"])
    up = PeersUp()

    def after(event: BusEvent, now_s: float) -> frozenset[str]:
        up.note(event, feed.hear(event), now_s)
        return up.at(now_s, feed.up)

    def beat(name: str, sequence: int) -> Received:
        body = Heartbeat(role="robot", mode="holding")
        envelope = Envelope(sender=name, incarnation=0, sequence=sequence, sent_at_s=0.0, body=body)
        return Received(Address("team", name, "heartbeat").key, encode(envelope))

    assert after(PeerAppeared("base"), 0.0) == {"base"}
    assert after(beat("robot2", 1), 0.0) == {"base", "robot2"}
    after(PeerAppeared("robot1"), 0.0)
    after(beat("robot1", 1), 0.0)
    assert after(PeerVanished("robot1"), 0.1) == {"base", "robot2"}
    assert after(beat("robot1", 2), 0.5) == {"base", "robot1", "robot2"}  # it has only driven out of reach
    assert after(beat("robot2", 1), 2.2) == {"base", "robot1"}  # an echo of an old message is no sign of life
    up = PeersUp(grace_s=1.0)
    after(beat("robot1", 3), 3.0)
    assert "robot1" in after(PeerVanished("robot1"), 3.1)
    assert "robot1" not in up.at(4.2, feed.up)
