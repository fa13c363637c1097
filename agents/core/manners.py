"""The habits that make a simulated person deviate from shortest paths and from a steady pace."""

from __future__ import annotations

from typing import Annotated

import msgspec
from msgspec import Meta

from agents.core.postures import Posture

Spacing = Annotated[float, Meta(ge=1, le=10_000)]


class Manners(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """By default, the simulated person walks shortest paths at a steady pace.

    ``[agent.manners]`` changes this behaviour, unless the person replays a recorded track.
    """

    stops_every_m: Spacing | None = None
    """The mean distance between two stops on the way. Default: no stops."""
    stop_s: Annotated[float, Meta(gt=0, le=3600)] = 3.0
    """The mean duration of a stop. Each stop lasts from 0.5 to 1.5 times this value."""
    turns_every_m: Spacing | None = None
    """The mean distance after which the person turns round. Default: no turns."""
    turn_back_m: Annotated[float, Meta(ge=0.5, le=100)] = 3.0
    """How far the person walks back after turning round, before going on to the goal."""
    strays_m: Annotated[float, Meta(ge=0, le=10)] = 0.0
    """The person's greatest deviation from the shortest path."""
    personal_distance_m: Annotated[float, Meta(ge=0, le=1)] = 0.0
    """The smallest gap that the person leaves to a robot. The person does not squeeze past with less room."""
    steps_aside: bool = True
    """Whether the person steps aside for a robot that blocks the path, instead of waiting."""
    puts_routers_down: bool = True
    """Whether the person puts down a carried router when the phone asks them to. This applies even if ``heeds`` is
    false."""
    postures: Annotated[tuple[Posture, ...], Meta(max_length=1000)] = ()
    """The times at which the person kneels, crawls or lies."""
