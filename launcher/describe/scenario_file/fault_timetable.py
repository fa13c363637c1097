"""A timetable of faults: what goes wrong in a mission, when, and for whom. Live and simulated teams read the same TOML.

    [[faults]]
    kind = "kill"            # the process ends, and another one begins after for_s
    at_s = 12.0
    for_s = 3.0
    who = "leader"           # or a name on the roster

A fault begins at mission time ``at_s`` and lasts ``for_s`` seconds, or until the mission ends. ``who`` is a name on the
roster, or a role: ``leader``, ``relay`` or ``escort``. A fault by role waits until a peer has that role, and then stays
with that peer. A fault of links that names no ``speakers`` or ``hearers`` concerns all peers. Faults of the same kind
on the same link or peer do not add up: only the latest fault counts.

Simulated teams (:mod:`launcher.simulate.virtual_team`) support all kinds. Live teams do not support delay, duplicate,
corrupt, disk and clock. ``docs/reference/scenario_keys.md`` lists the keys of each kind.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Final, Literal, TypeAlias

import msgspec
from msgspec import Meta, structs

from launcher.describe.scenario_file.toml_file import read_toml
from launcher.wording import misfit
from protocol.messages import Name

if TYPE_CHECKING:
    from agents.mission import PersonTraits

LEADER: Final = "leader"
"""The role of the peer that leads when the fault is due."""

RELAY: Final = "relay"
"""The role of the middle robot of the true chain to a person (:mod:`launcher.run.live.true_roles`)."""

ESCORT: Final = "escort"
"""The role of the robot that is nearest to a person."""

ROLES: Final = (LEADER, RELAY, ESCORT)

LOOK_S: Final = 0.05
"""Time between two searches for a peer that has a fault's role. The fault waits until there is such a peer."""

Moment = Annotated[float, Meta(ge=0.0, le=86400.0)]
Duration = Annotated[float, Meta(gt=0.0, le=86400.0)]
Wait = Annotated[float, Meta(ge=0.0, le=3600.0)]
Chance = Annotated[float, Meta(ge=0.0, le=1.0)]
Names: TypeAlias = tuple[Name, ...]


class FaultyTimetable(ValueError):
    """A timetable that cannot be used. The text names file, place and remedy in one sentence."""


class _Fault(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, tag_field="kind"):
    """Base of all faults."""

    at_s: Moment
    """The mission time at which the fault begins."""
    for_s: Duration | None = None
    """How long the fault lasts. Default: to the end."""

    @property
    def kind(self) -> str:
        """The value of the key ``kind`` in the file."""
        return str(self.__struct_config__.tag)


class _PeerFault(_Fault, frozen=True, kw_only=True):
    who: Name
    """The affected team member, by name or by role: ``"leader"``, ``"relay"``, or ``"escort"`` for a robot that follows
    the person (docs/reference/faults.md#faults-by-role)."""
    person: Name | None = None
    """The person whose relay or escort is meant, if there are several persons and ``who`` is such a role. Default: the
    first person."""


class _LinkFault(_Fault, frozen=True, kw_only=True):
    """A fault of the links from each speaker to each hearer."""

    speakers: Names = ()
    """The peers whose messages the fault affects. Default: all."""
    hearers: Names = ()
    """The peers to which the affected messages go. Default: all."""


class Kill(_PeerFault, frozen=True, kw_only=True, tag="kill"):
    """A team member's process is killed. After ``for_s``, a new process starts under its name, at the same position."""

    disk: Literal["kept", "lost"] = "kept"
    """With ``"lost"``, the new process has forgotten its votes in the leader election."""
    noticed_after_s: Wait = 0.0
    """In simulations: the time until zenoh reports the peer as gone. Use 0 for a process that crashes, and a longer
    time for a machine that loses power. If the peer restarts within this time, it is never reported as gone."""


class Pause(_PeerFault, frozen=True, kw_only=True, tag="pause"):
    """A team member's process is suspended, as by SIGSTOP. When it resumes, it gets all waiting messages at once."""

    speaking: bool = False
    """In simulations: the process is suspended just before it publishes a message. The others receive that message
    after the pause."""


class DeadRadio(_PeerFault, frozen=True, kw_only=True, tag="radio"):
    """The peer can neither send nor receive, but its process runs.

    Its ranging radio is another device, and goes on working (docs/reference/faults.md#a-dead-radio).
    """


