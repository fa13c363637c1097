"""Turns a picture of a printed plan into a map.

:mod:`.sheet` reads the file, :mod:`.ink` separates ink from paper, :mod:`.walls` separates walls from other ink,
:mod:`.printed_floor` makes the floor between them, and :mod:`.self_check` compares that floor with the picture. Start
with :mod:`.picture_file`.
"""
