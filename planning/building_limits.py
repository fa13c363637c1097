"""The limits and the usual measures of a building. Scenario files need them before any geometry is loaded."""

from typing import Final, Literal, TypeAlias

MOST_STOREYS: Final = 10
MOST_FLIGHTS: Final = 40
MOST_LAYERS: Final = MOST_STOREYS + MOST_FLIGHTS
MOST_TURNS: Final = 4
"""Greatest number of turns of one flight."""

MOST_LANDINGS: Final = 8
"""Greatest number of landings of one flight."""

LiftKind: TypeAlias = Literal["lift", "escalator", "spiral stairs", "closed stairs"]
"""The kinds of connection between storeys that persons use, but robots do not."""

WIDEST_M: Final = 400.0
"""Greatest extent of a building along x. It keeps every position nearer to its own layer than to any other."""

FLIGHT_WIDTH_M: Final = 1.2
"""Default width of a flight."""

STOREY_HEIGHT_M: Final = 3.5
"""Default height between two storeys that state no elevation."""

CLIMB_M_S: Final = 0.5
"""Default speed of a robot on stairs, as seen from above. Legged robots reach 0.3 to 0.7 m/s."""

STAIRS_M_S: Final = 0.6
"""The usual speed of a person on stairs, as seen from above. People take them at 0.4 to 0.8 m/s."""
