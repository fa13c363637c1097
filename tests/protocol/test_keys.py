"""Keys are read as they are written, and what is none of ours is not mistaken for one."""

from __future__ import annotations

from importlib import import_module
from pkgutil import iter_modules

import msgspec
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from protocol import keys, messages
from protocol.keys import Address
from protocol.messages import BODIES, MessageBody, Name, addressee_of, kind_of, subject_of
from protocol.messages.examples import EXAMPLES

names = st.builds(str.__add__, st.sampled_from("aoz"), st.text("az09_", max_size=31))
addresses = st.builds(
    Address, team=names, speaker=names, kind=st.sampled_from([*BODIES, keys.ALIVE]), operator=st.booleans()
) | st.builds(Address, team=names, speaker=names, kind=st.sampled_from(sorted(keys.ADDRESSED_KINDS)), to=names)


@given(addresses)
@settings(deadline=None)
def test_an_address_is_read_as_it_is_written(address: Address) -> None:
    assert keys.parse(address.key) == address
    assert address.key.startswith(keys.everything(address.team).removesuffix("**"))
    assert keys.route(address.key) == (address.kind, address.to)


chunks = st.sampled_from(["a", "v1", "operator", "alive", "vote", "goal", ""])


@given(st.text(max_size=40) | st.lists(chunks, max_size=7).map("/".join))
@settings(deadline=None)
def test_a_key_that_can_be_read_is_the_key_of_its_address_and_has_its_route(key: str) -> None:
    address = keys.parse(key)
    route = keys.route(key)
    assert address is None or (address.key, (address.kind, address.to)) == (key, route)


@pytest.mark.parametrize(
    "key",
    [
        "", "office", "office/v1/robot1", "office/v2/robot1/state", "office/v1/operator/state", "a/v1/b/c/d/e",
        "office/v1/robot1/state/base", "office/v1/robot1/vote/", "office/v1/operator/ada/vote/base",
        "office/v1/robot1/hop", "office/@relay1/robot1/state",
    ],
)  # fmt: skip
def test_foreign_keys_have_no_address(key: str) -> None:
    assert keys.parse(key) is None


@given(st.text(max_size=5) | st.from_regex(r"[a-z][a-z0-9_]{0,33}\n?", fullmatch=True) | st.just("operator"))
@settings(deadline=None)
def test_messages_and_keys_agree_on_names(text: str) -> None:
    try:
        msgspec.convert(text, Name)
    except msgspec.ValidationError:
        assert not keys.is_name(text)
    else:
        assert keys.is_name(text)


def test_every_body_is_a_kind_of_its_own() -> None:
    """A body is left out if another has its tag, or if its file is not among the ``SUBJECTS`` of the envelope."""
    files = (import_module(file.name) for file in iter_modules(messages.__path__, "protocol.messages."))
    classes = {one for file in files for one in vars(file).values() if isinstance(one, type)}
    assert {one for one in classes if MessageBody in one.__bases__} == {*BODIES.values()}


def test_kinds_that_have_an_addressee_are_those_that_are_said_under_one() -> None:
    assert {kind_of(body) for body in EXAMPLES if addressee_of(body)} == keys.ADDRESSED_KINDS


def test_a_message_about_a_crew_member_is_said_under_a_key_that_peers_can_read() -> None:
    about_anna = [msgspec.structs.replace(body, agent="anna") for body in EXAMPLES if hasattr(body, "agent")]
    said = [Address("team", "base", kind_of(body), about="anna") for body in about_anna if subject_of(body)]
    assert [keys.parse(address.key) for address in said] == said
    assert {address.kind for address in said} == keys.PERSONAL_KINDS
