"""Recognise a full disk, which otherwise shows only as servers that exit or do not respond."""

import shutil
from pathlib import Path

FULL_BELOW_BYTES = 200_000_000
"""MongoDB exits if it cannot add 100 MB to its journal, and RabbitMQ blocks below 50 MB."""


def is_full(folder: Path) -> bool:
    """Return whether the folder's disk is too full for the servers. False if that is unknown."""
    try:
        return shutil.disk_usage(folder).free < FULL_BELOW_BYTES
    except OSError:
        return False


def list_warnings(folder: Path) -> list[str]:
    """Return a line for the operator if the folder's disk is full, and otherwise none."""
    if not is_full(folder):
        return []
    return [f"The disk of {folder} is full. Free at least 2 GB, but delete nothing in that folder."]
