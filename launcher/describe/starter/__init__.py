"""Makes a first scenario for a map that has none.

Start with :mod:`launcher.describe.starter.first_scenario`. It takes the robots from
:mod:`launcher.describe.starter.kinds`, their number from :mod:`launcher.describe.starter.chain_reach`, the positions
from :mod:`launcher.describe.starter.places`, and the file's text from :mod:`launcher.describe.starter.scenario_text`.
"""
