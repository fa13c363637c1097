"""Plays a recorded drive through a robot's own code, to show how the guard reacts to a real laser scanner."""
