"""The ledger of the operators' orders, and the exchange that keeps the voters' ledgers equal. Neither needs a leader.

These modules are pure: they use no bus, clock, thread or file. docs/design/election.md has the rules.
"""
