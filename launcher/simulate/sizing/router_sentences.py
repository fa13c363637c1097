"""The coverage of a team in words. ``place`` prints these sentences, and so do ``new`` and ``map`` for routers."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import TYPE_CHECKING, Final

from agents.core.wording import describe_position
from launcher.describe.scenario_file.radio_table import MOST_ROUTERS
from launcher.simulate.sizing.sentences import percent
from launcher.wording import counted, text_of

if TYPE_CHECKING:
    from launcher.describe.scenario_file.scenario import Scenario
    from launcher.describe.starter.opened_scenario import OpenedScenario
    from launcher.simulate.sizing.router_facts import RouterProposal
    from launcher.simulate.sizing.router_plan import RouterPlan
    from planning.environment import Environment

PAIR_M: Final = 2.0
"""Two linked routers that are nearer to each other than this look like a mistake, so the answer explains them."""


def state_coverage(plan: RouterPlan, floor: Environment) -> str:
    """State a team's coverage of its floor in one sentence."""
    mix = f"{counted(plan.routers, 'router')} and {counted(plan.robots, 'robot')}"
    whole = "floor" if floor.building is None else "building"
    return f"With {mix}, {percent(plan.coverage)} of the {whole} is expected to be covered."


def explain_team(plan: RouterPlan, scenario: Scenario) -> Iterator[str]:
    """Yield sentences on what the coverage of a scenario's own team leaves out."""
    if unjoined := len(scenario.placed_routers) - plan.routers:
        yield f"That leaves out {counted(unjoined, 'router')} without a reliable route to the base station."
    if any(one.position is None for one in scenario.routers.values()):
        yield "Carried routers do not count."
    if plan.robots and plan.coverage > plan.chances.mean():
        yield _discount_robots(plan)


def locate_routers(proposal: RouterProposal, plan: RouterPlan, floor: Environment) -> Iterator[str]:
    """A sentence for each router, with its room and position."""
    for router, position in zip(proposal.routers, plan.members[1:], strict=True):
        yield f"{router.name} lies {describe_position(position, floor.rooms)}."


def describe_walk(scenario: Scenario, floor: Environment) -> str:
    """Say where the walk to the weakest rooms leads, and why its figure differs from the coverage."""
    goals = ", then ".join(describe_position(goal, floor.rooms) for goal in scenario.agent.goals)
    return (
        f"A simulated walk of {scenario.duration_s:g} s tries the weakest places: {goals}. Its contact is a share of "
        "that time, while coverage is a share of the whole floor."
    )


def _discount_robots(plan: RouterPlan) -> str:
    alone = percent(float(plan.chances.mean()))
    return f"Without robots, it is {alone}. Floor that needs robots counts less, because they may be late."


def explain_proposal(
    proposal: RouterProposal,
    plan: RouterPlan,
    opened: OpenedScenario,
    asked: int | None,
    aim: float,
    *,
    has_sites: bool,
) -> Iterator[str]:
    """Explain what the coverage assumes, and how the proposal differs from the request.

    ``asked`` is the requested number of routers, and ``aim`` the requested coverage in percent.
    """
    scenario = opened.scenario
    building = opened.ground.environment.building

    if proposal.robots:
        alone = percent(proposal.coverage_without_robots)
        if proposal.coverage_without_robots >= aim / 100.0:
            who = "The routers alone cover" if proposal.routers else "The base station alone covers"
            yield f"{who} {alone}, so you need robots only to locate the person, or to replace a relay that fails."
        else:
            yield _discount_robots(plan)
        if building is not None and not scenario.robots.climbs:
            yield "The robots take no stairs, and are taken to stay on the storey of the base station."

    wanted = MOST_ROUTERS * (proposal.coverage < aim / 100.0) if asked is None else asked
    if len(proposal.routers) < wanted and has_sites:
        yield "Further routers would add nothing, or find no position by a wall that has a link."
    elif len(proposal.routers) < wanted:
        yield (
            "No position by a wall was found that is clear of doors and starts, and leaves room to pass. Choose "
            "positions yourself, and try them with `sightline check`."
        )

    if proposal.coverage < aim / 100.0:
        may_add = asked == plan.routers < MOST_ROUTERS
        step = "Leave out --routers to see how many it takes, or try" if may_add else "Try"
        yield f"That misses the aim of {aim:g} %. {step} more --robots or another --base."
    if (least := float(plan.values.min())) < aim / 100.0:
        x, y = plan.worst_spot.round(1).tolist()
        yield f"Coverage is worst near {text_of((x, y), building)}, at {percent(least)}."

    yield from explain_links(proposal, plan, opened.ground.environment)
    if (radio := scenario.radio).links == "radio":
        wall_db = (radio.learned or radio).wall_db
        source = (
            "That is the learned loss." if radio.learned else "Measure your walls: `review --learned` after a walk."
        )
        yield f"The coverage is computed, and holds only if each wall takes about {round(wall_db, 1):g} dB. {source}"
    else:
        remedy = 'set model = "path-loss" and links = "radio"' if opened.text is None else "add --radio 2.4ghz"
        yield f"The coverage is computed, and each link needs a line of sight. For Wi-Fi, {remedy}."


def explain_links(proposal: RouterProposal, plan: RouterPlan, floor: Environment) -> Iterator[str]:
    """Explain why two routers lie side by side, and which doors have to stay open for the links."""
    for router, place, parent in zip(proposal.routers, plan.members[1:], plan.parents, strict=True):
        other = plan.members[parent]
        if parent and (apart_m := math.dist(place, other)) < PAIR_M and not floor.line_of_sight(place, other):
            yield (
                f"{router.linked_to} and {router.name} lie {apart_m:.1f} m apart with a wall between them: the short "
                "link takes the chain through that wall, and each router serves its own side."
            )
        if doors := " and ".join(f"the door at [{x:.1f}, {y:.1f}]" for x, y in router.open_doors):
            yield f"Keep {doors} open, or the link from {router.name} to {router.linked_to} may fail."
    if proposal.routers:
        yield "Not all doors are recognised. Follow the links in the picture, and keep the doors on them open."
