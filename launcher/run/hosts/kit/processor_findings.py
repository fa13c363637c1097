"""Judges whether a host's processor suffices for its peers."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from agents.mission import Mission
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.kit.processor import FULL, PEER_CORES
from launcher.run.hosts.kit.survey import ProcessorSurvey
from launcher.wording import counted

WHAT: Final = "processor"

OVERLOADED: Final = 1.5
"""A host is overloaded above this ratio of needed to available cores. The value exceeds 1 because the need is only an
estimate."""


def judge_processor(mission: Mission, host: str, peers: Sequence[str], survey: ProcessorSurvey) -> Finding:
    """Judge the spare processor capacity of one host. If the host runs a voter, assume that this voter leads."""
    may_lead = any(peer in mission.voters.voters for peer in peers)
    each = PEER_CORES / survey.speed
    needs = each * (len(peers) + may_lead)
    free = survey.cores - survey.busy

    who = mission.naming.call(peers[0]) if len(peers) == 1 else f"its {counted(len(peers), 'peer')}"
    plural = "s" if survey.cores != 1 else ""
    cores = f"{survey.cores:.3g} core{plural}"
    text = f"{host} has {cores} like a Xeon of {2.0 * survey.speed:.1f} GHz, and needs about {needs:.1f} for {who}"
    alternative = ", or give robots their own hosts" if len(peers) > 1 else ""
    remedy = f"use a faster computer{alternative}"

    greatest = each * (1 + may_lead)  # the interpreter gives one peer little more than one core
    if needs > OVERLOADED * survey.cores:
        return Finding(WHAT, text, remedy)
    if greatest > OVERLOADED:
        return Finding(WHAT, f"{text}, but one peer cannot use more than one core", "use a faster computer")
    if needs > FULL * survey.cores:
        return Finding(WHAT, f"{text}, so peers may be late; {remedy}", careful=True)
    if greatest > FULL:
        text += ", but one peer cannot use more than one core, so it may be late; use a faster computer"
        return Finding(WHAT, text, careful=True)
    if needs > FULL * free:
        text += f", but other programs take {survey.busy:.1f} now, so peers may be late; end those that `top` shows"
        return Finding(WHAT, text, careful=True)
    return Finding(WHAT, f"{text}, which leaves {free - needs:.1f} free")
