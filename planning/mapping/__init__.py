"""How do scans become shapes? Start with :mod:`planning.mapping.scan_grid`; all are functions of arrays and shapes."""
