"""Puts the figures of a mission into words, so that the terminal and the report page show the same text."""

from __future__ import annotations

from typing import Final

from agents.core.plug_ins import TRACK
from launcher.review.judging.breaks.measured_contact import describe_contact
from launcher.review.judging.figures.holding import describe_stall
from launcher.review.judging.figures.log_events import describe_kind
from launcher.review.judging.figures.report_alarms import describe_alarm
from launcher.review.judging.figures.report_crew import PersonFigures, tell_person
from launcher.review.judging.figures.report_hold_ups import describe_person_hold_up
from launcher.review.judging.figures.report_lateness import LatenessFigures
from launcher.review.judging.figures.report_trees import describe_trees
from launcher.review.judging.figures.report_weights import describe_weights
from launcher.review.judging.locating.report_locating import describe_locating
from launcher.review.judging.locating.report_track import describe_tracks
from launcher.review.judging.report import Metrics, Shares
from launcher.review.judging.safety.bystander_contacts import BystanderContact
from launcher.review.judging.safety.contacts import Overlap
from launcher.review.judging.safety.speeding import describe_speeding
from launcher.review.judging.safety.wall_contacts import WallContact
from launcher.review.judging.safety.zone_entries import describe_zone_entry
from launcher.review.judging.text.report_storeys import tell_storeys
from launcher.review.trace.acting_leaders import describe_acting
from launcher.review.trace.charges import describe_battery
from launcher.review.trace.deadlocks import describe_deadlock
from launcher.review.trace.intervals import TermInterval
from launcher.review.trace.leader_terms import Takeover
from launcher.review.trace.robot_waits import describe_shares, describe_wait
from launcher.review.trace.shown_positions import tell_framed
from launcher.review.trace.unrecorded_spans import describe_unrecorded
from launcher.wording import counted

MOST_ALARMS: Final = 10
"""Greatest number of alarms that are listed one by one. The report and ``--json`` have all alarms."""

UNKNOWN: Final = "unknown"
"""The text for a figure that is unknown, because the agent is a person who runs no program."""

SHARES: Final = ("share of time", "whole run", "since first deployment")
"""Column headings for :func:`tell_shares`."""

CHANGES: Final = ("time", "decision", "reason", "cost", "lower bound")
"""Column headings for :func:`tell_changes`."""

CHANGES_NOTE: Final = (
    "The tracked position here is the leader's guess, which can be many metres off if the estimate is large."
)

OF_ROBOTS: Final = ("first deployment", "distance driven", "planning", "decisions", "tree", "motion")
"""Titles of the rows that are omitted for a team without robots. Rows whose title contains "robots" are omitted too."""

LIVE_LOGS: Final = "the recording and logs/ have all lines"
SIMULATED_LOGS: Final = "a recording (--record FILE) has all lines"

OVERLOADED_S = 0.2
"""Peers that wake this late miss a whole round of votes."""

OVERLOADED = (
    "too slow for this team, so leases may expire: end other programs, use more hosts, or lower rate_hz in [ranging]"
)


def tell_basis(metrics: Metrics) -> str:
    """Return the end of a sentence, which says that contact is judged by reported poses.

    The text is empty without real robots.
    """
    names = " and ".join(map(metrics.naming.call, metrics.real_robot_agents))
    return names and f", by the poses that {names} reported"


def tell_measured(metrics: Metrics) -> list[tuple[str, str]]:
    """Return rows of title and text for missing records, the measured contact, and the first alarms."""
    rows = [("unrecorded", f"{describe_unrecorded(span)}; no figure covers that time") for span in metrics.unrecorded]
    if (measured := metrics.measured) is not None:
        rows.append(("contact", describe_contact([measured], lacks_records=bool(metrics.unrecorded))))
    rows += (("alarm", describe_alarm(one)) for one in metrics.alarms[:MOST_ALARMS])
    if (more := len(metrics.alarms) - MOST_ALARMS) > 0:
        rows.append(("alarm", f"and {more} more"))
    return rows


