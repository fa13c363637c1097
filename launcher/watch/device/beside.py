"""Serves the person's page beside a launcher."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator
from typing import Final

from agents.mission import Mission, RosterEntry
from agents.peer.led_clock import LED_CLOCK
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.hosts.places import address_of, elsewhere
from launcher.run.hosts.services.scripts import HOTSPOT
from launcher.terminal import warn
from launcher.watch.console.door import LOOPBACK, is_own_address
from launcher.watch.device.phone_door import PhoneDoor
from launcher.wording import in_prose
from protocol.credentials.certificate_files import CertificateBundle
from protocol.credentials.holders import KeyFault, is_exposed

_NO_HOTSPOT: Final = (
    "this host has no hotspot, and a phone cannot join a mesh; call services/hotspot.sh of this host's folder, and "
    "start the host again"
)


@contextlib.contextmanager
def serve_device(folder: RunFolder, certificate: CertificateBundle | None = None) -> Iterator[None]:
    """Print the address of each person's page, and serve each page in a companion process until the block ends.

    A person gets a page if they carry a device and their peer runs on this host. A robot gets none. If a page cannot
    listen, a warning is printed and the run goes on.

    Args:
        folder: the folder of the run on this host.
        certificate: the user's own certificate. With None, the pages keep their previous certificate.
    """
    from launcher.watch.device.phone_page import page_served  # imported late, because a router serves no page

    mission = folder.read_mission()
    with contextlib.ExitStack() as stack:
        for number, person in enumerate(mission.persons):
            traits = mission.person_traits[person.name]
            if traits.is_robot or not (traits.device and _runs_here(mission, person, folder)):
                continue
            name = person.name
            host = _choose_address(mission, person)
            if mission.network_kind == "ad-hoc" and host not in (HOTSPOT, LOOPBACK):
                warn(_NO_HOTSPOT)
            try:
                stack.enter_context(page_served(PhoneDoor(folder, mission.team, name, host, number), None, certificate))
            except (ScenarioFault, KeyFault, OSError) as problem:
                warn(f"{in_prose(name)} has no page: {problem}; `sightline device` serves it")
        yield


def _choose_address(mission: Mission, person: RosterEntry) -> str:
    """Return the address for a person's page.

    That is this host's hotspot if it is up, and otherwise the address of the person's peer.

    The page stays on 127.0.0.1 unless the team has keys and other machines can reach that peer.
    """
    if not (mission.keys and is_exposed(person.endpoint)):
        return LOOPBACK
    return HOTSPOT if is_own_address(HOTSPOT) else address_of(person.endpoint)[0]


def _runs_here(mission: Mission, person: RosterEntry, folder: RunFolder) -> bool:
    """Whether a person's peer runs on the host of this folder."""
    has_joined = (folder.path / LED_CLOCK).exists()
    if person.name not in elsewhere(mission):
        return not has_joined
    return has_joined and is_own_address(address_of(person.endpoint)[0])
