"""The table ``[channels]``: the name and kind of each channel that a user adds to the built-in channels."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final, cast, get_args

from protocol.carrying.channels import BUILT_IN, ChannelKind
from protocol.keys import is_name

MOST_CHANNELS: Final = 16


def find_channels_fault(channels: Mapping[str, Any]) -> str:
    """Say what is wrong in the table, and what to do; empty if the table is valid."""
    if len(channels) > MOST_CHANNELS:
        return f"[channels] has {len(channels)} channels, and at most {MOST_CHANNELS} are allowed; remove some"
    for name, kind in channels.items():
        if not is_name(name):
            return f"'{name}' in [channels] cannot name a channel; use at most 32 of a-z, 0-9 and _, a letter first"
        if kind not in get_args(ChannelKind):
            return f'channels.{name} is not a kind of channel; write {name} = "text", "voice", "latest" or "bulk"'
        if BUILT_IN.get(name, kind) != kind:
            return f"channels.{name} is built in, and is of the kind '{BUILT_IN[name]}'; choose another name"
    return ""


def channels_of(channels: Mapping[str, Any]) -> dict[str, ChannelKind]:
    """Return the kind of each channel in a table that has been checked."""
    return cast("dict[str, ChannelKind]", dict(channels))
