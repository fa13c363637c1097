"""Campaign: play the packaged scenarios, and compare what all views say at each second.

    python -m tests.campaigns.views [SCENARIO ...]

The team's belief is read from the terminal's panel, TAK's events, the messages, the console's replay of the recording,
and the recording's own entities. The truth is read from the review and the recording. Two views contradict each other
if they differ for longer than a report takes to be repeated.
"""

from __future__ import annotations

import argparse
import re
import tempfile
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from xml.etree.ElementTree import fromstring

import launcher
from agents.mission import GeographicAnchor
from launcher.api import simulate_prepared
from launcher.describe.scenario_file.preparation import prepare
from launcher.run.live.observer import HEARD_KINDS, TeamView
from launcher.watch.console.contact_log import ContactLog
from launcher.watch.console.recorded_film import RecordedFilm
from launcher.watch.tak.events import describe_status, uid_of
from protocol.buses.bus import Received
from protocol.messages import EstimateReport, decode
from tests.agents.reporting.recording.recorded_rows import rows
from tests.terminal_text import rows_of

SCENARIOS = Path(launcher.__file__).parent / "scenarios"
STEP_S = 0.1
LAG_S = 0.6
ANCHOR = GeographicAnchor(latitude_deg=0.0, longitude_deg=0.0)
HOLDS = {"in contact": True, "no contact": False}

Shown = dict[tuple[str, str], list[tuple[float, object]]]
"""Subject and view → what the view shows from each time on. Views of a subject are compared with its first."""


def places_in(text: str) -> str:
    """An answer without its bound and age, which grow between two reports; empty if it says that it is old."""
    places = text.replace("**", "").replace("\\", "").partition("Within ")[0]
    return "" if re.match("Last on|In or near|Nothing|Position unknown", places) else places or "anywhere"


def first_place_in(text: str) -> str:
    """The likeliest place of an answer with its chance, which is all that the terminal names; empty without chances."""
    places = places_in(text.replace("Probably within ", "Within "))
    is_list = re.match("In |On |Probably |Track lost", places)
    return "" if is_list else re.split(r", or |\. ", places)[0]


