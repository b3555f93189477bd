"""Read a case number as people type it."""

import re
from typing import NamedTuple

_YEARS = range(1949, 2100)
_DASHES = r"\s\u2010-\u2015\u2212_./年-"
_NUMBER = re.compile(
    rf"#?(?P<prefix>[^\W\d_]?)[{_DASHES}]*(?:(?P<year>20[0-9]{{2}})[{_DASHES}]*)?"
    r"(?P<serial>[0-9]{1,6})\s*号?"
)


class CaseNumber(NamedTuple):
    """A typed number such as 求2026-0012. The prefix and the year are empty if left out."""

    prefix: str
    year: str
    serial: int

    def candidates(self, prefix: str) -> list[str]:
        """List the stored numbers that it can mean. A pattern would read the whole index."""
        years = [int(self.year)] if self.year else _YEARS
        return [f"{prefix}{year}-{self.serial:04}" for year in years]


def parse_case_number(text: str) -> CaseNumber | None:
    """Read 求2026-0012, 求 2026 12, 2026-12, 20260012, 求12 or 12. ``text`` is half-width."""
    match = _NUMBER.fullmatch(text)
    return match and CaseNumber(match["prefix"], match["year"] or "", int(match["serial"]))
