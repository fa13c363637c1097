"""The result of a survey in words, for the terminal and the report alike."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from launcher.review.survey.building_survey import Lack, Survey
from launcher.review.survey.sensitivity import Sensitivity

REMEDIES: Final[dict[Lack, str]] = {
    "signals": "no radio has reported steady signal strengths, although each host has sensors. Review the base "
    "station's run, or call `sightline doctor` on each host and walk again",
    "sensors": "no radio has reported steady signal strengths. Give each host `sensors.wifi = {}`, and walk again",
    "plan": "the team had no floor plan on which to count them. Walk again with a `map`",
    "locating": "no link to a located person was recorded. Set `steps = true` in [agent], open the phone's page at "
    "`start`, and walk again",
    "track": "the signals do not fit the path that the steps give. Set `north_deg`, begin exactly at `start`, and walk "
    "again for five minutes, with the phone pointing ahead",
    "walls": "too few different links were measured. Walk for five minutes: in sight of a router, and then through "
    "rooms behind one and two walls",
}


def describe_survey(survey: Survey) -> Iterator[str]:
    """Yield sentences on the loss of a wall, or on the walk that would determine it, and then on the sensitivity."""
    if survey.failed_sensors:
        yield (
            "This run cannot tell the loss of the walls: no radio has reported steady signal strengths, and the team "
            f"raised the alarm `sensor_failed` ({'; '.join(survey.failed_sensors)}). Mend that, and walk again."
        )
    elif survey.lack is not None:
        yield f"This run cannot tell the loss of the walls: {REMEDIES[survey.lack]}."
    if (known := survey.known) is not None:
        yield (
            f"By the survey of this run, a wall takes {known.wall_db:.1f} dB, with a standard deviation of "
            f"{known.wall_doubt_db:.1f} dB. Every link loses {abs(known.offset_db):.0f} dB "
            f"{'more' if known.offset_db >= 0.0 else 'less'} than distance and walls explain, with a standard "
            f"deviation of {known.offset_doubt_db:.0f} dB."
        )
    if survey.sensitivity is not None:
        yield _describe_sensitivity(survey.sensitivity)


def _describe_sensitivity(found: Sensitivity) -> str:
    line = f"`sensitivity_dbm = {found.dbm:.0f}`"
    if found.breaks:
        return f"Links faded out {found.breaks} times, near {found.dbm:.0f} dBm. Put {line} into [radio]."
    return (
        f"Links held down to {found.dbm:.0f} dBm, and too few faded out, so the radios' sensitivity is that or lower. "
        "To measure it, walk slowly away from the last router until contact breaks, twice."
    )
