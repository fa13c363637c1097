"""The component that keeps a voter's ledger equal to the ledgers of the other voters in reach."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence

from msgspec import structs

from agents.belief.team.election import Allegiance
from agents.belief.team.order_ledger import OrderBook
from agents.belief.team.order_listing import list_orders
from agents.core.briefing import Briefing
from agents.core.records import LogLine
from agents.core.role import Effect, Event, Heard, Publish, Record
from agents.peer.orders.objections import object_to_form
from protocol.election.membership import Presence
from protocol.messages import MOST_ENDED, LedgerEntry, LedgerReport
from protocol.orders.exchange import Exchange
from protocol.orders.ledger import mark_of
from protocol.orders.notary import Notary
from protocol.orders.subjects import subjects_of


class LedgerKeeper:
    """Publishes and receives ``ledger``, checks the entries in it, and notes who has confirmed what.

    Args:
        briefing: has the team, and says which orders it can follow.
        allegiance: says who is present, and whether the ledger is on disk.
        book: has this voter's ledger.
        notary: checks run and signature of each entry.
        is_mapped: returns whether the closed areas of the ledger are in force.
    """

    hears = frozenset({"ledger"})

    def __init__(
        self, briefing: Briefing, allegiance: Allegiance, book: OrderBook, notary: Notary, is_mapped: Callable[[], bool]
    ) -> None:
        self._briefing = briefing
        self._allegiance = allegiance
        self._book = book
        self._notary = notary
        self._is_mapped = is_mapped
        voters = briefing.team.voters.voters
        self._others = tuple(voter for voter in voters if voter != allegiance.name)
        self._exchange = Exchange(allegiance.name, voters.index(allegiance.name))
        self._unmatched: dict[str, LedgerReport] = {}
        """Voter → its latest report. The report is kept until this voter's own ledger has the same digest."""
        self._noted: object = None
        """Digest and flags of this voter's own last confirmation."""
        self._doubted: set[str] = set()
        """The voters for which an invalid entry has been logged already."""

    @property
    def next_s(self) -> float:
        """Time at which a reply is due. Other work needs no timer, as the body's events call this component often."""
        return self._exchange.next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Merge the entries that another voter sends, and publish a report if one is due."""
        if isinstance(event, Heard):
            sender = event.envelope.sender
            report = event.envelope.body
            return self._hear(sender, report, now_s) if isinstance(report, LedgerReport) else ()
        return self._speak(now_s) if self._book.ledger.entries or now_s >= self.next_s else ()

    def _hear(self, voter: str, report: LedgerReport, now_s: float) -> Iterator[Effect]:
        if voter not in self._others:
            return
        book = self._book

        new = [entry for entry in report.entries if mark_of(entry) not in book.ledger.marks]
        valid = [entry for entry in new if self._is_sound(entry, new, now_s)]
        if valid:
            book.add(valid, is_shared=True)
        if len(valid) < len(new) and voter not in self._doubted:
            self._doubted.add(voter)
            text = f"refused an order that {voter} has passed on: it is malformed, unsigned, or from another run"
            yield Record(LogLine(level="warning", text=text))

        if report.marks is None:
            self._unmatched[voter] = report
        else:
            self._unmatched.pop(voter, None)
            book.receipts.note(voter, report.marks, stored=report.stored, mapped=report.mapped)
        self._match()
        self._exchange.hear(voter, report, book.ledger, now_s)

    def _is_sound(self, entry: LedgerEntry, beside: Sequence[LedgerEntry], now_s: float) -> bool:
        """Whether an entry is valid. All its versions together may end at most ``MOST_ENDED`` other orders."""
        order = entry.order
        briefing = self._briefing
        if object_to_form(order, briefing.team, briefing.planning) or entry.subject not in subjects_of(order):
            return False
        versions = (one for one in (*self._book.ledger.entries_of(order), *beside) if one.order == order)
        named = {ended for one in versions for ended in one.ends}
        return len(named) <= MOST_ENDED and self._notary.vouches_for(entry, now_s)

    def _match(self) -> None:
        """Count a report as a confirmation of all entries if its digest equals the digest of this voter's ledger."""
        ledger = self._book.ledger
        for voter in [voter for voter, report in self._unmatched.items() if report.digest == ledger.digest]:
            report = self._unmatched.pop(voter)
            self._book.receipts.note(voter, ledger.marks, stored=report.stored, mapped=report.mapped)

    def _speak(self, now_s: float) -> Iterator[Effect]:
        book = self._book
        allegiance = self._allegiance
        stored = allegiance.is_stored
        mapped = self._is_mapped()
        if (own := (book.ledger.digest, stored, mapped)) != self._noted:
            self._noted = own
            book.receipts.note(allegiance.name, book.ledger.marks, stored=stored, mapped=mapped)
            self._match()
        self._exchange.offer(book.unsent)
        book.unsent.clear()
        present = [voter for voter in self._others if allegiance.presence(voter) is Presence.PRESENT]
        if (report := self._exchange.report(book.ledger, present, now_s, stored=stored, mapped=mapped)) is None:
            return

        # Operators learn of the orders from the message `chain`, but only a leader or the base station sees to that.
        team = self._briefing.team
        if team.base not in (allegiance.name, *present) and allegiance.obeyed(now_s) is None:
            listing = list_orders(book, team.voters.voters)
            report = structs.replace(report, orders=(*listing.in_force, *listing.pending))
        yield Publish(report)
