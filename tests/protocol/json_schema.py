"""Checks a value against a JSON Schema, without the code that has made the schema."""

from __future__ import annotations

import re
from typing import Any


def conforms(value: Any, schema: dict[str, Any], root: dict[str, Any]) -> bool:
    """The part of JSON Schema 2020-12 that the schemas use, read from its specification."""
    if "$ref" in schema:
        return conforms(value, root["$defs"][schema["$ref"].removeprefix("#/$defs/")], root)
    if "anyOf" in schema:
        return any(conforms(value, option, root) for option in schema["anyOf"])
    if "enum" in schema:
        return value in schema["enum"]
    number = isinstance(value, int | float) and not isinstance(value, bool)
    match schema["type"]:
        case "null":
            return value is None
        case "boolean":
            return isinstance(value, bool)
        case "integer" | "number" as kind:
            whole = kind == "number" or (number and float(value).is_integer())
            least = schema.get("minimum", -1e400)
            most = schema.get("maximum", 1e400)
            return bool(number and whole and least <= value <= most)
        case "string":
            fits = isinstance(value, str) and re.search(schema.get("pattern", ""), value) is not None
            return fits and schema.get("minLength", 0) <= len(value) <= schema.get("maxLength", 1 << 30)
        case "array":
            first = schema.get("prefixItems", [])
            rest = schema.get("items", {})
            return (
                isinstance(value, list)
                and schema.get("minItems", 0) <= len(value) <= schema.get("maxItems", 1 << 30)
                and all(conforms(item, part, root) for item, part in zip(value, first, strict=False))
                and (not value[len(first) :] or (rest is not False and all(conforms(i, rest, root) for i in value)))
            )
        case "object":
            fields = schema["properties"]
            return (
                isinstance(value, dict)
                and set(schema["required"]) <= set(value)
                and all(conforms(value[name], fields[name], root) for name in value if name in fields)
            )
    raise AssertionError(f"schema uses something new: {schema}")
