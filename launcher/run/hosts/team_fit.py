"""Judges whether the measured links between hosts can carry the team's traffic."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Final

from agents.mission import Mission
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.host_messages import GaugedLink
from launcher.run.hosts.places import address_of
from launcher.run.hosts.team_reach import cut_off

PAIR_BIT_S: Final = 52_000
"""Traffic of a team for each ordered pair of peers, rounded up from the figures of `make air`."""

VOICE_BIT_S: Final = 70_000
"""Traffic of one voice on each hop, with all headers."""

TIGHT: Final = 0.6
"""If a team needs more than this share of the measured rate, it is uncertain whether the team fits. On the one hand,
the team's short frames cost more airtime than a burst does. On the other hand, all hosts measure at once, so the
measured rate is below the rate of a free channel."""

LOSSY: Final = 0.2
"""Share of lost datagrams that plans accept for a link."""


def needs_bit_s(peers: int) -> float:
    """The rate that a team of this size needs on its shared channel, including one voice that passes all peers."""
    return PAIR_BIT_S * peers * (peers - 1) + VOICE_BIT_S * (peers - 1)


def judge_links(
    mission: Mission, links: Collection[GaugedLink], unheard: Collection[tuple[str, str]]
) -> Iterator[Finding]:
    """Judge the measured links of a team that is connected.

    Args:
        mission: the mission, with endpoints on several hosts.
        links: the links as measured over UDP.
        unheard: pairs of peers of which the first gets no answer from the second over TCP.
    """
    hosts = {entry.name: address_of(entry.endpoint) for entry in mission.processes}
    apart = {frozenset(pair) for pair in unheard}
    pairs = [(one, other) for one in hosts for other in hosts if hosts[one][0] != hosts[other][0]]
    gauged = {(link.speaker, link.hearer): link for link in links}

    missing = [pair for pair in pairs if pair not in gauged and frozenset(pair) not in apart]
    hearers = {hearer for _, hearer in gauged}
    # A link is set up in both directions. So if a host receives no datagram at all, nobody receives its datagrams.
    if blocked := sorted({hearer for speaker, hearer in missing if speaker in hearers or hearer not in hearers}):
        ports = ", ".join(f"{hosts[name][1]} on {hosts[name][0]}" for name in blocked)
        text = f"only TCP reaches {', '.join(blocked)}, so messages stall after each fade; open UDP port {ports}"
        yield Finding("radio", text, careful=True)

    def worst(links: Collection[GaugedLink]) -> GaugedLink | None:
        """Return the worst link that the team needs to be connected. ``links`` has the best link first."""
        lacking = {pair for pair in pairs if pair in gauged or frozenset(pair) in apart}
        for link in links:
            lacking.discard((link.speaker, link.hearer))
            if not cut_off(mission, lacking):
                return link
        return None

    slowest = worst(sorted(links, key=lambda link: -(link.bit_s or 0.0)))
    lossiest = worst(sorted(links, key=lambda link: -link.delivery))
    if slowest is None or lossiest is None:
        return

    needs = needs_bit_s(len(hosts))
    lost = 1.0 - lossiest.delivery
    bit_s = slowest.bit_s
    if bit_s is None:
        text = f"too little arrives from {slowest.speaker} at {slowest.hearer} to tell the rate, or if the team fits"
        yield Finding("radio", f"{text}; that link loses {100.0 * (1.0 - slowest.delivery):.0f} %", careful=True)
        return

    text = (
        f"of the links that the team needs, {slowest.speaker} to {slowest.hearer} is the slowest, with "
        f"{1e-6 * bit_s:.1f} Mbit/s, and {lossiest.speaker} to {lossiest.hearer} loses most, {100.0 * lost:.0f} %; "
        f"the team needs about {1e-6 * needs:.1f} Mbit/s"
    )
    carried_bit_s = lossiest.delivery * bit_s
    if needs > carried_bit_s:
        yield Finding("radio", f"{text}, and does not fit", "use a free channel, faster radios, or fewer robots")
    elif needs > TIGHT * carried_bit_s:
        advice = "try a voice before you rely on it, since rates fall as the team spreads out"
        yield Finding("radio", f"{text}, which is tight; {advice}", careful=True)
    elif lost > LOSSY:
        yield Finding("radio", f"{text}, and fits, but voice may stutter", careful=True)
    else:
        yield Finding("radio", f"{text}, and fits here; rates fall as the team spreads out")
