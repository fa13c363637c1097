"""Where do robots stand if they are too few or too slow to follow a person?

They take the posts that cover most of the floor ahead of the person. Start with
:mod:`agents.policies.covering.covering`.
"""
