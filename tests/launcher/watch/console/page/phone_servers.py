"""Servers and a scenario for the person's page."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from launcher.watch.console.frames import ConsoleFrame, MessagesFrame
from protocol.messages import Advice, Envelope
from tests.launcher.watch.console.page.shown_mission import Broken

SPY = """
window.heard = { packets: 0, loudest: 0, tones: 0, vibrations: 0, words: [] };
const [play, sound] = [AudioBufferSourceNode.prototype.start, OscillatorNode.prototype.start];
AudioBufferSourceNode.prototype.start = function (at) {
    heard.packets++;
    heard.loudest = Math.max(heard.loudest, ...this.buffer.getChannelData(0));
    play.call(this, at);
};
OscillatorNode.prototype.start = function (at) { heard.tones++; sound.call(this, at); };
navigator.vibrate = () => heard.vibrations++;
speechSynthesis.speak = ({ text }) => heard.words.push(text);
"""
"""Notes what a page gives to the loudspeaker and to the motor."""


class Advising(Broken):
    """A server that repeats an advice, or hangs."""

    advice: Advice | None = None

    def greeting(self) -> list[ConsoleFrame]:
        if self.advice is None:
            return []
        envelope = Envelope(sender="agent", incarnation=0, sequence=0, sent_at_s=0.0, body=self.advice)
        return [MessagesFrame(time_s=0.0, messages=(envelope,))]

    look = greeting


RADIO = """
window.written = [];
window.WebSocket = class {
    constructor() {
        window.tell = (frame) => this.onmessage({ data: JSON.stringify(frame) });
        window.fail = () => this.onclose();
        setTimeout(() => this.onopen(), 0);
    }
    send(text) { written.push(JSON.parse(text)); }
    close() {}
};
"""
"""A server that says what the test tells it, and notes what the page writes."""

WORKING = """
const silence = new AudioContext().createMediaStreamDestination().stream;
speechSynthesis.getVoices = () => [{ lang: "de" }];
navigator.wakeLock.request = async () => (window.lock = { released: false });
"""

SCENARIO = """
map = "hall.json"
duration_s = 200
[base]
position = [1.0, 1.0]
[agent]
start = [8.5, 1.0]
behaviour = "goals"
[robots]
starts = [[5.2, 5.0]]
[radio]
model = "sight"
[network]
keys = "keys"
[anchor]
latitude_deg = 39.9522
longitude_deg = -75.1904
"""
"""A wall stands between person and base station, and the robot sees both."""


@contextmanager
def serving_command(folder: Path, label: str, *words: str) -> Iterator[str]:
    """Run ``sightline`` until the block ends; the address that it prints under a label."""
    command = [sys.executable, "-m", "launcher.cli", *words]
    with subprocess.Popen(command, cwd=folder, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout is not None
            yield next(line.split()[1] for line in process.stdout if line.startswith(label))
        finally:
            process.kill()  # its peers and companions end with it
