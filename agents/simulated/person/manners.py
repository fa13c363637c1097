"""How the simulated person differs from one who walks shortest paths at a steady pace."""

from __future__ import annotations

from typing import Annotated

import msgspec
from msgspec import Meta

from agents.simulated.person.postures import Posture

Spacing = Annotated[float, Meta(ge=1, le=10_000)]


class Manners(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """``[agent.manners]``. By default the person has none of them, and neither has a person who replays a track."""

    stops_every_m: Spacing | None = None
    """Mean distance that the person walks between two stops on the way. If not given, the person does not stop."""
    stop_s: Annotated[float, Meta(gt=0, le=3600)] = 3.0
    """Mean length of a stop. Each lasts from half to one and a half times as long."""
    turns_every_m: Spacing | None = None
    """Mean distance that the person gets on before turning round. If not given, the person does not turn round."""
    turn_back_m: Annotated[float, Meta(ge=0.5, le=100)] = 3.0
    """How far the person then walks back, before going on to the goal."""
    strays_m: Annotated[float, Meta(ge=0, le=10)] = 0.0
    """Greatest distance by which the person strays from the shortest path."""
    personal_distance_m: Annotated[float, Meta(ge=0, le=1)] = 0.0
    """Gap that the person leaves between their body and that of a robot. They do not squeeze through a smaller one."""
    steps_aside: bool = True
    """Whether the person steps aside for a robot that bars the way. Otherwise they wait until it makes way."""
    postures: Annotated[tuple[Posture, ...], Meta(max_length=1000)] = ()
    """When the person kneels, crawls or lies."""
