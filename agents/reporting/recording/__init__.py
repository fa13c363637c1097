"""Writes a mission's recording, and draws its contents for the rerun viewer.

Start with :mod:`agents.reporting.recording.recorder`.
"""
