"""Compares two ways to choose the next tree: an auction, and the leader's optimum."""
