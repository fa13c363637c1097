"""The ledger: a set of entries that any two voters can merge, and the instructions that follow from it.

An order has one entry for each subject that it touches (:mod:`protocol.orders.subjects`). The rules are:

1. Merging takes the union of the entries. Two versions of one entry become one, with all ``ends`` and flags of both.
2. An entry has ended if a later entry of the same subject names it in ``ends``. Until then, the entry *stands*.
3. A full ledger forgets its oldest entries. It does not forget a standing mayday, or a standing order that stops
   robots. Such an order may be received again after the entry that ended it is forgotten. The order then stands again,
   because it looks like an order that nobody has ended. No other order can come back in this way, because an ending
   entry is kept for longer than the order that it ends.
4. Partitions of a team can leave several entries of one subject standing. An order that stops a robot then takes
   precedence. Without such an order, the latest entry counts. A person's mayday overrides that person's ``leave``.
5. A ``go_on`` that names nothing takes back exactly one order. One partition may have ended a hold with a ``go_on``,
   while another partition has ended a meeting with the same ``go_on``. After merging, only the later of those two
   orders has ended. The other entry of the ``go_on`` is marked ``done`` permanently, and ends nothing.

Merging is commutative and idempotent. It is associative except for the orders that stand again. Voters that keep
merging each other's entries reach equal ledgers. The ledger is a multi-value register for each subject, with observed
removal: M. Shapiro, N. Preguiça, C. Baquero and M. Zawirski, "A comprehensive study of convergent and commutative
replicated data types", INRIA RR-7506 (2011).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property, lru_cache
from hashlib import blake2b
from typing import Final, NamedTuple

import msgspec
from msgspec import structs

from protocol.messages import Instruction, LedgerEntry, OperatorOrder
from protocol.orders.subjects import AREAS, stops_robots, subject_of

KEPT: Final = 16
"""Number of entries that are kept of each subject."""

KEPT_AREAS: Final = 1024
"""Number of entries that are kept of the subject :data:`~protocol.orders.subjects.AREAS`."""

KEPT_RECENT: Final = 256
"""Number of the latest entries that are kept whatever their subjects are. Entries about areas do not count."""

KEPT_STANDING: Final = 32
"""Greatest number of standing stops or maydays of one subject that are never forgotten. Several of them stand only if
each was given without knowledge of the others. A single stop is enough to hold a robot. With this limit, the marks of
the fullest ledger fit into one message."""

NAME_DIGITS: Final = 10
"""Number of leading digits of a mark (:func:`mark_of`) that are the same in all versions of an entry."""


class Standing(NamedTuple):
    """An instruction that stands."""

    instruction: Instruction
    entry: LedgerEntry
    """The entry that the instruction comes from."""


class Ledger:
    """An immutable set of entries. Making one takes O(n log n) for n entries."""

    def __init__(self, entries: Iterable[LedgerEntry] = ()) -> None:
        joined: dict[tuple[int, str, bytes], LedgerEntry] = {}
        for entry in entries:
            key = _key(entry)
            joined[key] = _join(joined.get(key, entry), entry)
        self._subjects = _keep(_spend_once([joined[key] for key in sorted(joined)]))
        self.entries = tuple(sorted((entry for kept in self._subjects.values() for entry in kept), key=_key))
        """The entries, the oldest first."""

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Ledger) and self.entries == other.entries

    def __hash__(self) -> int:
        return hash(self.digest)

    def merge(self, entries: Iterable[LedgerEntry]) -> Ledger:
        """Return the ledger with further entries. If they change nothing, the same object is returned."""
        merged = Ledger((*self.entries, *entries))
        return self if merged.digest == self.digest else merged

    @cached_property
    def marks(self) -> Mapping[str, LedgerEntry]:
        """The entries by their marks, the oldest first."""
        return {mark_of(entry): entry for entry in self.entries}

    @cached_property
    def digest(self) -> str:
        """A checksum of all entries. The operators' signatures do not count."""
        return blake2b("".join(self.marks).encode(), digest_size=8).hexdigest()

    @property
    def latest_ms(self) -> int:
        """The time at which the latest order was given; 0 if there is none."""
        return self.entries[-1].given_ms if self.entries else 0

    def about(self, subject: str) -> tuple[LedgerEntry, ...]:
        """The entries of a subject, the oldest first."""
        return self._subjects.get(subject, ())

    def entries_of(self, order: OperatorOrder) -> list[LedgerEntry]:
        """The entries of an order; none if it is unknown."""
        return [one for one in self.entries if one.order.correlation == order.correlation and one.order == order]

    def enders_of(self, entry: LedgerEntry) -> list[LedgerEntry]:
        """The entries that end an entry. An ``open`` ends a ``close`` only within its own area."""
        later = (one for one in self.about(entry.subject) if one.given_ms > entry.given_ms)
        return [one for one in later if entry.order.correlation in _ends(one)]

    def live(self, subject: str) -> list[LedgerEntry]:
        """The entries that stand under a subject, the oldest first."""
        return _live(self.about(subject))

    def forgotten_ms(self, subject: str) -> int:
        """Return a time such that no entry of this subject that was given later has been forgotten."""
        kept = self.about(subject)
        room = _room(subject)
        return kept[-room].given_ms if len(kept) >= room else -1

    @cached_property
    def standing(self) -> tuple[Standing, ...]:
        """The standing instructions, the oldest first, without the closed areas and the :attr:`locations`."""
        chosen = [one for one in self._chosen if one.order.what != "locate"]
        calling = {one.order.agent for one in chosen if one.order.what == "mayday"}
        chosen = [one for one in chosen if not (one.order.what == "leave" and one.order.agent in calling)]
        return tuple(Standing(instruction_of(entry), entry) for entry in sorted(chosen, key=_key))

    @cached_property
    def locations(self) -> tuple[LedgerEntry, ...]:
        """The latest ``locate`` for each person."""
        return tuple(one for one in self._chosen if one.order.what == "locate")

    @cached_property
    def _chosen(self) -> list[LedgerEntry]:
        """The entry that counts for each subject, except for the subject of areas."""
        live = [found for subject in self._subjects if subject != AREAS and (found := self.live(subject))]
        return [max(found, key=lambda one: (stops_robots(one.order), _key(one))) for found in live]

    @cached_property
    def instructions(self) -> tuple[Instruction, ...]:
        """The instructions of :attr:`standing`."""
        return tuple(one.instruction for one in self.standing)


