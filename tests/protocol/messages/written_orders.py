"""Orders as a program without Sightline writes them."""

from __future__ import annotations

import json


def order_json(beside=None, **fields):
    """An order to hold, as a program without Sightline writes it."""
    body = {"kind": "order", "correlation": "7", "what": "hold", **fields}
    envelope = {"schema": 1, "sender": "ada", "incarnation": 0, "sequence": 0, "sent_at_s": 0.0, "body": body}
    return json.dumps(envelope | (beside or {})).encode()
