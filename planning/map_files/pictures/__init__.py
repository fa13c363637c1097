"""How does a picture of a printed plan become a map?

:mod:`.sheet` reads the file, :mod:`.ink` tells ink from paper, :mod:`.walls` tells walls from other ink,
:mod:`.printed_floor` makes the floor between them, and :mod:`.self_check` compares that floor with the picture. Start
with :mod:`.picture_file`.
"""
