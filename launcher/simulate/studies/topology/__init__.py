"""Compares an auction of the next tree with the leader's optimum."""
