"""Find the package mirrors that this machine is set to use, with only the standard library.

``python3 -m deploy.mirrors`` prints the Python package index.
"""

import configparser
import os
import re
import sys
import tomllib
from collections.abc import Iterator
from pathlib import Path

from deploy import layout
from deploy.setting_lines import parse_line

PYPI = "https://pypi.org/simple"
CONDA_FORGE = "https://conda.anaconda.org/conda-forge"
_INDEX_VARIABLES = ("UV_DEFAULT_INDEX", "UV_INDEX_URL", "PIP_INDEX_URL")
_CHANNEL_VARIABLE = "CONDA_CHANNEL_ALIAS"
_SYSTEM = Path("/etc")
_URL = r"""["']?((?:https?|file)://[^\s"',\]}]+)"""
# In order of precedence: a mirror of this channel, its full address, a mirror of all channels.
_CONDARC_SETTINGS = (
    (re.compile(rf"^[^#\n]*\bconda-forge:\s*{_URL}", re.MULTILINE), "/conda-forge"),
    (re.compile(rf"^\s*-\s*{_URL}(?<=/conda-forge)/?[\"']?\s*(?:#.*)?$", re.MULTILINE), ""),
    (re.compile(rf"^channel_alias:\s*{_URL}", re.MULTILINE), "/conda-forge"),
)


def python_index() -> str:
    """Return the index named by variables, the installation, uv's or pip's files, or else PyPI."""
    return next(filter(None, _python_indexes()), PYPI).strip().rstrip("/")


def conda_channel() -> str:
    """Return the address of conda-forge, or of the mirror that conda is set to use."""
    if alias := os.environ.get(_CHANNEL_VARIABLE) or _installed_settings().get(_CHANNEL_VARIABLE):
        return alias.strip().rstrip("/").removesuffix("/conda-forge") + "/conda-forge"
    files = [*_named_file("CONDARC"), Path.home() / ".condarc", _SYSTEM / "conda/.condarc"]
    for text in map(_read, files):
        for pattern, suffix in _CONDARC_SETTINGS:
            if match := pattern.search(text):
                return match[1].rstrip("/") + suffix
    return CONDA_FORGE


def chosen() -> dict[str, str]:
    """Return the mirrors named by variables, as changes to an installation's settings."""
    changes = {}
    if index := next(filter(None, map(os.environ.get, _INDEX_VARIABLES)), None):
        changes = dict.fromkeys(_INDEX_VARIABLES, "") | {"PIP_INDEX_URL": index.strip()}
    if alias := os.environ.get(_CHANNEL_VARIABLE):
        changes[_CHANNEL_VARIABLE] = alias.strip()
    return changes


def without_password(text: str) -> str:
    """Remove credentials from the addresses in a message."""
    return re.sub(r"://[^/\s]+@", "://", text)


def _installed_settings() -> dict[str, str]:
    """Return the settings of this machine's installation, which only root may read."""
    return dict(filter(None, map(parse_line, _read(layout.SETTINGS).splitlines())))


def _python_indexes() -> Iterator[str | None]:
    yield from map(os.environ.get, _INDEX_VARIABLES)
    yield from map(_installed_settings().get, _INDEX_VARIABLES)
    user = Path(os.environ.get("XDG_CONFIG_HOME") or Path.home() / ".config")
    uv_files = [*_named_file("UV_CONFIG_FILE"), user / "uv/uv.toml", _SYSTEM / "uv/uv.toml"]
    pip_files = [*_named_file("PIP_CONFIG_FILE"), user / "pip/pip.conf"]
    pip_files += [Path.home() / ".pip/pip.conf", _SYSTEM / "pip.conf", _SYSTEM / "xdg/pip/pip.conf"]
    for read_index, files in ((_uv_index, uv_files), (_pip_index, pip_files)):
        for file in files:
            try:
                yield read_index(_read(file))
            except (tomllib.TOMLDecodeError, configparser.Error) as error:
                sys.exit(f"{file} cannot be read: {str(error).splitlines()[0]}")


def _uv_index(text: str) -> str | None:
    settings = tomllib.loads(text)
    defaults = (index.get("url") for index in settings.get("index", []) if index.get("default"))
    return next(defaults, settings.get("index-url"))


def _pip_index(text: str) -> str | None:
    settings = configparser.RawConfigParser(strict=False)
    settings.read_string(text)
    values = (
        settings.get(section, key, fallback=None)
        for section in ("install", "global")
        for key in ("index-url", "index_url")
    )
    return next(filter(None, values), None)


def _named_file(variable: str) -> list[Path]:
    return [Path(os.environ[variable])] if os.environ.get(variable) else []


def _read(file: Path) -> str:
    try:
        return file.read_text(encoding="utf-8-sig", errors="replace")
    except OSError:
        return ""


if __name__ == "__main__":
    print(python_index())
