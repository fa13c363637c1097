"""Scenarios of teams that locate a person by their steps, or have no robots."""

from tests.places import ROOT

CORRIDOR = """
map = "office"
duration_s = 16
base.position = [1.5, 14.6]
routers.hall.position = [14.0, 14.6]
routers.spare.carried_by = "agent"
radio = { model = "path-loss", links = "radio", shadowing_db = 0 }
faults = [{ at_s = 11, kind = "kill", who = "hall" }]
ranging.kit = false
[agent]
start = [3.0, 14.6]
behaviour = "script"
goals = [[13.0, 14.6]]
speed_m_s = 1.5
start_after_s = 1
says = [{ at_s = 10, text = "Help", mayday = true }]
"""
"""The person walks in plain sight from the base station to a router, which then dies."""


ROUTERS_ALONE = """
map = "office"
duration_s = 14
base.position = [1.5, 14.6]
routers.hall.position = [14.0, 14.6]
radio = { model = "path-loss", links = "radio" }
ranging.kit = false
[agent]
start = [3.0, 14.6]
behaviour = "script"
goals = [[16.0, 14.6]]
speed_m_s = 1.3
start_after_s = 1
steps = true
"""

UPSTAIRS = f"""
duration_s = 28
storeys.ground.map = "{ROOT}/launcher/scenarios/townhouse/ground.json"
storeys.first = {{ map = "{ROOT}/launcher/scenarios/townhouse/first.json", elevation_m = 3.5 }}
base.position = [10.0, 5.5]
routers.landing.position = [16.5, 4.9, "first"]
radio = {{ model = "path-loss", links = "radio" }}
ranging.kit = false
[[stairs]]
ends = [[17.7, 7.0, "ground"], [19.3, 7.0, "first"]]
turns = [[17.7, 10.3], [19.3, 10.3]]
width_m = 1.4
landings = true
[agent]
start = [13.0, 5.5]
behaviour = "script"
goals = [[12.0, 5.5, "first"]]
speed_m_s = 1.3
start_after_s = 3
steps = true
"""

ROBOTS = """
map = "office"
duration_s = 16
base.position = [1.5, 14.6]
robots = { count = 2, profile = "turtlebot4", scanner = true }
radio = { model = "path-loss", links = "radio" }
ranging = { tag = "helmet", simulated = { model = "building" } }
faults = [{ at_s = 6, kind = "kill", who = "base" }]
[agent]
start = [4.0, 14.6]
behaviour = "script"
goals = [[22.0, 14.6]]
speed_m_s = 1.3
start_after_s = 1
announces = false
steps = true
"""
