"""Precomputed sums of the sessions and courses held, which plans and reports read.

A row counts in its organisation and in each one above it: under ALL, and under the set of its plan
items and projects, with the reserved links DUTIES, TRAINING, SUPPORT_VISITS and OUTSIDE_PLAN. Each
such sheet covers a year by month, or a month by day. The slot of a whole month is its first day. A
row that is dated only by a month or a year has that date as its slot.

An amount is named "what|kind|field", with the kind and the names of goods in hexadecimal.

For example, a session on 2026-03-08 adds to the slot "2026-03-01" of the sheets for "2026", and to
the slot "2026-03-08" of those for "2026-03".
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from typing import NamedTuple

from services.registers.core.figures.domain.figures import (
    DUTY_DAYS,
    EXCLUDED_LINKS,
    SCHEDULED_TYPES,
    SUM_FIELDS,
    Sums,
    narrow,
)
from services.registers.core.figures.domain.rows import Line
from shared.json_types import JsonDict

ALL = "all"
HELD_FIELDS = ("what", "kind", "path", "day", "ids", "other_links", "goods", *SUM_FIELDS)
"""The fields of a fact row that its sums depend on."""
DATE_LENGTH = len("2026-01-01")
_AMOUNTS = ("rows", "activities", *SUM_FIELDS)

Links = tuple[str, ...]


class Sheet(NamedTuple):
    period: str
    organisation_id: str
    links: Links

    @property
    def scope(self) -> str:
        return f"{self.period}|{self.organisation_id}"

    @property
    def id(self) -> str:
        return "|".join((self.scope, *self.links))


class Group(NamedTuple):
    """The rows that are summed together. Those ``ahead`` have not ended."""

    organisation_id: str
    links: Links
    month: str
    ahead: bool


def links_of(row: Line) -> list[Links]:
    # Keep the plan items and projects: skip the activity's own id and the trailing other links.
    ids = row["ids"][1 : len(row["ids"]) - row.get("other_links", 0)]
    return [(ALL,), tuple(sorted({*ids}))] if ids else [(ALL,)]


def amounts_of(row: Line) -> dict[str, int]:
    """Return a row's amounts. An activity counts with its last row, which holds its results."""
    amounts = {"rows": 1, "activities": int("people" in row)}
    amounts |= {name: row.get(name, 0) for name in SUM_FIELDS}
    amounts |= {f"goods:{name.encode().hex()}": n for name, n in row.get("goods", {}).items()}
    prefix = f"{row['what']}|{row['kind'].encode().hex()}|"
    return {prefix + name: amount for name, amount in amounts.items() if amount}


def sheet_deltas(
    before: Iterable[Line | None], after: Iterable[Line | None]
) -> dict[Sheet, dict[str, int]]:
    """Return the changes other than 0, by sheet and dotted field."""
    deltas = defaultdict[Sheet, Counter[str]](Counter)
    for sign, rows in ((-1, before), (1, after)):
        for row in rows:
            if row and row.get("what") in SCHEDULED_TYPES:
                for sheet, fields in _fields_by_sheet(row, sign):
                    deltas[sheet].update(fields)
    return {
        sheet: changed
        for sheet, fields in deltas.items()
        if (changed := {name: amount for name, amount in fields.items() if amount})
    }


def _fields_by_sheet(row: Line, sign: int) -> Iterator[tuple[Sheet, dict[str, int]]]:
    day = row["day"]
    amounts = amounts_of(row)
    slots = {day[:4]: f"{day[:7]}-01", day[:7]: day} if len(day) == DATE_LENGTH else {day[:4]: day}
    for period, slot in slots.items():
        fields = {f"slots.{slot}.{name}": sign * amount for name, amount in amounts.items()}
        for links in links_of(row):
            for key in {*row["path"].strip("/").split("/")}:
                yield Sheet(period, key, links), fields


def as_sums(group: Group, amounts: Mapping[str, int]) -> list[Sums]:
    """Split a group's amounts by row type and kind."""
    sums: dict[tuple[str, str], JsonDict] = {}
    fields = group._asdict()
    zeros = dict.fromkeys(_AMOUNTS, 0)
    for name, amount in amounts.items():
        if not amount:
            continue
        what, kind, field, goods = _parse_name(name)
        if (what, kind) not in sums:
            key = {"what": what, "kind": kind, **fields}
            sums[what, kind] = {"_id": key, "goods": [], **zeros}
        sums[what, kind][field] += [{goods: amount}] if field == "goods" else amount
    return [*sums.values()]


def narrow_totals(sums: Sequence[Sums], only: str) -> list[Sums]:
    """Apply the filter ``only``, if any, to the sums under ALL, DUTIES and TRAINING.

    No sheet holds just the ordinary activities. They are the totals together with the negated sums
    of what is left out: 110 sessions, -97 shifts of a duty and -2 classes make 11.
    """
    if only == DUTY_DAYS:
        return narrow(sums, only)
    excluded = EXCLUDED_LINKS.get(only, set())
    totals = [group for group in sums if ALL in group["_id"]["links"]]
    negated = [
        {"_id": group["_id"], **{name: -group[name] for name in _AMOUNTS}}
        for group in sums
        if excluded.intersection(group["_id"]["links"])
    ]
    return totals + negated


@lru_cache(maxsize=1_024)
def _parse_name(name: str) -> tuple[str, str, str, str]:
    what, kind, rest = name.split("|")
    field, _, goods = rest.partition(":")
    return what, bytes.fromhex(kind).decode(), field, bytes.fromhex(goods).decode()
