"""Read and change the installation's settings: ``NAME=value`` lines, with nothing expanded."""

import re
from collections.abc import Mapping

from deploy import layout
from deploy.install.errors import InstallError

_SETTING = re.compile(r"\s*(?:export\s+)?([A-Za-z_][A-Za-z0-9_]*)\s*=(.*)")
_HEADER = f"""\
# Kindhours settings, one NAME=value to a line. {layout.CURRENT}/.env.example lists them.
# After a change: systemctl restart kindhours
"""


def read_text() -> str:
    """Return the file's text, or that of a new file."""
    try:
        return layout.SETTINGS.read_text(encoding="utf-8-sig")
    except FileNotFoundError:
        return _HEADER
    except UnicodeDecodeError:
        raise InstallError(f"{layout.SETTINGS} must be saved as UTF-8") from None


def parse(text: str) -> dict[str, str]:
    """Return the settings. Raises InstallError, without quoting a line: it may hold a secret."""
    values = {}
    for number, line in enumerate(text.splitlines(), 1):
        if match := _SETTING.fullmatch(line):
            value = match[2].strip()
            is_quoted = len(value) > 1 and value[0] == value[-1] and value[0] in "'\""
            values[match[1]] = value[1:-1] if is_quoted else value
        elif line.strip() and not line.lstrip().startswith("#"):
            raise InstallError(f"line {number} of {layout.SETTINGS} is not NAME=value")
    return values


def changed(text: str, changes: Mapping[str, str]) -> str:
    """Return ``text`` with new values, keeping all other lines. An empty value removes a line."""
    current = parse(text)
    differing = {name: value for name, value in changes.items() if current.get(name, "") != value}
    kept = [
        line
        for line in text.splitlines()
        if not ((match := _SETTING.fullmatch(line)) and match[1] in differing)
    ]
    added = [f"{name}={value}" for name, value in differing.items() if value]
    return "".join(f"{line}\n" for line in (*kept, *added))
