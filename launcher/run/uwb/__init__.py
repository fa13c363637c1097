"""Tries one ranging kit without a mission, for ``sightline uwb``."""
