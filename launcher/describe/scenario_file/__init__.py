"""Reads a scenario file, and checks whether its mission can be run.

Start with :mod:`launcher.describe.scenario_file.scenario`. :mod:`launcher.describe.scenario_file.preparation` turns a
scenario into a mission.
"""
