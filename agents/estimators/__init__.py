"""What does a user's own estimator get, and what does it return? An estimator locates the person for the team.

Start with :mod:`agents.estimators.estimator`. Everything that such an estimator needs can be imported from here.
"""

from agents.estimators.estimator import Estimator, PositionEstimate, Range, RangingSite

__all__ = ["Estimator", "PositionEstimate", "Range", "RangingSite"]
