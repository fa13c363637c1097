"""The team's radio as its peers believe it to be, and the link models that follow from it.

The link models are imported inside the methods, because a router's process uses this module and must load no kernels.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING

from planning.radio.radio_model import RadioModel
from protocol.messages import DeploymentOrder, Point

if TYPE_CHECKING:
    from planning.environment import Environment
    from planning.links.link_model import LinkModel
    from planning.links.radio_links import Caution


@dataclass(frozen=True, kw_only=True)
class Radio:
    """What the team believes of the radio that carries its messages."""

    model: RadioModel
    routers: Mapping[str, Point]
    """Name → position of the routers that are placed before the mission, whether or not they run Sightline."""
    is_relayed: bool
    """Whether peers forward each other's messages. They do so with a modelled radio, or on several hosts."""
    weighs_links: bool
    """Whether plans weigh a link by the packets that it loses."""
    margin_m: float
    """Greatest distance between each end of a link and its planned position."""

    @property
    def ends_at_walls(self) -> bool:
        """Whether walls can stop messages, so that a peer out of everybody's sight may not be heard."""
        return self.model.model != "ideal"

    @property
    def links_by_radio(self) -> bool:
        """Whether a link only needs packets to get through, so that no line of sight is required."""
        return self.model.links == "radio"

    @cached_property
    def planned_reach_m(self) -> float:
        """The greatest length of a planned link. Such a link holds as long as both ends stay within their margins."""
        from planning.links.radio_links import PLANNED, RadioLinks
        from planning.radio.reach import reliable_reach_m

        reach_m = reliable_reach_m(self.model, weighed=self.weighs_links)
        if self.links_by_radio:
            reach_m = min(self.model.max_link_m or math.inf, RadioLinks(self.model, self.model.known, PLANNED).reach_m)
        return max(reach_m - 2.0 * self.margin_m, 0.0)

    def planned_links(self, sight: Environment) -> LinkModel:
        """The links that plans, motions and trees rely on, on a map whose walls are grown by a margin."""
        from planning.links.link_model import LinkModel
        from planning.links.radio_links import PLANNED

        if self.links_by_radio:
            return self._radio_links(sight, PLANNED, 2.0 * self.margin_m)
        return LinkModel(sight, self.planned_reach_m, tuple(self.routers.items()))

    def nominal_links(self, floor: Environment) -> LinkModel:
        """Return the links that are expected to carry packets, on the map as drawn. Reports and estimates use them."""
        from planning.links.link_model import LinkModel
        from planning.links.radio_links import KEPT
        from planning.radio.reach import nominal_reach_m

        if self.links_by_radio:
            return self._radio_links(floor, KEPT, 0.0)
        return LinkModel(floor, nominal_reach_m(self.model), tuple(self.routers.items()))

    def _radio_links(self, floor: Environment, caution: Caution, shorter_m: float) -> LinkModel:
        from planning.links.link_model import LinkModel
        from planning.links.radio_links import RadioLinks

        longest_m = (self.model.max_link_m or math.inf) - shorter_m
        radio = RadioLinks(self.model, self.model.known, caution)
        return LinkModel(floor, longest_m, tuple(self.routers.items()), radio=radio)

    def known_routers(self, order: DeploymentOrder | None) -> dict[str, Point]:
        """Return the positions of the placed routers, and of the dropped nodes that ``order`` lists."""
        return {**self.routers, **{node.name: node.position for node in (() if order is None else order.nodes)}}
