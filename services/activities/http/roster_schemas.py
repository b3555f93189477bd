"""Request and response schemas for rosters, saved views and the roster access log."""

from typing import Any, ClassVar

from marshmallow import Schema, fields, validate

from services.activities.domain.roster_rows import EXTRA_FIELDS, STATUS_LABELS
from services.activities.http.sign_up_schemas import AnsweredQuestion
from services.activities.store.roster_query import PRESENCE
from services.activities.store.rosters import SORTS
from shared.contracts.activity_fields import CREDIT_TYPES
from shared.refusal import Invalid
from shared.web.schema_fields import response_field
from shared.web.schemas import CursorArgs, Id, Input, Instant, Text

_SORT_OPTIONS = [sign + key for key in SORTS for sign in ("", "-")]


class UnknownStatus(Invalid):
    zh = "状态只能是：{words}，多个用逗号分开。"
    en = "Status must be one of {words}. Separate multiple values with commas."


class NotATail(Invalid):
    """Raised when a phone search is not the last 2 to 11 digits of a number."""

    zh = "请输入电话号码的最后2到11位数字。"
    en = "Enter the last 2 to 11 digits of the phone number."


class Statuses(Text):
    """A comma-separated list of statuses, loaded as a tuple."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        parts = super()._deserialize(value, attr, data, **kwargs).split(",")
        statuses = tuple(dict.fromkeys(part.strip() for part in parts))
        if not set(statuses) <= set(STATUS_LABELS):
            raise UnknownStatus(field="status", words=", ".join(STATUS_LABELS))
        return statuses


class PhoneTail(Text):
    """The last digits of a phone number, used as a search term."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        tail = super()._deserialize(value, attr, data, **kwargs)
        if not (2 <= len(tail) <= 11 and tail.isascii() and tail.isdigit()):
            raise NotATail(field="phone_tail")
        return tail


class CriteriaArgs(Input):
    """Roster filters. ``from`` ≤ shift start < ``to``; ``organisation_id`` includes its subtree."""

    activity_id = Id()
    shift_id = Id()
    team_id = Id()
    organisation_id = Id()
    since = Instant(data_key="from")
    until = Instant(data_key="to")
    statuses = Statuses(data_key="status", max=200)
    presence = fields.String(
        validate=validate.OneOf(list(PRESENCE)),
        metadata={"description": "in: checked in now; came: attended; absent: never checked in."},
    )
    text = Text(
        data_key="q",
        max=40,
        metadata={"description": "Part of a name: characters, pinyin, initials; or a number."},
    )
    phone_tail = PhoneTail(max=20)
    sort = fields.String(load_default="name", validate=validate.OneOf(_SORT_OPTIONS))


class RosterArgs(CriteriaArgs, CursorArgs):
    pass


class ExportArgs(CriteriaArgs):
    format = fields.String(load_default="xlsx", validate=validate.OneOf(("csv", "xlsx")))


class ViewInput(Input):
    """A saved view. ``words`` holds the roster page's query parameters."""

    name = Text(required=True, max=40)
    words = fields.Dict(
        keys=fields.String(), values=fields.String(validate=validate.Length(max=200)), required=True
    )


class ViewAnswer(Schema):
    """A saved set of roster filters. ``words`` holds the query parameters."""

    view_id = fields.String(attribute="_id", required=True)
    name = fields.String(required=True)
    words = fields.Dict(keys=fields.String(), values=fields.String(), required=True)


class ViewsAnswer(Schema):
    items = fields.List(fields.Nested(ViewAnswer()), required=True)


class AttendanceLine(Schema):
    """One check-in and its check-out, within a roster row."""

    attendance_id = fields.String(required=True)
    check_in_at = Instant(required=True)
    checked_in_by = fields.String(required=True)
    check_out_at = Instant(required=True, allow_none=True)
    checked_out_by = fields.String(required=True, allow_none=True)
    void = fields.Boolean(required=True)
    revision = fields.Integer(required=True, metadata={"description": "0 until check-out."})


class RosterLine(Schema):
    """A roster row: one volunteer's sign-up and attendance for one shift."""

    class Meta(Schema.Meta):
        include: ClassVar = {field.name: response_field(field) for field in EXTRA_FIELDS}

    sign_up_id = fields.String(required=True)
    activity_id = fields.String(required=True)
    activity_title = fields.String(required=True)
    shift_id = fields.String(required=True)
    start = Instant(required=True)
    end = Instant(required=True)
    role_id = fields.String(required=True)
    role = fields.String(required=True)
    gives = fields.String(required=True, validate=validate.OneOf([*CREDIT_TYPES]))
    volunteer_id = fields.String(required=True)
    number = fields.String(required=True)
    name = fields.String(required=True)
    phone = fields.String(required=True, allow_none=True)
    team_ids = fields.List(fields.String(), required=True)
    status = fields.String(required=True, validate=validate.OneOf(list(STATUS_LABELS)))
    marks = fields.List(fields.String(), required=True)
    answers = fields.List(fields.Nested(AnsweredQuestion()), required=True)
    guardian = fields.String(
        required=True, allow_none=True, metadata={"description": "The name, in a family sign-up."}
    )
    signed_up_at = Instant(required=True)
    present = fields.Boolean(required=True, metadata={"description": "Currently checked in."})
    check_in_at = Instant(required=True, allow_none=True)
    minutes_present = fields.Integer(required=True)
    minutes_credited = fields.Integer(
        required=True,
        allow_none=True,
        metadata={"description": "Null until the hours service has credited the attendance."},
    )
    attendances = fields.List(fields.Nested(AttendanceLine()), required=True)


class RosterAnswer(Schema):
    """A page of a roster. ``counted_all`` is false if the counts by status were capped."""

    items = fields.List(fields.Nested(RosterLine()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)
    counts = fields.Dict(
        keys=fields.String(),
        values=fields.Integer(),
        required=True,
        allow_none=True,
        metadata={"description": "Row counts by status; first page only."},
    )
    counted_all = fields.Boolean(
        required=True,
        allow_none=True,
        metadata={"description": "False if counting stopped at the limit of 10,000 rows."},
    )


class LooksArgs(CursorArgs):
    """Filters for the access log. A "look" is one viewing or export of a roster."""

    by = Id(load_default=None)
    since = Instant(data_key="from", load_default=None)


class LookLine(Schema):
    """An access log entry: who viewed or exported which roster, and when."""

    id = fields.String(required=True)
    at = Instant(required=True)
    by = fields.String(required=True)
    number = fields.String(required=True)
    scope = fields.String(required=True)
    filter = fields.Dict(required=True)
    form = fields.String(required=True)
    rows = fields.Integer(required=True)
    whole_phones = fields.Integer(required=True)


class LooksAnswer(Schema):
    """A page of the access log."""

    items = fields.List(fields.Nested(LookLine()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)
