"""Plans a team's joint motion to its goals, also where the shortest paths do not suffice.

Start with :mod:`planning.motion.motion`, which tries detours, steps aside and bridges in turn.
"""

from planning.motion.motion import Motion, plan_motion

__all__ = ["Motion", "plan_motion"]
