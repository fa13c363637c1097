"""The files in which a user describes a mission: scenarios and recorded logs.

:mod:`~launcher.describe.scenario_file` reads and checks a scenario, :mod:`~launcher.describe.starter` writes a first
scenario for a map, and :mod:`~launcher.describe.logs` reads recorded walks and ranges.
"""
