"""Notes what the files of a newly opened draft hold, and copies those that a save may replace."""

from __future__ import annotations

import tempfile
from pathlib import Path

from msgspec.structs import replace

from launcher.editor.reading import read_draft
from launcher.editor.saving import KnownFiles, digest_of
from launcher.editor.storeys.building_draft import AnyDraft, plans_of, scenario_of, with_plans


def copy_sources(draft: AnyDraft, present: AnyDraft | None, scratch: Path) -> tuple[AnyDraft, KnownFiles]:
    """Return a draft that reads copies of its saved maps, and what has been opened.

    A draft's corrections apply to the map as it was opened. Without the copy, they would be applied a second time to a
    map that has been saved with them.

    Args:
        draft: the draft after a file was opened.
        present: the draft before that. Its maps are copies already.
        scratch: the private folder that takes the copies.
    """
    already = {Path(plan.file) for plan in plans_of(present)} if present else set()
    digests = {}
    folders = dict[Path, Path]()
    plans = []
    for plan in plans_of(draft):
        file = Path(plan.file)
        if file.suffix.lower() != ".json" or file in already:
            plans.append(plan)
            continue

        if file not in folders:
            folders[file] = Path(tempfile.mkdtemp(dir=scratch))
        floor = read_draft(plan).floor
        pictures = [floor.plan.file] if floor and floor.plan and floor.plan.file.is_file() else []
        for source in (file, *pictures):
            content = source.read_bytes()
            (folders[file] / source.name).write_bytes(content)
            digests[source.name] = digest_of(content)
        plans.append(replace(plan, file=str(folders[file] / file.name)))

    scenario = scenario_of(draft)
    if scenario is not None:
        digests[Path(scenario.file).name] = digest_of(scenario.content)
    return with_plans(draft, plans), KnownFiles(digests=digests, scenario=scenario)
