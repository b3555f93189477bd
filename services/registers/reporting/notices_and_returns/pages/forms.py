"""Read the forms of notices and answers into the API's schemas, and list their options.

Inputs are named "figures.<indicator key>" and "rows.<row>.<column>".
"""

from dataclasses import dataclass
from http import HTTPStatus
from typing import Any, NamedTuple

from flask import request
from marshmallow import Schema

from services.registers.context import Context
from services.registers.reporting.notices_and_returns import schemas
from services.registers.reporting.notices_and_returns.cases.answers import Entry
from services.registers.reporting.notices_and_returns.cases.reading import OpenReturn
from services.registers.reporting.notices_and_returns.domain.asks import CHILDREN, CHOSEN, LEVELS
from services.registers.reporting.notices_and_returns.domain.records import (
    MAX_COLUMNS,
    MAX_ROWS,
    Asks,
    ReportPeriod,
)
from services.registers.reporting.notices_and_returns.views.labels import format_value, report_label
from services.registers.reporting.notices_and_returns.views.organisations import (
    active_below,
    coordinators_of,
)
from shared.json_types import JsonDict
from shared.office.invitation_links import invite_coordinator_url
from shared.pages import Form, t
from shared.pages.carried_files import read_carried_file
from shared.pages.form_data import form_to_json
from shared.replicas.records import OrganisationReplica
from shared.web import current

Options = list[tuple[str, str]]
ROWS_AT_A_TIME = 3
_LEVEL_NAMES = {
    "county": ("所有县（区）", "All counties"),
    "town": ("所有镇（街道）", "All towns"),
    "village": ("所有村（社区）", "All villages"),
    "grid": ("所有网格", "All grids"),
    "unit": ("所有单位", "All units"),
}


class Unreachable(NamedTuple):
    """An organisation without a coordinator who could read a notice."""

    name: str
    invitation_url: str  # "" unless the caller may appoint one


@dataclass(frozen=True, slots=True)
class RecipientOptions:
    """``unreachable`` has, by audience, its members without a coordinator, if there are any."""

    audiences: Options
    organisations: Options
    unreachable: dict[str, list[Unreachable]]


def recipient_options(sender: OrganisationReplica, context: Context) -> RecipientOptions:
    """List the groups and organisations below the sender. All are empty if there are none."""
    below = active_below(sender, context)
    depth = sender["path"].count("/") + 1
    children = [row for row in below if row["path"].count("/") == depth]
    audiences = [(CHILDREN, _counted(t("所有直属下级", "All directly below"), len(children)))]
    members_by_audience = {CHILDREN: children, CHOSEN: below}
    for level in LEVELS:
        members = [row for row in below if row.get("level") == level]
        # Do not offer a level that is the same as "All directly below".
        if members and members != children:
            audiences.append((level, _counted(t(*_LEVEL_NAMES[level]), len(members))))
            members_by_audience[level] = members
    audiences.append((CHOSEN, t("选定的组织", "Chosen organisations")))
    coordinators = coordinators_of(below, context)
    names = []
    for row in below:
        note = "" if coordinators[row["_id"]] else t("（没有干部账号）", " (no account)")
        names.append((row["_id"], "\u3000" * (row["path"].count("/") - depth) + row["name"] + note))
    unreachable = {
        audience: [
            Unreachable(row["name"], invite_coordinator_url(row["_id"], row["path"], current()))
            for row in members
            if not coordinators[row["_id"]]
        ]
        for audience, members in members_by_audience.items()
    }
    return RecipientOptions(
        audiences if below else [], names, {key: rows for key, rows in unreachable.items() if rows}
    )


def asks_for_wechat(form: Form) -> bool:
    """Return whether the form was submitted only to get the notice's text, and not to send it."""
    return form.sent and "wechat" in form.submitted


def _counted(label: str, count: int) -> str:
    return label + t(f"（{count}个）", f" ({count})")


def report_options(year: int) -> Options:
    """List the reports to ask for. A value is "2026-1" for a half-year, or "2026-" for a year."""
    periods = ((year, None), (year, 1), (year, 2), (year - 1, None))
    return [
        (f"{year}-{half or ''}", report_label(ReportPeriod(year=year, half=half)))
        for year, half in periods
    ]


def _files() -> list[JsonDict]:
    uploads = request.files.getlist("files")
    return [{"name": upload.filename, "content": upload.read()} for upload in uploads if upload]


