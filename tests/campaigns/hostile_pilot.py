"""Campaign: a pilot that rams whatever is nearest, in thousands of short scenes. Only the guard is in its way.

    python -m tests.campaigns.hostile_pilot --scenes 5000
    python -m tests.campaigns.hostile_pilot --scenes 300 --mutant walls
    python -m tests.campaigns.hostile_pilot --scenes 500 --seed 5000000   # the millions choose among `KINDS`

The judge (:mod:`tests.hostile.judge`) goes by true positions. The campaign ends with status 1 if a robot has broken a
promise of its guard. ``--seed`` and ``--scenes 1`` play such a scene again.
"""

from __future__ import annotations

import argparse
import sys
from collections.abc import Sequence
from contextlib import nullcontext

from launcher.kernels import warm_up
from tests.figures.table import Table, conclude, seeded
from tests.hostile import scenes
from tests.hostile.mutants import MUTANTS, mutated
from tests.hostile.tally import Tally

KINDS = {
    0: "walls, stairs, teammates and people",
    scenes.FIRST_SPLIT: "robots of a split team",
    scenes.FIRST_FAULTY: "failed rays and late scans",
    scenes.FIRST_TAGGED: "a worn tag behind a corner",
    scenes.FIRST_REAL: "a dying process, a limited scanner, or radiators",
    scenes.FIRST_CORNERED: "a footprint at jambs and beside people",
    scenes.FIRST_BACKING: "a footprint that backs out",
    scenes.FIRST_CLOSE: "a footprint with somebody just before or behind it",
    scenes.FIRST_DEAD_TAG: "a tag that fails behind a corner",
    scenes.FIRST_ZONED: "keep-out zones and speed zones",
}
"""The first seed of each kind of scene → what the scenes have."""

TITLES = ("scenes with", "scenes", "distance driven, m", "excused touches", "failures")


def measure_scenes(batches: Sequence[range]) -> Table:
    """Play each range of seeds, all of one kind, and give it a row."""
    rows = []
    failures = []
    for seeds in batches:
        kind = KINDS[max(first for first in KINDS if first <= seeds[0])]
        tally = Tally()
        for seed in seeds:
            for failure in seeded(kind, seed, tally.add(seed)):
                failures.append(failure)
                print(f"BROKEN: {failure}", flush=True)
            if tally.scenes % 500 == 0 or seed == seeds[-1]:
                print(f"{kind}: {tally}", flush=True)
        counts = tally.scenes, sum(tally.driven_m), tally.excused.total(), len(tally.breaches)
        rows.append((kind, *(f"{count:,.0f}" for count in counts)))
    return Table(TITLES, rows, failures=failures)


def main() -> int:
    """Play the scenes; 1 if a promise was broken."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--scenes", type=int, default=3000)
    parser.add_argument("--seed", type=int, default=0, help="of the first scene")
    parser.add_argument("--mutant", choices=MUTANTS, help="switch a limit off, or put a hole into the guard")
    options = parser.parse_args()
    warm_up(print)
    with mutated(options.mutant) if options.mutant else nullcontext():
        return conclude(measure_scenes([range(options.seed, options.seed + options.scenes)]))


if __name__ == "__main__":
    sys.exit(main())