def tell_shares(metrics: Metrics) -> list[tuple[str, str, str]]:
    """Return rows with the shares of time in true contact; no rows if only the measured contact is known."""
    if metrics.measured is not None and metrics.chain_breaks is None:
        return []
    noun = metrics.naming.noun
    who, everybody = (f"all {noun}s", f"all {noun}s ") if metrics.persons else (noun, "")
    observers = "a robot or the base" if metrics.robots else "the base"
    rows: list[tuple[str, Metrics | PersonFigures, str]] = [
        (f"{who} visible to {observers}", metrics, "agent_visible"),
        (f"{everybody}in contact (chain connected)", metrics, "chain_connected"),
        *((f"{name} in contact", one, "chain_connected") for name, one in metrics.persons.items()),
        ("whole team connected", metrics, "team_connected"),
    ]
    if metrics.whole_run.chain_in_sight is not None:
        rows.insert(2, ("in contact by lines of sight alone", metrics, "chain_in_sight"))
    return [(title, _percent(of.whole_run, key), _percent(of.since_first_deployment, key)) for title, of, key in rows]


def tell_figures(metrics: Metrics, log: str = LIVE_LOGS) -> list[tuple[str, str]]:
    """Return rows of title and text for all other figures.

    Maydays, incidents and breaks are left out, because the verdict and the report show them.

    Args:
        metrics: the figures of one mission.
        log: says where the mission's warnings and errors can be read.
    """
    naming = metrics.naming
    who = naming.a if metrics.persons else naming.the
    plural = "s" if metrics.persons else ""
    distance = f"distance of the {naming.noun}{plural}" if naming.robots else "distance walked"

    rows = [
        ("duration", f"{metrics.duration_s:.1f} s"),
        (
            "first deployment",
            "none" if metrics.first_deployment_s is None else f"at {metrics.first_deployment_s:.2f} s of mission time",
        ),
        *_describe_search(metrics),
        *(
            row
            for name, one in metrics.persons.items()
            for row in tell_person(name, one, is_robot=name in metrics.robot_agents)
        ),
        ("contact began", "never" if metrics.contact_began_s is None else f"at {metrics.contact_began_s:.1f} s"),
        *(
            []
            if metrics.two_ways is None
            else [("chain survives any relay's loss", f"{metrics.two_ways:.1%} of the time")]
        ),
        (
            "robots used as relays",
            f"{metrics.robots_used} of {metrics.robots}, {metrics.relays_at_most} at most at a time",
        ),
        (
            "distance driven",
            f"{metrics.total_distance_m:.1f} m in total{_describe_effort(metrics)}: "
            + ", ".join(f"{peer} {metres:.1f} m" for peer, metres in metrics.distance_m.items()),
        ),
        *([] if metrics.agent_distance_m is None else [(distance, f"{metrics.agent_distance_m:.1f} m")]),
        *((f"battery of {name}", describe_battery(one)) for name, one in metrics.batteries.items()),
        ("planning", _describe_planning(metrics)),
        *_describe_lateness(metrics.lateness),
        (
            "decisions",
            f"{metrics.decisions}, {len(metrics.topology_changes)} of them changed the links; "
            f"{counted(metrics.relay_exchanges, 'relay')} replaced by another robot",
        ),
        ("tree", describe_trees(metrics.trees)),
        *_describe_driving(metrics),
        *_describe_planners_off(metrics),
        *_describe_estimate(metrics),
        *([("estimator", describe_locating(own))] if (own := metrics.locating) and own.estimator != TRACK else []),
        *([("built-in estimator", describe_locating(metrics.built_in_locating))] if metrics.built_in_locating else []),
        *([("track by steps", describe_tracks([metrics.track]))] if metrics.track else []),
        *((title.lower(), text) for title, text in tell_storeys([metrics])),
        ("leaders", _describe_leaders(metrics.reigns)),
        *([("acting leaders", describe_acting(metrics.acting))] if metrics.acting else []),
        *(("takeover", _describe_takeover(takeover)) for takeover in metrics.takeovers),
        *(("order", f"at {one.at_s:.1f} s, {one.text}: {one.outcome}") for one in metrics.orders),
        *(("driver", text) for text in metrics.driver_troubles),
        *(("clock", text) for text in metrics.clock_steps),
        *(("protocol rules", text) for text in _describe_rules(metrics)),
        ("overlapping robots", _describe_contacts(metrics.overlaps)),
        (f"robots that drove into {who}", _describe_contacts(metrics.robot_drove)),
        (f"robots that {who} {'ran' if naming.robots else 'walked'} into", _describe_contacts(metrics.agent_walked)),
        *_describe_hold_ups(metrics),
        *_describe_wall_contacts(metrics.wall_contacts, "a wall"),
        *_describe_wall_contacts(metrics.thing_contacts, "an obstacle"),
        *_describe_bystander_contacts(metrics.bystander_contacts),
        *_describe_zones(metrics),
        ("log", f"{counted(metrics.warnings, 'warning')}, {counted(metrics.errors, 'error')}; {log}"),
        *(("error", text) for text in metrics.first_errors),
        *(("warning", describe_kind(kind)) for kind in metrics.warning_kinds),
    ]

    return [(title, text) for title, text in rows if metrics.robots or not ("robots" in title or title in OF_ROBOTS)]