class Partition(_Fault, frozen=True, kw_only=True, tag="partition"):
    """No message passes between a group of peers and all others."""

    group: Annotated[Names, Meta(min_length=1)]
    """The names of the peers on one side."""
    noticed_after_s: Wait = 3600.0
    """In simulations: the time until zenoh reports the other side as gone, unless the partition is over by then."""


class Cut(_LinkFault, frozen=True, kw_only=True, tag="cut"):
    """No message passes from the ``speakers`` to the ``hearers``. The opposite direction may work."""


class Loss(_LinkFault, frozen=True, kw_only=True, tag="loss"):
    """Some messages from the ``speakers`` to the ``hearers`` are lost."""

    share: Chance
    """The share of messages that is lost."""
    burst: Annotated[float, Meta(ge=1.0, le=1000.0)] = 1.0
    """In simulations: the mean number of messages that are lost in a row. With 1, each is lost independently."""


class Delay(_LinkFault, frozen=True, kw_only=True, tag="delay"):
    """In simulations: messages from the ``speakers`` to the ``hearers`` take ``least_s`` plus a random time."""

    least_s: Wait = 0.001
    """The shortest time that a message takes."""
    mean_s: Wait
    """The mean of the random part of the delay."""
    tail: Literal["uniform", "exponential", "log-normal"] = "exponential"
    """The distribution of the random part of the delay. The log-normal one has the heaviest tail (sigma 1.5)."""
    spikes: Chance = 0.0
    """The share of messages that take ``spike_s`` longer."""
    spike_s: Wait = 0.0
    """The additional delay of the messages that ``spikes`` selects."""
    overtaking: bool = False
    """Whether a later message can arrive earlier. Links over TCP keep the order."""


class Duplicate(_LinkFault, frozen=True, kw_only=True, tag="duplicate"):
    """In simulations: some messages arrive twice, the second time later."""

    share: Chance
    """The share of messages that arrives twice."""


class Corrupt(_LinkFault, frozen=True, kw_only=True, tag="corrupt"):
    """In simulations: some messages arrive with bytes changed, cut off or added."""

    share: Chance
    """The share of messages that arrives damaged."""


class Disk(_PeerFault, frozen=True, kw_only=True, tag="disk"):
    """In simulations: the peer's disk is slow, or full."""

    takes_s: Wait = 0.003
    """How long a write takes."""
    full: bool = False
    """Whether writes fail."""


class Stuck(_PeerFault, frozen=True, kw_only=True, tag="stuck"):
    """The robot does not move, whatever it is commanded to do."""


class Slow(_PeerFault, frozen=True, kw_only=True, tag="slow"):
    """The robot drives more slowly than it is commanded to."""

    pace: Annotated[float, Meta(gt=0.0, lt=1.0)] = 0.1
    """The share of the commanded speed that the robot drives."""


class Clock(_PeerFault, frozen=True, kw_only=True, tag="clock"):
    """In simulations: the peer's clock runs at another rate, and shows another time than the others' clocks."""

    rate: Annotated[float, Meta(gt=0.0, le=10.0)] = 1.0
    """Seconds of this clock per true second. The leader election tolerates 0.95 to 1.05."""
    offset_s: Annotated[float, Meta(ge=-86400.0, le=86400.0)] = 0.0
    """How far the clock is ahead. The offset applies only after a restart of the peer, because a clock does not jump
    while it is in use."""


Fault: TypeAlias = (
    Kill | Pause | DeadRadio | Partition | Cut | Loss | Delay | Duplicate | Corrupt | Disk | Clock | Stuck | Slow
)
PeerFault: TypeAlias = Kill | Pause | DeadRadio | Disk | Clock | Stuck | Slow
BodyFault: TypeAlias = Stuck | Slow
LinkFault: TypeAlias = Cut | Loss | Delay | Duplicate | Corrupt


