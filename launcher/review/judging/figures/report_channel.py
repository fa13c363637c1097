"""How much of the radio's channel the team has used, and how much of a simulated voice has arrived."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import fmean

import msgspec

from launcher.review.trace.mission_trace import MissionTrace


class ChannelFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The traffic of all peers together. A figure is None if it is not known."""

    frames_per_s: float | None
    bit_s: float | None
    """Bit rate, including the headers of zenoh, UDP and IP."""
    load: float | None
    """The share of the time in which the channel was busy; only a simulation with ``path-loss`` knows it."""
    peak_load: float | None
    """The share of the busiest second in which the channel was busy."""
    voice_arrived: float | None
    """The share of a simulated person's voice that reached the base station within 0.4 s."""


def measure_channel(trace: MissionTrace) -> ChannelFigures | None:
    """Return the channel's figures for a mission; None if it has recorded no use of the channel."""
    uses = [use for _, use in trace.channel_uses]
    if not uses:
        return None
    lasted_s = trace.channel_uses[-1][0]
    frames = sum(use.frames for use in uses)
    airtimes_s = [use.airtime_s for use in uses if use.airtime_s is not None]
    sent = sum(use.voice_sent for use in uses)
    return ChannelFigures(
        frames_per_s=frames / lasted_s if frames else None,
        bit_s=8.0 * sum(use.length_bytes for use in uses) / lasted_s if frames else None,
        load=sum(airtimes_s) / lasted_s if airtimes_s else None,
        peak_load=min(max(airtimes_s), 1.0) if airtimes_s else None,
        voice_arrived=sum(use.voice_arrived for use in uses) / sent if sent else None,
    )


def describe_channel(missions: Sequence[ChannelFigures]) -> str:
    """Describe the channel's mean figures over some missions of one scenario, and the busiest second in any of them."""
    parts = []
    if rates := [one.bit_s for one in missions if one.bit_s is not None]:
        frames = fmean(one.frames_per_s or 0.0 for one in missions)
        parts.append(f"{1e-6 * fmean(rates):.2f} Mbit/s in {frames:.0f} frames a second")
    if loads := [one.load for one in missions if one.load is not None]:
        peak = max(one.peak_load or 0.0 for one in missions)
        parts.append(f"busy {100.0 * fmean(loads):.0f} % of the time, and {100.0 * peak:.0f} % in the worst second")
    if voices := [one.voice_arrived for one in missions if one.voice_arrived is not None]:
        parts.append(f"{100.0 * fmean(voices):.1f} % of the voice arrived")
    return "; ".join(parts) or "nothing was sent"
