"""The answer of ``sightline place``, for programs and as lines of a scenario."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from itertools import count
from typing import TYPE_CHECKING

from msgspec import UNSET, Struct, UnsetType

from launcher.describe.scenario_file.scenario import BASE
from protocol.messages import Point

if TYPE_CHECKING:
    from launcher.simulate.sizing.router_plan import RouterPlan
    from planning.space import Space


class ProposedRouter(Struct, frozen=True, kw_only=True):
    """One router of a proposal."""

    name: str
    position: Point
    """The router's position in metres, in the frame of the map or of the building."""
    storey: str | UnsetType = UNSET
    linked_to: str
    """The next member towards the base station."""
    open_doors: tuple[Point, ...]
    """The doors that have to stay open for that link, on the router's storey and in the frame of its position."""


class RouterProposal(Struct, frozen=True, kw_only=True):
    """The proposed routers. Coverage is the expected share of the person's floor that is in contact, from 0 to 1."""

    robots: int
    routers: tuple[ProposedRouter, ...]
    """The routers, from the base station outwards."""
    coverage: float
    coverage_without_robots: float


def state_proposal(
    plan: RouterPlan, doors: Sequence[Sequence[Point]], space: Space, taken: Collection[str]
) -> RouterProposal:
    """Convert a plan to the user's frame, with the ``doors`` that each router needs.

    The routers get names that are not ``taken``.
    """
    stems = ("placed_" * more + "router" for more in count())
    stem = next(one for one in stems if not any(f"{one}{row + 1}" in taken for row in range(plan.routers)))
    routers = []
    for row, (parent, place) in enumerate(zip(plan.parents, plan.members[1:].tolist(), strict=True), 1):
        x, y = space.in_frame(place)
        router = ProposedRouter(
            name=f"{stem}{row}",
            position=(round(x, 2), round(y, 2)),
            storey=space.name_storey(place) or UNSET,
            linked_to=f"{stem}{parent}" if parent else BASE,
            open_doors=tuple((round(u, 1), round(v, 1)) for u, v in map(space.in_frame, doors[row - 1])),
        )
        routers.append(router)
    return RouterProposal(
        robots=plan.robots,
        routers=tuple(routers),
        coverage=plan.coverage,
        coverage_without_robots=float(plan.chances.mean()),
    )


def write_tables(proposal: RouterProposal, *, has_wifi: bool = False) -> str:
    """The lines for the end of a scenario file. If the team ``has_wifi`` sensors, each router gets one too."""
    import tomlkit  # imported late, because a router's installation lacks it

    from launcher.describe.scenario_file.toml_writing import add_key, toml_text

    tables = {}
    for router in proposal.routers:
        position = [*router.position, router.storey] if router.storey else [*router.position]
        tables[router.name] = table = tomlkit.table()
        add_key(table, "position", position, f"linked to {router.linked_to}")
        if has_wifi:
            add_key(table, "sensors.wifi", {})
    return toml_text({"routers": tables})
