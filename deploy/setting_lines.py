"""Parse a line of an installation's settings, with only the standard library."""

import re

_SETTING = re.compile(r"\s*(?:export\s+)?([A-Za-z_][A-Za-z0-9_]*)\s*=(.*)")


def parse_line(line: str) -> tuple[str, str] | None:
    """Return the name and the unquoted value of a ``NAME=value`` line, or None for any other."""
    if not (match := _SETTING.fullmatch(line)):
        return None
    value = match[2].strip()
    is_quoted = len(value) > 1 and value[0] == value[-1] and value[0] in "'\""
    return match[1], value[1:-1] if is_quoted else value
