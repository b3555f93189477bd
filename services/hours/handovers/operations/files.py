"""Build a hand-over's download: the filled template, or a zip of one for each activity.

A *hand-over* reports hours to another platform, and the *template* is that platform's spreadsheet.
``numbers`` are the ID numbers to print, by volunteer id.
"""

import io
import re
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import NamedTuple
from zipfile import ZipFile

from services.hours.context import Context
from services.hours.handovers.domain.contents import EMPTY, FIXED
from services.hours.handovers.domain.refusals import MAX_FILES, TooManyActivityFiles
from services.hours.handovers.domain.services import (
    Service,
    group_by_activity,
    group_rows,
    list_people,
)
from services.hours.handovers.operations.cells import SUMMED, CellSource
from services.hours.handovers.operations.templates import list_headings
from services.hours.handovers.store import Template
from shared.parsing.text import clean_text
from shared.security.auth import Identity
from shared.security.identity_tickets import IdentityNumber
from shared.spreadsheets.sheets import MAX_UNCOMPRESSED
from shared.spreadsheets.templates.filling import Row, fill
from shared.spreadsheets.templates.values import Value

_FORBIDDEN_IN_NAME = re.compile(r'[\\/:*?"<>|.\s]+')
_MAX_TITLE_LENGTH = 40


class FilledFile(NamedTuple):
    content: bytes
    extension: str


def check_file_count(template: Template, services: Sequence[Service]) -> None:
    """Raise TooManyActivityFiles. A large template allows fewer, as each is a copy of it."""
    limit = min(MAX_FILES, MAX_UNCOMPRESSED // template["unpacked_bytes"])
    if template["file_per_activity"] and len({row["activity_id"] for row in services}) > limit:
        raise TooManyActivityFiles(most=limit)


def build_file(
    template: Template,
    services: Sequence[Service],
    numbers: Mapping[str, IdentityNumber],
    *,
    by: Identity,
    context: Context,
) -> FilledFile:
    check_file_count(template, services)
    source = _load_source(template, services, numbers, by, context)
    if not template["file_per_activity"]:
        return FilledFile(_fill_one(template, services, source), template["extension"])
    out = io.BytesIO()
    with ZipFile(out, "w") as archive:
        for number, group in enumerate(group_by_activity(services), 1):
            title = _FORBIDDEN_IN_NAME.sub(" ", clean_text(group[0]["activity_title"]))
            name = f"{number:02d} {group[0]['date']} {title[:_MAX_TITLE_LENGTH]}".strip()
            archive.writestr(f"{name}.{template['extension']}", _fill_one(template, group, source))
    return FilledFile(out.getvalue(), "zip")


def _load_source(
    template: Template,
    services: Sequence[Service],
    numbers: Mapping[str, IdentityNumber],
    by: Identity,
    context: Context,
) -> CellSource:
    store = context.store
    # Of people outside the caller's organisations, only the name and volunteer number are given.
    people = {
        key: person
        if by.reaches("coordinator", person["organisation_path"])
        else {"name": person["name"], "number": person["number"]}
        for key, person in store.copies.people(list_people(services)).items()
    }
    organisation_ids = {row["organisation_id"] for row in services}
    organisation_ids |= {person.get("organisation_id", "") for person in people.values()}
    # Write Chinese values if any heading has a Chinese character.
    is_chinese = re.search("[\u4e00-\u9fff]", "".join(list_headings(template["layout"])))
    return CellSource(
        people=people,
        numbers=numbers,
        activities=store.certificates.names.activities(row["activity_id"] for row in services),
        organisations=store.copies.organisations(organisation_ids),
        language="zh" if is_chinese else "en",
        date_style=template["date_style"],
        zone=context.zone,
    )


def _fill_one(template: Template, services: Sequence[Service], source: CellSource) -> bytes:
    """Return one copy of the template, filled with these services.

    ``layout["columns"]`` says where each column is in the sheet, and ``template["columns"]`` says,
    in the same order, what it ``holds``: nothing (EMPTY), the same ``text`` in every row (FIXED),
    or a named value such as "hours". ``row_unit`` chooses a row for each "person" or each
    "service". A row maps column positions to values.
    """
    layout = template["layout"]
    columns = {
        place["position"]: choice
        for place, choice in zip(layout["columns"], template["columns"], strict=True)
        if choice["holds"] != EMPTY
    }
    rows: list[Row] = []
    for serial, group in enumerate(group_rows(services, template["row_unit"]), 1):
        cells = source.describe(group) | {"serial": serial}
        rows.append(
            {
                position: choice["text"] if choice["holds"] == FIXED else cells.get(choice["holds"])
                for position, choice in columns.items()
            }
        )
    totals = {
        position: _add_up([row[position] for row in rows])
        for position, choice in columns.items()
        if choice["holds"] in SUMMED
    }
    return fill(template["extension"], template["content"], layout, rows, totals)


def _add_up(values: Sequence[Value]) -> Decimal:
    return sum((Decimal(value) for value in values if isinstance(value, int | Decimal)), Decimal())
