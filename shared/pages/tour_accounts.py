"""The file that lists the example accounts of the guided tour.

Only the local launcher writes it, and only the local launcher passes its path to the services.
"""

import json
from collections.abc import Iterable
from dataclasses import asdict, dataclass, field
from pathlib import Path


@dataclass(frozen=True, slots=True)
class TourAccount:
    """An example account, with the password that the launcher prints."""

    role: str
    name: str
    volunteer_id: str
    password: str = field(repr=False)


def read_accounts(path: Path) -> list[TourAccount]:
    """Return the accounts, or none if the example is unfinished or has been removed."""
    try:
        return [TourAccount(**account) for account in json.loads(path.read_text())]
    except (FileNotFoundError, ValueError):  # a power cut may leave the file empty
        return []


def write_accounts(path: Path, accounts: Iterable[TourAccount]) -> None:
    """Replace the file atomically; only its owner can read it."""
    temporary = path.with_suffix(".new")
    temporary.touch(mode=0o600)
    temporary.write_text(json.dumps([asdict(account) for account in accounts]))
    temporary.replace(path)
