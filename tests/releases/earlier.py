"""What each earlier release has left: a folder of its name, written by ``tests.releases.make``.

data.kindhours     a small installation's data: a backup
set.json           {now: the moment it was at, secrets: those it needs, and its people's passwords}
promises.json.gz   what outside programs stand on: see interfaces.py
"""

import gzip
import json
from pathlib import Path
from typing import Any

EARLIER = sorted(one.parent for one in Path(__file__).parent.glob("*/set.json"))


def promises(release: Path) -> dict[str, Any]:
    found: dict[str, Any] = json.loads(gzip.decompress((release / "promises.json.gz").read_bytes()))
    return found
