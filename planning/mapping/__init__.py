"""Turns scans into shapes, by functions of arrays and shapes. Start with :mod:`planning.mapping.scan_grid`."""
