"""A recording of Nav2's AMCL on a TurtleBot 4 in Nav2's depot: MichaelGrupp/evo, test/data/nav2_turtlebot.mcap."""

import math

import numpy as np
import pytest
from scipy import ndimage

from agents.core.frames import composed
from agents.core.scanned import Scanned
from agents.hardware.pose_judge import PoseJudge
from agents.ros2.body_place import error_of, place_of
from agents.ros2.locating.locator import Locator
from agents.ros2.options import Ros2Options
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from tests.agents.ros2.stand_ins import EXAMPLE, Domain
from tests.places import SHARED

RECORDING = SHARED / "data" / "nav2_turtlebot.mcap"
DEPOT = SHARED / "maps" / "grids" / "nav2_depot.yaml"

pytestmark = [pytest.mark.long, pytest.mark.skipif(not RECORDING.exists(), reason=f"{RECORDING} is missing")]


@pytest.fixture(scope="module")
def recorded():
    """Time of arrival, topic, type and content of each message."""
    from rosbags.rosbag2 import Reader
    from rosbags.typesys import Stores, get_typestore

    types = get_typestore(Stores.ROS2_JAZZY)
    with Reader(RECORDING) as reader:
        return [
            (1e-9 * time_ns, one.topic, one.msgtype.replace("/msg", ""), types.deserialize_cdr(data, one.msgtype))
            for one, time_ns, data in reader.messages()
        ]


def test_the_stand_in_reports_the_spread_of_the_recording_on_the_same_drive(recorded):
    domain = Domain()
    base = EXAMPLE.Base(domain, "", 0j)
    amcl = EXAMPLE.Amcl(domain, "", base, 0.17)
    poses = domain.subscription("/amcl_pose", EXAMPLE.POSE, depth=1000)
    for time_s, topic, _, said in recorded:
        if topic == "/odom":
            x, y, heading_rad = place_of(said)
            base.now_s, base.odometry = time_s, complex(x, y)
            base.odometry_rad += math.remainder(heading_rad - base.odometry_rad, math.tau)
            amcl.publish()
    real_m = [error_of(said) for _, topic, _, said in recorded if topic == "/amcl_pose"]
    own_m = [error_of(said) for said in iter(poses.take, None)]
    assert np.percentile(own_m, [10, 50, 90]) == pytest.approx(np.percentile(real_m, [10, 50, 90]), abs=0.3)


def test_the_recorded_robot_drives_by_its_scans_and_never_by_its_covariance(recorded):
    """The recording has no scans. They are cast from its odometry, with AMCL's corrections smoothed over seconds."""
    corrections = [
        (time_s, one.transform.translation.x, one.transform.translation.y, 2.0 * math.asin(one.transform.rotation.z))
        for time_s, topic, _, said in recorded
        for one in (said.transforms if topic == "/tf" else ())
        if one.header.frame_id == "map"
    ]
    times_s, *frames = np.array(corrections).T
    frames = ndimage.gaussian_filter1d(frames, 3.0 * len(times_s) / np.ptp(times_s), mode="nearest")
    depot = Environment.load(DEPOT)
    domain = Domain()
    errors_m = []
    scanned_s = 0.0
    locator = Locator(domain, Ros2Options("robot1", namespace="", zenoh_router="tcp/127.0.0.1:7447"))
    judge = PoseJudge(depot, 0.3)
    angles_rad = np.radians(np.arange(360.0))
    publishers = {topic: domain.publisher(topic, kind, latched=True) for _, topic, kind, _ in recorded[::-1]}
    for time_s, topic, _, said in recorded:
        publishers[topic].write(said)
        locator.listen(time_s)
        if time_s < scanned_s + 0.2 or not locator.place.has_pose:
            continue
        scanned_s = time_s
        pose = locator.place.pose(time_s, math.inf)
        x, y, heading_rad = composed([np.interp(time_s, times_s, column) for column in frames], pose.odometry)
        ranges_m = cast_rays((x, y), heading_rad, 360, 12.0, depot.walls, ())
        judged = judge.judge(pose, Scanned((pose.x_m, pose.y_m), pose.heading_rad + angles_rad, ranges_m), time_s)[0]
        errors_m.append((pose.error_m, judged.error_m, math.dist((judged.x_m, judged.y_m), (x, y))))
    said_m, bound_m, true_m = np.array(errors_m).T
    assert len(said_m) > 300
    assert said_m.min() > 0.3
    assert (true_m <= bound_m).all()
    assert bound_m.max() <= 0.3
