"""The messages that a ranging component hears and sends."""

from __future__ import annotations

from agents.core.role import Effect, Heard, Publish
from protocol.keys import Address
from protocol.messages import AnyBody, Envelope, kind_of


def heard(body: AnyBody, sender: str) -> Heard:
    envelope = Envelope(sender=sender, incarnation=0, sequence=0, sent_at_s=0.0, body=body)
    return Heard(Address("team", sender, kind_of(body)), envelope)


def said(effects: list[Effect]) -> list[AnyBody]:
    return [effect.body for effect in effects if isinstance(effect, Publish)]
