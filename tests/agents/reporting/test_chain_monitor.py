"""A chain with a link in sight through which no radio gets is broken there, unless others join its ends."""

from __future__ import annotations

from agents.belief.links.link_monitor import LinkWatch
from agents.reporting.agent_in_view import AgentRegion
from agents.reporting.chain_monitor import ChainWatch
from agents.reporting.concerns import chain_concerns
from agents.reporting.likely_disc import LikelyDisc
from agents.reporting.situation_text import describe_chain
from planning.environment import Environment
from planning.links.link_model import LinkModel
from protocol.messages import Authority, DeploymentOrder, Placement, Point, Warrant

HALL = Environment([(0, 0), (20, 0), (20, 4), (0, 4)], name="hall")
EDGES = (("base", "robot1"), ("robot1", "agent"))
PLACES: dict[str, Point] = {"base": (1.0, 1.0), "robot1": (9.0, 1.0)}
AGENT = (17.0, 1.0)


def watch(hears: dict[str, frozenset[str]], places: dict[str, Point]) -> ChainWatch:
    """The agent hides from the base station."""
    names = ("base", "robot1", "robot2", "agent")
    chain = ChainWatch(lambda: LinkModel(HALL), "base", "agent", LinkWatch(names, hears.get))
    for look in range(16):
        chain.look(EDGES, places, lambda name, _: name != "base", 0.25 * look, AGENT)
    return chain


def test_a_dead_link_is_named_and_parts_the_chain() -> None:
    heard = {"base": frozenset({"robot1"}), "robot1": frozenset({"base", "agent"})}
    whole = watch(heard, PLACES)
    assert whole.holds and not whole.dead
    broken = watch({**heard, "robot1": frozenset({"agent"})}, PLACES)
    assert (broken.holds, broken.dead, broken.joined) == (False, EDGES[:1], {"base"})
    assert [link.sees for link in broken.links] == [False, True]
    text = describe_chain(False, 1.5, broken.links, "agent", None, dead=broken.dead)
    assert text == "broken between base and robot1 (no radio contact) for 1.5 s"
    concerns = chain_concerns(broken, None, "agent", AgentRegion(AGENT, 0.0), PLACES, text)
    assert {concern.cause for concern in concerns} == {"link_dead", "chain_broken"}


def test_a_person_whom_steps_locate_lacks_only_ranges_and_is_sent_to_the_radio_near_their_track() -> None:
    heard = {"base": frozenset({"robot1"}), "robot1": frozenset({"base", "agent"})}
    last = AgentRegion((2.0, 1.0), 20.0)
    likely = LikelyDisc(AGENT, 2.0)
    (unranged,) = chain_concerns(watch(heard, PLACES), None, "agent", last, PLACES, "", likely=likely)
    assert unranged.text == "no range to agent for 20 s; by their steps, they are probably within 2.0 m of (17.0, 1.0)"
    broken = watch({**heard, "robot1": frozenset({"base"})}, PLACES)
    remedies = {one.cause: one.remedy for one in chain_concerns(broken, None, "agent", last, PLACES, "", likely=likely)}
    assert "go towards robot1" in remedies["chain_broken"]


def test_others_join_the_ends_of_a_dead_link() -> None:
    hears = {"base": frozenset({"robot2"}), "robot1": frozenset({"robot2", "agent"})}
    hears["robot2"] = frozenset({"base", "robot1"})
    chain = watch(hears, {**PLACES, "robot2": (5.0, 3.0)})
    assert chain.holds and chain.dead == EDGES[:1] and chain.joined == {"base", "robot1", "robot2"}


def test_an_agent_in_sight_whom_the_last_relay_does_not_hear_is_not_in_contact() -> None:
    chain = watch({"base": frozenset({"robot1"}), "robot1": frozenset({"base"})}, PLACES)
    assert chain.holds is False and chain.dead == EDGES[1:]


def test_a_plan_that_ends_short_of_the_person_is_an_alarm_only_while_there_is_no_contact() -> None:
    """The thesis' policy plans its chain to the person's goal, so its plan may have no link to the person."""
    plan = DeploymentOrder(
        authority=Authority(epoch=1, leader="base", sequence=1),
        warrant=Warrant(lease_s=0.8, marks=()),
        decision=1,
        placements=(Placement(robot="robot1", position=PLACES["robot1"]),),
        edges=EDGES[:1],
        cost=1.0,
        relays_needed=1,
        reason="",
    )

    def causes(heard_by_robot: set[str]) -> set[str]:
        chain = watch({"base": frozenset({"robot1"}), "robot1": frozenset(heard_by_robot)}, PLACES)
        return {one.cause for one in chain_concerns(chain, plan, "agent", AgentRegion(AGENT, 0.0), PLACES, "")}

    assert not causes({"base", "agent"})
    assert "out_of_reach" in causes({"base"})