def tell_changes(metrics: Metrics) -> list[tuple[str, str, str, str, str]]:
    """Return a row for each decision that changed the links of the deployment."""
    return [
        (
            f"{change.time_s:.2f} s",
            str(change.decision),
            change.reason,
            _metres(change.total_cost_m),
            _metres(change.lower_bound_m),
        )
        for change in metrics.topology_changes
    ]


def tell_succession(takeover: Takeover) -> str:
    """Return a clause on which peer led after a leader was lost, and how soon."""
    back = "" if takeover.back_after_s is None else f"; {takeover.before} was back after {takeover.back_after_s:.1f} s"
    first = f"{tell_stand_in(takeover)}; " if takeover.acting else ""
    if takeover.took_s is None:
        return f"{first}the other peers did not agree on a leader again{back}"
    return f"{first}all other peers followed {takeover.after} after {takeover.took_s:.2f} s{back}"


def tell_stand_in(takeover: Takeover) -> str:
    """Return a clause on which voter acted as a leader after a leader was lost, and how soon.

    Some voter must have acted as a leader.
    """
    return f"{takeover.acting} acted as a leader after {takeover.acting_after_s:.1f} s"


def _describe_search(metrics: Metrics) -> list[tuple[str, str]]:
    """Return a row on when the agent was found, and on the contact since; no row if no search was needed."""
    if metrics.since_found is None:
        return []
    held = _percent(metrics.since_found, "chain_connected")
    who = "everybody" if metrics.persons else "person"
    return [(f"{who} found", f"at {metrics.found_s:.1f} s; the chain was connected for {held} of the time since")]


def _describe_effort(metrics: Metrics) -> str:
    effort = metrics.driven_per_agent_metre
    plural = "s" if metrics.persons else ""
    who = f"the {metrics.naming.noun}{plural}"
    return "" if effort is None else f", {effort:.1f} m per metre that {who} {metrics.naming.walked}"


def _describe_planning(metrics: Metrics) -> str:
    planning = metrics.planning
    if planning is None:
        return "none"
    jobs = counted(planning.count, "job")
    if metrics.leading_faults is None:  # a simulation
        return f"{jobs}, not timed: in virtual time each counts as {1e3 * planning.max_s:.0f} ms"
    return (
        f"{jobs}, median {1e3 * planning.median_s:.1f} ms, 95 % within {1e3 * planning.p95_s:.1f} ms, "
        f"longest {1e3 * planning.max_s:.1f} ms"
    )


def _describe_lateness(figures: LatenessFigures | None) -> list[tuple[str, str]]:
    if figures is None:
        return []
    return [
        (
            "control loops",
            f"99 % woke at most {1e3 * figures.p99_s:.1f} ms late; the worst was {figures.latest} with "
            f"{1e3 * figures.max_s:.0f} ms, near {figures.latest_at_s:.0f} s",
        ),
        *([("host", OVERLOADED)] if figures.p99_s > OVERLOADED_S else []),
    ]


