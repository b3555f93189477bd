"""``kept.bson``: the user's records, saved between ``example remove`` and the next start."""

import os
from pathlib import Path
from typing import Any

import bson
from bson.codec_options import CodecOptions

Records = dict[str, list[dict[str, Any]]]
"""Records by collection."""
NAME = "kept.bson"
_WITH_ZONES: CodecOptions[dict[str, Any]] = CodecOptions(tz_aware=True)


def is_pending(folder: Path) -> bool:
    """Check whether saved records are waiting to be restored into fresh databases."""
    return (folder / NAME).exists()


def save(folder: Path, records: Records) -> None:
    """Save the records atomically, which commits the example's removal."""
    temporary = folder / f"{NAME}.new"
    temporary.unlink(missing_ok=True)
    with os.fdopen(os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as out:
        out.write(bson.encode(records))
        out.flush()
        os.fsync(out.fileno())
    temporary.replace(folder / NAME)


def read(folder: Path) -> Records:
    return bson.decode((folder / NAME).read_bytes(), _WITH_ZONES)


def delete(folder: Path) -> None:
    (folder / NAME).unlink(missing_ok=True)
