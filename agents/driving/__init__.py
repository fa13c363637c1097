"""How does a robot follow the staged motion of the thesis, and when does it refuse?

Start with :mod:`agents.driving.stage_follower`; :mod:`agents.driving.movement_authority` decides how far robots may go.
"""
