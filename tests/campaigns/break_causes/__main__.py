"""Campaign: breaks of contact whose cause is known, and what the diagnosis makes of them without the truth.

    python -m tests.campaigns.break_causes --seeds 20

Each seed is a random walk on a packaged map, on which each kind of break is staged. The kinds with robots take only
the even seeds. The rules of the diagnosis were written with the seeds 0 to 3, so judge them by others.
The command ends with status 1 if it misses an aim.
"""

from __future__ import annotations

import argparse

from tests.campaigns.break_causes.scenes import ROBOT_KINDS, ROUTER_KINDS
from tests.campaigns.break_causes.scoring import measure_causes
from tests.figures.table import conclude


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--first", type=int, default=104, help="the first seed")
    parser.add_argument("--seeds", type=int, default=8, help="how many walks")
    options = parser.parse_args()
    seeds = range(options.first, options.first + options.seeds)
    scenes = ((kind, seed) for seed in seeds for kind in (*ROUTER_KINDS, *(() if seed % 2 else ROBOT_KINDS)))
    return conclude(measure_causes(scenes))


if __name__ == "__main__":
    raise SystemExit(main())
