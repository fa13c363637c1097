"""Finds the names of the rooms in a map file.

:mod:`planning.map_files.names.naming` gives a map the rooms that its reader has found.
"""
