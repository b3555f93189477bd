"""The request and response schemas of notices and returns."""

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from typing import Any, get_args

from marshmallow import Schema, fields, validate

from services.registers.core.figures.domain.indicators import plain_number
from services.registers.reporting.notices_and_returns.cases.notices import Dispatch
from services.registers.reporting.notices_and_returns.domain import records, status
from services.registers.reporting.notices_and_returns.domain.asks import AUDIENCES
from shared.cases.schema_fields import CaseAttachment, CaseUpload
from shared.web.schemas import Id, Input, Instant, Prose, Text, WholeNumber, YesNo


class _Typed(Prose):
    """A cell or figure: a JSON number, or a text such as "1.2万". Null is blank."""

    def __init__(self) -> None:
        super().__init__(min=0, max=records.MAX_CELL_LENGTH, allow_none=True)

    def deserialize(self, value: Any, *args: Any, **kwargs: Any) -> Any:
        is_number = isinstance(value, int | float) and not isinstance(value, bool)
        text = f"{Decimal(str(value)):f}" if is_number else value
        return super().deserialize(text, *args, **kwargs) or ""


class _Exact(fields.Float):
    """A stored decimal, as a JSON number."""

    def _serialize(self, value: Any, *args: Any, **kwargs: Any) -> Any:
        return None if value is None else plain_number(Decimal(value))


def _figures() -> fields.Dict:
    return fields.Dict(fields.String(), _Exact(allow_none=True))


def _day(**options: Any) -> fields.Date:
    return fields.Date(validate=validate.Range(date(2000, 1, 1), date(2100, 12, 31)), **options)


def _files() -> fields.List[Any]:
    return fields.List(fields.Nested(CaseUpload), load_default=list)


class NoticeColumn(Input):
    name = Prose(required=True, max=40)
    kind = fields.String(required=True, validate=validate.OneOf(("text", "number")))


class NoticeReport(Input):
    year = WholeNumber(required=True, min=2000, max=2100)
    half = WholeNumber(load_default=None, min=1, max=2)


class NoticeDispatch(Input):
    """The recipients and due day of a notice, with its sender's words and files."""

    audience = fields.String(
        required=True,
        validate=validate.OneOf(AUDIENCES),
        metadata={"description": "Those directly below, a whole level, or `organisation_ids`."},
    )
    organisation_ids = fields.List(
        Id(), load_default=list, validate=validate.Length(max=records.MAX_RECIPIENTS)
    )
    due = _day(required=True)
    text = Prose(min=0, max=10_000, load_default="")
    files = _files()


class NewOfficeNotice(NoticeDispatch):
    """A notice. Without indicators, columns, a file or a report, it is only to be read."""

    organisation_id = Id(load_default=None, metadata={"description": "By default your own."})
    title = Prose(required=True, max=100)
    indicators = fields.List(
        Text(max=40), load_default=list, validate=validate.Length(max=records.MAX_INDICATORS)
    )
    first = _day(load_default=None)
    last = _day(load_default=None)
    columns = fields.List(
        fields.Nested(NoticeColumn),
        load_default=list,
        validate=validate.Length(max=records.MAX_COLUMNS),
    )
    has_many_rows = YesNo(load_default=False)
    needs_file = YesNo(load_default=False)
    report = fields.Nested(NoticeReport, load_default=None)


def dispatch_of(body: Mapping[str, Any]) -> Dispatch:
    return Dispatch(
        audience=body["audience"],
        organisation_ids=body["organisation_ids"],
        due=body["due"].isoformat(),
        text=body["text"],
        files=body["files"],
    )


def asks_of(body: Mapping[str, Any]) -> records.Asks:
    return {
        "indicators": body["indicators"],
        "first": body["first"] and body["first"].isoformat(),
        "last": body["last"] and body["last"].isoformat(),
        "columns": body["columns"],
        "has_many_rows": body["has_many_rows"] and bool(body["columns"]),
        "needs_file": body["needs_file"],
        "report": body["report"],
    }


class NoticeExtension(Input):
    due = _day(required=True)


class ReturnRejection(Input):
    reason = Prose(required=True, min=2, max=500)


class ReturnEntry(Input):
    """An answer for the whole organisation or, if `adds_collected`, only for its own part."""

    figures = fields.Dict(
        Text(max=40), _Typed(), load_default=dict, metadata={"description": "By indicator key."}
    )
    rows = fields.List(
        fields.List(_Typed(), validate=validate.Length(max=records.MAX_COLUMNS)),
        load_default=list,
        validate=validate.Length(max=records.MAX_ROWS),
    )
    has_no_rows = YesNo(load_default=False)
    is_rate_checked = YesNo(
        load_default=False, metadata={"description": "Confirm a percentage above 100."}
    )
    files = _files()
    note = Prose(min=0, max=1000, load_default="")
    revision = WholeNumber(
        load_default=None, metadata={"description": "Refuse the answer if the return is newer."}
    )


