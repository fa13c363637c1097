"""Writes docs/reference/python.md: the Python names that programs should use, with their docstrings."""

from __future__ import annotations

import ast
import inspect
import re
import sys
from collections.abc import Iterator
from contextlib import suppress
from itertools import pairwise
from pathlib import Path
from pkgutil import resolve_name
from typing import Any, Final, Literal, get_args, get_origin

ALL: Final = "*"

PUBLIC: Final = {
    "Simulate a mission": {
        "launcher.api:simulate_scenario": "",
        "launcher.api:Metrics": "whole_run since_first_deployment distance_m total_distance_m failures setbacks",
        "launcher.api:Shares": ALL,
        "launcher.api:Setback": ALL,
        "launcher.api:simulate_ranges": "",
        "launcher.api:SimulatedRanges": ALL,
        "launcher.api:ScenarioFault": "",
        "launcher.api:space_of_scenario": "",
        "launcher.api:Space": "locate position distance_m all_in_frame",
        "launcher.api:Location": ALL,
    },
    "Write a policy": {
        "agents.policies:Policy": ALL,
        "agents.policies:Term": ALL,
        "agents.policies:Site": "base environment robot_speed_m_s agent_speed_m_s apart_m space placements geodesics"
        " sees chain inside",
        "agents.policies:Situation": "agent way robots relays obstacles agent_location robot_locations notes time_s"
        " range_age_s links unheard request",
        "agents.policies.request:PlanRequest": "world links targets time_s previous homeward",
        "planning.links.link_model:LinkModel": "direct between linked expected_margins_db",
        "agents.policies:Posts": ALL,
        "agents.policies:Abilities": ALL,
    },
    "Train a policy": {
        "launcher.simulate.training:TeamEnv": "",
        "launcher.simulate.training:VectorTeamEnv": "",
        "launcher.simulate.training:ParallelTeamEnv": "state",
        "agents.policies:LearnedPolicy": "",
        "agents.policies:Observer": "shape bounds site describe",
        "agents.policies:split_observations": "",
        "agents.policies:Observations": ALL,
    },
    "Write an estimator": {
        f"agents.estimators:{name}": ALL for name in ("Estimator", "RangingSite", "Range", "PositionEstimate")
    },
    "Connect a robot": {
        **{
            f"agents.driver:{name}": ALL
            for name in ("Driver", "ClockedDriver", "AgentDriver", "Pose", "Ranged", "Scan", "Battery")
        },
        "agents.driver:WheelLimits": (
            "gain_m_s2 brake_m_s2 turning_rad_s turn_gain_rad_s2 latency_s wheel_m_s axle_m reverses"
        ),
    },
    "Connect a sensor": {
        f"agents.sensor:{name}": ALL for name in ("Sensor", "SlantRange", "MotionReading", "SensorTeam")
    },
    "Work with a run": {
        "protocol.messages:decode": "",
        "agents.mission:read_mission": "",
        "protocol.messages:Instruction": ALL,
        "launcher.run.live.operator:send_order": "",
        "launcher.review:read_records": "",
        "launcher.review.judging.corrected_map:save_corrected_map": "",
    },
    "Plan on a map": {
        "maps:names": "",
        "maps:path": "",
        "planning:Environment": "load save contains line_of_sight in_sight space",
        "planning:visibility_polygon": "",
        "planning:draw_floor": "",
        "planning:GeodesicMap": "path length lengths nearest",
        "planning:CompiledMap": "environment radius_m point_placements",
        "planning:PlacementGraph": "positions visible weights distances geodesics distances_from link_weights sees",
        "planning:steiner_tree": "",
        "planning:Tree": ALL,
        "planning:redeploy": "",
        "planning:Redeployment": ALL,
        "planning:plan_motion": "",
        "planning:Motion": "schedule way arrives reason break_s length_m connection",
        "planning:Schedule": "members paths end_s positions",
        "planning:TimedPath": "waypoints times_s length_m",
        "planning:certify": "",
        "planning:Certificate": ALL,
        "planning:Violation": "time_s until_s kind members text",
    },
    "Find steps": {"estimation:StepDetector": "feed", "estimation:Strides": ALL, "estimation:Step": ALL},
    "Locate a person from ranges": {
        "estimation:RangeFilter": "measure predict feasible_set",
        "estimation:FilterReport": "accepted redundant empty restarted",
        "estimation:FeasibleSet": "is_empty area_m2 centroid covariance regions tolerance_m contains",
        "estimation:Region": ALL,
        "estimation:LearningSet": "measure held",
        "estimation:TightReport": "accepted redundant empty restarted area_after",
        "estimation:TightSet": "started area_m2 centroid covariance polygons contains",
    },
}
"""Heading → ``module:name`` → the members that are listed. ``ALL`` means all members that the class itself defines."""

_ABRIDGED: Final = ("Metrics", "PlanRequest")
"""The classes of which only some fields are listed. Their entries link to the source for the other fields."""

_INTRODUCTION: Final = """# Python reference

Use these names to simulate missions, to write a [policy](policies.md), a [driver](drivers.md) or a
[sensor](sensors.md), and to call the planners and estimators. The [messages](messages/README.md) have their own page.

```python
from launcher.api import simulate_scenario

figures = simulate_scenario("room1", duration_s=10.0)
print(figures.total_distance_m)
```

A `Point` is `(x, y)`. It is in metres, in the frame of the map, as all coordinates are.
`Floats`, `Ints` and `Bools` are numpy arrays.
`make docs` generates this page from the docstrings."""


