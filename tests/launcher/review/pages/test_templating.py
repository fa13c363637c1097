"""All markup comes from templates, and no template turns escaping off."""

import re

from tests.places import ROOT

LAUNCHER = ROOT / "launcher"


def test_no_template_turns_escaping_off():
    templates = [*(LAUNCHER / "templates").iterdir()]
    assert templates
    assert [file.name for file in templates if re.search(r"\|\s*safe\b|autoescape", file.read_text("utf-8"))] == []


def test_no_module_writes_tags_and_only_the_charts_pass_as_markup():
    tags = re.compile(r"</(?:div|p|svg|table|td|text|g|span|section)>|<(?:path|circle) |Markup\(")
    assert [file.name for file in LAUNCHER.rglob("*.py") if tags.search(file.read_text("utf-8"))] == ["charts.py"]
