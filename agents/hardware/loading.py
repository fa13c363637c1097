"""Finds a driver by the name that a scenario gives it, ``package.module:Class``, and checks that it can be built."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Final, TypeAlias

from agents.core.plug_ins import DriverChoice, Socket, UnfitPlugIn
from agents.driver import Driver
from agents.hardware.profiles import ROS_2_DRIVER

BUILT_IN: Final[Mapping[str, str]] = {
    "ros2": ROS_2_DRIVER,
    "zenoh": "agents.hardware.zenoh_driver:ZenohDriver",
}
"""Drivers that come with Sightline, by their short names."""

SOCKET: Final = Socket(BUILT_IN, "docs/reference/drivers.md says what a driver does")

NEEDED: Final = ("pose", "drive", "stop")
"""Methods that each driver of a robot must have; ``ranges`` and ``blocked`` may be missing."""

POSE: Final = ("pose",)
"""The methods that the driver of a robot agent must have. Sightline only reads such a robot."""

ROS_2_POSE_DRIVER: Final = "agents.ros2.agent.pose_driver:Ros2PoseDriver"
"""The class that ``pose_driver = "ros2"`` stands for. A mission stores this full name."""

RANGES: Final = ("ranges",)
"""The methods that the driver of a base station must have. Such a driver only reads a radio."""


DriverClass: TypeAlias = Callable[..., Driver]


def load(choice: DriverChoice, needed: Sequence[str] = NEEDED) -> DriverClass:
    """Import the class of a driver that has the methods ``needed``.

    Raises:
        UnfitPlugIn: there is no such module or class, importing it fails, or it lacks a method.
    """
    return SOCKET.load(choice.driver, choice.folder, needed)


def build(choice: DriverChoice, robot: str, keys: str = "") -> Driver:
    """Build the driver of a robot. The driver's constructor may raise any exception.

    Args:
        choice: the class and its options.
        robot: the robot's name.
        keys: folder of the team's keys, for a class that takes ``keys``; empty: the team has none.
    """
    made = load(choice, ())  # `check` has already looked for the methods
    if not keys or "keys" not in inspect.signature(made).parameters:
        return made(robot, **choice.options)
    return made(robot, **{"keys": keys, **choice.options})


def check(choice: DriverChoice, robot: str, needed: Sequence[str] = NEEDED) -> DriverClass:
    """Return a driver's class if it takes a robot's name and the options.

    No driver is built, because that may start hardware. A class may define a static method ``check_options``, which
    takes the arguments of the class, starts nothing, and raises ValueError for invalid values. That method is called
    here, so such values are refused before a mission starts.

    Args:
        choice: the class and its options.
        robot: the robot's name.
        needed: the methods that the class must have; for the base station, only :data:`RANGES`.

    Raises:
        UnfitPlugIn: the class cannot be loaded, or does not take these arguments.
    """
    made = load(choice, needed)
    check_arguments(made, robot, choice.options, SOCKET.page)
    return made


def check_arguments(made: Callable[..., object], robot: str, options: Mapping[str, object], page: str) -> None:
    """Raise UnfitPlugIn unless a class takes a peer's name and these options. ``page`` says where to read more."""
    if missing := getattr(made, "__abstractmethods__", None):
        raise UnfitPlugIn(f"has no method {min(missing)}; {page}")
    own = vars(made).get("check_options")  # an inherited method is ignored, because a subclass may take other options
    check_options = own.__func__ if isinstance(own, staticmethod) else None
    try:
        signature = inspect.signature(check_options or made)
    except ValueError:  # a class of an extension module may have no signature
        return
    try:
        signature.bind(robot, **options)
    except TypeError as problem:
        takes = ", ".join(one for one in [*signature.parameters][1:] if one != "team") or "none"
        raise UnfitPlugIn(f"does not fit its options: {problem}; it takes {takes}") from problem
    if check_options is not None:
        try:
            check_options(robot, **options)
        except ValueError as problem:
            raise UnfitPlugIn(f"cannot be used for {robot}: {problem}") from problem


def follows_clock(made: DriverClass) -> bool:
    """Whether a driver can run in virtual time."""
    return all(callable(getattr(made, method, None)) for method in ("begin", "advance"))


def takes_only_paths(made: DriverClass) -> bool:
    """Whether the class alone shows that a driver cannot take velocities, whatever its options are."""
    for base in getattr(made, "__mro__", ()):
        if (
            f"{base.__module__}:{base.__name__}" == ROS_2_DRIVER
            and getattr(made, "wheel_limits", None) is base.wheel_limits
        ):
            return getattr(made, "drive", None) is not base.drive
    return any(
        getattr(made, method, None) in (None, getattr(Driver, method)) for method in ("wheel_limits", "set_velocity")
    )


def can_range(made: DriverClass) -> bool:
    """Whether a driver may have a radio."""
    return getattr(made, "ranges", Driver.ranges) is not Driver.ranges


def can_drop(made: DriverClass) -> bool:
    """Whether a driver can drop a router."""
    return getattr(made, "drop_router", Driver.drop_router) is not Driver.drop_router


def range_targets(made: DriverClass, choice: DriverChoice, robot: str) -> Collection[str] | None:
    """Return the names of the peers that a driver will range, given its options; None if it does not declare them.

    A class declares these peers by a static method ``range_targets``, which takes the arguments of the class.
    """
    own = vars(made).get("range_targets")  # an inherited method is ignored, because a subclass may have another radio
    return own.__func__(robot, **choice.options) if isinstance(own, staticmethod) else None
