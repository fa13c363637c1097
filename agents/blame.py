"""Tells the author of a policy or an estimator where it went wrong."""

from __future__ import annotations

import sys
import traceback


class FailedPolicy(ValueError):
    """A policy raised an exception, which is the cause of this one. The text names policy, file and line."""


class PolicyEnded(FailedPolicy):
    """A policy has called ``sys.exit``, has not returned in time, or has taken its process with it."""


def name_policy(policy: type) -> str:
    """A policy as scenarios name it."""
    return f"{policy.__module__}:{policy.__qualname__}"


def locate(plug_in: type, problem: BaseException) -> str:
    """The file of a user's class, and its last line on the way to an exception: deeper ones are not its author's.

    A class that inherits what failed gets the file of its parent.
    """
    frames = traceback.extract_tb(problem.__traceback__)
    modules = [one.__module__ for one in plug_in.__mro__]
    files = [getattr(sys.modules.get(module), "__file__", None) or module for module in modules]
    for file in files:
        if lines := [frame.lineno for frame in frames if frame.filename == file]:
            return f"{file}, line {lines[-1]}"
    return files[0]
