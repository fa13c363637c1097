"""Tells the author of a policy where it went wrong."""

from __future__ import annotations

import sys
import traceback


class FailedPolicy(ValueError):
    """A policy raised an exception, which is the cause of this one. The text names policy, file and line."""


def name_policy(policy: type) -> str:
    """A policy as scenarios name it."""
    return f"{policy.__module__}:{policy.__qualname__}"


def locate(policy: type, problem: BaseException) -> str:
    """The file of a policy, and its last line on the way to an exception: deeper ones are not its author's.

    A policy that inherits what failed gets the file of that class.
    """
    frames = traceback.extract_tb(problem.__traceback__)
    modules = [one.__module__ for one in policy.__mro__]
    files = [getattr(sys.modules.get(module), "__file__", None) or module for module in modules]
    for file in files:
        if lines := [frame.lineno for frame in frames if frame.filename == file]:
            return f"{file}, line {lines[-1]}"
    return files[0]
