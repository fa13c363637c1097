"""What does the team believe of its floor? Start with :mod:`planning.world.world`."""
