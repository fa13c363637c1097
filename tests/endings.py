"""Ends a simulated mission at the event that its test is about. Its duration is then only the limit of waiting."""

import math

LOOKS_S = 0.5
"""Time between two looks for the event."""

ARRIVED_M = 0.1
"""A person within this distance of their goal has arrived."""


def until(has_happened):
    """A ``conduct`` of ``simulate`` that ends the mission soon after ``has_happened(team)`` has become true."""

    def conduct(team, ends_s):
        while team.time.now_s < ends_s and not has_happened(team):
            team.time.run_until(min(team.time.now_s + LOOKS_S, ends_s))

        team.time.run_until(min(team.time.now_s + LOOKS_S, ends_s))  # the trace has to show the event
        return team.time.now_s

    return conduct


def until_arrival(goal):
    """A ``conduct`` that ends the mission when the person has arrived at their last goal."""
    return until(lambda team: math.dist(team.peers["agent"].place, goal) < ARRIVED_M)
