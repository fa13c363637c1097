"""In a building, positions on the wire are true coordinates with their layer, and come back exactly."""

from __future__ import annotations

import json
from random import Random

import msgspec
import pytest

from planning import building_limits, plane
from protocol.messages import (
    CoverageReport,
    Envelope,
    GroundReport,
    MalformedMessage,
    State,
    decode,
    encode,
    kind_of,
    layers,
)
from protocol.messages.examples import EXAMPLES
from protocol.messages.ranging import RadioErrors
from protocol.messages.wire_types import MOST_LAYERS
from protocol.schemas import documents
from tests.protocol.json_schema import conforms


def enclose(body) -> Envelope:
    return Envelope(sender="robot1", incarnation=0, sequence=1, sent_at_s=2.5, body=body)


def goal(position) -> bytes:
    body = {"kind": "goal", "goal": position, "correlation": "a"}
    return json.dumps({"sender": "ada", "incarnation": 0, "sequence": 0, "sent_at_s": 0.5, "body": body}).encode()


def test_protocol_and_planning_mean_the_same_plane() -> None:
    assert layers.PITCH_M == plane.PITCH_M
    assert MOST_LAYERS == building_limits.MOST_LAYERS


def test_positions_name_their_layer_and_velocities_do_not() -> None:
    ground = GroundReport(holds=((1017.3, 2.0, 3035.3, 2.0, 0.25),))
    state = State(position=(1017.3, 2.0), velocity=(0.5, 0.0), mode="moving", path=((8.3, 1.0),), ground=ground)
    payload = encode(enclose(state), 10.0)
    said = json.loads(payload)["body"]
    assert (said["position"], said["velocity"], said["path"]) == ([8.3, 2.0, 1], [0.5, 0.0], [[8.3, 1.0, 0]])
    assert said["ground"]["holds"] == [[8.3, 2.0, 8.3, 2.0, 0.25, 1, 3]]
    assert decode(payload).body == state


def test_strips_and_lossy_places_name_their_layer() -> None:
    example = next(body for body in EXAMPLES if isinstance(body, CoverageReport))
    learned = msgspec.structs.replace(example.learned, places=((2020.25, 3.0, 6.0),))
    report = CoverageReport(epoch=1, learned=learned, covered=((1010.0, 1012.5, 4.0),))
    said = json.loads(payload := encode(enclose(report), 10.0))["body"]
    assert (said["covered"], said["learned"]["places"]) == ([[1.0, 3.5, 4.0, 1]], [[2.25, 3.0, 6.0, 2]])
    assert decode(payload).body == report


def test_two_numbers_that_are_no_position_stay_as_they_are() -> None:
    errors = RadioErrors(owner="robot1", span_m=(-0.1, 0.4))
    assert layers.in_layers(errors, -2000.0) == errors


@pytest.mark.parametrize("middle_x_m", [0.0, 12.5, -250.0, -1009.0, -3000.0, 5e5, -5e5])
def test_positions_come_back_exactly_wherever_the_building_lies(middle_x_m: float) -> None:
    chance = Random(1)
    path = [
        (middle_x_m + 1009.0 * chance.randrange(6) + chance.uniform(-200, 200), chance.random()) for _ in range(500)
    ]
    path += [(round(x, 3), y) for x, y in path] + [(1e-20, 0.0)] * (middle_x_m == -1009.0)
    state = State(position=path[0], velocity=(0.0, 0.0), mode="moving", path=tuple(path))
    payload = encode(enclose(state), middle_x_m)
    assert decode(payload).body == state
    assert all(abs(x - middle_x_m) <= 200.001 for x, _, _ in json.loads(payload)["body"]["path"])


@pytest.mark.parametrize("body", EXAMPLES, ids=kind_of)
def test_every_kind_comes_back_and_is_unchanged_on_a_single_floor(body) -> None:
    assert encode(enclose(body)) == msgspec.json.encode(enclose(body))
    for middle_x_m in (0.0, -2018.0):
        assert decode(encode(enclose(body), middle_x_m)).body == body


@pytest.mark.long
def test_the_schema_allows_the_layers() -> None:
    schema = json.loads(documents()["envelope.schema.json"])
    for body in EXAMPLES:
        assert conforms(json.loads(encode(enclose(body), -2018.0)), schema, schema), kind_of(body)
    assert not conforms(json.loads(goal([1.0, 2.0, 0.5])), schema, schema)


def test_a_position_without_a_layer_is_on_the_first_storey() -> None:
    assert decode(goal([8, 9])).body.goal == decode(goal([8, 9, 0])).body.goal == (8.0, 9.0)
    assert decode(goal([8, 9, 2])).body.goal == (2026.0, 9.0)


@pytest.mark.parametrize(
    "position",
    [[1, 2, -1], [1, 2, 50], [1, 2, 1.0], [1, 2, True], [1, 2, "first"], [1, 2, 1, 1], ["a", 2, 1], [10**400, 2, 1],
     [-1e300, 2, 1], [1, None, 1], [[1, 2, 1]]],
)  # fmt: skip
def test_what_is_no_position_with_a_layer_is_malformed(position) -> None:
    with pytest.raises(MalformedMessage):
        decode(goal(position))
