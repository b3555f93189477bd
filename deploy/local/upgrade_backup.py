"""The backup that ``kindhours run`` writes before it migrates.

``upgrades/pending.json`` names the backup until a start has succeeded. A start that resumes an
interrupted migration therefore keeps the first backup, which is the only one that leads back.
"""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import TypedDict

FOLDER = "upgrades"
PREFIX = "before-upgrade-"
"""Starts the name of the backup that ``kindhours upgrade`` writes among the nightly ones."""
BACKED_UP = 75
"""The exit code of ``migrate --stop-after-backup`` if it wrote a backup, and so did not migrate."""
PENDING = "pending.json"


class PendingUpgrade(TypedDict):
    backup: str
    formats: dict[str, int]  # by database, as in the backup


def read_pending(folder: Path) -> PendingUpgrade | None:
    """Return the upgrade that is under way in this folder of backups, if any."""
    try:
        pending: PendingUpgrade = json.loads((folder / PENDING).read_text())
    except OSError:
        return None
    # The data folder may be a copy, which must not use or delete the original's backup.
    pending["backup"] = str(folder / Path(pending["backup"]).name)
    return pending


def write_pending(folder: Path, backup: Path, formats: Mapping[str, int]) -> None:
    pending = PendingUpgrade(backup=str(backup), formats=dict(formats))
    partial = folder / f"{PENDING}.part"
    partial.write_text(json.dumps(pending))
    partial.replace(folder / PENDING)


def clear_pending(folder: Path) -> None:
    (folder / PENDING).unlink()


def cancel_pending(folder: Path) -> None:
    """Forget an upgrade whose migration has not begun, and delete its backup.

    The earlier release would otherwise find it, and report that it had migrated the data.
    """
    if pending := read_pending(folder):
        clear_pending(folder)
        Path(pending["backup"]).unlink(missing_ok=True)
