"""When was the team in contact, and why did the contact break?

Start with :mod:`launcher.review.judging.breaks.chain_breaks`.
"""
