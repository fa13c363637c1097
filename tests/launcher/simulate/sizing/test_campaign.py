"""The campaign that holds ``size`` against a reference: its rules, and its kept tours."""

from __future__ import annotations

from pathlib import Path

import pytest

from launcher.simulate.sizing.answer import TourResult
from launcher.simulate.sizing.routes import TourRoute
from launcher.simulate.workers.job import Job
from tests.campaigns.sizing import ReplayedMachine, find_map, find_misses, judge_team, main
from tests.campaigns.sizing_tours import KeptTours, NotKept


@pytest.mark.parametrize(("contact", "tours"), [(0.5, 2), (0.8, 4), (0.94, 11), (0.96, 12)])
def test_a_reference_team_stops_when_perfect_tours_could_not_lift_it(contact: float, tours: int) -> None:
    """Twelve tours of 100 s may lose 60 s."""
    team = judge_team(lambda tour: TourResult(robots=3, tour=tour, counted_s=100.0, contact=contact), [100.1] * 12)
    assert team.tours == tours


def test_the_replayed_clock_is_that_of_two_cores() -> None:
    machine = ReplayedMachine(lambda job: (None, job.shared))
    waiting_s = [5.0, 40.0, 10.0, 30.0]
    ends_s = []
    while waiting_s or machine.running:
        while waiting_s and machine.has_room:
            machine.begin(len(waiting_s), Job(print, waiting_s.pop()))
        ends_s += [machine.monotonic() for _ in machine.wait(0.5)]
    assert ends_s == [10.0, 30.0, 35.0, 50.0]


@pytest.mark.parametrize(
    ("answers", "missed"),
    [([3] * 5 + [4] * 5, 0), ([2] + [3] * 9, 0), ([2, 2] + [3] * 8, 1), ([4] * 9 + [5], 1), ([3, 5], 3)],
)
def test_the_aims(answers: list[int], missed: int) -> None:
    assert len(find_misses({"floor": 3}, {"floor": answers, "without a reference": [7]})) == missed


def test_a_tour_is_simulated_once_and_another_route_anew(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def get(goal: tuple[float, float], *, simulates: bool):
        routes = {"agent": TourRoute((goal,), 10.0, 9.0)}
        return KeptTours(tmp_path / "tours.jsonl", simulates=simulates).get("floor", 0, 3, 1, routes, "", tuple)

    result = TourResult(robots=3, tour=1, counted_s=9.0, contact=0.5)
    monkeypatch.setattr("tests.campaigns.sizing_tours.run_tour", lambda *_: result)
    assert get((1.0, 2.0), simulates=True).result == result == get((1.0, 2.0), simulates=False).result
    with pytest.raises(NotKept):
        get((2.0, 1.0), simulates=False)


@pytest.mark.long
@pytest.mark.further
def test_the_search_on_kept_tours_names_the_team_of_the_reference(capsys: pytest.CaptureFixture[str]) -> None:
    if not find_map(case := "floor11/2.4ghz").exists():
        pytest.skip("shared data not present (set SIGHTLINE_DATA)")
    assert main([case, "--seeds", "1"]) == 0
    if "incomplete" in (told := capsys.readouterr().out):
        pytest.skip(f"other tours are needed now: python -m tests.campaigns.sizing {case} --simulate")
    assert "reference  2; 1 kept" in told and "seed 0     2" in told
