"""The pressure from a folder that has the files of the kernel's IIO."""

import shutil

import pytest

from agents.hardware.linux.barometer import IioBarometer
from tests.agents.hardware.linux.stand_ins import iio_device


def look(sensor, clock, after_s=0.25):
    clock.now_s += after_s
    return sensor.air_pressure()


@pytest.mark.parametrize(
    "files",
    [
        {"in_pressure_input": "100.812500000"},
        {"in_pressure0_input": "100.8125"},
        {"in_pressure_raw": 4129280, "in_pressure_scale": "0.0000244140625"},
        {"in_pressure0_raw": 800, "in_pressure0_offset": "6.5", "in_pressure_scale": "0.125"},
    ],
)
def test_each_form_of_the_files_gives_pascals(devices, clock, files):
    iio_device(devices, 0, "ads1015", in_voltage0_raw=7)
    iio_device(devices, 1, "bmp280", **files)
    sensor = IioBarometer("base")
    assert (look(sensor, clock), look(sensor, clock, 0.05), sensor.trouble()) == (pytest.approx(100_812.5), None, "")


@pytest.mark.parametrize("absurd", ["0", "nan", "inf", "-100.8", "100812.5", "", "\x00\x07"])
def test_an_impossible_reading_spoils_only_itself(devices, clock, absurd):
    iio_device(devices, 0, "bmp280", in_pressure_input=absurd)
    sensor = IioBarometer("base")
    assert look(sensor, clock) is None and "iio:device0" in sensor.trouble() and "; " in sensor.trouble()
    iio_device(devices, 0, "bmp280", in_pressure_input=100.5)
    assert (look(sensor, clock), sensor.trouble()) == (100_500.0, "")


def test_a_barometer_that_freezes_or_goes_is_reported_and_may_return_under_another_number(devices, clock):
    folder = iio_device(devices, 0, "bmp280", in_pressure_input=100.5)
    sensor = IioBarometer("base")
    assert look(sensor, clock) == look(sensor, clock, 5.0) == 100_500.0 and "repeats one pressure" in sensor.trouble()
    shutil.rmtree(folder)
    assert look(sensor, clock) is look(sensor, clock) is None and "there is no barometer" in sensor.trouble()
    iio_device(devices, 2, "bmp280", in_pressure_input=100.25)
    assert (look(sensor, clock), sensor.trouble()) == (100_250.0, "")


def test_one_of_several_barometers_is_chosen_by_its_name_or_folder(devices, clock):
    iio_device(devices, 0, "bmp280", in_pressure_input=100)
    other = iio_device(devices, 1, "dps310", in_pressure_input=101)
    for device in "dps310", "iio:device1", str(other):
        assert look(IioBarometer("base", device=device), clock) == 101_000.0
    for device in "", "ms5611":
        assert look(sensor := IioBarometer("base", device=device), clock) is None
        assert sensor.trouble().endswith("set device to one of iio:device0 (bmp280), iio:device1 (dps310)")


@pytest.mark.parametrize(
    ("chip", "value", "pressure_pa"),
    [("bme680", 1008.5, 100_850), ("bme680", 100.5, 100_500), ("bmp280", 1008.5, None)],
)
def test_only_a_bme680_may_give_hectopascals(devices, clock, chip, value, pressure_pa):
    iio_device(devices, 0, chip, in_pressure_input=value)
    assert look(IioBarometer("base"), clock) == pressure_pa
