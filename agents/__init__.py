"""The peers of a mission (base station, robots, person): their roles, and the shells that run these."""

import maps.former_names
