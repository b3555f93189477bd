"""Generate the secrets of a local run and store them in files that only the owner can read."""

import base64
import json
import os
import secrets
from collections.abc import Mapping
from pathlib import Path

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from deploy.local.processes import StartFailed
from shared.contracts.catalogue import SERVICES

DATA_KEYS = ("IDENTITY_KEYS", "BLIND_INDEX_KEYS", "HOURS_KEYS_MASTER", "SENDING_KEYS", "CASE_KEYS")
"""The keys that encrypt or index stored records."""
SECRET_NAMES = (
    *(*DATA_KEYS, "BACKUP_KEYS", "CODE_SECRET", "CODE_SECRET_BEFORE"),
    *("TOKEN_PRIVATE_KEY", "TOKEN_PUBLIC_KEY", "TOKEN_PRIVATE_KEY_NEXT"),
)
FIRST_ROLES = ("administrator", "coordinator", "organiser", "volunteer")


def load(folder: Path) -> dict[str, str]:
    """Load ``folder``/secrets.json, if it exists. Raises StartFailed if it is damaged."""
    path = folder / "secrets.json"
    try:
        return {**json.loads(path.read_text())}
    except FileNotFoundError:
        return {}
    except (ValueError, TypeError):  # new secrets could not read the data
        raise StartFailed(f"{path} is damaged; restore it (docs/operate/recovery.md)") from None


def load_or_generate(folder: Path) -> dict[str, str]:
    """Load ``folder``/secrets.json, generating and saving any missing secrets."""
    stored = load(folder)
    if not {*_names()} <= stored.keys():
        stored = {**generate(), **stored}
        save_secrets(folder, stored)
    return stored


def save_secrets(folder: Path, values: Mapping[str, str]) -> None:
    """Write ``folder``/secrets.json atomically."""
    write_private(folder / "secrets.json", json.dumps(values, indent=1))


def key_file(folder: Path, secret: str) -> Path:
    """Write the replica set's key file, which mongod requires to be private."""
    path = folder / "keyfile"
    write_private(path, secret)
    return path


def make_private_folder(path: Path) -> None:
    """Create a folder if it is missing, and close it to other users."""
    path.mkdir(parents=True, exist_ok=True)
    path.chmod(0o700)


def write_private(path: Path, text: str) -> None:
    """Replace a file atomically, so that a power cut leaves the old text or the new."""
    path.parent.mkdir(parents=True, exist_ok=True)
    new = path.with_name(path.name + ".new")
    new.unlink(missing_ok=True)
    with os.fdopen(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w") as out:
        out.write(text)
        out.flush()
        os.fsync(out.fileno())
    new.replace(path)
    parent = os.open(path.parent, os.O_RDONLY)
    try:
        os.fsync(parent)
    finally:
        os.close(parent)


def _names() -> list[str]:
    shared = ["TOKEN_PRIVATE_KEY", "TOKEN_PUBLIC_KEY", *DATA_KEYS, "CODE_SECRET", "BACKUP_KEYS"]
    shared += ["MONGO_KEY", "MONGO_ROOT", "BUS_OPERATOR"]
    users = [f"{part}_{name}" for part in ("MONGO", "BUS") for name in SERVICES]
    return [*shared, *users, *(f"FIRST_{role}" for role in FIRST_ROLES)]


def generate() -> dict[str, str]:
    """Generate a full set of secrets."""
    values = {name: secrets.token_urlsafe(24) for name in _names()}
    values["TOKEN_PRIVATE_KEY"], values["TOKEN_PUBLIC_KEY"] = token_pair()
    values |= {
        f"FIRST_{role}": secrets.token_urlsafe(9) for role in FIRST_ROLES
    }  # short, for typing
    for name in (*DATA_KEYS, "BACKUP_KEYS"):
        values[name] = "1:" + new_key()
    values["MONGO_KEY"] = base64.b64encode(secrets.token_bytes(96)).decode()
    return values


def token_pair() -> tuple[str, str]:
    """Generate a (private, public) PEM key pair for signing access tokens."""
    private = Ed25519PrivateKey.generate().private_bytes(
        serialization.Encoding.PEM,
        serialization.PrivateFormat.PKCS8,
        serialization.NoEncryption(),
    )
    return private.decode(), derive_public_key(private.decode())


def derive_public_key(private: str) -> str:
    """Derive the public PEM key from a private one."""
    public = serialization.load_pem_private_key(private.encode(), None).public_key()
    form = serialization.PublicFormat.SubjectPublicKeyInfo
    return public.public_bytes(serialization.Encoding.PEM, form).decode()


def new_key() -> str:
    """Return 256 random bits in base64."""
    return base64.b64encode(secrets.token_bytes(32)).decode()
