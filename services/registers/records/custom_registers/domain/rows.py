"""A row's values, what is derived from them, and what the row adds to its register's sums.

c1, c2, …  the values as text: an exact decimal, a day, month or year, or an id; or a file
title      the text, or the volunteer's name, in the column that names the row
day        the day from which the row counts; ``until``: the day from which it no longer exists
edits      in a "stock" register, the values that edits replaced; see past.py
_people    a Mention for each volunteer whom the row has ever linked
_digests   hashes of its first and its current values, by which an import recognises it
_erased    the columns whose values were erased, which an earlier export must not bring back

A register is a table whose columns an office defines. ``date_key`` is the column by whose date rows
count, or "". ROW_COUNT is the key of the number of rows among the sums.
"""

import hashlib
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from decimal import Decimal
from typing import NamedTuple, TypedDict

from services.registers.core.figures.domain.indicators import Indicator, parse_value
from services.registers.core.figures.domain.registers import FIRST_YEAR, ROW_COUNT
from services.registers.records.custom_registers.domain.definitions import (
    NUMBERS,
    Register,
    RegisterColumn,
    date_key,
    shown_columns,
)
from services.registers.records.custom_registers.domain.errors import (
    CountingDateOutOfRange,
    NotARegisterChoice,
    RegisterRowIdUnclear,
    RegisterTakesNoIdNumbers,
    RegisterTakesNoPhones,
)
from services.registers.records.custom_registers.domain.past import (
    Row,
    list_turning_days,
    row_as_on,
)
from shared.json_types import JsonDict
from shared.parsing.identity_numbers import has_identity_number
from shared.parsing.personal_numbers import has_mobile_number
from shared.time.periods import first_day, last_day

_TITLE_LENGTH = 100


class Mention(TypedDict):
    key: str
    volunteer_id: str
    name: str
    """Her name at that time, by which erasure finds her in the row's text."""


class SumKey(NamedTuple):
    organisation_id: str
    period: str
    """A year, a month or a day. Each row is in one sum of each length."""
    side: str
    """The rows that were "added" in the period, or that "ended" in it.

    A row with earlier values is not "added". For a stock, each of its versions "began" and "ended".
    Its present values are "revised", which counts only if the register comes to count by year.
    """


def clean_value(register: Register, column: RegisterColumn, text: str, today: date) -> str:
    """Check a text, number, choice or ISO date, and return it as it is stored."""
    key = column["key"]
    kind = column["kind"]
    unit = column["unit"]
    if kind == "text" and has_identity_number(text):
        raise RegisterTakesNoIdNumbers(field=key)
    if kind in NUMBERS:
        # In a column of 万元, 5万 means 5万元 and not 50,000 of them.
        text += "元" if unit == "万元" and text.endswith("万") else ""
        # The nameless indicator only passes the unit to the statistics' number parser.
        text = f"{parse_value(Indicator(key, '', '', unit), text, key):f}"
    # Only a register marked as personal data (``names_people``) may hold phones, and only as text.
    bars_phones = kind in NUMBERS or (kind == "text" and not register["names_people"])
    if bars_phones and has_mobile_number(text):
        raise RegisterTakesNoPhones(field=key)
    if kind == "choice" and text not in column["choices"]:
        raise NotARegisterChoice(field=key, choices=" / ".join(column["choices"]))
    if kind == "counting_date" and not date(FIRST_YEAR, 1, 1) <= first_day(text) <= today:
        raise CountingDateOutOfRange(field=key, first=f"{FIRST_YEAR}-01-01")
    return text


def counting_day(period: str | None, today: date) -> str:
    """Count from the last day of a month or year, but no later than the day of entry."""
    return str(min(last_day(period), today) if period else today)


def ending_day(register: Register, row: Row, period: str, today: date, field: str) -> str:
    """Return a row's ``until``. Raises CountingDateOutOfRange."""
    start = first_day(row.get(date_key(register)) or str(FIRST_YEAR))
    if last_day(period) < start or today < first_day(period):
        raise CountingDateOutOfRange(field=field, first=str(start))
    return counting_day(period, today)


class RowId(NamedTuple):
    """A row's id in an export, with the day whose values it shows if they are not today's."""

    key: str
    day: str = ""


