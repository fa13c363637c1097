"""Reviews a mission that is over.

:mod:`~launcher.review.trace` reconstructs what happened, and :mod:`~launcher.review.judging` measures how well it went.
:mod:`~launcher.review.survey` infers the building's losses from the signals. :mod:`~launcher.review.pages` shows the
results.
"""

import lazy_loader

__getattr__, __dir__, __all__ = lazy_loader.attach_stub(__name__, __file__)
