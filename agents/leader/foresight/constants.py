"""The constants of the default policy's costs, and how far it looks ahead.

A *move* is a robot's drive of a few metres, and a *moment* is a time step of a move or of a forecast. The *standing*
chain is that of the last plan. The *named* chain is the one that the new plan reports.

Costs have no unit; only their ratios count. *Tried* means that other values were tested in simulated walks. They did
not hold the chain longer, or they needed much more driving. The documents say which figures come from the same seeds.
*Chosen* means set by judgement.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple


class Urgency(NamedTuple):
    """The weights that depend on how hard it is to keep up with the person."""

    broken: float
    """Cost of a second in which the chain is broken, or a robot is not joined to the base station."""
    pace: float
    """Share of the time until a forecast moment that robots can use for driving. The share is below 1 because robots
    learn only gradually where the person goes, and because they wait for each other."""
    grace_s: float
    """Time that is added to the robots' usable driving time: have_s = grace_s + pace · due_s."""
    late: float
    """Cost of a second by which the team is too late, at the worst moment of a forecast path."""
    fading_s: float
    """The weight of a second of being too late falls to 1/e over this time into the future."""
    reserve: float
    """Cost of the first second by which a spare is too late to join the standing chain."""
    delays: float
    """A robot that puts off its move delays a chain by at least this multiple of the move's duration. That holds
    however far the other robots have to drive. Without this rule, faster robots would leave late, and then all at
    once."""

    def towards(self, other: Urgency, share: float) -> Urgency:
        """Interpolate between these weights (``share`` 0) and the other ones (``share`` 1)."""
        return Urgency(*(own + share * (its - own) for own, its in zip(self, other, strict=True)))


@dataclass(frozen=True, slots=True)
class ForesightConstants:
    """Constants for the moves, for the time after them, and for the chain that the plan names."""

    move_m: float = 3.0
    """Length of a move, within the limits of ``move_s``. Tried."""
    move_s: tuple[float, float] = (2.0, 6.0)
    """Shortest and longest duration of a move. Chosen."""
    lead_s: tuple[float, float] = (0.4, 0.9)
    """Time from a plan to the start of its moves: min(lead_s[0] + braking time, lead_s[1]). Tried."""
    reported_s: float = 0.13
    """Time that is subtracted from a robot's reported remaining driving time, because the report overstates it.
    Measured."""
    moments: int = 5
    """Number of moments in a move at which lines of sight are checked. Chosen."""
    parted_at_first: float = 0.15
    """Cost of a second in which a robot is not joined to the base station, in the first round of choices. In the second
    round, such a robot has to follow the others, and the cost is ``Urgency.broken``. Chosen."""
    metre: float = 0.03
    """Cost of a metre of driving. Faster robots can wait and see, so the cost grows with the square of the ratio of the
    robots' speed to the person's. Tried."""
    at_leisure: float = 2.0
    """The ratio of the robots' speed to the person's counts only up to this value. Tried."""
    change: float = 0.11
    """Cost of changing a robot's goal. Tried."""
    through: float = 0.5
    """Two tracks count as a collision if the robots come nearer than this share of their least permitted distance.
    Chosen."""
    unsure_m: float = 0.15
    """Extra distance that a robot keeps from the person. It is added to the distance that the person can have walked
    unnoticed. Tried."""
    barred: float = 60.0
    """Cost of a second at the position of a lost robot or of a standing person, because neither makes way. Chosen: more
    than a move can gain. Otherwise robots would try to get past."""
    standing: float = 0.4
    """A person without an announced path counts as standing if this share of the tracker's particles stands. Chosen:
    below 1, because some particles always start to walk."""
    pause_s: float = 3.5
    """Until a person has stood for this time, robots expect them to walk on, and do not turn away. Chosen."""

    later_s: tuple[float, ...] = (0.0, 1.5, 3.0, 5.0, 8.0, 12.0, 18.0, 27.0, 40.0, 60.0, 90.0)
    """Moments after the moves for which the team should be ready. Tried: if the last moment is at 24 s, spares come too
    late."""
    set_off_m: float = 1.5
    """Setting off counts as this distance of driving. Tried."""
    unready: float = 1.0
    """Cost of each second of a forecast path during which the team is too late. Tried."""
    hopeless_s: float = 10.0
    """Once a spare is this late, a further second counts half, since the spare may be of more use elsewhere. Tried."""
    early: float = 0.8
    """Share of the available time within which a spare should be ready to join the chain. Tried."""
    trail: float = 0.55
    """A spare that is behind the person may find no link on the shortest path. So its driving time is a weighted mean
    of two times: on the shortest path, and along the chain and the person's path. The second time has this weight.
    Tried."""
    astray: float = 3.5
    """Factor for each metre that a robot drives towards the person out of the chain's sight. The robot would have to
    wait there. Tried."""
    lags: tuple[float, float] = (3.4, 1.7)
    """Cost of each second of lateness at the point where the person leaves the chain's sight. The two values are for
    the first and the second robot that get there. Robots that are no faster than the person lose that time again at
    each corner. Tried."""
    lag_from: int = 2
    """Index of the first moment of ``later_s`` that counts for ``lags``. Chosen: nearer positions show no direction."""
    made_up_s: float = 25.0
    """Faster robots can make up for lateness. So the weight of lateness at a future moment is exp(-gain / made_up_s).
    The gain is the time that the robots gain on the person until that moment. Tried."""
    more_robots: int = 3
    """Chains may use as many robots as the longest chain on the map needs, plus this number. All further robots only
    make way, and stay joined to the base station. Chosen."""

    repeat: float = 20.0
    """Cost of one more transmission for each packet over the chain. Chosen: with the default radio, a spare then moves
    to the middle of a link of about 55 m. Such a link loses one packet in twelve."""
    second_chain: float = 1.0
    """Cost of each second that the spares need to make a second chain. Chosen: well below the cost of lateness."""
    router: float = 0.1
    """Cost of a router in the named chain, in relays. Chosen: low, so that a router sets a robot free."""
    borrowed: float = 2.0
    """Extra cost, in the named chain, of a robot that serves another person. Chosen: that robot will not stay."""
    homeward: float = 5.0
    """Cost, in the named chain, of a robot that has to charge. Chosen: more than any likely detour over other
    robots."""
    at_risk: float = 0.3
    """Weight of a person for whom the robots will soon be too few. Chosen: in a conflict the other persons win."""
    given_up: float = 0.1
    """The weight of a person who has been given up. Chosen: robots keep that link while it costs little."""
    unseen: float = 4.0
    """Cost, in links, if the end of the named chain does not see the person's likely positions. Chosen."""
    new_link: float = 0.6
    """Extra cost, in links, of a link that still has to be negotiated. Chosen."""
    standby: float = 0.4
    """Cost of each second that the nearest spare would need to close the worst gap that a failed relay can leave.
    Chosen: low, so that a spare waits near a possible gap only while the person does not need it."""
    longest_gap_s: float = 60.0
    """Greatest duration of a gap that counts for ``standby``."""
    in_door: float = 2.0
    """Cost of a goal in a door, or in a corridor without a lane. Chosen: more than the cost of a step aside, and far
    less than the cost of a broken link."""


