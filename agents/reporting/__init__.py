"""What are operators, programs and the recording told about contact, the person's position and alarms?

Start with :mod:`agents.reporting.situation_reports`.
"""
