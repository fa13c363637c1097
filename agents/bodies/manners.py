"""How the simulated person differs from one who walks shortest paths at a steady pace."""

from __future__ import annotations

import msgspec


class Manners(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[agent.manners]``. By default the person has none of them."""
