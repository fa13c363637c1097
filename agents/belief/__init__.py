"""Where is the person, which links work, and who is in the team, as far as one peer knows?

Nothing here decides where a robot goes.
"""
