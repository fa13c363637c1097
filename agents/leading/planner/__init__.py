"""How does a plan request become the robots' tasks?

Start with :mod:`agents.leading.planner.team_planner`.
"""
