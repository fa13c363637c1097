"""What are a role, its briefing and its records, and how is a user's class loaded?

This folder also has the values and the texts that several layers share. Start with :mod:`agents.core.role`.
"""
