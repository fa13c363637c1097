"""Sphinx's settings for `make site`. The sources are the Markdown files of the repository, where they lie."""

from __future__ import annotations

import re
import tomllib
from pathlib import Path

from sphinx.application import Sphinx

_ROOT = Path(__file__).resolve().parents[2]

project = "Sightline"
release = tomllib.loads((_ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]["version"]

extensions = ["myst_parser"]
root_doc = "docs/README"
include_patterns = ["README.md", "CHANGELOG.md", "docs/**.md", "maps/README.md", "examples/README.md"]
exclude_patterns = [".*", "build", "runs", "launcher"]

myst_heading_anchors = 6
highlight_language = "none"
smartquotes = False  # they would turn the two hyphens of an option into a dash

html_theme = "furo"
html_title = f"Sightline {release}"
html_extra_path = ["index.html"]
html_show_copyright = False
html_use_index = False
html_show_search_summary = False  # a page from the disk may not fetch the others


def add_navigation(_: Sphinx, page: str, source: list[str]) -> None:
    """Append a table of contents to the manual's index: for each of its sections, the pages that it links to."""
    if page != root_doc:
        return

    for section in source[0].split("\n## ")[1:]:
        caption = section.partition("\n")[0]
        pages = "\n".join(re.findall(r"\]\(([^)#]+\.md)\)", section))
        source[0] += f"\n```{{toctree}}\n:hidden:\n:caption: {caption}\n\n{pages}\n```\n"


def setup(app: Sphinx) -> None:
    """Register the navigation. Sphinx calls this."""
    app.connect("source-read", add_navigation)