@lru_cache(maxsize=4096)
def mark_of(entry: LedgerEntry) -> str:
    """An entry's mark: sixteen hexadecimal digits that identify this version of it. The signature does not count."""
    name = blake2b(msgspec.json.encode(_key(entry)), digest_size=NAME_DIGITS // 2)
    version = blake2b(msgspec.json.encode((entry.ends, entry.done, entry.blocked)), digest_size=8 - NAME_DIGITS // 2)
    return name.hexdigest() + version.hexdigest()


def _key(entry: LedgerEntry) -> tuple[int, str, bytes]:
    """The key that all versions of an entry have in common. It sorts entries by time."""
    return entry.given_ms, entry.subject, msgspec.json.encode(entry.order)


def _join(one: LedgerEntry, other: LedgerEntry) -> LedgerEntry:
    """Join two versions of an entry. Either signature would do, but all voters have to choose the same signature."""
    proofs = [proof for proof in (one.proof, other.proof) if proof is not None]
    return structs.replace(
        one,
        ends=tuple(sorted({*one.ends, *other.ends})),
        done=one.done or other.done,
        blocked=one.blocked or other.blocked,
        proof=min(proofs, key=structs.astuple, default=None),
    )


def _spend_once(entries: list[LedgerEntry]) -> list[LedgerEntry]:
    """Return the entries with ``done`` set as rule 5 demands. Input and output are sorted by time."""
    rows_of: dict[bytes, list[int]] = {}
    for row, entry in enumerate(entries):
        if entry.order.what == "go_on" and entry.order.agent is None and not entry.order.ends and _ends(entry):
            rows_of.setdefault(msgspec.json.encode(entry.order), []).append(row)
    marked = list(entries)
    for rows in (rows for rows in rows_of.values() if len(rows) > 1):
        named = {name for row in rows for name in entries[row].ends}
        before = [one for row, one in enumerate(marked[: rows[-1]]) if row not in rows]
        ended = [one for one in _live(before) if one.order.correlation in named]
        for row in rows:
            if ended and entries[row].subject != ended[-1].subject:
                marked[row] = structs.replace(entries[row], done=True)
    return marked


def _ends(entry: LedgerEntry) -> tuple[str, ...]:
    """The ids of the orders that an entry ends."""
    return () if entry.done and entry.order.what == "go_on" else entry.ends


def _keep(entries: Sequence[LedgerEntry]) -> dict[str, tuple[LedgerEntry, ...]]:
    """Return the entries that a ledger does not forget, by subject. Input and output are sorted by time."""
    subjects: dict[str, list[LedgerEntry]] = {}
    for entry in entries:
        subjects.setdefault(entry.subject, []).append(entry)
    recent = Counter([entry.subject for entry in entries if entry.subject != AREAS][-KEPT_RECENT:])
    kept = {}
    for subject, found in subjects.items():
        room = max(_room(subject), recent[subject])
        lasting = [one for one in _live(found) if stops_robots(one.order) or one.order.what == "mayday"]
        kept[subject] = (*(one for one in found[:-room] if one in lasting[-KEPT_STANDING:]), *found[-room:])
    return kept


def _live(entries: Sequence[LedgerEntry]) -> list[LedgerEntry]:
    """Return the standing entries among one subject's entries. Input and output are sorted by time."""
    ended_ms = {ended: one.given_ms for one in entries for ended in _ends(one)}
    own = (one for one in entries if subject_of(one.order) == one.subject and not (one.done and one.subject == "meet"))
    return [one for one in own if one.given_ms >= ended_ms.get(one.order.correlation, 0)]


def _room(subject: str) -> int:
    return KEPT_AREAS if subject == AREAS else KEPT


def instruction_of(entry: LedgerEntry) -> Instruction:
    """What an entry's order asks for. A ``free`` counts as ``leave`` once its robot is back."""
    order = entry.order
    what = "leave" if entry.done and order.what == "free" else order.what
    return Instruction(what=what, robot=order.robot, place=order.place, agent=order.agent)
