"""Free space, and the lines of sight within it.

Start with :mod:`planning.environment.environment`: walls as polygons, points that are free, lines of sight.
"""

import lazy_loader

__getattr__, __dir__, __all__ = lazy_loader.attach_stub(__name__, __file__)
