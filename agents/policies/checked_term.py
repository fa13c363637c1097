"""Calls a user's cost term, and checks the costs that it returns."""

from __future__ import annotations

import reprlib
from typing import Any, Final

import numpy as np

from agents.core.user_tracebacks import FailedPolicy, FailedTerm, locate
from agents.core.wording import describe_place
from agents.policies.checked_instance import CheckedInstance
from agents.policies.site import Site
from agents.policies.situation import Situation
from planning.arrays import Floats

MOST_COST_M: Final = 1e5
"""Greatest magnitude of a term's cost. A greater cost could outweigh a prohibition."""


class CheckedTerm(CheckedInstance):
    """A user's cost term of the class ``kind``, which is built from a site."""

    def __init__(self, kind: type[Any], site: Site) -> None:
        super().__init__("term", kind, site, {})

    def cost(self, positions: Floats, robot: str, situation: Situation) -> Floats:
        """As :meth:`agents.policies.term.Term.cost`.

        Raises:
            FailedTerm: the term raises an exception, or does not return one finite number for each position.
            PolicyEnded: the term calls ``sys.exit``, does not return in time, or has been given up.
        """
        try:
            returned = self.call("cost", positions.copy(), robot, situation)
        except (FailedPolicy, KeyboardInterrupt):
            raise
        except BaseException as problem:
            place = locate(self.kind, problem)
            raise FailedTerm(f"{place}: {self._who} raised {type(problem).__name__}: {problem}") from problem

        costs_m = self._read(returned, len(positions))
        if not (is_fit := np.abs(costs_m) <= MOST_COST_M).all():
            first = int(is_fit.argmin())
            x, y = positions[first].tolist()
            floor = self._site.environment
            place = describe_place((x, y), floor.rooms if floor.building else ())
            raise FailedTerm(
                f"{self._who} returned the cost {costs_m[first]:g} for {place}: return finite costs within "
                f"±{MOST_COST_M:,.0f} m, and keep robots out of an area by a zone"
            )
        return costs_m

    def _read(self, returned: Any, count: int) -> Floats:
        """The costs (count,) in a term's result, which may be a list, an array or a tensor."""
        remedy = f"return one number for each of the {count} positions, as an array of shape ({count},)"
        try:
            costs_m = np.asarray(returned)
        except (TypeError, ValueError, RuntimeError) as problem:  # a ragged list, or a tensor with a gradient
            raise FailedTerm(f"{self._who} returned no array ({problem}): {remedy}") from problem

        if costs_m.dtype.kind not in "biuf" or np.ma.is_masked(returned):
            raise FailedTerm(f"{self._who} returned {' '.join(reprlib.repr(returned).split())}: {remedy}")
        if costs_m.shape != (count,):
            raise FailedTerm(f"{self._who} returned the shape {costs_m.shape}: {remedy}")
        return costs_m.astype(np.float64)
