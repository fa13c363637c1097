"""How does a user review a mission that is over?

:mod:`~launcher.review.trace` says what happened, :mod:`~launcher.review.judging` what that was worth,
:mod:`~launcher.review.survey` what its signals tell of the building, and :mod:`~launcher.review.pages` shows it.
"""

import lazy_loader

__getattr__, __dir__, __all__ = lazy_loader.attach_stub(__name__, __file__)
