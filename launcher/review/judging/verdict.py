"""The verdict of one mission, or of several that differ in their seeds: a few lines on how it went."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby, pairwise
from statistics import fmean
from typing import Final, TypeAlias

from agents.naming import Naming
from agents.plug_ins import TRACK
from launcher.review.judging.break_diagnosis import with_diagnosis
from launcher.review.judging.chain_breaks import describe_cause, describe_closers
from launcher.review.judging.figures_in_words import OVERLOADED_S, tell_basis, tell_stand_in
from launcher.review.judging.listed_breaks import describe_truth, list_breaks
from launcher.review.judging.log_events import describe_kind, follows_a_loss
from launcher.review.judging.measured_contact import (
    MeasuredBreak,
    describe_contact,
    describe_measured_break,
    name_truth,
)
from launcher.review.judging.report import Metrics, Shares
from launcher.review.judging.report_alarms import describe_alarms
from launcher.review.judging.report_channel import describe_channel
from launcher.review.judging.report_crew import describe_person
from launcher.review.judging.report_faults import describe_role_fault
from launcher.review.judging.report_locating import describe_locating
from launcher.review.judging.report_person import describe_messages, describe_waiting
from launcher.review.judging.report_storeys import tell_storeys
from launcher.review.judging.report_track import describe_tracks
from launcher.review.judging.setbacks import SETBACKS
from launcher.review.trace.charges import describe_batteries
from launcher.review.trace.maydays import MaydayCall, describe_mayday
from launcher.review.trace.robot_waits import describe_shares, describe_wait
from launcher.wording import counted, printable

MeasuredMissions: TypeAlias = Mapping[int, Metrics]
"""Seed → the figures of that mission. It is not empty."""

MOST_CAUSES: Final = 3
"""Greatest number of causes of waiting that are named. ``--verbose`` has all."""

MOST_FAULTS: Final = 3
"""Greatest number of faults by role that are listed. ``--verbose`` has all."""

MOST_SETBACKS = 4
MOST_KINDS = 4
"""Greatest number of setbacks, and of kinds of warnings, that have a line. ``--verbose`` has all."""

MOST_NOTED: Final = 2
"""Greatest number of a run's ``noted_failures`` that are listed. ``--json`` has all."""

SPLITS_S: Final = 10.0
"""A fault that splits the team leads to another leader within this time."""

_UNKNOWN: Final = "unknown, because the team has recorded no report of it"


def tell_verdict(missions: MeasuredMissions) -> list[tuple[str, str]]:
    """The lines, each a heading and a text. Maydays come first, then setbacks from the worst on, then contact."""
    worst = (_maydays, _setbacks)
    rest = (_alarms, _storeys, _waiting, _person, _channel, _batteries, _faults, _leader)
    return [line for tell in (*worst, _contact, *rest, _log, _troubles, _located) for line in tell(missions)]


def _naming(missions: MeasuredMissions) -> Naming:
    return next(iter(missions.values())).naming


def counted_shares(metrics: Metrics) -> tuple[Shares, str]:
    """The shares of time by which a mission is judged, and the words for that time. The search is not part of it."""
    if metrics.since_found is not None:
        return metrics.since_found, f"the time since {'everybody' if metrics.persons else metrics.naming.the} was found"
    if metrics.since_first_deployment is not None:
        return metrics.since_first_deployment, "the time since the first deployment"
    return metrics.whole_run, "the time"


