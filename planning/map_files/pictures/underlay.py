"""Gives the original plan of a map in a size that suits a screen."""

from __future__ import annotations

import io
from typing import Final

from PIL import Image

from planning.environment.original_plan import OriginalPlan
from planning.map_files.pictures.sheet import open_page, open_picture

LONGEST_SIDE: Final = 2400
"""Pixels."""

_MOST_COPIED_BYTES: Final = 2_000_000


def open_underlay(plan: OriginalPlan) -> Image.Image:
    """The plan in RGB. It fills ``plan.bounds``, with its first row at the top.

    Raises:
        UnreadableMap: its file is gone or damaged.
    """
    if plan.file.suffix.lower() == ".pdf":
        picture, _ = open_page(plan.file, plan.page, f"{plan.file.name}#page=1")
    else:
        picture, _ = open_picture(plan.file)
    picture.thumbnail((LONGEST_SIDE, LONGEST_SIDE))
    return picture


def underlay_as_webp(plan: OriginalPlan) -> bytes:
    """The picture of :func:`open_underlay` as a WebP file, without the metadata of the original.

    Raises:
        UnreadableMap: its file is gone or damaged.
    """
    picture = open_underlay(plan)
    if plan.file.name.endswith(".plan.webp") and plan.file.stat().st_size <= _MOST_COPIED_BYTES:
        return plan.file.read_bytes()  # saved with a map before; each new encoding would blur it more
    encoded = io.BytesIO()
    picture.save(encoded, "WEBP", quality=85, method=2)
    return encoded.getvalue()
