"""Measures how long the algorithms take, and how that time grows (thesis tables 1 to 3)."""