def page() -> str:
    """The whole page as Markdown."""
    blocks = [_INTRODUCTION]
    for heading, names in PUBLIC.items():
        blocks.append(f"## {heading}")
        for name, members in names.items():
            blocks += [f"### `{name.replace(':', '.')}`", *_describe(name, members)]
    return "\n\n".join(blocks) + "\n"


class _ConstantValues(ast.NodeTransformer):
    """Replaces the names of a module's numeric constants by their values, so that defaults appear as numbers.

    A type alias of a ``Literal`` is replaced by the choices of that ``Literal``.
    """

    def __init__(self, module: str) -> None:
        self._module = module

    def visit(self, node: ast.AST) -> Any:
        if isinstance(node, ast.Name | ast.Attribute) and re.fullmatch(r"[A-Z][A-Z\d_]+(\.\w+)?", ast.unparse(node)):
            with suppress(AttributeError):  # A local variable may have such a name, too.
                value = resolve_name(f"{self._module}:{ast.unparse(node)}")
                if all(type(one) in (int, float) for one in (value if isinstance(value, tuple) else [value])):
                    return ast.Constant(value)
        if isinstance(node, ast.Name) and get_origin(alias := vars(sys.modules[self._module]).get(node.id)) is Literal:
            return ast.parse(f"Literal{list(get_args(alias))}", mode="eval").body
        return self.generic_visit(node)


def _parse(public: Any) -> ast.FunctionDef | ast.ClassDef:
    """Parse a function or class. Only the source has the annotations as written, and the docstrings of attributes."""
    (node,) = _ConstantValues(public.__module__).visit(ast.parse(inspect.getsource(public))).body
    assert isinstance(node, ast.FunctionDef | ast.ClassDef)
    return node


def _describe(name: str, listed: str) -> Iterator[str]:
    public = resolve_name(name)
    node = _parse(public)
    if isinstance(node, ast.FunctionDef):
        yield f"`{_signature(node)}`"
    yield _markdown(ast.get_docstring(node) or "")
    if node.name in _ABRIDGED:
        yield f"[The source of `{node.name}`](../../{public.__module__.replace('.', '/')}.py) has its other fields."

    if listed:
        package = public.__module__.partition(".")[0]
        bases = [base for base in public.__bases__ if base.__module__.partition(".")[0] == package]
        owners = [node] if listed == ALL else [*map(_parse, bases), node]
        members = {member: (signature, text) for owner in owners for member, signature, text in _members(owner)}
        for member in [one for one in members if not one.startswith("_")] if listed == ALL else listed.split():
            signature, text = members[member]
            yield f"- `{signature}`" + re.sub(r"\n(?=.)", "\n  ", text and f"<br>\n{_markdown(text)}")


def _members(owner: ast.ClassDef | ast.FunctionDef) -> Iterator[tuple[str, str, str]]:
    """Yield the name, signature and docstring of each method, property and annotated attribute."""
    for node, following in pairwise([*owner.body, None]):
        if isinstance(node, ast.FunctionDef):
            yield node.name, _signature(node), ast.get_docstring(node) or ""
        elif isinstance(node, ast.AnnAssign):
            name = ast.unparse(node.target)
            text = ast.literal_eval(following.value) if isinstance(following, ast.Expr) else ""
            yield name, f"{name}: {ast.unparse(node.annotation)}{_default(node.value)}", inspect.cleandoc(text)


def _default(value: ast.expr | None) -> str:
    if isinstance(value, ast.Call) and ast.unparse(value.func) == "field":
        options = {one.arg: one.value for one in value.keywords}
        factory = options.get("default_factory")
        return f" = {ast.unparse(factory)}()" if factory else _default(options.get("default"))
    return "" if value is None else f" = {ast.unparse(value)}"


def _signature(function: ast.FunctionDef) -> str:
    result = ast.unparse(function.returns) if function.returns else "None"
    if any(ast.unparse(one).endswith("property") for one in function.decorator_list):
        return f"{function.name}: {result}"
    arguments = re.sub(r"^(self|cls)\b(, )?", "", ast.unparse(function.args)).replace("=", " = ")
    return f"{function.name}({arguments}) -> {result}"


def _markdown(docstring: str) -> str:
    """Turn cross-references into code, and sections such as ``Args:`` into lists. End before ``Complexity:``."""
    text = re.sub(r":\w+:`~?", "`", docstring.partition("\n\nComplexity:")[0]).replace("``", "`")
    text = re.sub(r"\bdocs/(\w+)/(\w+)\.md", r"[\2](../\1/\2.md)", text).replace("(../reference/", "(")
    return re.sub(r"^(\w+):\n((?: {4}.*\n?)+)", _section, text, flags=re.MULTILINE)


def _section(found: re.Match[str]) -> str:
    entries = re.sub(r"^ {4}([\w.]+(?:, \w+)*): ", r"- `\1`: ", found[2], flags=re.MULTILINE)
    entries = re.sub(r"\n +", " ", entries).lstrip()
    title = "Arguments" if found[1] == "Args" else found[1]
    return f"{title}:\n{entries}"


def main(arguments: list[str]) -> int:
    """Write the page to a file."""
    if len(arguments) != 1:
        print("usage: python -m launcher.python_reference FILE", file=sys.stderr)
        return 2
    Path(arguments[0]).write_text(page(), encoding="utf-8")
    print(f"{arguments[0]}: {sum(map(len, PUBLIC.values()))} names")
    return 0


if __name__ == "__main__":
    raise SystemExit(main(sys.argv[1:]))
