"""Reads pages as a browser does, and refuses what a report must not have."""

from __future__ import annotations

from html.parser import HTMLParser


class WholePage(HTMLParser):
    """A page that is well formed, runs no script and loads nothing.

    Args:
        page: as it is written.
    """

    def __init__(self, page: str) -> None:
        super().__init__()
        self.texts: list[str] = []
        """Whatever is shown, piece by piece."""
        self.links: list[str] = []
        """Places on the page that it links to."""
        self.ids: list[str] = []
        self._open: list[str] = []
        self.feed(page)
        self.close()
        assert self._open == []
        assert "url(" not in page
        assert "@import" not in page

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag not in ("meta", "br", "input"):
            self._open.append(tag)
        assert tag not in ("script", "link", "img", "iframe", "object", "base", "form")
        for name, value in attrs:
            assert name != "src"
            assert not name.startswith("on")
            if name == "href":
                assert value is not None
                assert value.startswith("#")
                self.links.append(value[1:])
            self.ids += [value or ""] if name == "id" else []

    def handle_endtag(self, tag: str) -> None:
        assert self._open.pop() == tag

    def handle_startendtag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.handle_starttag(tag, attrs)
        self._open.pop()

    def handle_data(self, data: str) -> None:
        if data.strip() and self._open[-1:] != ["style"]:
            self.texts.append(" ".join(data.split()))
