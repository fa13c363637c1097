"""The interface and the runner for a user's own estimator, which locates the person for the team.

Start with :mod:`agents.estimators.estimator`. Everything that such an estimator needs can be imported from here.
"""

from agents.estimators.estimator import Estimator, PositionEstimate, Range, RangingSite

__all__ = ["Estimator", "PositionEstimate", "Range", "RangingSite"]
