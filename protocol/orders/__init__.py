"""The ledger of the operators' orders, which needs no leader, and the exchange that keeps the voters' ledgers equal.

These modules are pure: they use no bus, clock, thread or file. docs/design/election.md has the rules.
"""