def watch(file: Path, duration_s: float | None = None) -> Shown:
    """What each view of a scenario has shown."""
    ready = prepare(file, lambda _: None)
    shown = defaultdict(list)
    mission = ready.mission
    floor = ready.environment
    labels = {name: name if mission.crew else "person" for name in mission.person_traits}

    def conduct(team, until_s):
        view = TeamView(mission, building=floor.building)

        def hear(event):
            view.handle(event, team.time.now_s)
            if isinstance(event, Received) and isinstance(said := decode(event.payload).body, EstimateReport):
                shown[f"where {said.agent} is", "messages"].append((team.time.now_s, places_in(said.text or "Nothing")))

        team.network.attach("observer", hear, operator=True, kinds=HEARD_KINDS)
        for name in labels:
            shown[f"where {name} is", "TAK"] = []
        for step in range(1, round(until_s / STEP_S) + 1):
            team.time.run_until(now_s := step * STEP_S)
            status = view.status(now_s)
            panel = rows_of(status, mission, now_s, floor.rooms)
            events = map(fromstring, describe_status(status, mission, ANCHOR, 0.0, (), floor.building))
            marks = {event.get("uid"): event for event in events}
            for person in (one for one in status.persons if one.state != "outside" and one.contact is not None):
                contact = f"the contact with {person.name}"
                where = f"where {person.name} is"
                holds = person.contact.holds if mission.crew else HOLDS.get(panel["Contact"][:10].lower())
                shown[contact, "terminal"].append((now_s, holds))
                if (mark := marks.get(uid_of(mission, person.name))) is not None:
                    label = mark.find("detail/contact").get("callsign").partition(": ")[2]
                    shown[contact, "TAK"].append((now_s, HOLDS.get(label[:10].lower())))
                if person.place.mark is not None:
                    remarks = mark.findtext("detail/remarks")
                    said = panel[person.name if mission.crew else "Person"].splitlines()[-1]
                    shown[f"the room of {person.name}", "terminal"].append((now_s, first_place_in(said)))
                    shown[f"the room of {person.name}", "TAK"].append((now_s, first_place_in(remarks)))
                    shown[where, "TAK"].append((now_s, places_in(remarks)))
        return until_s

    with tempfile.TemporaryDirectory() as folder:
        recording = Path(folder, "run.rrd")
        metrics = simulate_prepared(ready, mission.seed, duration_s=duration_s, record=recording, conduct=conduct)
        contacts = ContactLog(mission)
        for moment in RecordedFilm(recording).reel.moments:
            contacts.add(moment.time_s, moment.said, moment.up)
            for said in (one.body for one in moment.said if isinstance(one.body, EstimateReport)):
                shown[f"where {said.agent} is", "console"].append((moment.time_s, places_in(said.text or "Nothing")))

        def lane(entity, component="StateChange:state"):
            return [(at_s, row[0]) for at_s, row in rows(recording, entity, component) if at_s is not None and row]

        answers = lane("/published/where", "TextDocument:text")
        for row, (name, label) in enumerate(labels.items()):
            contact = f"the contact with {name}"
            truth = f"the true contact with {name}"
            shown[contact, "console"] = [(one.time_s, one.persons[name].holds) for one in contacts.frames]
            shown[contact, "recording"] = [(at_s, HOLDS.get(one)) for at_s, one in lane(f"/published/contact/{label}")]
            shown[f"where {name} is", "recording"] = [
                (at_s, places_in(text.split("\n\n")[row].removeprefix(f"**{name}**: "))) for at_s, text in answers
            ]
            figures = metrics.persons.get(name, metrics)
            breaks = [(one.at_s, one.at_s + one.lasted_s) for one in figures.chain_breaks]
            until_s = getattr(figures, "left_s", None) or metrics.duration_s
            steps_s = (step * STEP_S for step in range(round(until_s / STEP_S)))
            shown[truth, "review"] = [
                (at_s, not any(from_s <= at_s < to_s for from_s, to_s in breaks))
                for at_s in steps_s
                if figures.chain_made_s is not None and at_s > figures.chain_made_s
            ]
            shown[truth, "recording"] = [(at_s, HOLDS.get(one)) for at_s, one in lane(f"/contact/{label}")]
    return shown


def compare(shown: Shown) -> Iterator[tuple[str, bool]]:
    """Each comparison in words, and whether the two views agree."""

    def around(series, at_s):
        first, last = (bisect_right(series, at_s + off_s, key=lambda one: one[0]) for off_s in (-LAG_S, LAG_S))
        return {value for _, value in series[max(first - 1, 0) : last]}

    firsts = {}
    for (subject, view), series in shown.items():
        name, first = firsts.setdefault(subject, (view, series))
        for at_s, value in first[:: round(1.0 / STEP_S)] if view != name else ():
            if value != "" and (values := around(series, at_s)):
                agree = bool(values & around(first, at_s))
                yield f"{at_s:.1f} s, {subject}: {name} says {value!r}, {view} {sorted(map(repr, values))}", agree


def play(name: str) -> tuple[int, list[str]]:
    """The number of comparisons in a scenario, and its contradictions."""
    compared = [*compare(watch(Path(name) if name.endswith(".toml") else SCENARIOS / f"{name}.toml"))]
    return len(compared), [text for text, agree in compared if not agree]


def main() -> None:
    """Play the scenarios, and print their contradictions."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    packaged = [
        file.stem for file in sorted(SCENARIOS.glob("*.toml")) if file.stem != "lab"
    ]  # its kits need a live run
    parser.add_argument("scenarios", nargs="*", default=packaged)
    names = parser.parse_args().scenarios
    found = 0
    with ProcessPoolExecutor() as pool:
        for name, (compared, contradictions) in zip(names, pool.map(play, names), strict=True):
            print(
                f"{name}: {len(contradictions)} of {compared} comparisons differ",
                *contradictions,
                sep="\n  ",
                flush=True,
            )
            found += len(contradictions)
    raise SystemExit(1 if found else 0)


if __name__ == "__main__":
    main()
