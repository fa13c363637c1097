"""The launcher starts, simulates and reviews missions; its command line is ``sightline``."""
