"""How does a plan request become goals and a certified motion?

Start with :mod:`agents.planner.team_planner`. A policy chooses the goals (:mod:`agents.policies`).
"""
