"""Fact rows (流水, ``Line`` in code): the countable events from which statistics are computed.

Among the row types, "presence" is a volunteer's attendance, "place" a venue and "spent" a project
expense. ``fen`` is money in 0.01 yuan.

what     the row type; a row without one is not counted and only tracks consumed events
kind     the activity kind, organisation level or reported indicator
day      the local date it counts on, "2026-11-21"; imported hours may have "2026-11" or "2026"
stated   a team's, organisation's or venue's founding day, month or year. If it is "",
         the row exists from ``day``, when it was entered or had members, but is new in no period
until    the date from which it is no longer valid; absent while it is valid
gaps     [{day, until}]: earlier closures of an organisation or team that was reopened
ends     the instant from which a session, course or learner counts
path     the organisation's path; figures roll up the tree by prefix
ids      the activity and its linked plan item, project, venue, teams and duty
duty_id  the standing duty of which a session is a shift
who      the volunteer, for distinct counts; in care records, the household or recipient
people, minutes, fen, goods{name: quantity}
level    an honour's level
value, meaning, first, is_total, at
         a reported value as exact text, and what it means (see entries.py)
url      the page of a reported value's source, if that is not an entry of its own

Rows never contain personal names, phone numbers or free text. Each module builds the rows of one
source with pure functions that give the same result for reordered or duplicate events.
"""

from collections.abc import Mapping
from datetime import datetime, tzinfo
from typing import Any

ROW_TYPES = (
    "session",
    "course",
    "presence",
    "learner",
    "honour",
    "team",
    "organisation",
    "place",
    "reported",
    "spent",
    "award",
    "visit",
    "gift",
    "goods",
    "seat",
    "duty",
    "volunteer",
    "star",
    "pairing",
)
Line = dict[str, Any]
EventData = Mapping[str, Any]
"""An event or its data."""


def organisation_id_of(path: str) -> str:
    """Return the id of the organisation at a path."""
    return path.rstrip("/").rpartition("/")[2]


def paths_from_root(path: str) -> list[str]:
    """Return a path and all those above it.

    >>> paths_from_root("/town/village/")
    ['/', '/town/', '/town/village/']
    """
    return [path[: index + 1] for index, character in enumerate(path) if character == "/"]


def day_of(instant: str, zone: tzinfo) -> str:
    """Return the local date of an RFC 3339 instant."""
    return datetime.fromisoformat(instant).astimezone(zone).date().isoformat()


def counted_day(awarded_on: str, for_year: int | None) -> str:
    """Return an honour's day. One for another year counts in that year, and in none of its months.

    >>> counted_day("2027-01-04", 2026), counted_day("2026-12-04", 2026)
    ('2026', '2026-12-04')
    """
    year = str(for_year or "")
    return awarded_on if awarded_on.startswith(year) else year
