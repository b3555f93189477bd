"""Helpers that the tests of this folder share."""

from datetime import date, datetime
from decimal import Decimal

from services.hours.reporting.handovers.domain.columns import Column
from services.hours.reporting.handovers.domain.hints import read_demands
from services.hours.reporting.handovers.domain.proposals import propose_columns
from services.hours.reporting.handovers.domain.unused_text import check_column
from services.hours.reporting.handovers.operations.templates import VOCABULARY
from shared.spreadsheets.templates.blanking import Hints, make_blank
from shared.spreadsheets.templates.guidance import read_guidance
from shared.spreadsheets.templates.values import Moment, as_text
from tests.support.form_templates import build

START = datetime(2026, 5, 4, 9, 2)  # noqa: DTZ001

VALUES = {
    "name": "王秀英",
    "sex": "女",
    "identity_kind": "居民身份证",
    "birth_date": Moment(date(1967, 3, 12), "1967-03-12"),
    "times": 1,
    "kind": "助老",
    "date": Moment(date(2026, 5, 4), "2026-05-04"),
    "start": Moment(START, "2026-05-04 09:02"),
    "start_time": Moment(START.time(), "09:02"),
    "hours": Decimal(148) / 60,
    "minutes": 148,
    "whole_hours": 2,
    "extra_minutes": 28,
}

HEAD = ["姓名", "服务日期", "服务时长"]


def blank_of(*rows, extra=lambda book, sheet: None):
    def draw(book):
        sheet = book.add_worksheet("时长")
        for number, row in enumerate(rows):
            sheet.write_row(number, 0, row)
        extra(book, sheet)

    return make_blank("模板", build(draw), VOCABULARY, Hints())


def review(*rows, **more):
    """Return the proposed cells after the name, and each unused text with its reason."""
    blank = blank_of(*rows, **more)
    guidance = read_guidance(blank.extension, blank.content, blank.layout)
    columns = list(map(Column, propose_columns(blank.layout, guidance), guidance.columns))
    demands = read_demands(blank.layout, guidance, [column.holds for column in columns])
    unused = [
        (breach.reason, breach.text)
        for parts in zip(blank.layout["columns"], columns, demands.columns, strict=True)
        for breach in check_column(*parts, [VALUES])
    ]
    unused += [("note", note) for note in demands.unread_notes]
    return [as_text(column.write(VALUES)) for column in columns[1:]], unused