class Timetable(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """All faults of a mission, in any order."""

    faults: tuple[Fault, ...] = ()


def read_timetable(path: Path, peers: Collection[str], persons: Mapping[str, PersonTraits] | None = None) -> Timetable:
    """Read a TOML file, and check it against the roster as :func:`checked` does.

    Raises:
        FaultyTimetable: the file is not valid, or names a peer that is not on the roster.
    """
    raw = read_toml(path, FaultyTimetable)
    try:
        return checked(timetable_of(raw), peers, persons)
    except FaultyTimetable as problem:
        raise FaultyTimetable(f"{path}: {problem}") from problem


def timetable_of(raw: dict[str, Any]) -> Timetable:
    """Convert the content of a file.

    Raises:
        FaultyTimetable: a key or a value does not fit.
    """
    try:
        return msgspec.convert(raw, Timetable)
    except msgspec.ValidationError as problem:
        raise FaultyTimetable(_explain(str(problem), raw)) from problem


def checked(
    timetable: Timetable, peers: Collection[str], persons: Mapping[str, PersonTraits] | None = None
) -> Timetable:
    """Return the timetable if it fits the roster.

    Args:
        timetable: the timetable as it was read.
        peers: the names of the processes.
        persons: the persons by name, in roster order. If this is None, the key ``person`` of a fault is not checked.

    Raises:
        FaultyTimetable: the timetable names a peer that is not on the roster, pauses a peer for ever, or names a role
            for which no robot can be found.
    """
    for place, fault in enumerate(timetable.faults):
        for key, name in _named(fault):
            if name not in peers and not (key == "who" and name in ROLES):
                known = ", ".join(dict.fromkeys([*peers, *(ROLES if key == "who" else ())]))
                raise FaultyTimetable(
                    f"faults[{place}].{key} names '{name}', which is not in the team; choose one of {known}"
                )
        if isinstance(fault, Pause) and fault.for_s is None:
            raise FaultyTimetable(f"faults[{place}] pauses {fault.who} forever; add for_s = 2.0, or kill it")
        if isinstance(fault, PeerFault) and persons is not None:
            role = true_role(fault.who, peers)
            if problem := why_no_role(role, fault.person, persons, "person"):
                raise FaultyTimetable(f"faults[{place}]: {problem}")
    return timetable


def true_role(who: str, peers: Collection[str]) -> str:
    """Return ``who`` if it is the role relay or escort; otherwise empty. A peer's name is never taken as a role."""
    return who if who in (RELAY, ESCORT) and who not in peers else ""


def why_no_role(role: str, person: str | None, persons: Mapping[str, PersonTraits], key: str) -> str:
    """Say why a role does not fit a person, with the remedy; empty if it fits.

    Args:
        role: a result of :func:`true_role`.
        person: the name that the user has given, if any.
        persons: the persons by name, in roster order.
        key: the key under which the user gives that name.
    """
    if not role:
        return "" if person is None else f"{key} applies only to the roles {RELAY} and {ESCORT}; leave it out"
    if person is not None and person not in persons:
        return f"{key} names '{person}', which is not a person of the team; choose one of {', '.join(persons)}"
    agent = persons[person or next(iter(persons))]
    if not (agent.simulated or agent.is_robot):
        return f"the {role} is found by the person's true position, which is unknown for a real person; name a robot"
    return ""


def concerns(fault: Fault, speaker: str, hearer: str) -> bool:
    """Whether a fault affects the link from a speaker to a hearer."""
    match fault:
        case DeadRadio(who=who):
            return who in (speaker, hearer)
        case Partition(group=group):
            return (speaker in group) is not (hearer in group)
        case Cut() | Loss() | Delay() | Duplicate() | Corrupt():
            return (not fault.speakers or speaker in fault.speakers) and (not fault.hearers or hearer in fault.hearers)
    return False


def pace_of(fault: BodyFault) -> float:
    """The share of the commanded speed that a body drives."""
    return fault.pace if isinstance(fault, Slow) else 0.0


def cut_pairs(fault: Fault, names: Collection[str]) -> tuple[tuple[str, str], ...]:
    """The pairs of these peers between which a fault blocks all messages, in one direction or both."""
    if isinstance(fault, DeadRadio):
        speakers = {fault.who}
        hearers = set(names)
    elif isinstance(fault, Partition):
        speakers = set(fault.group)
        hearers = set(names) - set(fault.group)
    elif isinstance(fault, Cut) or (isinstance(fault, Loss) and fault.share == 1.0):
        speakers = set(fault.speakers or names)
        hearers = set(fault.hearers or names)
    else:
        return ()
    return tuple(sorted({(min(a, b), max(a, b)) for a in speakers for b in hearers if a != b}))


def describe(fault: Fault, role: str = "") -> str:
    """Describe a fault in a few words, without its start time. ``role`` is the role by which the robot was chosen."""
    if role and isinstance(fault, PeerFault):
        fault = structs.replace(fault, who=f"{fault.who} ({describe_role(role, fault.person)})")
    elif role and isinstance(fault, Partition):
        fault = structs.replace(fault, group=(f"{fault.group[0]} ({describe_role(role, None)})",))

    for_s = "" if fault.for_s is None else f" for {fault.for_s:g} s"
    match fault:
        case Kill(who=who, disk=disk):
            return f"{who} is killed{' and loses its disk' if disk == 'lost' else ''}{for_s}"
        case Pause(who=who, speaking=speaking):
            return f"{who} is paused{' while it publishes' if speaking else ''}{for_s}"
        case DeadRadio(who=who):
            return f"{who} loses its radio{for_s}"
        case Partition(group=group):
            return f"{', '.join(group)} cut off from all others{for_s}"
        case Disk(who=who, takes_s=takes_s, full=full):
            return f"the disk of {who} {'is full' if full else f'takes {takes_s:g} s per write'}{for_s}"
        case Stuck(who=who):
            return f"{who} is stuck{for_s}"
        case Slow(who=who, pace=pace):
            return f"{who} drives at {pace:.0%} of its speed{for_s}"
        case Clock(who=who, rate=rate, offset_s=offset_s):
            return f"the clock of {who} runs at {rate:g} and is {offset_s:+g} s ahead{for_s}"
    return f"{_describe_link_fault(fault)} {_links(fault)}{for_s}"


def describe_role(role: str, person: str | None) -> str:
    """The relay or the escort of a person, in words."""
    return f"the {role}" if person is None else f"the {role} of {person}"


def _describe_link_fault(fault: LinkFault) -> str:
    match fault:
        case Cut():
            return "all messages lost"
        case Loss(share=share, burst=burst):
            return f"{share:.0%} lost{f' in bursts of {burst:g}' if burst > 1.0 else ''}"
        case Delay(least_s=least_s, mean_s=mean_s, tail=tail, overtaking=overtaking):
            return f"{least_s:g} s + {tail} {mean_s:g} s of delay{', reordered,' if overtaking else ''}"
        case Duplicate(share=share):
            return f"{share:.0%} duplicated"
        case Corrupt(share=share):
            return f"{share:.0%} corrupted"


def _links(fault: LinkFault) -> str:
    speakers = ", ".join(fault.speakers) or "all"
    hearers = ", ".join(fault.hearers) or "all"
    return "on all links" if speakers == hearers == "all" else f"from {speakers} to {hearers}"


def _named(fault: Fault) -> Iterator[tuple[str, str]]:
    """Yield the names in a fault, each with its key."""
    for key in ("who", "group", "speakers", "hearers"):
        value = getattr(fault, key, ())
        for name in (value,) if isinstance(value, str) else value:
            yield key, name


def _explain(message: str, raw: dict[str, Any]) -> str:
    """Put a message of msgspec into a sentence with place and remedy."""
    what, _, where = message.partition(" - at `$")
    place = where.rstrip("`").lstrip(".") or "the file"
    kinds = {str(kind.__struct_config__.tag): kind for kind in Fault.__args__}
    number = re.match(r"faults\[(\d+)\]", place)
    entry = raw["faults"][int(number[1])] if number else {}
    kind = kinds.get(str(entry.get("kind")) if isinstance(entry, dict) else "")

    if unknown := re.fullmatch(r"Object contains unknown field `(.*)`", what):
        known = ["kind", *kind.__struct_fields__] if kind else ["faults"]
        return f"unknown key '{unknown[1]}' in {place}; the keys there are {', '.join(known)}"
    if missing := re.fullmatch(r"Object missing required field `(.*)`", what):
        choices = f", one of {', '.join(kinds)}" if missing[1] == "kind" else ""
        return f"{place}.{missing[1]} is missing; add it{choices}"
    if value := re.fullmatch(r"Invalid value '(.*)'", what):
        return f"{place} is '{value[1]}'; choose one of {', '.join(kinds)}"
    if wrong := misfit(what):
        return f"{place} {wrong}"
    if what.startswith("Expected `array` of length >="):
        return f"{place} is empty; name at least one peer"
    if what.startswith("Expected `str` matching regex"):
        return f"{place} cannot be a peer's name; use one on the roster, such as base, agent, robot1"
    return f"{place} is invalid: {what[:1].lower()}{what[1:]}; docs/reference/scenario_keys.md shows every kind"
