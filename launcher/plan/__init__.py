"""How would a team stand and move on a map, without a mission?

``sightline plan`` and ``sightline map`` ask this. Start with :mod:`launcher.plan.make_plan`.
"""
