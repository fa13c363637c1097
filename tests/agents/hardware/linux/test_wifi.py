"""Signal strengths, through pyroute2's own sockets and parser, from a stand-in for the kernel."""

import pytest

from agents.hardware.linux.wifi import WifiSignals
from tests.agents.hardware.linux.stand_ins import CLIENT, MONITOR, interface, station

OWN, A, B, C = (f"02:00:00:00:00:0{last}" for last in "1abc")


@pytest.fixture
def card(kernel):
    kernel.interfaces = [interface(3, "wlan0", OWN)]
    kernel.stations = {3: []}
    return WifiSignals("robot1")


def look(card, clock, after_s=0.5):
    clock.now_s += after_s
    return card.signal_strengths()


def test_the_card_gives_its_address_and_the_signals_of_stations_that_are_still_heard(card, kernel, clock):
    kernel.stations[3] = [station(A, -65, 110, -70), station(B, -40, 10_310), station(C, None, 0, -81)]
    assert look(card, clock) == {A: -70.0, C: -81.0}
    assert (card.addresses(), card.trouble()) == ((OWN,), "")


@pytest.mark.parametrize("absurd_dbm", [0, 4, 127, -128, None])
def test_an_impossible_signal_spoils_only_itself_and_is_reported_if_there_is_no_other(card, kernel, clock, absurd_dbm):
    kernel.stations[3] = [station(A, -65), station(B, -70)]
    look(card, clock)
    kernel.stations[3] = [station(A, absurd_dbm), station(B, -72)]
    assert look(card, clock) == {A: -65.0, B: -72.0}, "the link does not come and go"
    assert (look(card, clock, 5.0), card.trouble()) == ({B: -72.0}, "")
    del kernel.stations[3][1]
    assert look(card, clock) == look(card, clock, 3.0) == {}
    assert card.trouble() == "the driver of wlan0 gives no possible signal strength; use another card"


def test_the_last_frame_stands_in_for_a_mean_that_is_impossible_or_holds_impossible_powers(card, kernel, clock):
    kernel.stations[3] = [station(A, -88, average_dbm=-80), station(B, -60, average_dbm=0)]
    assert look(card, clock) == {A: -80.0, B: -60.0}
    kernel.stations[3] = [station(A, 0, average_dbm=-70)]
    assert look(card, clock) == {A: -80.0}
    kernel.stations[3] = [station(A, -81, average_dbm=-74)]
    assert look(card, clock) == {A: -81.0}
    assert look(card, clock, 60.0) == {A: -74.0}


def test_an_adapter_that_is_down_is_told_from_one_that_hears_nobody(card, kernel, clock):
    kernel.flags["wlan0"] = "up,broadcast,multicast"
    assert (look(card, clock), card.trouble()) == ({}, "")
    kernel.flags["wlan0"] = "broadcast,multicast"
    assert look(card, clock) == {} and card.trouble().startswith("wlan0 is down; switch flight mode off")
    kernel.flags["wlan0"], kernel.stations[3] = "up,broadcast,running,multicast", [station(A, -66)]
    assert (look(card, clock), card.trouble()) == ({A: -66.0}, "")


def test_a_card_that_is_unplugged_comes_back_under_another_index(card, kernel, clock):
    kernel.stations[3] = [station(A, -65)]
    look(card, clock)
    kernel.stations = {}
    assert look(card, clock, 2.0) == {} and "No such device" in card.trouble()
    kernel.interfaces = []
    assert look(card, clock) == {} and "has no Wi-Fi interface; plug in" in card.trouble()
    kernel.interfaces, kernel.stations = [interface(9, "wlan0", OWN)], {9: [station(A, -66)]}
    assert (look(card, clock), card.trouble()) == ({A: -66.0}, "")


def test_a_kernel_without_wifi_is_named_once_and_not_in_pyroute2s_log(card, kernel, clock, caplog):
    kernel.has_nl80211 = False
    assert look(card, clock) == {} and "the kernel has no nl80211; plug in" in card.trouble()
    assert not caplog.records


@pytest.mark.parametrize(
    ("wanted", "kinds", "said"),
    [
        ("", (CLIENT, 1), B),
        ("", (CLIENT, MONITOR), A),
        ("wlan0", (CLIENT, 1), A),
        ("", (CLIENT, CLIENT), "several Wi-Fi interfaces; set interface to the team's: wlan0 or wlan1"),
        ("wlan7", (CLIENT, MONITOR), "no Wi-Fi interface 'wlan7'; set interface to the team's: wlan0"),
    ],
)
def test_which_interface_is_the_teams(kernel, clock, wanted, kinds, said):
    kernel.interfaces = [interface(3, "wlan0", A, kinds[0]), interface(4, "wlan1", B, kinds[1])]
    kernel.stations, card = {3: [], 4: []}, WifiSignals("robot1", interface=wanted)
    look(card, clock)
    assert card.addresses() == (said,) or card.trouble().endswith(said)


@pytest.mark.parametrize("state", [0, 1, 2, 3, 5, 6])
def test_a_mesh_station_counts_only_while_its_link_is_established(card, kernel, clock, state):
    kernel.stations[3] = [station(A, -48, link=4), station(B, -70, link=4)]
    assert look(card, clock) == {A: -48.0, B: -70.0}
    kernel.stations[3][0] = station(A, -48, link=state)
    assert look(card, clock) == {B: -70.0}
