"""Checks that a schedule keeps discs apart and links in sight.

This package shares no code with the planners, which a test enforces. Start with
:mod:`planning.certificate.certificate`.
"""

from planning.certificate.certificate import Certificate, certify
from planning.certificate.precedence import Precedence

__all__ = ["Certificate", "Precedence", "certify"]
