"""The candidate positions for relays, and the costs of the links between them.

Start with :mod:`planning.placements.placement_graph`; :mod:`planning.placements.compiled_map` caches it on disk.
"""
