"""Runs the step detector and the track on a recorded walk."""
