"""The fixtures of earlier releases: one folder each, written by ``tests.releases.make``.

``data.kindhours`` is a backup of a small installation. ``set.json`` has its clock time (``now``),
its secrets and users' passwords (``secrets``) and, from 0.4 on, the links, codes and keys that
people hold (``credentials``). ``promises.json.gz`` has its public interfaces; see interfaces.py.
"""

import gzip
import json
from pathlib import Path
from typing import Any

EARLIER = sorted(path.parent for path in Path(__file__).parent.glob("*/set.json"))


def released_interfaces(release: Path) -> dict[str, Any]:
    interfaces: dict[str, Any] = json.loads(
        gzip.decompress((release / "promises.json.gz").read_bytes())
    )
    return interfaces


def released_set(release: Path) -> dict[str, Any]:
    about: dict[str, Any] = json.loads((release / "set.json").read_text())
    return about
