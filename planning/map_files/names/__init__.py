"""Which rooms of a map file have names?

:mod:`planning.map_files.names.naming` gives a map the rooms that its reader has found.
"""
