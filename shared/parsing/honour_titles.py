"""Read from an honour's title the year that it is for."""

import re

_EARLIEST_YEAR = 1950
_YEAR_IN_TITLE = re.compile(r"(?<!\d)(\d{4})(?!\d)\s*(年度)?")


def year_in_title(title: str, awarded_on: str) -> int | None:
    """Return the earlier year that a title says the honour is for, if any.

    >>> year_in_title("2026年度优秀志愿者", "2027-01-04"), year_in_title("2026最美志愿者", "2027")
    (2026, 2026)
    >>> year_in_title("2008年奥运纪念奖", "2027"), year_in_title("2026-2027年度标兵", "2027")
    (None, None)
    """
    awarded = int(awarded_on[:4])
    years = [
        int(year)
        for year, is_period in _YEAR_IN_TITLE.findall(title)
        if is_period or awarded - int(year) in (0, 1)
    ]
    latest = max(years, default=awarded)
    return latest if _EARLIEST_YEAR <= latest < awarded else None
