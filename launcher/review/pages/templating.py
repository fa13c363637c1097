"""Fills the templates in ``launcher/templates``, which hold all HTML and SVG of the reports, and escape all text."""

from __future__ import annotations

import math
import re
from typing import Final

import jinja2

from agents.core.naming import PERSONS
from launcher.review.judging.breaks.chain_breaks import LEAST_S
from launcher.review.judging.broken_moment import SHOWN_S
from launcher.review.pages.map_sheet import LEAST_LETTER_PX
from launcher.review.pages.moment_picture import RADIUS, place_discs
from launcher.review.pages.strip import ticks_of
from launcher.review.pages.zone_picture import ZonePicture
from launcher.wording import counted, is_named, printable

_TEMPLATES: Final = jinja2.Environment(
    loader=jinja2.PackageLoader("launcher"),
    autoescape=True,
    undefined=jinja2.StrictUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
    finalize=lambda value: f"{value:.1f}" if isinstance(value, float) else value,
)
_TEMPLATES.filters.update(number=format, whole=round, printable=printable)
_TEMPLATES.globals.update(
    LEAST_BREAK_S=LEAST_S,
    LEAST_LETTER_PX=LEAST_LETTER_PX,
    PERSONS=PERSONS,
    RADIUS=RADIUS,
    SHOWN_S=SHOWN_S,
    ZonePicture=ZonePicture,
    counted=counted,
    digits_of=lambda name: "".join(filter(str.isdigit, name)),
    dist=math.dist,
    is_named=is_named,
    place_discs=place_discs,
    split_code=re.compile("`([^`]+)`").split,
    ticks_of=ticks_of,
)


def render(template: str, /, **values: object) -> str:
    """Fill a template. A float is written with one decimal, unless the template formats it."""
    return _TEMPLATES.get_template(template).render(values)
