"""Maps, convex cells, mutual visibility, deployments and paths, as functions of arrays.

Public names are loaded on first use. So a process that needs only geodesics does not import the decompositions.
"""

from typing import Any

import lazy_loader

from planning import map_storage

__getattr__, __dir__, __all__ = lazy_loader.attach_stub(__name__, __file__)


def _import_map_files() -> map_storage.MapStorage[Any]:
    from planning.map_files import map_file

    return map_file


map_storage.provider = _import_map_files
