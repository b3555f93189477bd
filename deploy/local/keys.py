"""The secrets of a local run, made at its first start and kept where only the owner reads."""

import base64
import json
import os
import secrets
from collections.abc import Mapping
from pathlib import Path

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from shared.contracts.catalogue import SERVICES

FIRST_ROLES = ("administrator", "coordinator", "organiser", "volunteer")


def keys_of(folder: Path) -> dict[str, str]:
    """The secrets of ``folder``/secrets.json; what is missing is made and added."""
    path = folder / "secrets.json"
    kept: dict[str, str] = json.loads(path.read_text()) if path.exists() else {}
    if not {*_names()} <= kept.keys():
        kept = {**generate(), **kept}
        keep(folder, kept)
    return kept


def keep(folder: Path, known: Mapping[str, str]) -> None:
    """Write ``folder``/secrets.json: all of it or, whatever happens, what was there."""
    _write_private(folder / "secrets.json", json.dumps(known, indent=1))


def key_file(folder: Path, secret: str) -> Path:
    """The file mongod and its peers know each other by; mongod wants it private."""
    path = folder / "keyfile"
    _write_private(path, secret)
    return path


def _write_private(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    new = path.with_name(path.name + ".new")
    new.unlink(missing_ok=True)
    with os.fdopen(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w") as out:
        out.write(text)
        out.flush()
        os.fsync(out.fileno())
    new.replace(path)


def _names() -> list[str]:
    shared = ["TOKEN_PRIVATE_KEY", "TOKEN_PUBLIC_KEY", "IDENTITY_KEYS", "BLIND_INDEX_KEYS"]
    shared += ["HOURS_KEYS_MASTER", "SENDING_KEYS", "CODE_SECRET", "BACKUP_KEYS"]
    shared += ["MONGO_KEY", "MONGO_ROOT", "BUS_OPERATOR"]
    users = [f"{part}_{name}" for part in ("MONGO", "BUS") for name in SERVICES]
    return [*shared, *users, *(f"FIRST_{role}" for role in FIRST_ROLES)]


def generate() -> dict[str, str]:
    """Generate a full set of secrets."""
    made = {name: secrets.token_urlsafe(24) for name in _names()}
    made["TOKEN_PRIVATE_KEY"], made["TOKEN_PUBLIC_KEY"] = token_pair()
    made |= {f"FIRST_{role}": secrets.token_urlsafe(9) for role in FIRST_ROLES}  # to be typed
    sealing = ("IDENTITY_KEYS", "BLIND_INDEX_KEYS", "HOURS_KEYS_MASTER", "SENDING_KEYS")
    for name in (*sealing, "BACKUP_KEYS"):
        made[name] = "1:" + new_key()
    made["MONGO_KEY"] = base64.b64encode(secrets.token_bytes(96)).decode()
    return made


def token_pair() -> tuple[str, str]:
    """(private, public) PEM of a new key that signs access tokens."""
    private = Ed25519PrivateKey.generate().private_bytes(
        serialization.Encoding.PEM,
        serialization.PrivateFormat.PKCS8,
        serialization.NoEncryption(),
    )
    return private.decode(), public_half(private.decode())


def public_half(private: str) -> str:
    """The public PEM of a private one."""
    public = serialization.load_pem_private_key(private.encode(), None).public_key()
    form = serialization.PublicFormat.SubjectPublicKeyInfo
    return public.public_bytes(serialization.Encoding.PEM, form).decode()


def new_key() -> str:
    """256 random bits, base64."""
    return base64.b64encode(secrets.token_bytes(32)).decode()
