"""Delete the backups of upgrades and restores, at the age at which the nightly ones go."""

from datetime import datetime
from pathlib import Path

from deploy.backup import before_restore
from deploy.backup.catalogue import RETENTION
from deploy.backup.folders import SUFFIX
from deploy.local import upgrade_backup


def prune_upgrade_backups(backup_folder: Path, upgrades_folder: Path, now: datetime) -> None:
    """Call this once tonight's backup is written and checked. ``now`` must be trusted."""
    prefixes = (upgrade_backup.PREFIX, before_restore.PREFIX)
    files = [file for file in backup_folder.glob(f"*{SUFFIX}") if file.name.startswith(prefixes)]
    if not upgrade_backup.read_pending(upgrades_folder):
        files += upgrades_folder.glob(f"*{SUFFIX}")
    for file in files:
        if file.stat().st_mtime < (now - RETENTION).timestamp():
            file.with_suffix(".txt").unlink(missing_ok=True)  # the way back to it
            file.unlink()
