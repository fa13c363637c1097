"""Which of the operators' orders stand? A ledger that needs no leader, and how voters keep theirs equal.

These are pure cores: they know no bus, clock, thread or file. docs/design/election.md has the rules.
"""
