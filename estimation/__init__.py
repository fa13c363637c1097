"""Estimation: where a target is, from range measurements alone (thesis chapter 2).

The estimates are sets, not densities. As long as the error of every measurement stays within its stated bound, the
target is inside every set here. :class:`RangeFilter` is the thesis' filter in a form that keeps this guarantee in
floating point. :class:`TightSet` is a nearly exact set. The control laws say where a robot should go to learn more.

:class:`StepDetector` is independent of the sets. It finds the steps of a person in the readings of their phone.
"""

import lazy_loader

__getattr__, __dir__, __all__ = lazy_loader.attach_stub(__name__, __file__)
