"""The user's scenario, which is the editor's model of the team.

A draft holds the scenario's bytes. A control reads its key from them (``scenario_view``), and sets that key
(``team_keys``, ``building_keys``). If other lines have to change too, such as those of zones (``zone_keys``), the user
is asked first (``proposal``). ``toml_text`` changes a key, and leaves all other bytes alone. Start with
``scenario_edits``.
"""
