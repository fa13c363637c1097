"""Are two positions linked? Start with :mod:`planning.links.link_model`."""
