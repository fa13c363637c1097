"""How do the plans of several storeys become one building?

A :class:`~launcher.editor.storeys.building_draft.BuildingDraft` holds a plain draft for each storey. That stays in
the frame of its own plan, so all tools work as on a single floor. A *pose* lays it into the building's frame, which is
that of the first storey. Stairs are in the building's frame, and so are the maps that are saved.
"""
