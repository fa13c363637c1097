"""How ready is a team for what the agent may do next?

For each place to which one robot could drive: what happens on the way, and how far the team is from any chain then.
"""
