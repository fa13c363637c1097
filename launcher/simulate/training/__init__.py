"""Offers the fast world to libraries for reinforcement learning.

:class:`TeamEnv` and :class:`VectorTeamEnv` are environments of Gymnasium, and :class:`ParallelTeamEnv` is one of
PettingZoo. All are thin wrappers around :mod:`~launcher.simulate.training.episodes`, which run on the prepared floors
of :mod:`~launcher.simulate.training.stages`.
"""

try:
    from launcher.simulate.training.parallel_env import ParallelTeamEnv
    from launcher.simulate.training.team_env import TeamEnv
    from launcher.simulate.training.vector_env import VectorTeamEnv
except ModuleNotFoundError as problem:
    if problem.name not in ("gymnasium", "pettingzoo"):
        raise
    remedy = "pip install 'gymnasium>=1.1' 'pettingzoo>=1.25'"
    raise ModuleNotFoundError(f"training needs {problem.name}: {remedy}", name=problem.name) from None

__all__ = ["ParallelTeamEnv", "TeamEnv", "VectorTeamEnv"]