def _describe_driving(metrics: Metrics) -> list[tuple[str, str]]:
    """Return rows on how self-steering robots spent their time, or on what was certified of a motion in stages."""
    if (driving := metrics.driving) is None:
        return [("motion", _describe_motion(metrics))]
    free = 100.0 * driving.free
    resting = 100.0 * driving.resting
    wait = driving.longest_wait
    sources = ", ".join(f"{source} {100.0 * share:.1f} %" for source, share in metrics.task_sources.items())
    return [
        ("motion", f"robots steered themselves, drove freely {free:.1f} % of their time, and rested {resting:.1f} %"),
        *([("tasks came from", sources)] if sources else []),
        *([("weights", describe_weights([metrics.weights], [metrics.task_sources]))] if metrics.weights else []),
        ("robots waited", describe_shares([driving.waiting], naming=metrics.naming)),
        ("robots slowed down", describe_shares([driving.slowed], naming=metrics.naming)),
        ("longest wait for a teammate", "none" if wait is None else f"at {wait.at_s:.1f} s: {describe_wait(wait)}"),
        *(("deadlock", describe_deadlock(one)) for one in metrics.deadlocks or ()),
    ]


def _describe_planners_off(metrics: Metrics) -> list[tuple[str, str]]:
    """Return rows on the planners that were off, and on the stalls.

    While a planner is off, stalls do not count as incidents. There are no rows if all planners ran.
    """
    if not metrics.without:
        return []

    stalls = (describe_stall(name, one, metrics.naming) for name, own in metrics.holding.items() for one in own.stalls)
    return [("planners switched off", ", ".join(metrics.without)), *(("stall", text) for text in stalls)]


def _describe_motion(metrics: Metrics) -> str:
    if metrics.certified is None:
        return "none"
    certified = metrics.certified
    plans = f"{counted(metrics.plans, 'plan')}, {counted(metrics.motions - metrics.plans, 'revision')}"
    text = f"{plans}; base station and robots certified to stay connected {100 * certified.team:.1f} % of the time"
    if metrics.estimate is not None:  # an agent who is only estimated has no predicted trajectory
        return text
    return f"{text}, together with {metrics.naming.the}'s predicted trajectory {100 * certified.agent:.1f} %"


def _describe_estimate(metrics: Metrics) -> list[tuple[str, str]]:
    """Return rows on the peers' built-in estimates; no rows if the agent announces its position."""
    if (figures := metrics.estimate) is None:
        return []

    who = "persons" if metrics.persons else "person"
    whose = "built-in estimate" if metrics.built_in_locating else "estimate"
    equal = (
        "" if figures.equal is None else f"; all peers had the same ranges {100.0 * figures.equal:.1f} % of the time"
    )
    off = ""
    inside = UNKNOWN
    shared = f"; at the end a peer lacked {100.0 * figures.unshared:.1f} % on average; {figures.late} came too late"
    if figures.contained is not None:
        off = f"median error {figures.error_median_m:.2f} m, 95 % within {figures.error_p95_m:.2f} m; "
        inside = f"{100.0 * figures.contained:.1f} % of {figures.records} estimates of all peers"
    if figures.right_room is not None:
        off += f"the right room {100.0 * figures.right_room:.0f} % of the time; "
    if figures.longest_miss_s:
        inside += f"; the longest miss lasted {figures.longest_miss_s:.1f} s"
    return [
        (
            f"{whose} of the {who}",
            f"{off}median area {figures.area_median_m2:.1f} m², 95 % within {figures.area_p95_m2:.1f} m²; "
            f"95 % no older than {figures.age_p95_s:.1f} s",
        ),
        (f"{who} inside the {whose}", f"{inside}{equal}"),
        ("ranges", f"{figures.ranges} measured{shared}"),
    ]


def _describe_leaders(intervals: tuple[TermInterval, ...]) -> str:
    if not intervals:
        return "none"
    return ", ".join(f"{interval.peer} {interval.from_s:.1f}–{interval.until_s:.1f} s" for interval in intervals)


