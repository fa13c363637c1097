"""Plays a recorded drive through a robot's own code, to show what the guard makes of a real laser scanner."""
