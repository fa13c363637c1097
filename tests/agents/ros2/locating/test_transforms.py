"""Chains of transforms, against scipy's rotations as 4 x 4 matrices."""

import math

import numpy as np
import pytest
from scipy.spatial.transform import Rotation

from agents.ros2.locating.transforms import TransformTree
from tests.agents.ros2.locating.transform_messages import said


def test_any_frame_is_found_in_any_other() -> None:
    chance = np.random.default_rng(7)
    tree = TransformTree()
    in_root = [np.eye(4)]
    for child in range(1, 12):
        parent = chance.integers(child)
        rotation = Rotation.from_quat(chance.normal(size=4))
        matrix = np.eye(4)
        matrix[:3, :3], matrix[:3, 3] = rotation.as_matrix(), chance.normal(size=3)
        in_root.append(in_root[parent] @ matrix)
        slash = "/" * (child % 2)
        heard_s = None if child % 3 else 5.0
        tree.hear(said(f"{slash}f{parent}", f"{slash}f{child}", matrix[:3, 3], 1.004 * rotation.as_quat()), heard_s)
    for outer, inner in np.ndindex(12, 12):
        expected = np.linalg.inv(in_root[outer]) @ in_root[inner]
        found = tree.lookup(f"f{outer}", f"f{inner}")
        assert found.translation == pytest.approx(expected[:3, 3])
        assert Rotation.from_quat(found.rotation).as_matrix() == pytest.approx(expected[:3, :3])
        yaw_rad = Rotation.from_matrix(expected[:3, :3]).as_euler("ZYX")[0]
        assert found.on_floor() == pytest.approx((*expected[:2, 3], yaw_rad))


@pytest.mark.parametrize("wrong", [{"rotation": (0.0,) * 4}, {"translation": (math.nan, 0.0, 0.0)}])
def test_loops_and_invalid_transforms_harm_only_their_own_chains(wrong) -> None:
    tree = TransformTree()
    for one in (said("a", "b"), said("b", "a"), said("map", "base"), said("base", "camera", **wrong)):
        tree.hear(one, 0.0)
    assert tree.lookup("map", "a") is None
    assert tree.lookup("map", "base").on_floor() == (0.0, 0.0, 0.0)
    with pytest.raises(ValueError, match="from 'base' to 'camera' is not finite, or"):
        tree.lookup("map", "camera")


def test_an_older_transform_counts_only_when_no_newer_one_has_come_for_a_while() -> None:
    tree = TransformTree()
    kept_s = []
    for stamp_s, heard_s in ((10, 0.0), (9, 0.1), (2, 0.4)):
        moved = said("odom", "base_link")
        moved.transforms[0].header.stamp.sec = stamp_s
        tree.hear(moved, heard_s)
        kept_s.append(tree.links["base_link"].stamp_s)
    assert kept_s == [10, 10, 2]