def format_row_id(row_id: RowId) -> str:
    """Return the id as exports have it. The letter keeps Excel from reading it as a number."""
    return f"R{row_id.key}_{row_id.day}" if row_id.day else f"R{row_id.key}"


def parse_row_id(text: str, field: str) -> RowId:
    """Read what ``format_row_id`` wrote. Raises RegisterRowIdUnclear for other text."""
    if not (match := re.fullmatch(r"R([0-9a-f]{24})(?:_(\d{4}-\d\d-\d\d))?", text)):
        raise RegisterRowIdUnclear(field=field)
    return RowId(match[1], match[2] or "")


def derive(
    register: Register, row: Row, before: Row, names: Mapping[str, str], today: date
) -> JsonDict:
    """Return the derived fields of a new or edited row. ``names`` are its volunteers', by id."""
    key = date_key(register)
    title = row.get(register["title_key"]) or ""
    is_same_date = before and (before.get(key) or "") == (row.get(key) or "")
    mentions: list[Mention] = [*row.get("_people", ())]
    for column in shown_columns(register, "volunteer"):
        if (person_id := row.get(column["key"], "")) in names:
            mention = Mention(key=column["key"], volunteer_id=person_id, name=names[person_id])
            mentions += [mention] * (mention not in mentions)
    return {
        "title": names.get(title, title)[:_TITLE_LENGTH],
        # ``counting_day`` depends on today, so an unrelated edit must not compute it again.
        "day": before["day"] if is_same_date else counting_day(row.get(key), today),
        "_people": mentions,
        "_digests": [*before.get("_digests", ())[:1], digest_of(register, row)],
    }


def digest_of(register: Register, row: Row) -> str:
    """Hash a row's values. Digests are stored, so a new format would no longer match them."""
    keys = (column["key"] for column in shown_columns(register) if column["kind"] != "file")
    values = [(key, row[key]) for key in keys if row.get(key)]
    return hashlib.sha256(repr((register["_id"], values)).encode()).hexdigest()[:24]


def current_mentions(row: Row, person_ids: Iterable[str]) -> list[Mention]:
    """Return these people's mentions whose column still links them."""
    own = (mention for mention in row["_people"] if mention["volunteer_id"] in person_ids)
    return [mention for mention in own if row.get(mention["key"]) == mention["volunteer_id"]]


def is_about(row: Row, mentions: Iterable[Mention]) -> bool:
    """Check whether the row is named after one of these people, as in a talent pool."""
    return "".join(row["title"].split()) in ("".join(item["name"].split()) for item in mentions)


def sum_changes(
    register: Register, before: Iterable[Row], after: Iterable[Row]
) -> dict[SumKey, dict[str, Decimal]]:
    """Return the amounts, by column key, by which replacing some rows changes each sum."""
    # Include hidden and unsummed numbers, so that showing or summing one later needs no recount.
    keys = [column["key"] for column in register["columns"] if column["kind"] in NUMBERS]
    sums: dict[SumKey, dict[str, Decimal]] = defaultdict(lambda: defaultdict(Decimal))
    for sign, rows in ((-1, before), (1, after)):
        for row in (row for row in rows if row["status"] != "void"):
            for side, day, version in _list_sides(row):
                amounts = {key: Decimal(version[key]) for key in keys if version.get(key)}
                for period in (day[:4], day[:7], day):  # year, month and day
                    total = sums[SumKey(row["organisation_id"], period, side)]
                    total[ROW_COUNT] += sign
                    for key, amount in amounts.items():
                        total[key] += sign * amount
    return {key: amounts for key, amounts in sums.items() if any(amounts.values())}


def _list_sides(row: Row) -> Iterator[tuple[str, str, Row]]:
    """Yield each side of the sums that a row is in, with the day and the values that it adds."""
    start = row["day"]
    # A row without a date counts from its entry. If it had ended by then, it never counts.
    until = row.get("until") and max(row["until"], start)
    turns = [day for day in list_turning_days(row) if start < day and not (until and until <= day)]
    days = sorted([start, *turns])
    is_edited = bool(row.get("edits"))
    if is_edited:
        yield "revised", start, row
    for first, end in zip(days, [*days[1:], until], strict=True):
        version = row_as_on(row, first)
        yield "began" if is_edited else "added", first, version
        if end:
            yield "ended", end, version
