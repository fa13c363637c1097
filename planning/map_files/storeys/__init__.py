"""Joins the maps of several storeys, with their stairs and lifts, into one building."""
