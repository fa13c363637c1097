"""The team's reports to operators and programs: contact, the person's position, alarms and advice.

Start with :mod:`agents.situation.situation_reports`.
"""
