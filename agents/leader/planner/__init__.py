"""The leader's planners, which turn a plan request into the robots' tasks.

Start with :mod:`agents.leader.planner.team_planner`.
"""
