"""``keys`` makes and revokes the keys of a team."""

from __future__ import annotations

import shlex
import time
from pathlib import Path
from typing import Annotated, Final

import typer
from rich.table import Table

from launcher.commands.usage import PlainGroup
from launcher.describe.scenario_file.scenario import find_scenario, read_scenario
from launcher.terminal import plainly, print_table, tell
from protocol.credentials.holders import LAUNCHER, ON_THE_ROSTER, Office

KEYS: Final = "keys"

app = typer.Typer(
    name="keys",
    cls=PlainGroup,
    help="Manage the credentials that authenticate the peers and operators of a team on several machines.",
    no_args_is_help=True,
)

HolderName = Annotated[
    str,
    typer.Argument(
        metavar="NAME",
        help="A peer (base, agent, robot1 …, or a person or router of the scenario in PLACE), a robot's driver "
        "(robot1_driver), or any other name for an operator.",
    ),
]
KeysPlace = Annotated[
    str, typer.Argument(metavar="[PLACE]", help="Folder of the credentials, or a scenario file that they are for.")
]


@app.command()
def init(place: KeysPlace = KEYS) -> None:
    """Make a certificate authority, and credentials for the launcher and for all peers of a scenario."""
    from protocol.credentials.key_folder import KeyFolder

    with plainly():
        folder = KeyFolder(_folder(place))
        offices = _offices(place)
        names = [*offices, LAUNCHER]
        folder.create()
        for name in names:
            folder.add(name, office=offices.get(name))
        tell(f"{folder.path} has a certificate authority, and credentials for {', '.join(names)}.")
        tell("Keep authority.key secret: anybody who has it can make credentials.")


@app.command()
def add(name: HolderName, place: KeysPlace = KEYS) -> None:
    """Make a new key for a peer, a driver or an operator."""
    from protocol.credentials.key_folder import KeyFolder, as_day

    with plainly():
        folder = KeyFolder(_folder(place))
        folder.add(name, office=_offices(place, with_drivers=True).get(name))
        tell(f"{folder.path / name}.key is for {folder.office(name)} {name}, until {as_day(folder.ends_s(name))}.")
        if folder.office(name) in ON_THE_ROSTER:
            tell("If this peer runs on another host, run `sightline prepare` again, and copy its folder there.")


@app.command(name="list")
def show(place: KeysPlace = KEYS) -> None:
    """List the certificates, when they expire, and whether they are valid."""
    from protocol.credentials.key_folder import KeyFolder, as_day

    with plainly():
        folder = KeyFolder(_folder(place))
        folder.authority()
        table = Table("name", "role", "expires", "state")
        for name in folder.names():
            doubt = folder.doubt(name, time.time()).removeprefix(f"the certificate of {name} ")
            table.add_row(name, folder.office(name), as_day(folder.ends_s(name)), doubt or "valid")
        print_table(table)


@app.command()
def revoke(name: HolderName, place: KeysPlace = KEYS) -> None:
    """Revoke all keys of a name, for example of a robot that was stolen."""
    from protocol.credentials.key_folder import REVOKED, KeyFolder

    with plainly():
        folder = KeyFolder(_folder(place))
        folder.revoke(name)
        tell(
            f"The credentials of {name} are refused here within a second. "
            f"Copy {folder.path / REVOKED} to the other hosts."
        )
        tell(f"`sightline keys add {name} {shlex.quote(str(place))}` makes a new one.")


def _is_scenario(place: str) -> bool:
    return place.endswith(".toml")


def _folder(place: str) -> Path:
    """Return the folder of the credentials. ``place`` is either that folder, or a scenario that names it."""
    if not _is_scenario(place):
        return Path(place)
    file = find_scenario(place)
    return file.parent / (read_scenario(file).network.keys or KEYS)


def _offices(place: str, *, with_drivers: bool = False) -> dict[str, Office]:
    """Map each peer of a scenario to its role; empty if ``place`` is a folder. ``with_drivers`` adds pose drivers."""
    from launcher.describe.scenario_file.keys import driver_offices_of, offices_of

    if not _is_scenario(place):
        return {}
    scenario = read_scenario(find_scenario(place))
    return offices_of(scenario) | (driver_offices_of(scenario) if with_drivers else {})
