"""The advice that keeps the person from walking out of contact.

Start with :mod:`agents.situation.advice.rules`.
"""
