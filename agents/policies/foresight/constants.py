"""What the planner weighs, and how far it looks.

Prices have no unit; only their ratios count. *Tried* means that other values held the chain no longer, or only for much
more driving, in tours and wanderings; the documents say where figures have the same seeds. *Chosen* means set by
judgement.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple


class Urgency(NamedTuple):
    """What counts more, or less, the harder the agent is to keep up with."""

    broken: float
    """Price of a second in which the chain is broken, or a robot is not joined to the base station."""
    pace: float
    """Share of the time until some moment that robots can use: they learn only on the way where the agent goes, and
    wait for each other …"""
    grace_s: float
    """… and what they have besides."""
    late: float
    """Price of a second by which the team is too late, at the worst moment of a walk."""
    fading_s: float
    """A second for which it is too late counts 1/e if it comes so much later."""
    reserve: float
    """Price of the first second by which a spare is too late to join the standing chain."""
    delays: float
    """Share of a robot's own move by which it delays a chain at least, however far others have to go. Faster robots
    leave late, and then all at once."""

    def towards(self, other: Urgency, share: float) -> Urgency:
        """What lies so far, from 0 to 1, between this and another."""
        return Urgency(*(own + share * (its - own) for own, its in zip(self, other, strict=True)))


@dataclass(frozen=True, slots=True)
class ForesightConstants:
    """Of moves, of what comes after them, and of the chain that is named."""

    move_m: float = 3.0
    """Length of a move … Tried."""
    move_s: tuple[float, float] = (2.0, 6.0)
    """… unless it would take less or more time than this. Chosen."""
    lead_s: tuple[float, float] = (0.4, 0.9)
    """Moves are timed from so long after the plan: for discs, and at most for bodies that brake. Tried."""
    reported_s: float = 0.13
    """A robot has so much less left to drive than the stages that it has not finished. Measured."""
    moments: int = 5
    """Moments of a move at which lines of sight are checked. Chosen."""
    parted_at_first: float = 0.15
    """Price of a second in which a robot is not joined to the base station, before its turn to follow. Chosen."""
    metre: float = 0.03
    """Price of a metre of driving. Faster robots can wait and see, so it grows with the square of … Tried."""
    at_leisure: float = 2.0
    """… the ratio of speeds, up to this one. Tried."""
    change: float = 0.11
    """Price of another goal than before. Tried."""
    through: float = 0.5
    """A robot drives through another if it comes nearer than this share of the room that they need. Chosen."""
    unsure_m: float = 0.15
    """A robot waits so much farther from the agent than that can have walked unnoticed. Tried."""
    barred: float = 60.0
    """Price of a second at the place of a lost robot, or of an agent that stands: neither makes way. Chosen: more than
    a move can win, or robots would try to get past."""
    standing: float = 0.4
    """A silent agent stands if this share of the particles does. Chosen: some of them always try setting off."""
    pause_s: float = 3.5
    """Before it has been at one place for so long, robots expect it to go on, and do not turn away. Chosen."""

    later_s: tuple[float, ...] = (0.0, 1.5, 3.0, 5.0, 8.0, 12.0, 18.0, 27.0, 40.0, 60.0, 90.0)
    """Moments after the moves for which the team should be ready. Tried: with 24 s at most, spares come too late."""
    set_off_m: float = 1.5
    """To set off at all counts like so much driving. Tried."""
    unready: float = 1.0
    """Price of each second of a walk for which the team is too late. Tried."""
    hopeless_s: float = 10.0
    """For a spare that is so much too late, another second counts half: it may be of more use elsewhere. Tried."""
    early: float = 0.8
    """Share of the time that a spare has. Tried."""
    trail: float = 0.55
    """How much of its time is that by the agent's own way, if it is behind: on others it may find no link. Tried."""
    astray: float = 3.5
    """What a metre counts on its way to the agent where the chain does not see it: there it has to wait. Tried."""
    lags: tuple[float, float] = (3.4, 1.7)
    """Price of a second by which the first robot, and the second, pass where the agent has left the chain's sight.
    Tried. Robots that are no faster lose that time again at each corner."""
    lag_from: int = 2
    """Index of the first of the later moments that counts for this: nearer places tell no direction. Chosen."""
    made_up_s: float = 25.0
    """Lateness counts 1/e if robots that are faster than the agent gain so much on it until then. Tried."""
    more_robots: int = 3
    """So many robots more than the map can need take part. The others only make way, and stay joined. Chosen."""

    repeat: float = 20.0
    """Cost of one more transmission for each packet over the chain. Chosen: with the default radio a spare then takes
    the middle of a link of some 55 m, which loses a packet in twelve."""
    second_chain: float = 1.0
    """Cost of each second that the spares need to make a second chain. Chosen: well below that of lateness."""
    router: float = 0.1
    """What a router costs in the named chain, in relays. Chosen: little, so that it sets a robot free."""
    borrowed: float = 2.0
    """What a robot costs more there that serves another person. Chosen: it will not stay."""
    homeward: float = 5.0
    """What a robot costs there that has to charge. Chosen: more than any likely detour over others."""
    at_risk: float = 0.3
    """The weight of a person whom the robots will soon not suffice for. Chosen: in a conflict the others win."""
    given_up: float = 0.1
    """The weight of a person who has been given up. Chosen: robots keep that link while it costs little."""
    unseen: float = 4.0
    """Links that it is worth for the end of the named chain to see the agent, whatever that does. Chosen."""
    new_link: float = 0.6
    """What a link costs more that has to be negotiated, in links. Chosen."""


@dataclass(frozen=True, slots=True)
class ItineraryConstants:
    """Of the itinerary for an announced way. Worths count moments at which the chain holds. All are chosen."""

    broken: float = 20.0
    """Price of a second for which the chain is broken. That is certain, so it outweighs what the outlook guesses."""
    longest_s: float = 60.0
    """How far it reaches at most …"""
    after_s: float = 3.0
    """… and beyond the agent's arrival: else a robot that is late would not come at all."""
    rounds: int = 3
    """How often each robot improves its way, at most, when a new one is announced."""
    tries: int = 8
    """How often some robots begin anew if a new itinerary has a break; each later plan tries once more …"""
    better_s: float = 1.0
    """… and by how much that has to shorten the breaks. New ways leave out some delays, and so look better."""
    partly: float = 0.2
    """Worth of a moment at which one relay lacks. It halves with each more."""
    parted: float = 0.4
    """Price of a moment for each robot that is not joined to the base station."""
    in_way: float = 0.5
    """Price of a moment for which it stands in the agent's way."""
    driving: float = 0.002
    """Price of one for which it drives."""
    bound: float = 1.5
    """Moments until the next plan can send it elsewhere."""
    trusted_s: float = 0.8
    """If the agent has walked longer since the last plan, moves cost nothing: robots steered so rarely come late."""
    onward: int = 7
    """Moments in which it has to get from the goal of its move to a placement."""
    delay: float = 3.0
    """Moments by which it may be delayed …"""
    delayed: float = 0.25
    """… and the chance of that. So it does not leave at the last moment."""


FORESIGHT_COSTS = ForesightConstants()

ITINERARY = ItineraryConstants()

PRESSED = Urgency(broken=10.0, pace=0.6, grace_s=0.5, late=6.0, fading_s=30.0, reserve=4.5, delays=1.0)
"""For robots that are no faster than an agent with far goals: they never make up for a delay. Tried."""

RELAXED = Urgency(broken=4.0, pace=0.85, grace_s=1.0, late=3.0, fading_s=15.0, reserve=2.5, delays=1.4)
"""For those that are ``at_leisure``, or whose agent strolls. Tried."""
