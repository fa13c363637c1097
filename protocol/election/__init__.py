"""The election of the team's leader, which guarantees that there are never two leaders at a time.

The modules are state machines without I/O. Start with :mod:`protocol.election.election`.
:mod:`protocol.election.obedience` decides until when a peer obeys an order.
"""

from protocol.election.election import Election, ElectionEffect, ElectionEvent, Leads, LeadsNoMore
from protocol.election.times import LEASE_S, REST_AFTER_FAILURE_S

__all__ = ["LEASE_S", "REST_AFTER_FAILURE_S", "Election", "ElectionEffect", "ElectionEvent", "Leads", "LeadsNoMore"]
