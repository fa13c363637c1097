"""Driving in the thesis' certified stages: the leader's planner and dispatcher, and the robots that follow them.

Start with :mod:`agents.thesis.stages.stage_follower`.
"""
