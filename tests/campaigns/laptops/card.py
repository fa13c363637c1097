"""Stands in for ``pyroute2.iwutil`` on a laptop, so that the sensor ``wifi`` reads its stations from a file.

The file ``~/card.json`` has the adapter's MAC ``address``, and ``signals``: MAC address of a neighbour → dBm.
"""

import json
from pathlib import Path

MESH = 7
ESTABLISHED = 4


class _Attributes(dict):
    def get_attr(self, name):
        return self.get(name.removeprefix("NL80211_").removeprefix("ATTR_").removeprefix("STA_INFO_"))


async def _dump(rows):
    for row in rows:
        yield row


class AsyncIW:
    async def __aenter__(self):
        self._card = json.loads((Path.home() / "card.json").read_text())
        return self

    async def __aexit__(self, *_): ...

    async def setup_endpoint(self): ...

    async def get_interfaces_dump(self):
        return _dump([_Attributes(IFNAME="wlan", IFTYPE=MESH, IFINDEX=2, MAC=self._card["address"])])

    async def get_stations(self, _index):
        return _dump(
            _Attributes(
                MAC=mac, STA_INFO=_Attributes(PLINK_STATE=ESTABLISHED, INACTIVE_TIME=50, SIGNAL=dbm, SIGNAL_AVG=dbm)
            )
            for mac, dbm in self._card["signals"].items()
        )
