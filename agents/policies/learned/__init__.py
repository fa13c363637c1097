"""Turns a trained function into a policy.

:mod:`~agents.policies.learned.observer` turns a situation into observations, and actions into goals. The training
environments use it, and so does the adapter in :mod:`~agents.policies.learned.learned_policy`.
"""
