"""Where does each robot go in the next seconds, so that the team is ready wherever the agent goes?

A guess at the agent's course gives the ways that it may take. Each robot in turn takes the best move for these.
"""
