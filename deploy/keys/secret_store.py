"""Read and save the installation's secrets: the environment overrides the local secrets.json."""

import hashlib
import os
from collections.abc import Mapping
from pathlib import Path

import click
from environs import ValidationError

from deploy.local import keys, run_file
from deploy.local.discovery import STATE
from shared.settings import Keys, parse_keys

_FILE = STATE / "secrets.json"
DATA_KEYS = keys.DATA_KEYS
SECRET_NAMES = keys.SECRET_NAMES


def load_secrets() -> dict[str, str]:
    """Return all available secrets by name."""
    stored = keys.load_or_generate(STATE) if _FILE.exists() else {}
    return stored | {name: os.environ[name] for name in SECRET_NAMES if os.environ.get(name)}


def save_changes(changes: Mapping[str, str | None]) -> bool:
    """Save changes to secrets.json (None removes a secret).

    Returns False if the secrets come from the environment, which the operator must change.
    """
    if not _FILE.exists() or os.environ.keys() & changes.keys():
        return False
    stored = {**keys.load_or_generate(STATE), **changes}
    keys.save_secrets(STATE, {name: value for name, value in stored.items() if value is not None})
    return True


def adopt(folder: Path, secrets: Mapping[str, str]) -> None:
    """Take over another installation's secrets, keeping the passwords of this one's servers."""
    own = keys.load_or_generate(folder)
    kept = {name: value for name, value in own.items() if name not in SECRET_NAMES}
    keys.save_secrets(folder, {**kept, **secrets})


def require_services_restarted() -> None:
    """Raise ClickException if the local services are running with outdated secrets."""
    if run_file.has_stale_secrets(STATE):
        raise click.ClickException(
            "the services have not loaded the changed keys: restart `kindhours run`, "
            "then run this command again"
        )


def get_keys(name: str, values: Mapping[str, str]) -> Keys:
    """Return a setting's keys by version. Raises ClickException if they are missing or invalid."""
    try:
        return parse_keys(values[name])
    except KeyError:
        advice = f"restore the installation's {_FILE}, or set {name}"
        raise click.ClickException(
            f"{name} is missing: {advice} (docs/operate/backup.md)"
        ) from None
    except ValidationError as error:
        raise click.ClickException(f"{name}: {error}") from None


def fingerprints(values: Mapping[str, str]) -> dict[str, str]:
    """Return a fingerprint for each version of the keys that the data needs."""
    return {
        f"{name} {version}": hashlib.sha256(b"kindhours key" + key).hexdigest()[:16]
        for name in DATA_KEYS
        if name in values
        for version, key in get_keys(name, values).items()
    }


def digest(values: Mapping[str, str]) -> str:
    """Return a value that changes when a stored copy of the secrets no longer suffices."""
    needed = [values.get(name, "") for name in (*DATA_KEYS, "BACKUP_KEYS", "CODE_SECRET")]
    return hashlib.sha256("\n".join(["kindhours secrets", *needed]).encode()).hexdigest()[:16]


def missing_keys(required: Mapping[str, str], values: Mapping[str, str]) -> list[str]:
    """Return the names of required keys that are absent or have another fingerprint."""
    available = fingerprints(values)
    return [name for name, fingerprint in required.items() if available.get(name) != fingerprint]
