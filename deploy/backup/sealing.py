"""The sealed secrets file, which an administrator downloads. Only a backup file opens it.

The sealing key comes from the key fingerprint in a backup's first line, which no service holds.
Every release writes that line. The fingerprint has 64 random bits, so Argon2id stretches it.

The file omits the key that signs access tokens: even opened, it signs nobody in to the live site.
"""

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Mapping
from contextlib import suppress

import click
from nacl.exceptions import CryptoError
from nacl.pwhash import argon2id
from nacl.secret import SecretBox
from nacl.utils import random

from deploy.backup.encryption import Header, key_fingerprint
from deploy.keys import secret_store
from deploy.local.keys import token_pair

_HEADER = """\
# 爱心计时密钥文件，恢复备份时交给运维人员。请与服务器和备份分开存放，不要修改或转发。
# Kindhours secrets, needed to restore a backup. Keep this file away from the server and backups.
# kindhours restore --secrets THIS_FILE BACKUP
"""
_LINE = re.compile(rb"^sealed-1 (\S+)", re.MULTILINE)
# These two are part of the format: other values could not open earlier files.
_PASSES = 3
_MEMORY_BYTES = 32 * 2**20


def seal(secrets: Mapping[str, str]) -> str:
    """Return the file, with a line for each version of the backup key."""
    names = (name for name in secret_store.SECRET_NAMES if not name.startswith("TOKEN_"))
    content = json.dumps({name: secrets[name] for name in names if secrets.get(name)}).encode()
    text = _HEADER
    for key in secret_store.get_keys("BACKUP_KEYS", secrets).values():
        salt = random(argon2id.SALTBYTES)
        sealed = salt + _box(key_fingerprint(key), salt).encrypt(content)
        text += f"sealed-1 {b64encode(sealed).decode()}\n"
    return text


def is_sealed(content: bytes) -> bool:
    return _LINE.search(content) is not None


def unseal(content: bytes, backup: Header) -> dict[str, str]:
    """Return the file's secrets, with a new pair of token keys. Raises ClickException."""
    for line in _LINE.findall(content):
        with suppress(CryptoError, ValueError):
            sealed = b64decode(line)
            salt = sealed[: argon2id.SALTBYTES]
            encrypted = sealed[argon2id.SALTBYTES :]
            secrets = json.loads(_box(backup.fingerprint, salt).decrypt(encrypted))
            private, public = token_pair()
            return {**secrets, "TOKEN_PRIVATE_KEY": private, "TOKEN_PUBLIC_KEY": public}
    raise click.ClickException(
        "this secrets file does not fit this backup: it is damaged, belongs to another "
        "installation, or BACKUP_KEYS changed between the two"
    )


def _box(fingerprint: str, salt: bytes) -> SecretBox:
    return SecretBox(
        argon2id.kdf(SecretBox.KEY_SIZE, fingerprint.encode(), salt, _PASSES, _MEMORY_BYTES)
    )