class NoticeAsks(Schema):
    indicators = fields.List(fields.String())
    first = fields.String(allow_none=True)
    last = fields.String(allow_none=True)
    columns = fields.List(fields.Dict())
    has_many_rows = fields.Boolean()
    needs_file = fields.Boolean()
    report = fields.Dict(allow_none=True)


class OfficeNotice(Schema):
    notice_id = fields.String(attribute="_id")
    organisation_id = fields.String()
    at = Instant()
    status = fields.String()
    title = fields.String()
    text = fields.String()
    due = fields.String()
    asks = fields.Nested(NoticeAsks)
    attachments = fields.List(fields.Nested(CaseAttachment))
    task_id = fields.String(allow_none=True)


class ListedOfficeNotice(OfficeNotice):
    recipients = fields.Integer()
    missing = fields.Integer()


class OfficeNotices(Schema):
    items = fields.List(fields.Nested(ListedOfficeNotice))
    next_cursor = fields.String(allow_none=True)


class ReturnReceipt(Schema):
    by = fields.String()
    at = Instant()


class ReturnRow(Schema):
    organisation_id = fields.String()
    cells = fields.List(fields.String())


class ReturnStanding(Schema):
    return_id = fields.String(attribute="_id")
    notice_id = fields.String()
    organisation_id = fields.String()
    organisation = fields.String()
    title = fields.String()
    due = fields.String()
    state = fields.String(validate=validate.OneOf(get_args(status.State)))
    is_missing = fields.Boolean()
    is_late = fields.Boolean()
    is_corrected = fields.Boolean()
    is_on_behalf = fields.Boolean()
    is_outdated = fields.Boolean(metadata={"description": "A collected answer has changed since."})
    included_in = fields.String(
        allow_none=True, metadata={"description": "The organisation whose answer counts instead."}
    )
    readers = fields.List(fields.Nested(ReturnReceipt))
    reminded_on = fields.String(allow_none=True)
    task_id = fields.String(allow_none=True)


class ReturnLine(ReturnStanding):
    has_coordinator = fields.Boolean()
    counted_elsewhere = fields.Dict(
        fields.String(),
        _Exact(),
        metadata={"description": "The part of `figures` that counts in another answer."},
    )
    figures = _figures()


class ReturnTally(Schema):
    returns = fields.List(fields.Nested(ReturnLine))
    missing = fields.Integer()
    totals = _figures()
    rows = fields.List(fields.Nested(ReturnRow))
    column_totals = fields.List(_Exact(allow_none=True))


class TalliedOfficeNotice(OfficeNotice, ReturnTally):
    """A notice with its recipients and sums."""


class ReceivedNotices(Schema):
    items = fields.List(fields.Nested(ReturnStanding))
    next_cursor = fields.String(allow_none=True)


class ReturnQuestion(Schema):
    key = fields.String(attribute="indicator.key")
    unit = fields.String(attribute="indicator.unit")
    collected = _Exact(allow_none=True)
    counted = _Exact(allow_none=True)
    suggested = _Exact(allow_none=True)
    source = fields.String(allow_none=True)
    merged = fields.Dict(
        fields.String(),
        _Exact(),
        metadata={"description": "The changes to `suggested` by mergers, by organisation id."},
    )


class ReturnVersion(Schema):
    version = fields.Integer()
    author_id = fields.String()
    sent_at = Instant()
    is_on_behalf = fields.Boolean()
    figures = _figures()
    own_figures = _figures()
    counted = _figures()
    rows = fields.List(fields.Nested(ReturnRow))
    files = fields.List(fields.Nested(CaseAttachment))
    note = fields.String()
    item_status = fields.String(allow_none=True)
    progress = fields.List(fields.Dict())
    sent_back_for = fields.String(allow_none=True)


class ReceivedNotice(ReturnStanding):
    notice = fields.Nested(OfficeNotice)
    revision = fields.Integer()
    passed_on_id = fields.String(allow_none=True)
    adds_collected = fields.Boolean()
    collected = fields.Nested(ReturnTally)
    questions = fields.List(fields.Nested(ReturnQuestion))
    suggested_rows = fields.List(fields.List(fields.String()))
    merged_ids = fields.List(
        fields.String(),
        metadata={"description": "The merged organisations to include in the answer."},
    )
    versions = fields.List(fields.Nested(ReturnVersion), metadata={"description": "Newest first."})
