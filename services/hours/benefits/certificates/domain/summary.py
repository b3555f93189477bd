"""Summarise a certificate's hours by activity, in few enough rows for its first page."""

from collections import Counter
from collections.abc import Mapping
from typing import Any, TypedDict

from services.hours.benefits.certificates.domain.labels import LABELS
from services.hours.benefits.certificates.domain.lines import (
    ImportedLine,
    count_times_served,
    sum_uncounted_minutes,
)

MAX_SUMMARY_ROWS = 6


class SummaryRow(TypedDict):
    """The hours of one activity, or of all the smaller ones."""

    title: str
    times: int | None  # None if the certificate states no count
    minutes: int


def stated_times(certificate: Mapping[str, Any]) -> int | None:
    """Return the times served, or None if some hours, such as a year's total, have no count."""
    count = count_times_served(certificate)
    return count if count and not sum_uncounted_minutes(certificate) else None


def summarise_by_activity(certificate: Mapping[str, Any]) -> list[SummaryRow]:
    """Return rows that add up to the certificate's totals, with the most hours first.

    Services with one title, such as the weeks of a series, are one activity. Six activities get a
    row each; of seven, the last two share the row "其他2项".
    """
    labels = LABELS[certificate["language"]]
    minutes: Counter[str] = Counter()
    # ``turnout`` identifies a shift and day. Its checked-in and back-entered lines count as one
    # time served; a line without the key counts on its own.
    titles_by_turnout: dict[object, str] = {}
    for position, line in enumerate(certificate["services"]):
        minutes[line["title"]] += line["minutes"]
        titles_by_turnout.setdefault(line.get("turnout", position), line["title"])
    times = Counter(titles_by_turnout.values())
    for line in certificate.get("imported", ()):
        title = _name_import(line, labels)
        minutes[title] += line["minutes"]
        times[title] += line.get("attendances", 0)

    titles = [title for title, _ in minutes.most_common()]
    groups = [(title, [title]) for title in titles]
    if len(groups) > MAX_SUMMARY_ROWS:
        others = titles[MAX_SUMMARY_ROWS - 1 :]
        groups[MAX_SUMMARY_ROWS - 1 :] = [(labels["others"].format(count=len(others)), others)]
    has_count = stated_times(certificate) is not None
    return [
        SummaryRow(
            title=heading,
            times=sum(times[title] for title in members) if has_count else None,
            minutes=sum(minutes[title] for title in members),
        )
        for heading, members in groups
    ]


def _name_import(line: ImportedLine, labels: Mapping[str, str]) -> str:
    """Keep honorary hours out of the row of an activity, as nobody served them there."""
    if line["honorary"]:
        return labels["honorary_sum"]
    return line["title"] or labels["imported_sum"]
