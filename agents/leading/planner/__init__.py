"""The leader's planners, which turn a plan request into the robots' tasks.

Start with :mod:`agents.leading.planner.team_planner`.
"""
