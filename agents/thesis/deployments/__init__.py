"""The thesis' planners of whole deployments.

These are reference policies. A scenario selects them by ``placements``, ``search`` or ``topology``. Start with
:mod:`agents.thesis.deployments.policy`.
"""
