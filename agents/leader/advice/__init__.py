"""The advice that keeps the person from walking out of contact.

Start with :mod:`agents.leader.advice.rules`.
"""
