"""Read and change the installation's settings: ``NAME=value`` lines, with nothing expanded."""

from collections.abc import Mapping

from deploy import layout
from deploy.install.errors import InstallError
from deploy.setting_lines import parse_line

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
    values: dict[str, str] = {}
    for number, line in enumerate(text.splitlines(), 1):
        if setting := parse_line(line):
            values.update([setting])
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
        if not ((setting := parse_line(line)) and setting[0] in differing)
    ]
    added = [f"{name}={value}" for name, value in differing.items() if value]
    return "".join(f"{line}\n" for line in (*kept, *added))
