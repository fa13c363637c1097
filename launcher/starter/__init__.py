"""Which scenario suits a map for which the user has written none?

Start with :mod:`launcher.starter.first_scenario`. It takes the robots from :mod:`launcher.starter.kinds`, the positions
from :mod:`launcher.starter.places`, and the file's text from :mod:`launcher.starter.scenario_text`.
"""
