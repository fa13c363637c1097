"""What does a scenario file say, and can such a mission be run?

Start with :mod:`launcher.describe.scenario_file.scenario`. :mod:`launcher.describe.scenario_file.preparation` turns a
scenario into a mission.
"""
