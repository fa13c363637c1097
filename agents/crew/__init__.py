"""What does a voter do for several persons that it does not do for one?

Everything about one person runs once for each, on :meth:`agents.mission.Mission.for_person`. This folder joins the
results: who is in the building, and who comes first.
"""
