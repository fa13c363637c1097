"""A door that has shut in a ring of corridors, and the positions of a team on that ring."""

from tests.corrected_maps import box

BASE = (1.0, 1.0)
PERSON = (11.0, 3.5)
DOOR = 9.5, 0.0, 9.56, 2.0
"""It bars the short side of the ring. The chain needs two relays while it is shut, and else one."""
SHUT = box("obstacle", *DOOR)
ROBOTS = {"robot1": (4.0, 6.0), "robot2": (1.0, 6.0), "robot3": (11.0, 6.0)}
"""The spare, and the two relays."""
