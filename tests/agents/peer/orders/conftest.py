"""Keys for the tests of orders."""

import pytest

from protocol.credentials.key_folder import KeyFolder


@pytest.fixture
def keys(tmp_path):
    folder = KeyFolder(tmp_path / "keys")
    folder.create()
    for name in ("base", "robot1", "ada"):
        folder.add(name)
    return folder
