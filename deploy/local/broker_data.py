"""Carry the event readers, with their waiting events, into the folder of a new RabbitMQ series.

Each series has its own folder, such as ``data-4.2``, because an earlier broker cannot open data
that a later one has used. ``migrate`` refills the services' queues, so a new series starts empty
unless there are readers. Then the new broker upgrades a copy of the earlier folder, which itself
stays for the way back.

The file ``source.json`` in a folder names the earlier one and its write-ahead logs. Every start
begins a new log, so other names show that the earlier release has run since, and has newer data.
"""

import json
import re
import shutil
import time
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path
from typing import TypedDict

from deploy.local.keys import write_private
from deploy.local.processes import StartFailed

_SOURCE = "source.json"
_PARTIAL = "upgrading"
_READER = re.compile(r'"reader\.([a-z0-9-]+)"')
_KEPT_FOR = timedelta(days=30)
"""As long as the backup to which an upgrade can go back."""


class _Source(TypedDict):
    name: str
    logs: list[str]


def prepare(current: Path, upgrade: Callable[[Path], None]) -> None:
    """Fill the folder ``current`` if an earlier series ran last. Can be interrupted and repeated.

    ``upgrade`` runs the broker once on the folder that it is given. Raises StartFailed.
    """
    folders = sorted(current.parent.glob("data-[0-9]*"), key=_parse_series)
    earlier = [folder for folder in folders if _parse_series(folder) < _parse_series(current)]
    if not earlier:
        return
    if not current.exists() or _has_run_since(earlier[-1], current):
        _carry_over(earlier[-1], current, upgrade)
    elif _has_expired(current / _SOURCE):
        for folder in earlier:  # their queues may hold the data of people who have left since
            shutil.rmtree(folder)


def _carry_over(earlier: Path, current: Path, upgrade: Callable[[Path], None]) -> None:
    partial = current.with_name(_PARTIAL)
    shutil.rmtree(partial, ignore_errors=True)
    if readers := _list_readers(earlier):
        shutil.copytree(earlier, partial)
        try:
            upgrade(partial)
        except StartFailed as error:
            shutil.rmtree(partial)
            raise StartFailed(
                f"{error}\nThe new RabbitMQ could not take over the event readers "
                f"({', '.join(readers)}) and their waiting events, which are unchanged. If you "
                "skipped a release with another RabbitMQ, upgrade to that one first. To start "
                f"without the readers, move {earlier} elsewhere."
            ) from None
    write_private(partial / _SOURCE, json.dumps(_describe(earlier)))
    if current.exists():  # from before the installation went back
        shutil.rmtree(current)
    partial.rename(current)


def _list_readers(folder: Path) -> list[str]:
    """Read the readers' names from their queues' files, which needs no running broker."""
    texts = (file.read_text(errors="replace") for file in folder.glob("*/quorum/*/*/config"))
    return sorted({name for text in texts for name in _READER.findall(text)})


def _has_run_since(earlier: Path, current: Path) -> bool:
    try:
        source: _Source = json.loads((current / _SOURCE).read_text())
    except FileNotFoundError:
        return False
    is_older_than_source = _parse_series(earlier) < _parse_series(Path(source["name"]))
    return not is_older_than_source and source != _describe(earlier)


def _has_expired(source: Path) -> bool:
    return source.exists() and time.time() - source.stat().st_mtime > _KEPT_FOR.total_seconds()


def _describe(folder: Path) -> _Source:
    logs = sorted(file.name for file in folder.glob("*/quorum/*/*.wal"))
    return _Source(name=folder.name, logs=logs)


def _parse_series(folder: Path) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", folder.name)]
