"""An environment of Python with the libraries of a router's lock alone. It links to those of the tests."""

import re
import sysconfig
import venv
from importlib.metadata import distribution
from pathlib import Path

from tests.places import ROOT

SERVICES = ROOT / "launcher" / "run" / "hosts" / "services"


def read_lock(file: Path = SERVICES / "router.lock") -> dict[str, str]:
    """Each requirement's first line → its hashes."""
    entries = re.split(r"\n(?=\w)", file.read_text(encoding="utf-8").strip())
    return {entry.partition("\n")[0]: entry.partition("\n")[2] for entry in entries}


def make_router_environment(folder: Path) -> Path:
    """Returns its Python."""
    venv.create(folder, symlinks=True)
    own = Path(sysconfig.get_path("purelib"))
    packages = next(folder.glob("lib/python*/site-packages"))
    names = {line.partition("==")[0] for line in read_lock() if "win32" not in line}
    entries = {file.parts[0] for name in names for file in distribution(name).files} - {"..", "__pycache__"}
    for entry in (*entries, *(one.name for one in own.glob("sightline-*.dist-info"))):
        (packages / entry).symlink_to(own / entry)
    (packages / "sightline.pth").write_text(f"{ROOT}\n")
    return folder / "bin" / "python"