def _maydays(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    """A line for each caller, on the last call of the first mission that has any."""
    seed = next((seed for seed, metrics in missions.items() if metrics.maydays), None)
    if seed is None:
        return
    calls: dict[str, list[MaydayCall]] = {}
    for call in missions[seed].maydays:
        calls.setdefault(call.caller, []).append(call)
    for first, *later in calls.values():
        text = describe_mayday(later[-1] if later else first)
        text += f" It was the last of {1 + len(later)} calls since {first.at_s:.1f} s." if later else ""
        yield "MAYDAY", f"with seed {seed}, {text}" if len(missions) > 1 else text


def _setbacks(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    """Those of one mission; of several, the first of each kind, and in how many missions that kind occurred."""
    found = sorted(
        ((seed, one) for seed, metrics in missions.items() for one in metrics.setbacks),
        key=lambda entry: SETBACKS.index(entry[1].kind),
    )
    texts = [one.text for _, one in found]
    if len(missions) > 1:
        kinds = ([*same] for _, same in groupby(found, key=lambda entry: entry[1].kind))
        texts = [
            f"in {len(dict(same))} of {len(missions)} missions; with seed {same[0][0]}, {same[0][1].text}"
            for same in kinds
        ]
    yield from (("INCIDENT", text) for text in _shortened(texts, MOST_SETBACKS, "incident"))


def _shortened(texts: Sequence[str], most: int, noun: str) -> Sequence[str]:
    if len(texts) <= most:
        return texts
    return [*texts[: most - 1], f"and {counted(len(texts) - most + 1, f'more {noun}')}; the details list all"]


def _contact(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    """What the team has measured, and beside it the truth, as far as either is known."""
    shares = {seed: counted_shares(metrics)[0] for seed, metrics in missions.items()}
    true = {seed: share.chain_connected for seed, share in shares.items() if share.chain_connected is not None}
    measured = {seed: metrics.measured for seed, metrics in missions.items() if metrics.measured is not None}
    if not true and not measured:
        yield "Contact", _UNKNOWN
        return
    if _crew(missions) and not any(share.seconds for share in shares.values()):
        yield "Contact", "nobody was in the building"
        return
    texts = [describe_contact([*measured.values()])] if measured else []
    texts += [_true_contact(missions, true)] if true else []
    basis = name_truth(next(iter(missions.values())).reported)
    yield "Contact", f"all {_naming(missions).noun}s, " * bool(_crew(missions)) + f"; {basis} ".join(texts)
    if len(missions) > 1:
        held = {seed: one.share for seed, one in measured.items()} or true
        worst = min(held, key=held.__getitem__)
        beside = f"; {basis} {100.0 * true[worst]:.1f} %" if measured and worst in true else ""
        yield "Worst", f"{100.0 * held[worst]:.1f} % with seed {worst}{beside}"
    if true:
        yield "Start", _start(missions)
    if breaks := _measured_breaks(missions, has_truth=bool(true)) if measured else _true_breaks(missions):
        yield "Breaks", breaks


def _true_contact(missions: MeasuredMissions, shares: Mapping[int, float]) -> str:
    """The mean of each seed's true share. If the person had to be found in any mission, the words say so."""
    share, period = counted_shares(max(missions.values(), key=lambda metrics: metrics.since_found is not None))
    mean = fmean(shares.values())
    first = next(iter(missions.values()))
    span = f"mean of {len(missions)} missions"
    if len(missions) == 1:
        span = f"{mean * share.seconds:.1f} of {share.seconds:.1f} s"
    return f"{100.0 * mean:.1f} % of {period}{tell_basis(first)} ({span}){_outages(missions)}"


def _outages(missions: MeasuredMissions) -> str:
    """What qualifies the share of contact, as the end of its line; empty if no messages failed."""
    failed = [metrics.message_outages for metrics in missions.values() if metrics.message_outages]
    if not failed:
        return ""
    if len(missions) > 1:
        return f" by the simulated links, but messages failed in {counted(len(failed), 'mission')}"
    total_s = max(sum(one.lasted_s for one in failed[0] if one.agent == whose.agent) for whose in failed[0])
    return f" by the simulated links, but messages failed for {total_s:.1f} s"


def _start(missions: MeasuredMissions) -> str:
    """When the person was found, and when contact began. The time between the two counts as no break."""
    found_s = [metrics.found_s for metrics in missions.values() if metrics.found_s is not None]
    made_s = [metrics.chain_made_s for metrics in missions.values() if metrics.chain_made_s is not None]
    naming = _naming(missions)
    nevers = (f"{naming.the} was never found", "contact was never made")
    who = naming.the
    if _crew(missions):
        nevers = ("not everybody was found", f"the {naming.noun}s were never all in contact")
        who = "everybody"
    for times_s, never in zip((found_s, made_s), nevers, strict=True):
        if missed := len(missions) - len(times_s):
            return never if len(missions) == 1 else f"{never} in {missed} of {len(missions)} missions"
    at = "at" if len(missions) == 1 else "by"
    if any(metrics.since_found is not None for metrics in missions.values()):
        return f"{who} was found {at} {max(found_s):.1f} s, and was in contact {at} {max(made_s):.1f} s"
    return f"contact began {at} {max(made_s):.1f} s"


def _measured_breaks(missions: MeasuredMissions, *, has_truth: bool) -> str:
    """The longest break that the team has measured, with the true one beside it; empty if contact never began."""
    breaks = [
        (seed, one.shown, one.true)
        for seed, metrics in missions.items()
        for one in list_breaks(metrics)
        if isinstance(one.shown, MeasuredBreak)
    ]
    if breaks:
        seed, longest, true = max(breaks, key=lambda found: found[1].lasted_s)
        which = f"{len(breaks)}; the longest" if len(breaks) > 1 else "1; it"
        text = describe_measured_break(longest, is_brief=True, naming=_naming(missions))
        beside = f" {describe_truth(missions[seed], true)}" if has_truth else ""
        return f"{which} began{_with_seed(missions, seed)} at {text}{beside}"
    if any(metrics.chain_breaks for metrics in missions.values()):
        return f"none measured, but {name_truth(next(iter(missions.values())).reported)} {_true_breaks(missions)}"
    return "none" * any(one.measured and one.measured.began_s is not None for one in missions.values())


def _true_breaks(missions: MeasuredMissions) -> str:
    """The longest true break; empty if contact never began."""
    breaks = [(seed, one) for seed, metrics in missions.items() for one in metrics.chain_breaks or ()]
    if not breaks:
        return "none" * any(metrics.chain_made_s is not None for metrics in missions.values())
    seed, longest = max(breaks, key=lambda found: found[1].lasted_s)
    which = f"{len(breaks)}; the longest" if len(breaks) > 1 else "1; it"
    when = f"at {longest.at_s:.1f} s{_with_seed(missions, seed)}"
    whose = f" for {longest.agent}" if _crew(missions) else ""
    naming = _naming(missions)
    waits = (describe_wait(wait, naming) for wait in longest.held_up[:1])
    why = "; ".join(filter(None, (describe_cause(longest, naming), describe_closers(longest, naming), *waits)))
    why = with_diagnosis(why, longest.diagnosis, is_brief=True, naming=naming)
    return f"{which} lasted {longest.lasted_s:.1f} s{whose}, {when}: {why}"


def _alarms(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    """A line on the alarms of the mission that has most."""
    seed = max(missions, key=lambda seed: len(missions[seed].alarms))
    if alarms := missions[seed].alarms:
        yield "Alarms", f"with seed {seed}, " * (len(missions) > 1) + describe_alarms(alarms)


def _storeys(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    return tell_storeys(missions.values())


def _waiting(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    """A line on what robots that steer themselves stood for, and the longest wait of one for another."""
    driving = {seed: metrics.driving for seed, metrics in missions.items() if metrics.driving is not None}
    if not driving:
        return
    text = describe_shares([one.waiting for one in driving.values()], MOST_CAUSES, _naming(missions))
    if waits := [(seed, one.longest_wait) for seed, one in driving.items() if one.longest_wait is not None]:
        seed, wait = max(waits, key=lambda found: found[1].lasted_s)
        text += f"; the longest for a teammate at {wait.at_s:.1f} s{_with_seed(missions, seed)}: {describe_wait(wait)}"
    yield "Waiting", text


def _person(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    """Lines on each person, the cost of advice, and the messages, where there are any."""
    for name in _crew(missions):
        yield name, describe_person([metrics.persons[name] for metrics in missions.values()])
    waiting = [metrics.waiting for metrics in missions.values() if metrics.waiting is not None]
    if waiting and not _crew(missions):
        yield "Advice", describe_waiting(waiting, _naming(missions))
    if messages := [message for metrics in missions.values() for message in metrics.messages]:
        yield "Messages", describe_messages(messages)


def _channel(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    if channels := [metrics.channel for metrics in missions.values() if metrics.channel is not None]:
        yield "Channel", describe_channel(channels)


def _batteries(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    if batteries := [metrics.batteries for metrics in missions.values() if metrics.batteries]:
        yield "Batteries", describe_batteries(batteries)


def _crew(missions: MeasuredMissions) -> list[str]:
    """The names of the persons of a crew; empty without one."""
    return list(next(iter(missions.values())).persons)


def _faults(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    """A line on the robots that faults by role have hit, in the first mission that has any."""
    struck = {seed: metrics.role_faults for seed, metrics in missions.items() if metrics.role_faults}
    if not struck:
        return
    seed, faults = next(iter(struck.items()))
    text = "; ".join(map(describe_role_fault, faults[:MOST_FAULTS]))
    text += f"; and {len(faults) - MOST_FAULTS} more" if len(faults) > MOST_FAULTS else ""
    share = f"in {len(struck)} of {len(missions)} missions; with seed {seed}, " if len(missions) > 1 else ""
    yield "Faults", share + text


def _leader(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    """A line if a fault took a leader away, or the leader changed for another reason, such as a gap in the chain."""
    takeovers = [takeover for metrics in missions.values() for takeover in metrics.takeovers]
    took_s = [takeover.took_s for takeover in takeovers if takeover.took_s is not None]
    if len(takeovers) == 1:
        yield "Leader", _takeover(next(metrics for metrics in missions.values() if metrics.takeovers))
    elif takeovers:
        parts = [f"lost {len(takeovers)} times"]
        if took_s:
            parts.append(f"all followed the next leader within {max(took_s):.1f} s")
        if failed := len(takeovers) - len(took_s):
            parts.append(f"{counted(failed, 'time')} the team did not agree on a leader again")
        if acted := sum(takeover.acting is not None for takeover in takeovers):
            parts.append(f"{counted(acted, 'time')} another voter acted as a leader meanwhile")
        yield "Leader", "; ".join(parts)
    elif changes := [
        f"from {before.peer} to {after.peer} at {after.from_s:.1f} s{_with_seed(missions, seed)}"
        + _tell_circumstances(metrics, after.from_s)
        for seed, metrics in missions.items()
        for before, after in pairwise(metrics.reigns)
        if before.peer != after.peer
    ]:
        yield "Leader", f"changed {counted(len(changes), 'time')}, {'first ' * (len(changes) > 1)}{changes[0]}"


def _tell_circumstances(metrics: Metrics, at_s: float) -> str:
    """What may have split the team before a change of leader, as the end of a sentence; empty if nothing is known."""
    if faults := [fault for fault in metrics.faults if at_s - SPLITS_S <= fault.at_s <= at_s]:
        return f", {at_s - faults[-1].at_s:.1f} s after a fault: {faults[-1].text}"
    if any(one.at_s <= at_s <= one.at_s + one.lasted_s for one in metrics.chain_breaks or ()):
        return ", while the chain was broken"
    return ""


def _takeover(metrics: Metrics) -> str:
    """The only takeover of a mission. Peers that are cut off follow the new leader later than it is elected."""
    (one,) = metrics.takeovers
    lost = f"{one.before} was lost at {one.at_s:.1f} s"
    lost += f"; {tell_stand_in(one)}" if one.acting else ""
    if one.took_s is None:
        return f"{lost}; the team did not agree on a leader again"
    begins_s = (term.from_s - one.at_s for term in metrics.reigns if term.peer == one.after and term.from_s >= one.at_s)
    leads = "led again" if one.after == one.before else "took over"
    elected_s = min(begins_s, default=one.took_s)
    return f"{lost}; {one.after} {leads} after {elected_s:.1f} s, and all followed after {one.took_s:.1f} s"


def _log(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    """How much the logs hold, and the kinds of warnings in the mission that has most, unless an incident says why."""
    every = missions.values()
    warnings = sum(metrics.warnings for metrics in every)
    errors = sum(metrics.errors for metrics in every)
    yield "Log", f"{counted(warnings, 'warning')}, {counted(errors, 'error')}"
    seed = max(missions, key=lambda seed: missions[seed].warnings)
    whose = f"with seed {seed}, " * (len(missions) > 1)
    losses_s = [one.at_s for one in missions[seed].setbacks if one.kind == "peer_lost" and one.at_s is not None]
    kinds = [kind for kind in missions[seed].warning_kinds if not follows_a_loss(kind, losses_s)]
    texts = [whose + printable(describe_kind(kind)) for kind in kinds]
    yield from (("Warning", text) for text in _shortened(texts, MOST_KINDS, "kind"))


def _troubles(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    """What else deserves a look, and whether anything happened that must not happen."""
    every = missions.values()
    notes = []
    if troubles := sum(len(metrics.driver_troubles) for metrics in every):
        notes.append(f"drivers reported {counted(troubles, 'fault')}")
    if (factor := min(metrics.real_time_factor for metrics in every)) < 1.0:
        notes.append(f"mission time passed at {100.0 * factor:.0f} % of real time")
    if any(metrics.lateness is not None and metrics.lateness.p99_s > OVERLOADED_S for metrics in every):
        notes.append("the host was too slow for this team")
    if noted := [text for metrics in every for text in metrics.noted_failures]:
        more = f" (and {len(noted) - MOST_NOTED} more)" if len(noted) > MOST_NOTED else ""
        notes.append(f"a run of this version would fail, because {'; '.join(noted[:MOST_NOTED])}{more}")
    if notes:
        yield "Note", "; ".join(notes)
    firsts: dict[str, str] = {}
    for text in (text for metrics in every for text in metrics.driver_troubles):
        firsts.setdefault(text.split(": ")[1], text)  # as in "3.0 s: driver of robot1: ..."
    yield from (("Driver", f"first at {text}") for text in firsts.values())
    failures = sum(len(metrics.failures) for metrics in every)
    yield "Failures", str(failures or "none" + ", but see the incidents above" * any(one.setbacks for one in every))


def _located(missions: MeasuredMissions) -> Iterator[tuple[str, str]]:
    if tracks := [metrics.track for metrics in missions.values() if metrics.track is not None]:
        yield "Located", describe_tracks(tracks, is_brief=True)
    for seed, metrics in missions.items():
        if metrics.locating is not None and metrics.locating.estimator != TRACK:
            yield "Estimator", describe_locating(metrics.locating) + _with_seed(missions, seed)


def _with_seed(missions: MeasuredMissions, seed: int) -> str:
    return f" with seed {seed}" if len(missions) > 1 else ""
