"""Campaign: real peers that hear their neighbours only: how fast, how surely and how cheaply do words travel?

    python -m tests.campaigns.hops --minutes 10

Processes without a mind say a state ten times a second (:mod:`tests.processes.passing_peer`). The links between them
come and go, as walls would have it. Prints

- *latency* for each hop, in a chain with five relays;
- *changes*: how long after a link of that chain came up, the only way between both ends, one end heard the other;
- *links that come and go* at random among seven peers: whether anybody was deaf to somebody whom settled links joined
  it to, whether anything came twice, and how memory grew;
- *cost*: processor time of 12 peers over 6 hops.
"""

from __future__ import annotations

import argparse
import os
import tempfile
import time
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from itertools import pairwise, product
from pathlib import Path
from random import Random
from typing import Final

import numpy as np

from tests.processes.linked_peers import Change, LinkedPeers, Pair, Word, row

CHAIN: Final = ("base", "relay1", "relay2", "relay3", "relay4", "relay5", "agent")

COLUMNS: Final = (("base",), *((f"left{number}", f"right{number}") for number in range(1, 6)), ("agent",))
"""12 peers; who is in the same column, or in the next, is a neighbour."""

PERIOD_S: Final = 0.1
OFTEN_S: Final = 0.01
"""Time between two words of the ends while changes are timed."""

SETTLED_S: Final = 0.5
"""A link has to carry all words from so long after it came up until so long before it goes down."""


def latency(folder: Path, seconds: float) -> str:
    """Of words from everybody to everybody in the chain, for each hop."""
    with LinkedPeers(folder, dict.fromkeys(CHAIN, PERIOD_S)) as peers:
        peers.link(row(CHAIN))
        began_s = settle(peers)
        time.sleep(seconds)
    place = CHAIN.index
    hops_ms = [
        1e3 * (word.heard_s - word.said_s) / abs(place(word.hearer) - place(word.speaker))
        for word in peers.heard()
        if word.said_s > began_s
    ]
    median, most = np.percentile(hops_ms, [50, 99])
    return f"latency of a hop: {median:.1f} ms in the median, 99 % within {most:.1f} ms ({len(hops_ms)} words)"


def changes(folder: Path, number: int, chance: Random) -> str:
    """Time from when a link is up until the agent hears the base station over it."""
    links, took_ms = row(CHAIN), []
    periods_s = {**dict.fromkeys(CHAIN, PERIOD_S), "base": OFTEN_S}
    with LinkedPeers(folder, periods_s) as peers:
        peers.link(links)
        settle(peers)
        for _ in range(number):
            peers.link(links - {chance.choice(sorted(links, key=sorted))})
            time.sleep(chance.uniform(0.05, 0.7))
            peers.link(links)
            time.sleep(chance.uniform(0.2, 0.3))
    heard_s = np.array([word.heard_s for word in peers.heard() if (word.hearer, word.speaker) == ("agent", "base")])
    for at_s, _, is_up in peers.changes[len(links) :]:
        if is_up:
            took_ms.append(1e3 * (heard_s[np.searchsorted(heard_s, at_s) :].min(initial=np.inf) - at_s))
    median, most = np.percentile(took_ms, [50, 99])
    return f"a link is used after {median:.0f} ms in the median, 99 % of {len(took_ms)} within {most:.0f} ms"


def come_and_go(folder: Path, seconds: float, chance: Random) -> str:
    """Each link comes and goes at random; a part of the time the team is in several parts."""
    with LinkedPeers(folder, dict.fromkeys(CHAIN, PERIOD_S)) as peers:
        peers.link(row(CHAIN))
        began_s, before_mb = settle(peers), memory_mb(peers)
        ends_s, early_mb = time.monotonic() + seconds, None
        up = row(CHAIN)
        while time.monotonic() < ends_s:
            up ^= {chance.choice(peers.pairs)}
            peers.link(up)
            time.sleep(chance.expovariate(2.0))
            if early_mb is None and time.monotonic() > ends_s - 0.5 * seconds:
                early_mb = memory_mb(peers)
        until_s, after_mb = time.monotonic(), memory_mb(peers)
    words = peers.heard()
    twice = sum(Counter((word.hearer, word.speaker, word.number) for word in words).values()) - len(
        {(word.hearer, word.speaker, word.number) for word in words}
    )
    silences_s = deaf_s(words, peers.changes, CHAIN, (began_s, until_s))
    grew = ", ".join(f"{b - a:+.1f}" for a, b in zip(early_mb or before_mb, after_mb, strict=True))
    return (
        f"{len(peers.changes)} changes in {seconds:.0f} s: {len(words)} words heard, {twice} of them twice; longest "
        f"silence between peers that settled links joined {max(silences_s):.2f} s; memory in the second half "
        f"{grew} MB"
    )


