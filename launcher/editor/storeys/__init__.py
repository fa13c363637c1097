"""Joins the plans of several storeys into one building.

A :class:`~launcher.editor.storeys.building_draft.BuildingDraft` holds a plain draft for each storey. That draft stays
in the frame of its own plan, so all tools work as on a single floor. The storey's pose places it in the building's
frame, which is that of the first storey. Stairs and the saved maps are in the building's frame.
"""
