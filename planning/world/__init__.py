"""The floor as the team believes it to be. Start with :mod:`planning.world.world`."""