@dataclass(frozen=True, slots=True)
class ItineraryConstants:
    """Constants of the *itinerary*: the robots' planned paths while the person walks an announced path.

    A moment with a whole chain has the value 1. All constants are chosen.
    """

    broken: float = 20.0
    """Cost of a second in which the chain is broken. Such a break is certain, so it outweighs guessed lateness."""
    longest_s: float = 60.0
    """Greatest duration of an itinerary."""
    after_s: float = 3.0
    """An itinerary lasts this long beyond the person's arrival. Otherwise a robot that is late would not come at
    all."""
    rounds: int = 3
    """Greatest number of times that each robot improves its path when the person announces a new path."""
    tries: int = 8
    """Number of attempts to remove a break of the chain from a new itinerary. In each attempt, some robots plan afresh.
    Each later plan makes one more attempt."""
    better_s: float = 1.0
    """A fresh attempt must shorten the breaks by this time. New paths leave out some delays, so they look better than
    they are."""
    partly: float = 0.2
    """Value of a moment at which one relay is missing. It halves with each further missing relay."""
    parted: float = 0.4
    """Cost of a moment for each robot that is not joined to the base station."""
    in_way: float = 0.5
    """Cost of a moment in which a robot stands in the person's way."""
    driving: float = 0.002
    """Cost of a moment in which a robot drives."""
    bound: float = 1.5
    """Number of moments until the next plan can send a robot elsewhere."""
    trusted_s: float = 0.8
    """If the person has walked for longer than this since the last plan, the itinerary adds no cost to any move. With
    such rare plans, robots that followed the itinerary would come late."""
    onward: int = 7
    """Number of moments within which a robot has to get from the goal of its move to a placement."""
    delay: float = 3.0
    """Number of moments by which a robot may be delayed."""
    delayed: float = 0.25
    """Probability that a robot is delayed by ``delay``. This risk makes a robot leave before the last moment."""


FORESIGHT_COSTS = ForesightConstants()

ITINERARY = ItineraryConstants()

PRESSED = Urgency(broken=10.0, pace=0.6, grace_s=0.5, late=6.0, fading_s=30.0, reserve=4.5, delays=1.0)
"""The weights for robots that are no faster than the person, while the person walks to far goals. Such robots never
make up for a delay. Tried."""

RELAXED = Urgency(broken=4.0, pace=0.85, grace_s=1.0, late=3.0, fading_s=15.0, reserve=2.5, delays=1.4)
"""The weights for robots that are at least ``at_leisure`` times as fast as the person. They also apply while the person
only looks around nearby. Tried."""
