"""Decides which sensors a live peer opens, and where stand-ins replace its ranging kits.

No real kit can range a simulated person. So if all persons are simulated, a stand-in replaces each kit. This has two
conditions. The team must run on one machine, because stand-ins need the true positions. And the persons must be ranged,
instead of announcing their positions. Otherwise the kits stay closed, and the built-in radio gives the ranges. The
network's sensors stay closed while the team runs on one machine.
"""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Final

from msgspec import structs

from agents.hardware.uwb.kit import Role
from agents.hardware.uwb.kits import KITS, role_of
from agents.mission import Mission
from agents.peer.mission_clock import MissionClock
from agents.peer.peer_sensors import PeerSensors, counts_by_phone, sensor_team
from agents.peer.phone_inlet import PhoneInlet, inlet_address
from agents.peer.stand_in import StandIn

if TYPE_CHECKING:
    from agents.simulated.kits.played_kit import PlayedKit
    from estimation.steps.step import Strides
    from protocol.messages import Point

PORTS: Final = "ports"
"""The folder of a run that holds the ports of the stand-ins."""

OF_THE_NETWORK: Final = ("wifi", "batman")
"""The sensors that measure the links between hosts."""


class Equipment:
    """The sensors of a live peer, and the stand-ins behind them. Call :meth:`close` at the end.

    Args:
        mission: has the scenario's entries for all sensors.
        name: the peer's name.
        play: takes a sensor's name and its stand-in's role, and returns the component that feeds the stand-in. None
            for a router, which has no kit.
        folder: the folder of the run.
    """

    def __init__(
        self, mission: Mission, name: str, play: Callable[[str, Role], PlayedKit] | None, folder: Path
    ) -> None:
        own = mission.sensors.get(name, {})
        choices = {sensor: one for sensor, one in own.items() if mission.meeting or one.driver not in OF_THE_NETWORK}
        is_simulated = all(person.simulated for person in mission.person_traits.values())
        has_kits = any(one.driver in KITS for lines in mission.sensors.values() for one in lines.values())
        self.plays_kits = has_kits and is_simulated and mission.is_ranged and not mission.meeting
        """Whether stand-ins give the team its ranges, so that the built-in radio is off."""

        self.played: list[PlayedKit] = []
        """The components that feed this peer's stand-ins."""
        self._stand_ins: list[StandIn] = []
        for sensor in [sensor for sensor, one in choices.items() if one.driver in KITS and is_simulated]:
            choice = choices.pop(sensor)
            if play is not None and self.plays_kits and choice.options.get("port"):
                port = folder.absolute() / PORTS / f"{name}.{len(self.played)}"
                port.parent.mkdir(exist_ok=True)
                role = role_of(KITS[choice.driver], name, sensor_team(mission, sensor))
                self.played.append(kit := play(sensor, role))
                self._stand_ins.append(StandIn(port, kit.boot, kit.ranges_m, kit.is_plugged, f"{mission.seed}/{name}"))
                choices[sensor] = structs.replace(choice, options={"port": str(port)})

        self.sensors = PeerSensors(mission, name, choices) if choices else None
        self._phone: PhoneInlet | None = None
        if name in mission.person_traits and counts_by_phone(mission, name):
            clock = MissionClock(folder, mission.epoch_unix_s, mission.real_time_factor)
            self._phone = PhoneInlet(inlet_address(mission, name), clock.now_s)

    def read_steps(self, _position: Point, _now_s: float) -> list[Strides]:
        """Return the steps of a real person since the last call, from their phone or their sensor."""
        if self._phone is not None:
            return self._phone.take()
        return [] if self.sensors is None else self.sensors.steps.take()

    def close(self) -> None:
        """Release the devices, and end the stand-ins."""
        if self.sensors is not None:
            self.sensors.close()
        if self._phone is not None:
            self._phone.close()
        for stand_in in self._stand_ins:
            stand_in.close()
