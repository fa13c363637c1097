"""The results of each measured commit: a file with a line for each tour."""

from __future__ import annotations

from pathlib import Path
from statistics import mean

import msgspec

RESULTS = Path(__file__).resolve().with_name("results")

DEATH_S = 60.0
"""Longest time for which a death is followed."""


class Death(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    at_s: float
    lost_s: float
    """The time without contact from then on, until the chain had healed or `DEATH_S` had passed."""
    is_healed: bool
    failures: tuple[str, ...] = ()


class Result(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The figures of a tour. Those that need a team are None if it did not run."""

    duration_s: float | None = None
    """Of the walk. A row's duration may differ between commits, and a tour's name does not tell it. None: unknown."""
    contact: float
    longest_break_s: float | None = None
    progress_m_min: float | None = None
    """The metres that the person has gained towards their goals in a minute."""
    free_m_min: float | None = None
    """The same for this person if they walk freely, without a team and its advice."""
    goals_reached: int | None = None
    goals_given_up: int | None = None
    goals_at_limit: int | None = None
    """The goals given up without a step, at a limit already reached. None: `goals_given_up` includes them."""
    goals_coverable: int | None = None
    """How many of the goals given up the true radio would have let the team cover; None with links by sight."""
    held: float | None = None
    """The share of the walk for which the advice held the person. Like the next, None if they do not heed."""
    longest_stall_s: float | None = None
    at_limit: float | None = None
    """The share of the walk for which the team said that it was at its limit."""
    most_changes: int | None = None
    """Of the advice, in the worst minute."""
    goal_jumps: int | None = None
    """How often a robot's goal jumped to and fro."""
    hold_up_s: float | None = None
    """The longest time for which robots kept the person from walking on."""
    right_room: float | None = None
    """Like the next two: of all peers' estimates. In a row with steps, of the published track; or of the published
    `center`, if the tour drops the steps."""
    error_median_m: float | None = None
    error_p95_m: float | None = None
    within_radius: float | None = None
    radius_median_m: float | None = None
    lost: float | None = None
    """These three are of the published track."""
    no_relays: float | None = None
    breadcrumbs: float | None = None
    """The contact on the same walk with the base station alone, and with as many dropped radios as the team has
    robots and routers."""
    deaths: tuple[Death, ...] = ()
    refusal: str = ""
    """Why `sightline check` refuses the team. Then the contact is that of the base station alone."""
    failures: tuple[str, ...] = ()
    processor_s: float = 0.0
    simulation_s: float | None = None
    """The part of it that the team took, without preparation, judging and baselines."""
    machine: str = ""

    @property
    def has_run(self) -> bool:
        return self.progress_m_min is not None

    @property
    def pace(self) -> float | None:
        """The person's progress as a share of their progress when they walk freely."""
        if self.progress_m_min is None or not self.free_m_min:
            return None
        return self.progress_m_min / self.free_m_min

    @property
    def lost_s(self) -> float | None:
        """The mean over the deaths. They share their past, so they are one sample."""
        return mean(one.lost_s for one in self.deaths) if self.deaths else None

    @property
    def all_failures(self) -> list[str]:
        """The tour's own failures, and those that only a death has brought."""
        later = ((one.at_s, text) for one in self.deaths for text in one.failures if text not in self.failures)
        return [*self.failures, *(f"with a death at {at_s:.1f} s, {text}" for at_s, text in later)]


def read_results(folder: Path, commit: str) -> dict[str, Result]:
    """Tour → its result; empty for a commit that has not been measured."""
    file = folder / f"{commit}.jsonl"
    return dict(msgspec.json.Decoder(tuple[str, Result]).decode_lines(file.read_bytes())) if file.exists() else {}


def keep_result(folder: Path, commit: str, tour: str, result: Result) -> None:
    """Append a line in a single write, so that several processes may share the file."""
    folder.mkdir(parents=True, exist_ok=True)
    with (folder / f"{commit}.jsonl").open("ab", buffering=0) as file:
        file.write(msgspec.json.encode((tour, result)) + b"\n")
