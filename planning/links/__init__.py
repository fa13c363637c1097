"""Decides whether two positions are linked. Start with :mod:`planning.links.link_model`."""
