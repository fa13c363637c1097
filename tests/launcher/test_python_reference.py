"""The page of public Python names is fresh, and has what the manual uses."""

import re

from launcher.python_reference import page
from tests.places import ROOT

PAGE = ROOT / "docs" / "reference" / "python.md"


def test_the_page_is_fresh():
    assert PAGE.read_text(encoding="utf-8") == page(), "run `make docs`"


def test_the_page_has_all_that_the_manual_tells_a_policy_to_use():
    manual = (ROOT / "docs" / "reference" / "policies.md").read_text(encoding="utf-8")
    sections = dict(re.findall(r"^### `([\w.]+)`\n(.*?)(?=^#)", PAGE.read_text(encoding="utf-8"), re.M | re.S))
    for owner, member in [("site", "base"), *re.findall(r"\b(site|situation)\.(?!py\b)(\w+)", manual)]:
        assert re.search(rf"^- `{member}\b", sections[f"agents.policies.{owner.title()}"], re.M), f"{owner}.{member}"


def test_defaults_appear_as_values():
    text = PAGE.read_text(encoding="utf-8")
    assert "`gain_m_s2: float = 3.0`" in text
    assert not re.findall(r" = [A-Z][A-Z\d_]+\b", text)
