"""What the documents point to and name exists: links, files, modules, names, commands, options and scenario keys.

The README's policy, and the policy and the estimator of the guide to one's own method, are run too.
"""

from __future__ import annotations

import ast
import csv
import re
import shlex
import subprocess
import sys
import tomllib
from collections.abc import Iterator
from functools import cache
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from typing import Any, get_args, get_type_hints

import msgspec
import pytest

from launcher.api import simulate_scenario
from launcher.cli import app
from launcher.describe.scenario_file.fault_timetable import Fault, timetable_of
from launcher.describe.scenario_file.robot_tables import MOST_ROBOTS
from launcher.describe.scenario_file.router_tables import RouterTable
from launcher.describe.scenario_file.scenario import Scenario
from tests.once import command_of
from tests.places import ROOT
from tests.processes.manual_programs import read_commands, read_programs

DOCUMENTS = sorted(
    [
        *ROOT.glob("*.md"),
        *(ROOT / "docs").rglob("*.md"),
        *(ROOT / "maps").glob("*.md"),
        *(ROOT / "examples").glob("*.md"),
    ]
)
MANUAL = [document for document in DOCUMENTS if document.name != "CHANGELOG.md"]
"""The changelog names what there was."""

SOURCES = sorted(file.parent for file in ROOT.glob("*/__init__.py"))
PACKAGES = "|".join(folder.name for folder in SOURCES)
GENERATED = ("runs/", "recordings/", "world/", ".venv/")
"""What lies below these is made when a mission runs."""

FILE_NAME = r"[\w-]+\.(?:csv|json|lock|log|md|png|py|rrd|svg|toml|txt|yaml)\b"

CODE = re.compile(r"^```(\w*)\n(.*?)^```$|(?<=\n\n)((?: {4}[^\n]*\n|\n(?= {4}))+)", re.MULTILINE | re.DOTALL)
"""A fenced block with its language, or an indented one."""


# --- Links


def _anchors(document: Path) -> set[str]:
    """Anchors of a document's headings, as GitHub makes them."""
    anchors: set[str] = set()
    for heading in re.findall(r"^#+ (.+)$", CODE.sub("", document.read_text(encoding="utf-8")), re.MULTILINE):
        text = re.sub(r"\[([^\]]*)\]\([^)]*\)", r"\1", heading).strip().lower()
        slug = base = re.sub(r"[^\w\- ]", "", text).replace(" ", "-")
        count = 0
        while slug in anchors:
            count += 1
            slug = f"{base}-{count}"
        anchors.add(slug)
    return anchors


@pytest.mark.parametrize("document", DOCUMENTS, ids=lambda path: path.relative_to(ROOT).as_posix())
def test_relative_links_lead_to_files_and_headings(document: Path) -> None:
    for target, anchor in re.findall(r"\]\(([^)#]*)#?([^)]*)\)", document.read_text(encoding="utf-8")):
        if "://" not in target:
            file = document.parent / target if target else document
            assert file.exists(), f"{document}: {target} is not there"
            assert not anchor or anchor in _anchors(file), f"{document}: {target} has no heading for #{anchor}"


# --- Names in the text


@cache
def _words_of_the_source() -> frozenset[str]:
    """Every file name and identifier in sources, scenarios and build files, this test left out."""
    files = [ROOT / "Makefile", ROOT / "pyproject.toml", *ROOT.glob("examples/*.py")]
    for folder in SOURCES:
        files += [*folder.rglob("*.py"), *folder.rglob("*.toml")]
    texts = [file.read_text(encoding="utf-8") for file in files if file != Path(__file__).resolve()]
    return frozenset(word for text in texts for word in re.findall(rf"{FILE_NAME}|[A-Za-z_]\w*", text))


def _resolves(name: str) -> bool:
    """Whether a dotted name is a module, or something in one."""
    first, *rest = name.split(".")
    found: Any = import_module(first)
    for place, part in enumerate(rest, start=1):
        if hasattr(found, part):
            found = getattr(found, part)
        elif isinstance(found, type) and part in get_type_hints(found):
            return place == len(rest)
        elif hasattr(found, "__path__") and find_spec(f"{found.__name__}.{part}"):
            found = import_module(f"{found.__name__}.{part}")
        else:
            return False
    return True


