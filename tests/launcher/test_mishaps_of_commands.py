"""A command that is interrupted early, meets a full disk or a misspelt table says so, and does not end with 0."""

import resource
import subprocess
import sys

import pytest

from launcher.describe.scenario_file.scenario import ScenarioFault, read_scenario
from tests.places import ROOT

INTERRUPTED_IMPORT = """
import signal, sys
signal.signal(signal.SIGINT, signal.default_int_handler)  # a job in the background inherits that it is ignored
sys.addaudithook(lambda event, what: event == "import" and what[0] == "typer" and signal.raise_signal(signal.SIGINT))
from launcher.__main__ import main
main()
"""


def test_ctrl_c_during_the_imports_gives_no_traceback():
    ended = subprocess.run([sys.executable, "-c", INTERRUPTED_IMPORT], cwd=ROOT, capture_output=True, check=False)
    assert (ended.returncode, ended.stderr) == (130, b"")


@pytest.mark.long
def test_a_recording_that_is_cut_short_fails_the_command(tmp_path):
    command = [sys.executable, "-m", "launcher", "simulate", "room1", "--duration", "2", "--record", tmp_path / "a.rrd"]
    subprocess.run(command, cwd=ROOT, capture_output=True, check=True)
    half = (tmp_path / "a.rrd").stat().st_size // 2
    ended = subprocess.run(
        command,
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
        timeout=300,
        preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (half, half)),
    )
    assert ended.returncode == 1
    assert "a.rrd: the recording is cut short" in ended.stderr
    assert "Traceback" not in ended.stderr


def test_a_misspelt_table_is_named_before_what_follows_from_it(tmp_path):
    file = tmp_path / "house.toml"
    file.write_text('[stories.ground]\nmap = "office"\n[base]\nposition = [1, 1, "ground"]\n')
    with pytest.raises(ScenarioFault, match=r"unknown key 'stories' .* did you mean 'storeys'"):
        read_scenario(file)
