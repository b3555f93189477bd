"""The fixtures of earlier releases: one folder each, written by ``tests.releases.make``.

``data.kindhours`` is a backup of a small installation. ``set.json`` has its clock time (``now``),
its secrets and users' passwords (``secrets``) and, from 0.4 on, the links, codes and keys that
people hold (``credentials``). Only the last release keeps ``promises.json.gz``, which has its
public interfaces; see interfaces.py.
"""

import gzip
import json
from pathlib import Path
from typing import Any

from deploy.backup.contents import read
from deploy.backup.encryption import decrypt_blocks
from shared.settings import parse_keys


def parse_version(name: str) -> tuple[int, ...]:
    return tuple(int(part) for part in name.split("."))


EARLIER = sorted(
    (path.parent for path in Path(__file__).parent.glob("*/set.json")),
    key=lambda release: parse_version(release.name),
)


def released_interfaces() -> dict[str, Any]:
    """Return the public interfaces of the last release."""
    interfaces: dict[str, Any] = json.loads(
        gzip.decompress((EARLIER[-1] / "promises.json.gz").read_bytes())
    )
    return interfaces


def released_set(release: Path) -> dict[str, Any]:
    about: dict[str, Any] = json.loads((release / "set.json").read_text())
    return about


def released_formats(release: Path) -> dict[str, int]:
    """Return the format number of each database in the release's data."""
    keys = parse_keys(released_set(release)["secrets"]["BACKUP_KEYS"])
    with (release / "data.kindhours").open("rb") as file:
        manifest, _ = read(decrypt_blocks(file, keys))
    return dict(manifest.formats)
