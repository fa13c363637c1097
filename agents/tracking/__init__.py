"""Where is each person going, and who of a crew is in the building?

Start with :mod:`agents.tracking.tracker`.
"""
