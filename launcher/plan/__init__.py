"""Plans where a team would stand and how it would move on a map, without a mission.

``sightline plan`` and ``sightline map`` use this package. Start with :mod:`launcher.plan.make_plan`.
"""
