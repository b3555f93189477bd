"""Show one row of an import of hours in its preview: a line of text, and its warnings."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from services.volunteers.imports.earlier_hours.domain import (
    DAY,
    PLAUSIBLE_HOURS,
    Amount,
    EarlierRow,
)
from services.volunteers.imports.earlier_hours.operations.carrying import (
    account_of,
    describe_figures,
)
from services.volunteers.imports.earlier_hours.operations.dependencies import (
    is_brought_forward,
)
from services.volunteers.imports.earlier_hours.operations.history import History, NewRow
from services.volunteers.imports.earlier_hours.operations.people import MatchedPerson
from services.volunteers.imports.earlier_hours.operations.preview import Preview
from shared.imports.importer import ParsedRow
from shared.parsing.identity_numbers import redact

_MAX_DESCRIBED = 4


def _overlap_warnings(new: NewRow, history: History) -> Iterator[str]:
    row = new.stored
    period = row["date"] or ""
    if "spans" in row:
        if history.recorded.overlaps(period) or history.imported.overlaps(period):
            yield "overlaps_times"
    elif row.get("is_other_service") is False:
        yield "overlaps_times"
    elif history.recorded.overlaps(period) and "is_other_service" not in row:
        yield "overlaps_recorded"
    if (history.untimed if "spans" in row else history.imported).overlaps(period):
        yield "overlaps_imported"
    # Two rows for one day or with activities are normal. An amount for a longer period without an
    # activity may be a total, so even an equal period counts as an overlap.
    is_total = len(period) != DAY and not row["title"]
    if new.is_identical and "spans" not in row:
        yield "identical"
    elif not is_brought_forward(row) and history.listed.overlaps(period, counts_equal=is_total):
        yield "overlaps_file"


def describe_row(
    row: ParsedRow, person: str, amounts: Sequence[Amount], new: Sequence[EarlierRow] | None
) -> tuple[str, str]:
    """Name the volunteer and the row's new amounts or, if it has none, all of its amounts."""
    parts = [_Part(item.period, redact(item.title), item.minutes) for item in amounts]
    if new:
        parts = [_Part(item["date"] or "", item["title"] or "", item["minutes"]) for item in new]
    if len(parts) > _MAX_DESCRIBED:
        parts = _sum_by_year(parts)
    account = account_of(row)
    zh_figures, en_figures = describe_figures(row, account) if account else ([], [])
    zh = [part.word(undated="未注明日期", unit="小时") for part in parts]
    en = [part.word(undated="no date", unit="h") for part in parts]
    return " · ".join([person, *zh, *zh_figures]), " · ".join([person, *en, *en_figures])


class _Part(NamedTuple):
    period: str
    title: str
    minutes: int

    def word(self, undated: str, unit: str) -> str:
        hours = f"{round(self.minutes / 60, 2):g}"
        return " ".join(filter(None, (self.period or undated, self.title, hours, unit)))


def _sum_by_year(parts: Sequence[_Part]) -> list[_Part]:
    years: Counter[str] = Counter()
    for part in parts:
        years[part.period[:4]] += part.minutes
    return [_Part(year, "", minutes) for year, minutes in sorted(years.items())]


def add_to_preview(
    preview: Preview, new: Sequence[NewRow], person: MatchedPerson, history: History
) -> set[str]:
    """Count a row's new amounts, and return the kinds of warning that they raise."""
    counted = [item for item in new if not item.is_shared]
    warnings = {kind for item in counted for kind in _overlap_warnings(item, history)}
    if len(counted) < len(new):
        warnings.add("merged")
    for item, *_ in counted:
        period = item["date"] or ""
        history.minutes[period] += item["minutes"]
        if not is_brought_forward(item):
            history.listed.add(period)
        if history.minutes[period] > PLAUSIBLE_HOURS[len(period)] * 60:
            warnings.add("implausible")
        # Warn if the period contains the day of death, or if either is unknown.
        if person.death and (person.death["died_on"] or period).startswith(period):
            warnings.add("deceased")
        preview.add(person.volunteer_id, item)
    return warnings
