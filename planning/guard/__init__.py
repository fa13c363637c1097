"""The guard: a robot's collision monitor. It permits only commands after which the robot can stop in time.

The guard checks every command that the pilot proposes. It is one pure function, :func:`planning.guard.verdict.judge`.
Read the files in this order:

============  ==============================================================================
``body``      the dynamics, latency and size of a robot
``scene``     the guard's input: motion, obstacles and people around the robot
``stopping``  the stopping track of a command
``limits``    the rules that a stopping track has to keep
``tracks``    the geometric tests behind these rules
``outlines``  the clearance between a footprint and an obstacle
``verdict``   for each command, the fastest speed that keeps all rules
============  ==============================================================================

``speed_zones`` has the tests for speed zones. ``ranged_places`` helps to fill the scene: it fits a person's possible
positions to the robot's own ranges.

The guard does not depend on pilots, planners, elections or storeys. The guard guarantees that the robot is at rest
whenever a person or a passer-by touches its front. This is the *passive safety* of S. Bouraine, T. Fraichard and H.
Salhi (Autonomous Robots 32, 2012).
"""
