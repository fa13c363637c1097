"""Joins the plans of several storeys into one building.

A :class:`~launcher.editor.storeys.building_draft.BuildingDraft` holds a plain draft for each storey. That draft stays
in the frame of its own plan, so all tools work as on a single floor. The storey's pose places the plan in the
building's frame. The building's frame is the frame of the first storey. Stairs and the saved maps are in the building's
frame.
"""
