"""Range measurements: their records, their shared log, and the bounds of their errors.

:mod:`estimation.measurements.shared_ranges` keeps the log that all peers agree on;
:mod:`estimation.measurements.calibration` finds the bound of a radio.
"""
