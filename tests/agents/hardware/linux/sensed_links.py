"""What a peer's sensors have measured of one link."""

from agents.core.role import Heard
from protocol.keys import Address
from protocol.messages import Envelope, decode, encode


def heard(sender, body):
    envelope = decode(encode(Envelope(sender=sender, incarnation=0, sequence=0, sent_at_s=0.0, body=body)))
    return Heard(Address("team", sender, envelope.kind), envelope)