@cache
def _files() -> frozenset[str]:
    """Every file and folder of the source, and what its path ends with: a table may name the folder in its head."""
    paths = [path.relative_to(ROOT) for folder in SOURCES for path in [folder, *folder.rglob("*")]]
    return frozenset("/".join(path.parts[start:]) for path in paths for start in range(len(path.parts)))


def _is_file(path: str, document: Path) -> bool:
    """Whether there is such a file or folder; the source may name other bare ones that a run or a study writes."""
    if path.startswith(GENERATED) or (ROOT / path).exists() or (document.parent / path).exists():
        return True
    return path.rstrip("/") in _files() or (not path.endswith(".py") and path in _words_of_the_source())


# --- Commands


def _options(command: Any) -> set[str]:
    """Of a command, and of all that it has below it."""
    own = {name for parameter in command.params for name in (*parameter.opts, *parameter.secondary_opts)}
    return own.union({"--help"}, *(_options(below) for below in getattr(command, "commands", {}).values()))


def _misread_command(words: list[str], *, whole: bool) -> str:
    """What is wrong with a command line of ``sightline``; ``whole``: it can be typed as it stands."""
    command: Any = command_of(app)
    context = command.make_context("sightline", [], resilient_parsing=True)
    rest = words[1:]
    while rest and hasattr(command, "commands") and not rest[0].startswith("-"):
        if rest[0] not in command.commands:
            return f"sightline has no command {rest[0]}"
        command = command.commands[rest[0]]
        rest = rest[1:]
    for word in rest:
        if re.match(r"--\w", word) and word.partition("=")[0] not in _options(command):
            return f"sightline {command.name} has no option {word}"
    if whole and "--help" not in rest:
        try:
            command.make_context(command.name, list(rest), parent=context)
        except Exception as problem:
            return f"it cannot be read: {problem}"
    return ""


def _misread_line(line: str, *, whole: bool) -> str:
    """What is wrong with a line for a shell, as far as it is about this project."""
    words = shlex.split(line, comments=True)
    program, arguments = (words[0].rpartition("/")[2], words[1:]) if words else ("", [])
    if program == "sightline":
        return _misread_command(words, whole=whole)
    if program == "make":
        makefile = (ROOT / "Makefile").read_text(encoding="utf-8")
        wrong = [word for word in arguments if "=" not in word and not re.search(rf"^{word}:", makefile, re.MULTILINE)]
        return f"the Makefile has no target {wrong[0]}" if wrong else ""
    if program in ("python", "python3") and arguments[:1] == ["-m"] and re.match(PACKAGES, arguments[1]):
        spec = find_spec(arguments[1]) if _resolves(arguments[1]) else None
        if spec is None or spec.origin is None:
            return f"there is no module {arguments[1]}"
        part = Path(spec.origin).parent / f"{''.join(arguments[2:3])}.py"  # a campaign may have several
        source = (part if part.is_file() else Path(spec.origin)).read_text(encoding="utf-8")
        wrong = [word for word in arguments[2:] if word.startswith("--") and f'"{word}"' not in source]
        return f"{arguments[1]} has no option {wrong[0]}" if wrong else ""
    if program in ("python", "python3") and arguments and not arguments[0].startswith("-"):
        return "" if (ROOT / arguments[0]).exists() else f"there is no file {arguments[0]}"
    return ""


@cache
def _all_options() -> frozenset[str]:
    """Of ``sightline``, of the campaigns and of the examples."""
    files = [*(ROOT / "tests" / "campaigns").rglob("*.py"), *(ROOT / "examples").glob("*.py")]
    others = "".join(file.read_text(encoding="utf-8") for file in files)
    return frozenset(_options(command_of(app))) | set(re.findall(r'add_argument\("(--[\w-]+)"', others))


# --- Scenario keys


