"""Tells the author of a policy, a cost term or an estimator where that code has failed."""

from __future__ import annotations

import sys
import traceback


class FailedPolicy(ValueError):
    """A policy raised an exception, which is this error's cause. The text names the policy, the file and the line."""


class PolicyEnded(FailedPolicy):
    """A policy has called ``sys.exit``, has not returned in time, or has crashed its process."""


class FailedTerm(FailedPolicy):
    """A user's cost term has raised an exception, or returned unfit costs. The text names the term."""


def name_policy(policy: type) -> str:
    """Return the name of a policy class in the form that scenarios use, ``module:Class``."""
    return f"{policy.__module__}:{policy.__qualname__}"


def locate(plug_in: type, problem: BaseException) -> str:
    """Return the file of a user's class, and the last line of that file in an exception's traceback.

    Deeper frames are skipped, because the user did not write them. If the failed method is inherited, the file of the
    parent class is returned.
    """
    frames = traceback.extract_tb(problem.__traceback__)
    modules = [one.__module__ for one in plug_in.__mro__]
    files = [getattr(sys.modules.get(module), "__file__", None) or module for module in modules]
    for file in files:
        if lines := [frame.lineno for frame in frames if frame.filename == file]:
            return f"{file}, line {lines[-1]}"
    return files[0]
