"""What is the person told, so that they do not walk out of contact?

Start with :mod:`agents.situation.advice.rules`.
"""