def _carried_files(form: Form) -> list[JsonDict]:
    """Return the table of hours that the form brought along, unless it was unticked."""
    carried = read_carried_file()
    return [carried._asdict()] if carried and form.ticked("is_attached") else []


def load_dispatch(form: Form, schema: Schema, **values: Any) -> JsonDict:
    body: JsonDict = schema.load(
        form_to_json(schema, form.submitted) | {"files": _files()} | values
    )
    return body


def load_notice(form: Form) -> JsonDict:
    """Load a new notice, leaving out the columns that have no name."""
    columns = [
        {"name": name, "kind": form.value(f"columns.{index}.kind")}
        for index in range(MAX_COLUMNS)
        if (name := form.value(f"columns.{index}.name").strip())
    ]
    year, _, half = form.value("report").partition("-")
    report = {"year": _integer(year), "half": _integer(half)} if year else None
    return load_dispatch(form, schemas.NewOfficeNotice(), columns=columns, report=report)


def _integer(text: str) -> int | str | None:
    """Convert a short run of digits, and leave other text for the schema to refuse."""
    return int(text) if text.isascii() and text.isdigit() and len(text) < 10 else text or None


def answer_form(opened: OpenReturn) -> Form:
    """Build the answer form, filled in from the records and the last answer."""
    values: JsonDict = {
        f"figures.{question.indicator.key}": format_value(question.suggested)
        for question in opened.questions
        if question.suggested is not None
    }
    if previous := opened.record["answer"]:
        # On an assigned plan item, each answer is a new progress note rather than a correction.
        values["note"] = "" if opened.record["task_id"] else previous["note"]
        # This is None if passing the notice on has changed what the recipient must enter.
        if opened.own_part.previous:
            values["has_no_rows"] = not (previous["rows"] or opened.suggested_rows)
    for index, cells in enumerate(opened.suggested_rows):
        values |= {f"rows.{index}.{position}": cell for position, cell in enumerate(cells)}
    return Form(values | {"is_attached": True}, "answer")


def count_rows(form: Form, opened: OpenReturn) -> int:
    """Return how many rows of the table the form shows."""
    if not opened.notice["asks"]["has_many_rows"]:
        return 1
    names = form.submitted if form.sent else form.first
    # After a merger, the prefilled rows of two organisations can exceed the limit.
    limit = max(MAX_ROWS, len(opened.suggested_rows))
    count = sum(f"rows.{index}.0" in names for index in range(limit))
    has_room = not form.sent or "add_rows" in form.submitted
    return min(count + ROWS_AT_A_TIME * has_room, limit) or 1


def basis_of(form: Form, opened: OpenReturn) -> str:
    """Return the revision that the form sends back, for optimistic locking.

    After a validation error the form keeps its old revision. It gets the current one only when it
    is first opened, or together with the warning that the return has changed.
    """
    is_unwarned = form.sent and form.status != HTTPStatus.CONFLICT
    return form.value("basis") if is_unwarned else str(opened.own_part.revision)


def cell_labels(asks: Asks, row_count: int) -> dict[str, str]:
    """Name each cell of a table with several rows by its row and column."""
    return {
        f"rows.{index}.{position}": t(f"第{index + 1}行，", f"Row {index + 1}, ") + column["name"]
        for index in range(row_count if asks["has_many_rows"] else 0)
        for position, column in enumerate(asks["columns"])
    }


def load_entry(form: Form, opened: OpenReturn) -> Entry:
    keys = [question.indicator.key for question in opened.questions]
    positions = range(len(opened.notice["asks"]["columns"]))
    rows = [
        [form.value(f"rows.{index}.{position}") for position in positions]
        for index in range(count_rows(form, opened))
    ]
    body = {
        "figures": {key: form.value(f"figures.{key}") for key in keys},
        # Keep empty rows so that errors name the right one, unless they would exceed the limit.
        "rows": rows if len(rows) <= MAX_ROWS else [*filter(any, rows)],
        "has_no_rows": form.ticked("has_no_rows"),
        "is_rate_checked": form.ticked("is_rate_checked"),
        "files": [*_carried_files(form), *_files()],
        "note": form.value("note"),
        "revision": _integer(form.value("basis")),
    }
    return Entry(**schemas.ReturnEntry().load(body))
