"""Registers of what lasts, places and projects: their columns are the fields of their kind."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from services.registers.cases.asked import asked_at, fitted
from services.registers.cases.places import PLACES
from services.registers.cases.projects import PROJECTS
from services.registers.context import Context
from services.registers.domain.headings import Column
from services.registers.domain.plan import Target
from services.registers.http.registers.register import MOST, UNIT, Register, Row
from services.registers.views.figures import Asked
from services.registers.views.places import USE, use_of
from shared.cases import Field, Kind
from shared.cases.kind import Record
from shared.cases.own import OfficeForm
from shared.cases.shown import Names, state_of, text_of
from shared.cases.standing import rows_of

_LEFT_OUT = ("organisation", "yes", "point", "map", "radius", "budget")
"""Kinds and names of fields that have no column of their own."""


def cell_of(one: Field, value: Any, names: Names) -> str | int | None:
    """A value in a table: a number to reckon with, a day as one sorts it."""
    plain = one.kind in ("number", "measure", "date")
    return value if plain else text_of(one, value, names)


def _told(kind: Kind) -> list[Field]:
    """Fields with a column of their own."""
    return [one for one in kind.fields if one.kind not in _LEFT_OUT and one.name not in _LEFT_OUT]


def _points(kind: Kind) -> list[str]:
    return [one.name for one in kind.fields if one.kind == "yes"]


def _met(kind: Kind, row: Record, form: OfficeForm) -> str:
    """How many points of the standard, of those that its office asks for."""
    said = [row[name] for name in _points(kind) if name not in form.without]
    said += [row.get("own", {}).get(one.name, False) for one in form.own if one.kind == "yes"]
    return f"{sum(said)}/{len(said)}"


def _rows(kind: Kind, use: bool, asked: Asked) -> list[Row]:
    """What was there at some time of the period; ``use``: with what was held there."""
    store, path, period = asked.context.store, asked.organisation["path"], asked.period
    units = {one["_id"]: one["name"] for one in store.copies.within([path])}
    query = {
        "organisation_id": {"$in": [*units]},
        "status": {"$ne": "void"},
        "starts": {"$not": {"$gt": period.last}},
        "ends": {"$not": {"$lt": period.first}},
        "left_on": {"$not": {"$lt": period.first}},
    }
    found = rows_of(kind, asked.context).latest(query, None, MOST)
    names, said = Names(kind, found, asked.context), store.forms.of(kind.collection)
    forms = {path: fitted(path, said) for path in {row["organisation_path"] for row in found}}
    used = use_of([row["_id"] for row in found], period, context=asked.context) if use else {}
    return [
        {
            **used.get(row["_id"], {}),
            **{one.name: cell_of(one, row.get(one.kept), names) for one in _told(kind)},
            "organisation": units[row["organisation_id"]],
            "standard": _met(kind, row, form),
            **{f"own.{one.name}": cell_of(one, value, names) for one, value in form.said(row)},
            "state": state_of(kind, row),
        }
        for row in found
        for form in [forms[row["organisation_path"]]]
    ]


def _own(kind: Kind, path: str, context: Context) -> list[Column]:
    """What the office asks besides."""
    own = asked_at(kind.collection, path, context).own
    return [Column(f"own.{one.name}", one.name, one.name) for one in own]


def _register(kind: Kind, zh: str, en: str, use: Mapping[str, Target] | None = None) -> Register:
    """``use``: figures of what was held there."""
    head, *others = (Column(one.name, *one.words) for one in _told(kind))
    others += [Column("standard", "达标项数", "Points of the standard")] if _points(kind) else []
    for name, one in (use or {}).items():
        counted = "counted" if name == "people" else ""
        others.append(Column(name, one.zh, one.en.capitalize(), source=counted))
    columns = (head._replace(also=("名称",)), UNIT, *others, Column("state", "状态", "State"))
    return Register((zh, en), columns, partial(_rows, kind, bool(use)), partial(_own, kind))


PLACES_REGISTER = _register(PLACES, "阵地台账", "Places", USE)
PROJECTS_REGISTER = _register(PROJECTS, "项目台账", "Projects")