def cost(folder: Path, seconds: float) -> str:
    """Processor time of all processes, with their zenoh sessions and their own words."""
    names = [name for column in COLUMNS for name in column]
    links = {frozenset(column) for column in COLUMNS if len(column) > 1}
    links |= {frozenset(pair) for near, far in pairwise(COLUMNS) for pair in product(near, far)}
    with LinkedPeers(folder, dict.fromkeys(names, PERIOD_S)) as peers:
        peers.link(links)
        settle(peers)
        used = {}
        for what, up in (("linked", links), ("alone", set[Pair]())):
            peers.link(up)
            time.sleep(2.0)
            began_s, before = time.monotonic(), spent_s(peers)
            time.sleep(seconds)
            used[what] = (spent_s(peers) - before) / (time.monotonic() - began_s)
    return f"{len(names)} peers over 6 hops: {used['linked']:.2f} cores; {used['alone']:.2f} if nobody hears anybody"


def settle(peers: LinkedPeers) -> float:
    """Wait until everybody has heard everybody; return when that was."""
    pairs = len(peers.names) * (len(peers.names) - 1)
    while len({(word.hearer, word.speaker) for word in peers.heard()}) < pairs:
        time.sleep(0.5)
    return time.monotonic()


def spent_s(peers: LinkedPeers) -> float:
    """Processor time of all peers so far, with that of threads that have ended."""
    stats = (Path(f"/proc/{process.pid}/stat").read_text() for process in peers.processes.values())
    return sum(sum(map(int, stat.rpartition(")")[2].split()[11:13])) for stat in stats) / os.sysconf("SC_CLK_TCK")


def memory_mb(peers: LinkedPeers) -> list[float]:
    """What each process holds."""
    held = (Path(f"/proc/{process.pid}/statm").read_text().split()[1] for process in peers.processes.values())
    return [int(pages) * 4096 / 1e6 for pages in held]


def deaf_s(
    words: Iterable[Word], changes: Sequence[Change], names: Collection[str], within_s: tuple[float, float]
) -> list[float]:
    """Longest times in which a peer heard nothing that another one said, though settled links joined them."""
    from_s, until_s = within_s
    settled: list[tuple[float, float, Pair]] = []
    since_s: dict[Pair, float] = {}
    for at_s, pair, is_up in (*changes, *((until_s, pair, False) for _, pair, _ in changes)):
        if is_up:
            since_s[pair] = at_s
        elif pair in since_s:
            settled.append((max(since_s.pop(pair) + SETTLED_S, from_s), at_s - SETTLED_S, pair))
    moments_s = sorted({moment_s for begin_s, end_s, _ in settled if begin_s < end_s for moment_s in (begin_s, end_s)})
    joined_s: dict[tuple[str, str], list[tuple[float, float]]] = defaultdict(list)
    """Hearer and speaker → when they are joined, in pieces."""
    for begin_s, end_s in pairwise(moments_s):
        part = parts((pair for up_s, down_s, pair in settled if up_s <= begin_s and end_s <= down_s), names)
        for ends in product(names, names):
            if ends[0] != ends[1] and part[ends[0]] == part[ends[1]]:
                pieces = joined_s[ends]
                if pieces and pieces[-1][1] == begin_s:
                    begin_s_before, _ = pieces.pop()
                    pieces.append((begin_s_before, end_s))
                else:
                    pieces.append((begin_s, end_s))
    said_s: dict[tuple[str, str], list[float]] = defaultdict(list)
    for word in words:
        said_s[word.hearer, word.speaker].append(word.said_s)
    longest_s = []
    for ends, pieces in joined_s.items():
        times_s = np.sort(said_s[ends])
        for begin_s, end_s in pieces:
            inside_s = times_s[(begin_s < times_s) & (times_s < end_s)]
            longest_s.append(float(np.diff([begin_s, *inside_s, end_s]).max()))
    return longest_s


def parts(links: Iterable[Pair], names: Iterable[str]) -> dict[str, str]:
    """Name → a name that stands for its part of the team."""
    part = {name: name for name in names}
    for one, other in links:
        old, new = part[one], part[other]
        part = {name: new if now == old else now for name, now in part.items()}
    return part


def main() -> None:
    """Measure one after the other."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--minutes", type=float, default=10.0, help="how long links come and go")
    parser.add_argument("--changes", type=int, default=200)
    parser.add_argument("--seconds", type=float, default=20.0, help="how long latency and cost are measured")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--only", choices=["latency", "changes", "come_and_go", "cost"])
    options = parser.parse_args()
    chance = Random(options.seed)
    campaigns: dict[str, Callable[[Path], str]] = {
        "latency": lambda folder: latency(folder, options.seconds),
        "changes": lambda folder: changes(folder, options.changes, chance),
        "come_and_go": lambda folder: come_and_go(folder, 60.0 * options.minutes, chance),
        "cost": lambda folder: cost(folder, options.seconds),
    }
    for name, campaign in campaigns.items():
        if options.only in (None, name):
            with tempfile.TemporaryDirectory() as folder:
                print(campaign(Path(folder)), flush=True)


if __name__ == "__main__":
    main()
