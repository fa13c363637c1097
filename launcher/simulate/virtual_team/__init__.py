"""Runs the code of a live team in virtual time.

Start with :mod:`launcher.simulate.virtual_team.simulation`.
"""

from launcher.simulate.virtual_team.simulation import SimulatedTeam, simulate

__all__ = ["SimulatedTeam", "simulate"]
