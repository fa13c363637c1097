"""How far has a person walked, by the motion sensors that they carry?

:mod:`estimation.steps.detector` finds steps in raw readings, and :mod:`estimation.steps.reckoning` adds them up.
"""
