"""The entries of a verdict on weights and batteries, and those that ``--verbose`` adds."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from launcher.review.judging.figures.log_events import describe_kind, follows_a_loss
from launcher.review.judging.figures.report_alarms import describe_alarms
from launcher.review.judging.figures.report_channel import describe_channel
from launcher.review.judging.figures.report_person import describe_messages, describe_waiting
from launcher.review.judging.figures.report_weights import describe_weights
from launcher.review.judging.text.measured_missions import Entry, MeasuredMissions, first_of, naming_of, with_seed
from launcher.review.judging.text.report_storeys import tell_storeys
from launcher.review.trace.charges import describe_batteries
from launcher.review.trace.robot_waits import describe_shares, describe_wait

MOST_CAUSES: Final = 3
"""Greatest number of causes that the entry on the robots' waiting names."""


def tell_further_figures(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield entries on alarms, storeys, the robots' waiting, the advice, messages, the channel, and warnings."""
    every = missions.values()
    seed = max(missions, key=lambda seed: len(missions[seed].alarms))
    if alarms := missions[seed].alarms:
        yield "Alarms", with_seed(missions, seed) + describe_alarms(alarms)

    yield from tell_storeys(every)
    yield from _tell_waiting(missions)

    waiting = [metrics.waiting for metrics in every if metrics.waiting is not None]
    if waiting and not first_of(missions).persons:
        yield "Advice", describe_waiting(waiting, naming_of(missions))
    if messages := [message for metrics in every for message in metrics.messages]:
        yield "Messages", describe_messages(messages)
    if channels := [metrics.channel for metrics in every if metrics.channel is not None]:
        yield "Channel", describe_channel(channels)

    yield from _tell_warnings(missions)


def tell_weights(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield the share of the tasks on which the default policy's weights and terms acted, if it has any."""
    if weights := [metrics.weights for metrics in missions.values() if metrics.weights is not None]:
        yield "Weights", describe_weights(weights, [metrics.task_sources for metrics in missions.values()])


def tell_batteries(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield the reliefs and the least charge, if robots have batteries.

    A short verdict also has this entry if there is room.
    """
    if batteries := [metrics.batteries for metrics in missions.values() if metrics.batteries]:
        yield "Batteries", describe_batteries(batteries)


def _tell_waiting(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield an entry on why self-steering robots stood, and on the longest wait for a teammate."""
    driving = {seed: metrics.driving for seed, metrics in missions.items() if metrics.driving is not None}
    if not driving:
        return

    text = describe_shares([one.waiting for one in driving.values()], MOST_CAUSES, naming_of(missions))
    if waits := [(seed, one.longest_wait) for seed, one in driving.items() if one.longest_wait is not None]:
        seed, wait = max(waits, key=lambda found: found[1].lasted_s)
        text += f"; {with_seed(missions, seed)}the longest for a teammate at {wait.at_s:.1f} s: {describe_wait(wait)}"
    yield "Waiting", text


def _tell_warnings(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield the kinds of warnings in the mission that has the most warnings.

    Warnings that the loss of a peer explains are left out.
    """
    seed = max(missions, key=lambda seed: missions[seed].warnings)
    metrics = missions[seed]
    losses_s = [one.at_s for one in metrics.setbacks if one.kind == "peer_lost" and one.at_s is not None]
    for kind in metrics.warning_kinds:
        if not follows_a_loss(kind, losses_s):
            yield "Warning", with_seed(missions, seed) + describe_kind(kind)
