"""Read a time of day as people type it."""

import re
import unicodedata
from datetime import time

_CLOCK = re.compile(r"([01]?[0-9]|2[0-3]):([0-5][0-9])(?::00)?")


def parse_time_of_day(text: str) -> time | None:
    """Return a time such as 9:30, or None if the text is anything else."""
    match = _CLOCK.fullmatch(unicodedata.normalize("NFKC", text).strip())
    return time(int(match[1]), int(match[2])) if match else None
