"""The backup that ``kindhours run`` writes before it migrates.

``upgrades/pending.json`` names the backup until a start has succeeded. A start that resumes an
interrupted migration therefore keeps the first backup, which is the only one that leads back.
"""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import TypedDict

FOLDER = "upgrades"
BACKED_UP = 75
"""The exit code of ``migrate --stop-after-backup`` if it wrote a backup, and so did not migrate."""
_PENDING = "pending.json"


class PendingUpgrade(TypedDict):
    backup: str
    formats: dict[str, int]  # by database, as in the backup


def read_pending(folder: Path) -> PendingUpgrade | None:
    """Return the upgrade that is under way in this folder of backups, if any."""
    try:
        pending: PendingUpgrade = json.loads((folder / _PENDING).read_text())
    except OSError:
        return None
    return pending


def write_pending(folder: Path, backup: Path, formats: Mapping[str, int]) -> None:
    pending = PendingUpgrade(backup=str(backup), formats=dict(formats))
    partial = folder / f"{_PENDING}.part"
    partial.write_text(json.dumps(pending))
    partial.replace(folder / _PENDING)


def clear_pending(folder: Path) -> None:
    (folder / _PENDING).unlink()
