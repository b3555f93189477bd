"""The files that list the example accounts and the kiosk of the guided tour.

Only the local launcher writes them, and only it passes their path to the services.
"""

import json
from collections.abc import Iterable
from dataclasses import asdict, dataclass, field
from datetime import datetime
from pathlib import Path


@dataclass(frozen=True, slots=True)
class TourAccount:
    """An example account, with the password that the launcher prints."""

    role: str
    name: str
    volunteer_id: str
    password: str = field(repr=False)


@dataclass(frozen=True, slots=True)
class TourKiosk:
    """The example's kiosk, with the codes, by name, of volunteers who are expected at its venue."""

    token: str = field(repr=False)
    codes: dict[str, str] = field(repr=False)
    shift_end: str  # ISO 8601

    @property
    def until(self) -> datetime:
        return datetime.fromisoformat(self.shift_end)


def kiosk_path(accounts_path: Path) -> Path:
    return accounts_path.with_suffix(".kiosk.json")


def read_kiosk(accounts_path: Path) -> TourKiosk | None:
    """Return the example's kiosk, if it has one."""
    try:
        return TourKiosk(**json.loads(kiosk_path(accounts_path).read_text()))
    except (FileNotFoundError, ValueError):
        return None


def write_kiosk(accounts_path: Path, kiosk: TourKiosk) -> None:
    _write(kiosk_path(accounts_path), asdict(kiosk))


def read_accounts(path: Path) -> list[TourAccount]:
    """Return the accounts, or none if the example is unfinished or its tour is closed."""
    try:
        return [TourAccount(**account) for account in json.loads(path.read_text())]
    except (FileNotFoundError, ValueError):  # a power cut may leave the file empty
        return []


def write_accounts(path: Path, accounts: Iterable[TourAccount]) -> None:
    _write(path, [asdict(account) for account in accounts])


def remove_tour(accounts_path: Path) -> None:
    accounts_path.unlink(missing_ok=True)
    kiosk_path(accounts_path).unlink(missing_ok=True)


def _write(path: Path, content: object) -> None:
    """Replace the file atomically; only its owner can read it."""
    temporary = path.with_suffix(".new")
    temporary.touch(mode=0o600)
    temporary.write_text(json.dumps(content))
    temporary.replace(path)