def _tables() -> dict[str, type[msgspec.Struct]]:
    """Tables of a scenario by their names."""
    types = get_type_hints(Scenario)
    types["anchor"] = get_args(types["anchor"])[0]  # it may be left out
    types |= {"storeys": get_args(types["storeys"])[1]} | {
        name: get_args(types[name])[0] for name in ("stairs", "lifts", "zones")
    }
    return {name: kind for name, kind in types.items() if isinstance(kind, type) and issubclass(kind, msgspec.Struct)}


@cache
def _scenario_keys() -> dict[str, frozenset[str]]:
    """Keys by table; ``faults`` has those of all kinds, and the empty name those at the top."""
    keys = {name: frozenset(table.__struct_fields__) for name, table in _tables().items()}
    keys["robots"] |= {f"robot{number}" for number in range(1, MOST_ROBOTS + 1)}
    faults = frozenset[str]({"kind"}).union(*(kind.__struct_fields__ for kind in get_args(Fault)))
    channels = frozenset({"pictures", "camera"})  # users choose these names, and the manual has chosen these
    keys["agents"] = frozenset({"anna", "ben"})  # likewise
    keys["storeys"] = frozenset({"ground", "first"})
    return keys | {"": frozenset(Scenario.__struct_fields__), "faults": faults, "channels": channels}


def _misread_toml(text: str) -> str:
    """What is wrong with an example of a scenario, of a part of one, or of a timetable."""
    try:
        raw = tomllib.loads(text)
        for name, value in raw.items():
            keys = set(value) if isinstance(value, dict) else set()
            if name == "routers":  # users choose these names
                msgspec.convert(value, dict[str, RouterTable])
            elif wrong := {name} - _scenario_keys()[""] or keys - _scenario_keys().get(name, frozenset()):
                return f"scenarios have no key {wrong.pop()}"
        timetable_of({"faults": raw.get("faults", [])})
        if "map" in raw:
            msgspec.convert({"agent": next(iter(raw["agents"].values()))} | raw if "agents" in raw else raw, Scenario)
    except ValueError as problem:
        return str(problem)
    return ""


# --- All together


def _misnamed(text: str, document: Path) -> str:
    """What is wrong with words in backticks; empty if nothing is, or they are not about this project."""
    key = re.fullmatch(r"\[+([a-z_]+)\]+(?: (\w+)(?: = .*)?)?", text) or re.fullmatch(r"([a-z_]+)\.(\w+)", text)
    if key and key[1] in _scenario_keys() and (not key[2] or key[2] in _scenario_keys()[key[1]]):
        return ""
    if key and text.startswith("["):
        return f"scenarios have no {text}"
    if re.match(r"(sightline|make|python3?) ", text):
        return _misread_line(text, whole=False)
    if option := re.match(r"--[a-z][\w-]*", text):
        return "" if option[0] in _all_options() else f"no command has the option {option[0]}"
    if re.fullmatch(rf"([\w.-]+/)+[\w.-]*|{FILE_NAME}", text):
        ours = "/" not in text or (ROOT / text.partition("/")[0]).exists() or re.fullmatch(rf".*/({FILE_NAME})?", text)
        return f"there is no file {text}" if ours and not _is_file(text, document) else ""
    if (name := re.fullmatch(r"([A-Za-z]\w*(?:\.[A-Za-z_]\w*)*)(?:\(.*\)| = .*)?", text)) and not text.isupper():
        if re.match(rf"({PACKAGES})\.", name[1]):
            return "" if _resolves(name[1]) else f"there is no {name[1]}"
        unknown = [part for part in name[1].split(".") if part not in _words_of_the_source()]
        return f"nothing in the source is called {unknown[0]}" if unknown else ""
    return ""


