"""Measures how soon ranges locate a target (thesis §2.5)."""
