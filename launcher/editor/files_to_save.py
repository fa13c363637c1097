"""Makes the contents of all files that hold a draft, and finds what the user has to know before they are saved."""

from __future__ import annotations

from pathlib import Path

from launcher.editor.draft import ScenarioCopy
from launcher.editor.draft_files import make_map, make_scenario
from launcher.editor.scenario.building_keys import point_to_maps, state_floor
from launcher.editor.scenario.proposal import compare_lines
from launcher.editor.scenario.scenario_check import find_refusal
from launcher.editor.scenario.scenario_reading import find_fault, text_of, with_text
from launcher.editor.scenario.zone_keys import point_to_masks
from launcher.editor.storeys.building_draft import AnyDraft, BuildingDraft, name_maps, scenario_of
from launcher.editor.storeys.building_files import make_building_maps, make_building_scenario
from launcher.editor.storeys.laying import whole_floor
from launcher.editor.tasks import FilesToSave


def make_files(draft: AnyDraft, scenario: Path, picture: Path) -> FilesToSave:
    """Make the scenario, the maps and their plans. A scenario that cannot be read is left out, so its file stays.

    Args:
        draft: the draft to save.
        scenario: where the scenario is saved. The other files are named after it.
        picture: the file of the plan as the page shows it, if the draft has one.

    Raises:
        EditRefused: the draft has no floor, or a new team has no room.
    """
    name = scenario.stem
    copy = scenario_of(draft)
    if copy is None:
        return FilesToSave({scenario.name: make_first_scenario(draft, name)} | _make_maps(draft, name, {}, picture))
    if fault := find_fault(copy):
        objection = f"Only the map can be saved, because the scenario cannot be read. {fault}."
        return FilesToSave(_make_maps(draft, name, {}, picture), objection)

    is_copy = Path(copy.file).name != scenario.name
    text = point_to_maps(state_floor(text_of(copy), draft, name), draft, name, is_copy=is_copy)
    text = point_to_masks(text, Path(copy.file).parent, scenario.parent)
    saved = ScenarioCopy(str(scenario), with_text(copy, text).content)
    lines = () if is_copy else (*copy.unasked, *compare_lines(text_of(copy), text)[0])

    objections = []
    if refusal := find_refusal(saved, whole_floor(draft), with_chains=True):
        objections.append(f"“sightline check” would refuse this scenario. {refusal}.")
    if lines:
        objections.append(f"These lines of {scenario.name} would be replaced or removed:")
    maps = {storey: table["map"] for storey, table in (text.get(("storeys",)) or {}).items()}
    contents = {scenario.name: saved.content} | _make_maps(draft, name, maps, picture)
    return FilesToSave(contents, " ".join(objections), lines)


def make_first_scenario(draft: AnyDraft, name: str) -> bytes:
    """A new scenario for the choices of a draft. Raises EditRefused if the team has no room."""
    return make_building_scenario(draft, name) if isinstance(draft, BuildingDraft) else make_scenario(draft, name)


def _make_maps(draft: AnyDraft, name: str, maps: dict[str, str], picture: Path) -> dict[str, bytes]:
    if isinstance(draft, BuildingDraft):
        return make_building_maps(draft, maps or name_maps(draft, name))
    return make_map(draft, name, picture)