def _misread_block(language: str, text: str) -> Iterator[tuple[int, str]]:
    """Line in the block, and what is wrong with it."""
    match language:
        case "toml":
            yield 0, _misread_toml(text)
        case "python":
            for statement in ast.walk(ast.parse(text)):
                if isinstance(statement, ast.Import | ast.ImportFrom):
                    home = f"{statement.module}." if isinstance(statement, ast.ImportFrom) else ""
                    for name in (home + alias.name for alias in statement.names):
                        if re.match(rf"({PACKAGES})\b", name):
                            yield statement.lineno, "" if _resolves(name) else f"there is no {name}"
        case "" | "sh" | "bash" | "console":
            for number, line in enumerate(text.splitlines(), start=1):
                if re.match(r"\s*(\S*/)?(sightline|make|python3?) ", line):
                    left_open = re.search(r"…|\.\.\.|\b[A-Z]{3,}\b", line.partition("#")[0])
                    wrong = _misread_line(line, whole=not left_open)
                    yield number, wrong and f"`{line.strip()}`: {wrong}"


def _complaints(document: Path) -> Iterator[str]:
    """Everything that a document names and that is not there: document, line, word."""
    text = document.read_text(encoding="utf-8")

    def line_of(position: int) -> int:
        return text.count("\n", 0, position) + 1

    for block in CODE.finditer(text):
        fenced = block[2] is not None
        for offset, wrong in _misread_block(block[1] or "", block[2] if fenced else block[3]):
            if wrong:
                yield f"{document.relative_to(ROOT)}:{line_of(block.start()) + offset - (not fenced)}: {wrong}"
    prose = CODE.sub(lambda block: re.sub(r"[^\n]", " ", block[0]), text)
    for span in re.finditer(r"`([^`]+)`", prose):
        if wrong := _misnamed(" ".join(span[1].split()), document):
            yield f"{document.relative_to(ROOT)}:{line_of(span.start())}: `{span[1]}`: {wrong}"


@pytest.mark.parametrize("document", MANUAL, ids=lambda path: path.relative_to(ROOT).as_posix())
def test_what_a_document_names_exists(document: Path) -> None:
    complaints = list(_complaints(document))
    assert not complaints, "\n".join(complaints)


# --- Examples


@pytest.mark.long
def test_the_command_of_the_readme_compares_its_policy_in_an_empty_folder(tmp_path: Path) -> None:
    (policy,) = read_programs("README.md")
    (arguments,) = read_commands("README.md", "Test your own policy")
    (tmp_path / "escort.py").write_text(policy, encoding="utf-8")

    command = [Path(sys.executable).with_name("sightline"), *arguments, "--seeds", "1", "--duration", "10"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr

    with (tmp_path / "runs" / "evaluation" / "missions.csv").open(encoding="utf-8") as table:
        missions = {row["policy"]: row for row in csv.DictReader(table)}
    assert set(missions) == {"escort:Escort+alone", "foresight+alone"}
    assert float(missions["escort:Escort+alone"]["policy_share"]) == 1.0
    assert float(missions["escort:Escort+alone"]["driven_m"]) > 5.0  # the spares follow the person


@pytest.mark.long
def test_the_term_the_policy_and_the_estimator_of_the_manual_run_as_they_are_printed(tmp_path: Path) -> None:
    page = (ROOT / "docs" / "guides" / "compare.md").read_text(encoding="utf-8")
    scenario, term, weights, policy, planning, estimator, key = (block[2] for block in CODE.finditer(page) if block[1])
    assert (ROOT / "examples" / "escort.py").read_text(encoding="utf-8").endswith(policy)
    assert (ROOT / "examples" / "near_walls.py").read_text(encoding="utf-8").endswith(term)

    modules = {"near_walls.py": term, "escort.py": policy, "fit.py": estimator}
    for name, text in (modules | {"weighted.toml": scenario + weights, "mine.toml": scenario + planning + key}).items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    weighted = simulate_scenario(tmp_path / "weighted.toml", duration_s=3.0)
    assert not weighted.failures and weighted.weights.share > 0.5 and not weighted.weights.unused

    figures = simulate_scenario(tmp_path / "mine.toml", duration_s=10.0)

    assert not figures.failures and figures.task_sources == {"policy": 1.0}
    assert figures.locating.answered > 0.9 and figures.locating.error_median_m < 1.0
    assert figures.total_distance_m > 5.0  # the spares follow the person
