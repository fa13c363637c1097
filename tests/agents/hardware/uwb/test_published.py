"""The parsers on what others have recorded from real kits. The files are in ``data/uwb_kits`` of SIGHTLINE_DATA."""

from __future__ import annotations

import re

import pytest

from agents.hardware.uwb.kit import KitRange
from agents.hardware.uwb.kits import KITS
from tests.places import SHARED

FOLDER = SHARED / "data" / "uwb_kits"

pytestmark = pytest.mark.skipif(not FOLDER.is_dir(), reason="needs published captures of the kits")


def parsed(kit: str, data: bytes) -> list[KitRange]:
    return [said for said in KITS[kit]().feed(data) if isinstance(said, KitRange)]


def test_dwm3001_logs_give_every_whole_measurement() -> None:
    """The logs are those of github.com/VenkyK9/uwb-v2x-testbed, logs/uwb-cli."""
    logs = sorted(FOLDER.glob("dwm3001/*.log"))
    assert logs
    for log in logs:
        whole = [one for one in log.read_text().split("[mac_address=0x")[1:] if one[4:].startswith(', status="SUCC')]
        wanted = [(str(int(one[:4], 16)), int(one.split("cm]=")[1].split("]")[0]) / 100, "") for one in whole]
        assert parsed("dwm3001", log.read_bytes() + b"\n") == wanted


@pytest.mark.parametrize(
    ("file", "wanted"),
    [
        ("dwm3001/forum_sdk_1_0.txt", "0 0.61"),
        ("mauwb/get_range.ino", "A2 0.3"),
        ("mauwb/quoted_lines.txt", "A0 0.9 A7 1.07 A0 9.97 A1 13.21 A2 9.11 A3 7.38"),
        (  # with a line of `les`, one of `lep`, and two spliced reports
            "dwm1001/quoted_lines.txt",
            "022E 3.38 9280 5.49 DCAE 7.73 5431 9.01 022E 3.44 9280 5.68 DCAE 7.76 5431 8.73 "
            "2F2F 2.21 2C9D 2.39 2ED0 2.19 2BA2 2.56 D00C 0.79",
        ),
    ],
)
def test_quoted_lines(file: str, wanted: str) -> None:
    ranges = parsed(file.partition("/")[0], (FOLDER / file).read_bytes())
    assert " ".join(f"{one.to} {one.range_m}" for one in ranges) == wanted


def test_linktrack_frames_give_the_distances_that_their_maker_expects() -> None:
    """The file is test/test_nlink_parser.cpp of github.com/nooploop-dev/nlink_parser. Other frames give nothing."""
    compared = 0
    for case in (FOLDER / "linktrack" / "test_nlink_parser.cpp").read_text().split("auto string =")[1:]:
        frame = bytes.fromhex("".join(re.findall(r'"([0-9a-fA-F ]+)"', case.partition(";")[0])))
        wanted = [float(one) for one in re.findall(r"nodes\[\d\]\.dis, ([\d.]+)f", case)]
        is_read = bool(re.search(r"linktrack::g_msg_nodeframe[235]", case))
        assert [one.range_m for one in parsed("linktrack", frame)] == pytest.approx(wanted * is_read, abs=1.1e-3)
        compared += len(wanted) * is_read
    assert compared == 12
