"""Builds and calls a user's policy or cost term, which may exit, hang, or keep state from an earlier mission."""

from __future__ import annotations

import sys
from collections.abc import Callable, Mapping
from copy import deepcopy
from typing import TYPE_CHECKING, Any, Final, Literal

from agents.core.call_status import GivenUp, calling, give_up
from agents.core.interrupts import Overdue, time_limit
from agents.core.mission_seed import SeededRun, present_run
from agents.core.user_tracebacks import PolicyEnded, locate, name_policy
from agents.policies.loading import stated_abilities

if TYPE_CHECKING:
    from agents.policies.site import Site

SLOW_S: Final = 5.0
"""The first call that takes this long is named on standard error."""

BUILDING_FACTOR: Final = 10.0
"""The constructor may take this many times as long as a plan, because it may load or train a model."""


class CheckedInstance:
    """Holds an instance of a user's class. Each simulated mission gets a new instance, at its first call.

    The user's code runs in the caller's thread, because libraries keep settings for each thread.

    Args:
        noun: what messages call the class.
        kind: the class.
        site: what the class is built from.
        options: the further arguments of the class. Each instance gets a copy.
    """

    def __init__(
        self, noun: Literal["policy", "term"], kind: type[Any], site: Site, options: Mapping[str, object]
    ) -> None:
        self.kind = kind
        self._site = site
        self._options = options
        self._who = f"the {noun} {name_policy(kind)}"
        self._patience_s = stated_abilities(kind).patience_s

        self._instance: Any = None
        self._run: SeededRun | None = None
        """The run for which that instance was built."""
        self._has_warned = False
        self._why_given_up = ""

    def call(self, method: str, *arguments: object) -> Any:
        """Call a method of the instance, and return its result. Any exception of the user's code passes.

        Raises:
            PolicyEnded: the code calls ``sys.exit``, does not return in time, or has been given up.
        """
        if (run := present_run()) not in (None, self._run):
            self._run = run
            self._instance = None
        if self._instance is None:
            self._instance = self._run_limited(self._build, BUILDING_FACTOR * self._patience_s)
        return self._run_limited(lambda: getattr(self._instance, method)(*arguments), self._patience_s)

    def _build(self) -> Any:
        return self.kind(self._site, **deepcopy(self._options))

    def _run_limited(self, function: Callable[[], Any], limit_s: float) -> Any:
        if self._why_given_up:
            raise PolicyEnded(self._why_given_up)

        try:
            with calling(self._who, limit_s), time_limit(limit_s, lambda lasted_s: self._warn(lasted_s, limit_s)):
                return function()
        except GivenUp as problem:
            raise PolicyEnded(str(problem)) from None
        except SystemExit as problem:
            status = "" if problem.code is None else repr(problem.code)
            raise PolicyEnded(f"{locate(self.kind, problem)}: {self._who} called sys.exit({status})") from problem
        except Overdue as problem:
            self._why_given_up = (
                f"{locate(self.kind, problem)}: {self._who} has not returned within {limit_s:g} s, and is not called "
                "again; if it needs longer, raise patience_s in its abilities"
            )
            give_up(self._who, self._why_given_up)
            raise PolicyEnded(self._why_given_up) from problem

    def _warn(self, lasted_s: float, limit_s: float) -> None:
        if lasted_s >= SLOW_S and not self._has_warned:
            self._has_warned = True
            text = f"Warning: {self._who} has not returned for {SLOW_S:g} s; its limit is {limit_s:g} s."
            print(text, file=sys.stderr, flush=True)
