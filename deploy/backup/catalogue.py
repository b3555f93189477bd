"""The catalogue, a JSON file in the backup folder. Only the files that it lists are ever pruned.

Each destination keeps its three newest good files, however old they are. A file is good if it was
read back after writing and still has its recorded size. A file with no time, or with a future one,
starts to age at the next pruning.
"""

import json
from datetime import datetime, timedelta
from pathlib import Path
from typing import Protocol, TypedDict

from deploy.local.keys import write_private

FILE = ".nightly.json"
RETENTION = timedelta(days=30)
ALWAYS_KEPT = 3
_START_JITTER = timedelta(hours=1)
"""Keeps a backup from surviving a 31st day because tonight's run began a minute earlier."""


class Destination(Protocol):
    """A folder or bucket that holds backups."""

    @property
    def address(self) -> str: ...
    def size_of(self, name: str) -> int | None: ...
    def delete(self, name: str) -> None: ...


class Entry(TypedDict):
    """A file. ``written_at`` is a Unix time, or None if the clock was not trusted."""

    name: str
    size: int
    written_at: float | None
    is_checked: bool


class Catalogue:
    """The entries of each destination, in the order of writing, which no clock can disturb."""

    def __init__(self, folder: Path) -> None:
        self._file = folder / FILE
        self._own_address = str(folder)
        self._destinations: dict[str, list[Entry]]
        try:
            self._destinations = json.loads(self._file.read_text())
        except (FileNotFoundError, ValueError):  # unlisted files are merely never pruned
            self._destinations = {}

    def entries(self, destination: Destination) -> list[Entry]:
        key = (
            "." if destination.address == self._own_address else destination.address
        )  # the folder may move
        return self._destinations.setdefault(key, [])

    def add(self, destination: Destination, entry: Entry) -> None:
        entries = self.entries(destination)
        entries[:] = [*(other for other in entries if other["name"] != entry["name"]), entry]
        self._save()

    def prune(self, destination: Destination, now: datetime) -> None:
        """Delete expired files, except the newest good ones. ``now`` must be trusted."""
        entries = self.entries(destination)
        good_count = 0
        for entry in entries[::-1]:
            if entry["written_at"] is None or entry["written_at"] > now.timestamp():
                entry["written_at"] = now.timestamp()
            age = timedelta(seconds=now.timestamp() - (entry["written_at"] or 0))
            is_expired = age > RETENTION - _START_JITTER
            if good_count >= ALWAYS_KEPT and not is_expired:
                continue
            size = destination.size_of(entry["name"])
            if good_count < ALWAYS_KEPT and entry["is_checked"] and size == entry["size"]:
                good_count += 1
            elif is_expired:
                if size == entry["size"]:  # otherwise it is gone, or somebody replaced it
                    destination.delete(entry["name"])
                entries.remove(entry)
        self._save()

    def _save(self) -> None:
        write_private(self._file, json.dumps(self._destinations, indent=1))
