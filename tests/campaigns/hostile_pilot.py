"""Campaign: a pilot that rams whatever is nearest, in thousands of short scenes. Only the guard is in its way.

    python -m tests.campaigns.hostile_pilot --scenes 5000
    python -m tests.campaigns.hostile_pilot --scenes 300 --mutant walls
    python -m tests.campaigns.hostile_pilot --scenes 500 --seed 1000000   # robots in different parts of a split team
    python -m tests.campaigns.hostile_pilot --scenes 2000 --seed 2000000  # failed rays, late scans, real scanners
    python -m tests.campaigns.hostile_pilot --scenes 500 --seed 3000000   # a worn tag behind a corner, a wrong track
    python -m tests.campaigns.hostile_pilot --scenes 500 --seed 4000000   # deaths, limits of scanners, radiators
    python -m tests.campaigns.hostile_pilot --scenes 500 --seed 5000000   # footprints at jambs and beside persons
    python -m tests.campaigns.hostile_pilot --scenes 100 --seed 6000000   # robots that are blind behind back out
    python -m tests.campaigns.hostile_pilot --scenes 200 --seed 7000000   # somebody stands before or behind a robot

The judge (:mod:`tests.hostile.judge`) goes by true positions. The campaign ends with status 1 if a robot has broken a
promise of its guard. ``--seed`` and ``--scenes 1`` play such a scene again.
"""

from __future__ import annotations

import argparse
import sys
import time
from contextlib import nullcontext

from launcher.kernels import warm_up
from tests.hostile.mutants import MUTANTS, mutated
from tests.hostile.scenes import draw_scene
from tests.hostile.tally import Tally


def main() -> int:
    """Play the scenes; 1 if a promise was broken."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--scenes", type=int, default=3000)
    parser.add_argument("--seed", type=int, default=0, help="of the first scene")
    parser.add_argument("--mutant", choices=MUTANTS, help="switch a limit off, or put a hole into the guard")
    options = parser.parse_args()
    warm_up(print)
    tally, begun_s = Tally(), time.process_time()
    with mutated(options.mutant) if options.mutant else nullcontext():
        for seed in range(options.seed, options.seed + options.scenes):
            for breach in tally.add(seed):
                print(f"scene {seed} ({draw_scene(seed).floor_name}): BROKEN: {breach}", flush=True)
            if tally.scenes % 500 == 0:
                print(f"{tally.scenes} of {options.scenes} scenes", file=sys.stderr, flush=True)
    print(f"{tally}\n  CPU: {(time.process_time() - begun_s) / tally.scenes:.2f} s a scene")
    return int(bool(tally.breaches))


if __name__ == "__main__":
    sys.exit(main())
