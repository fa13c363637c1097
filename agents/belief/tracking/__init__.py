"""Where is each person likely to be, where are they going, and who is in the building?

Start with :mod:`agents.belief.tracking.tracker`. The filter itself is in :mod:`agents.belief.tracking.particle_filter`.
"""
