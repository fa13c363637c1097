"""Nearly exact sets of the positions that agree with all ranges, as polygons. A running team shares such a set.

Start with :mod:`estimation.exact_sets.tight_set`.
"""
