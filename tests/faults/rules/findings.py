"""Reads the findings of the check of reserved areas."""

from __future__ import annotations

from protocol.messages import Authority


def number(sequence):
    return Authority(epoch=1, leader="base", sequence=sequence)


def rules(ledger):
    return [rule for _, rule in ledger.breaches]
