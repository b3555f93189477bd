"""The file in which an office stores its secrets away from the server."""

import io
import json
from collections.abc import Mapping

import click
from dotenv import dotenv_values

from deploy.keys import secret_store

MAX_BYTES = 2**20
_HEADER = """\
# Kindhours secrets. Keep this file away from the server and the backups, and show it to nobody.
# 爱心计时密钥。请与服务器和备份分开存放，不要给他人查看。
# kindhours restore --secrets THIS_FILE BACKUP
"""


def format_secrets(secrets: Mapping[str, str]) -> str:
    """Return the secrets that a restore needs, as .env lines."""
    names = (name for name in secret_store.SECRET_NAMES if secrets.get(name))
    return _HEADER + "".join(f"{name}={quote(secrets[name])}\n" for name in names)


def parse_secrets(content: bytes) -> dict[str, str]:
    """Read an exported file, a .env or a secrets.json. Raises ClickException."""
    try:
        text = content.decode("utf-8-sig")
        is_json = text.lstrip().startswith("{")
        values = (
            json.loads(text)
            if is_json
            else dotenv_values(stream=io.StringIO(text), interpolate=False)
        )
    except ValueError:
        values = {}
    secrets = {name: str(values[name]) for name in secret_store.SECRET_NAMES if values.get(name)}
    if "BACKUP_KEYS" not in secrets:
        raise click.ClickException("--secrets: this is not a secrets file: it has no BACKUP_KEYS")
    return secrets


def quote(value: str | None) -> str:
    """Quote a value for an .env file."""
    lines = (value or "").replace("\n", "\\n")
    return f'"{lines}"' if "\\n" in lines else lines
