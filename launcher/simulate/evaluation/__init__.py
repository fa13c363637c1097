"""How good is a policy, on which maps, with how many robots?

Start with :mod:`launcher.simulate.evaluation.evaluate`.
"""
