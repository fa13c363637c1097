"""The words that are true only of persons."""

from __future__ import annotations

import re

OF_PERSONS = re.compile(r".{0,40}(?:person|phone|walk|\branging|\branges?\b|\bthey are).{0,40}", re.IGNORECASE)
