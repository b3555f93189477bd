"""Carry the periods in which people belonged to a team through Move out and Move in.

The table of teams has a row for each present or former member, with one cell such as
``{"number": "123456789012", "periods": [{"since": "2026-01-01", "until": null}]}``. People keep
their volunteer numbers in a move.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from marshmallow import Schema, fields
from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain.team_periods import replace_periods
from services.volunteers.core.records.domain.types import Volunteer
from shared.imports.columns import Column
from shared.imports.json_cells import format_json, json_as
from shared.people.team_periods import TeamPeriod, list_periods

History = Mapping[str, Any]
"""A volunteer's ``number``, and her ``periods`` as pairs of first and last day."""


class _Period(Schema):
    since = fields.Date(load_default=None)
    until = fields.Date(load_default=None)


class _HistoryCell(Schema):
    number = fields.String(required=True)
    periods = fields.List(fields.Nested(_Period()), required=True)


COLUMN = Column(
    "history",
    "迁出时的在队时间",
    "Periods of membership at Move out",
    "由“数据迁出”填写。",
    "Filled in by Move out.",
    parse=json_as(fields.Nested(_HistoryCell())),
    listed=False,
)


def format_history(person: Volunteer, periods: Sequence[TeamPeriod]) -> str | None:
    rows = [{"since": period.since or None, "until": period.until or None} for period in periods]
    return format_json({"number": person["number"], "periods": rows})


def read_history(cell: Mapping[str, Any] | None) -> History | None:
    """Convert a parsed cell to values that an import can store until it is confirmed."""
    if not cell:
        return None
    periods = [[str(row["since"] or ""), str(row["until"] or "")] for row in cell["periods"]]
    return {"number": cell["number"], "periods": periods}


def find_without_history(
    history: History | None, team_id: str, context: Context, session: ClientSession | None = None
) -> Volunteer | None:
    """Return the row's volunteer, unless she has periods in the team. No file changes those."""
    person = context.store.people.find_numbered(history["number"], session) if history else None
    if person is None or person.get("merged_into") or person.get("closed") == "erased":
        return None
    return None if any(row.team_id == team_id for row in list_periods(person)) else person


def restore_history(
    history: History, volunteer_id: str, team_id: str, context: Context, session: ClientSession
) -> None:
    """Give her the row's periods in place of the start that joining gave her."""
    people = context.store.people
    person = people.get(volunteer_id, session)
    periods = [TeamPeriod(team_id, since, until) for since, until in history["periods"]]
    changes = replace_periods(person, team_id, periods)
    people.change(person, changes, told="teams", at=context.clock(), session=session)
