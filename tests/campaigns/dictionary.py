"""Makes the dictionary with which peers pack their messages: ``python -m tests.campaigns.dictionary``.

It is trained on the messages of the packaged scenarios, and on the example of each kind. Make it anew when a frequent
message has changed much. That takes about two minutes.
"""

from __future__ import annotations

from random import Random

import zstandard
from msgspec import structs

from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import find_scenario
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from protocol.relaying.packing import DICTIONARY, LEVEL
from protocol.schemas import example_payloads
from tests.places import ROOT

SCENARIOS = {"walls": 25.0, "rescue": 25.0, "crew": 12.0, "storeys": 10.0, "office": 15.0}
"""Name → the seconds that are simulated."""

DICTIONARY_BYTES = 1 << 15
EXAMPLES_TIMES = 30


def said_in(scenario: str, duration_s: float, epoch_unix_s: float) -> list[bytes]:
    prepared = prepare(find_scenario(scenario), lambda _: None)
    said = []
    mission = structs.replace(prepared.mission, epoch_unix_s=epoch_unix_s)
    team = SimulatedTeam(mission, prepared.casting.recast(mission), lambda *_: None)
    for peer in team.peers.values():
        peer.said = lambda _peer, _key, payload: said.append(payload)
    team.time.run_until(duration_s)
    return said


def main() -> None:
    chance = Random(1)
    said = [one for name, seconds in SCENARIOS.items() for one in said_in(name, seconds, chance.uniform(1.79e9, 1.9e9))]
    reports = [b'{"incarnation":0,"sequence":%d,"costs":[10,0,10,17,0,0],"wants":["chain","state"]}' % 7]
    samples = [*said, *EXAMPLES_TIMES * [*example_payloads().values(), *reports]]
    chance.shuffle(samples)
    trained = zstandard.train_dictionary(DICTIONARY_BYTES, samples, level=LEVEL, k=400, d=8, dict_id=1 << 15)
    (ROOT / "protocol" / "relaying" / DICTIONARY).write_bytes(trained.as_bytes())
    packed = sum(map(len, map(zstandard.ZstdCompressor(LEVEL, trained).compress, said)))
    print(f"{len(said)} messages of {sum(map(len, said)) / len(said):.0f} bytes take {packed / len(said):.0f} bytes")


if __name__ == "__main__":
    main()
