"""What is the person told, so that they do not walk out of contact?

The leader's :mod:`~agents.advice.advisor` has the breaks of each pace foreseen (:mod:`~agents.advice.breaks_ahead`),
and publishes ``advice``. The person's :mod:`~agents.advice.device` passes it on, or gives its own when it hears none.
"""
