"""How does a picture of a printed plan become a map?

:mod:`.sheet` reads the file, :mod:`.ink` tells ink from paper, :mod:`.walls` tells walls from other ink, and
:mod:`.picture_file` makes the floor between them.
"""
