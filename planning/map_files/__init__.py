"""The readers that turn files of many formats into maps.

:mod:`planning.map_files.map_file` chooses the reader. Each format has a module of its own, and all readers produce
polygons. The readers of plans whose walls are lines share :mod:`planning.map_files.wall_lines`.
"""
