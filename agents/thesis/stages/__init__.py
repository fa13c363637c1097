"""How do robots drive in the thesis' certified stages?

Start with :mod:`agents.thesis.stages.stage_follower`.
"""
