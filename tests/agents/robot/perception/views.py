"""A robot's view of its scans, without a peer."""

import numpy as np
from msgspec import structs

from agents.mission import brief
from agents.robot.perception.passers_by import TeamBodies
from agents.robot.perception.scan_view import ScanView
from planning.segments import NO_CAPSULES
from planning.space import ONE_FLOOR
from tests.planning.guard.scenes import MISSION

ALONE = TeamBodies(NO_CAPSULES, np.zeros(0))


def make_view(space=ONE_FLOOR, *, needs_scans=True, **traits):
    return ScanView(structs.replace(brief(MISSION).team.robots["robot1"], **traits), space, needs_scans=needs_scans)


def feed(view, scan, now_s, walls=NO_CAPSULES, team=ALONE):
    """Hand a scan to a view, of which no map explains anything."""
    scan = view.rays.check(scan, now_s)
    nothing = np.zeros(len(scan.hits), np.bool_)
    view.see(scan, now_s, mapped=nothing, known=nothing, walls=walls, team=team)
