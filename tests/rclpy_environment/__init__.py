"""Real nodes of ROS 2 for the tests. ``run.sh`` installs them, and keeps them off this machine's networks."""

import json
import os
import subprocess
from pathlib import Path
from typing import Any

import pytest

PYTHON = os.environ.get("ISOLATED_ROS_PYTHON", "")
"""A Python with rclpy. Only ``run.sh`` sets the variable."""

needs_rclpy = pytest.mark.skipif(not PYTHON, reason="runs in `make test-ros`")


def seen_by_ros(*topics_and_types: str) -> dict[str, Any]:
    """Topic → its first message, and what the graph says of its publisher."""
    command = [PYTHON, Path(__file__).with_name("onlooker.py"), *topics_and_types]
    return json.loads(subprocess.check_output(command, timeout=60).splitlines()[-1])
