"""An observer as users may write it."""

from agents.policies import Observer


class TwoFrames(Observer):
    """Each robot's position, now and at the plan before."""

    shape = (2, 2)
    bounds = (0.0, 14.0)

    def describe(self, situation, robots):
        before = situation.notes.get("before", situation.robots)
        situation.notes["before"] = situation.robots
        return [(situation.robots[name], before[name]) for name in robots]
