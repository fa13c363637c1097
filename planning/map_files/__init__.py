"""The readers that turn files of many formats into maps.

:mod:`planning.map_files.map_file` chooses the reader. Each format has a module of its own; they meet in polygons and in
:mod:`planning.map_files.wall_lines`, for plans whose walls are lines.
"""