def _describe_rules(metrics: Metrics) -> list[str]:
    if metrics.leading_faults is None or not metrics.reigns:
        return []
    if metrics.leading_faults:
        return [f"broken {counted(len(metrics.leading_faults), 'time')}: {metrics.leading_faults[0]}"]
    leader = "elected leader" if metrics.acting else "leader"
    gave = "deployments" if metrics.acting else "orders"
    return [
        f"kept: there was one {leader} at a time, and only the leader gave {gave}; orders were accepted in time and in "
        "sequence; each tree joined its members, and was committed only after both ends had confirmed each new link"
    ]


def _describe_takeover(takeover: Takeover) -> str:
    return f"{takeover.at_s:.1f} s: {takeover.what}; {tell_succession(takeover)}"


def _describe_contacts(contacts: tuple[Overlap, ...] | None) -> str:
    if contacts is None:
        return UNKNOWN
    if not contacts:
        return "never"
    seconds = sum(contact.seconds for contact in contacts)
    times = counted(sum(contact.episodes for contact in contacts), "time")
    return f"{times}, {seconds:.1f} s in total, {counted(len(contacts), 'pair')}"


def _describe_hold_ups(metrics: Metrics) -> list[tuple[str, str]]:
    """Return rows on the longest hold-ups; no rows if robots never kept a person from walking on."""
    longest = {"longest hold-up": metrics.longest_hold_up}
    if metrics.longest_hold_up_in_door != metrics.longest_hold_up:
        longest["longest hold-up in a door"] = metrics.longest_hold_up_in_door
    return [(title, describe_person_hold_up(one, metrics.naming)) for title, one in longest.items() if one is not None]


def _describe_wall_contacts(contacts: tuple[WallContact, ...] | None, what: str) -> list[tuple[str, str]]:
    """Return a row on the robots that hit ``what``; no row if the mission had nothing of that kind."""
    if contacts is None:
        return []
    text = "never"
    if contacts:
        first = min(contacts, key=lambda contact: contact.first_s)
        times = counted(sum(contact.episodes for contact in contacts), "time")
        seconds = sum(contact.seconds for contact in contacts)
        where = tell_framed(first.first_position, first.storey)
        text = f"{times}, {seconds:.1f} s in total; first {first.robot} at {first.first_s:.1f} s, at {where}"
    return [(f"robots that hit {what}", text)]


def _describe_zones(metrics: Metrics) -> list[tuple[str, str]]:
    """Return rows on the robots' conduct in each kind of zone that the mission had."""
    rows = []
    if metrics.zone_entries is not None:
        entries = [*map(describe_zone_entry, metrics.zone_entries)] or ["no entry was recorded"]
        rows += [("robots in keep-out zones", text) for text in entries]
    if metrics.speeding is not None:
        excesses = [*map(describe_speeding, metrics.speeding)] or ["the records prove no speeding"]
        rows += [("robots in speed zones", text) for text in excesses]
    return rows


def _describe_bystander_contacts(contacts: tuple[BystanderContact, ...] | None) -> list[tuple[str, str]]:
    """Return a row for each kind of contact with a bystander; no rows if the world had no bystanders."""
    if contacts is None:
        return []
    blameless = [c for c in contacts if not (c.hit_standing or c.hit_passing)]
    kinds = {
        "robots that drove into a standing bystander": [c for c in contacts if c.hit_standing],
        "robots that drove into a passer-by in view": [c for c in contacts if c.hit_passing],
        "robots that met a walking bystander": [c for c in blameless if c.kind != "walked_into"],
        "robots that a bystander walked into": [c for c in blameless if c.kind == "walked_into"],
    }
    return [
        (kind, f"{counted(len(some), 'time')}; first {some[0].robot} at {some[0].at_s:.1f} s" if some else "never")
        for kind, some in kinds.items()
    ]


def _metres(length_m: float | None) -> str:
    return "-" if length_m is None else f"{length_m:.1f} m"


def _percent(shares: Shares | None, key: str) -> str:
    if shares is None:
        return "-"
    share = getattr(shares, key)
    return UNKNOWN if share is None else f"{100.0 * share:.1f} %"
