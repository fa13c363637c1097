"""The thesis' sets of possible positions: ellipsoids in a lifted space, such as (x, y, x² + y²) (chapter 2).

Start with :mod:`estimation.ellipsoids.range_filter`; the calculus is in :mod:`estimation.ellipsoids.ellipsoid`.
"""
