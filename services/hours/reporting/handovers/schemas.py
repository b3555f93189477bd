"""Request and response schemas for templates, hand-overs and corrections."""

from typing import get_args

from marshmallow import Schema, fields, validate

from services.hours.reporting.handovers.domain.contents import (
    CONTENTS,
    DATE_STYLES,
    PERIODS,
    ROW_UNITS,
)
from services.hours.reporting.handovers.domain.unused_text import Reason
from shared.imports.http import File
from shared.spreadsheets.templates.errors import MAX_TEMPLATE_COLUMNS
from shared.web.schemas import CursorArgs, Id, Input, Instant, Prose, QueryNumber, YesNo

MAX_MARKED = 200
MAX_VALUES = 100
MAX_VALUE_LENGTH = 200
_MAX_NAME_LENGTH = 40
_TIMES_ABSENT = "Absent for 0 minutes, for a visit to a family, or if it is unknown."
_NOT_IN_LISTS = {"description": "Absent in a list."}
_TICKET = "From POST /api/v1/volunteers/identity-tickets, with the purpose handover."


class HandoverTemplateUpload(Input):
    """An empty .xlsx or .csv template of at most 1 MB.

    Give `sheet` or `heading_row` only if a refusal asks for it.
    """

    file = File(required=True)
    sheet = Prose(load_default="", min=0, max=31)
    heading_row = QueryNumber(load_default=None, min=1, max=1000)


class NewHandoverTemplate(HandoverTemplateUpload):
    """An upload, the organisation whose hosted hours it takes, and the receiver's name."""

    organisation_id = Id(required=True)
    name = Prose(required=True, max=_MAX_NAME_LENGTH)


class HandoverValueChoice(Input):
    """The receiver's word for one of our values. An empty `theirs` chooses none."""

    ours = Prose(required=True, max=MAX_VALUE_LENGTH)
    theirs = Prose(required=True, min=0, max=MAX_VALUE_LENGTH)


class HandoverColumnChoice(Input):
    """The content of one column. `text` is for a column that holds `fixed`.

    If `format` or `values` is left out, it stays as long as `holds` does.
    """

    holds = fields.String(required=True, validate=validate.OneOf(tuple(CONTENTS)))
    text = Prose(load_default="", min=0, max=200)
    format = Prose(
        min=0, max=40, metadata={"description": "Such as yyyy/MM/dd HH:mm, or 0.0 for hours."}
    )
    values = fields.List(
        fields.Nested(HandoverValueChoice()), validate=validate.Length(max=MAX_VALUES)
    )


class HandoverTemplateSettings(Input):
    """The choices for a template, with one entry in `columns` for each of its columns."""

    name = Prose(required=True, max=_MAX_NAME_LENGTH)
    since = fields.Date(required=True, metadata={"description": "The first day to hand over."})
    columns = fields.List(
        fields.Nested(HandoverColumnChoice()),
        required=True,
        validate=validate.Length(min=1, max=MAX_TEMPLATE_COLUMNS),
    )
    row_unit = fields.String(required=True, validate=validate.OneOf(ROW_UNITS))
    period = fields.String(
        load_default="new",
        validate=validate.OneOf(PERIODS),
        metadata={"description": "Whether its page offers the new hours first, or a month."},
    )
    file_per_activity = YesNo(load_default=False)
    date_style = fields.String(load_default="dashes", validate=validate.OneOf(tuple(DATE_STYLES)))
    includes_minors = YesNo(
        load_default=False, metadata={"description": "Also people of unknown age."}
    )
    includes_unidentified = YesNo(
        load_default=False, metadata={"description": "Hand them over with an empty ID number."}
    )
    includes_handed_over = YesNo(
        load_default=False,
        metadata={"description": "Also services that were handed over with another template."},
    )
    accepts_unused_text = YesNo(
        metadata={"description": "Stop reporting the present texts that only a person can judge."}
    )


class UnusedTemplateText(Schema):
    """A hint, list or note that the file does not follow. A note has an empty `letter`."""

    reason = fields.String(metadata={"description": ", ".join(get_args(Reason))})
    letter = fields.String()
    heading = fields.String()
    text = fields.String()
    values = fields.List(fields.String(), metadata={"description": "Some that do not comply."})


class HandoverValue(Schema):
    """The receiver's word for one of our values."""

    ours = fields.String()
    theirs = fields.String()


class HandoverColumn(Schema):
    """A column of a template, with its proposed or confirmed content."""

    letter = fields.String()
    heading = fields.String()
    has_formula = fields.Boolean(metadata={"description": "It stays if the column holds empty."})
    holds = fields.String()
    text = fields.String()
    format = fields.String()
    values = fields.List(fields.Nested(HandoverValue()))
    hints = fields.List(fields.String(), metadata=_NOT_IN_LISTS)
    options = fields.List(fields.String(), metadata=_NOT_IN_LISTS)


class HandoverTemplate(Schema):
    """Another platform's template. Its settings are proposals until it `is_confirmed`."""

    template_id = fields.String(attribute="_id")
    organisation_id = fields.String()
    name = fields.String()
    revision = fields.Integer()
    is_confirmed = fields.Boolean()
    extension = fields.String()
    sheet = fields.String(attribute="layout.sheet")
    first_row = fields.Integer(attribute="layout.first_row")
    removed_rows = fields.Integer(
        metadata={"description": "Filled-in rows, which were not stored."}
    )
    columns = fields.List(fields.Nested(HandoverColumn()))
    since = fields.String()
    row_unit = fields.String()
    period = fields.String()
    file_per_activity = fields.Boolean()
    date_style = fields.String()
    includes_minors = fields.Boolean()
    includes_unidentified = fields.Boolean()
    includes_handed_over = fields.Boolean(dump_default=False)
    unused_text = fields.List(fields.Nested(UnusedTemplateText()), metadata=_NOT_IN_LISTS)


class HandoverTemplates(Schema):
    """The templates of your organisations."""

    items = fields.List(fields.Nested(HandoverTemplate()))


class PendingHoursArgs(Input):
    """The last day to include, by default today."""

    last = fields.Date(load_default=None, allow_none=True, data_key="to")


class WaitingVolunteer(Schema):
    """A person whose hours stay new, because they cannot go into the file."""

    volunteer_id = fields.String()
    name = fields.String()
    number = fields.String()
    minutes = fields.Integer()
    reason = fields.String(
        metadata={
            "description": "no_id_number, other_organisation, may_be_minor, name_left_off, "
            "deleted, handed_over"
        }
    )


class PendingHours(Schema):
    """The preview of the next hand-over."""

    last = fields.Date(data_key="to")
    volunteer_ids = fields.List(fields.String())
    services = fields.Integer()
    minutes = fields.Integer()
    needs_identity_ticket = fields.Boolean()
    fingerprint = fields.String()
    waiting = fields.List(fields.Nested(WaitingVolunteer()))
    unused_text = fields.List(fields.Nested(UnusedTemplateText()))


class HandoverFileRequest(Input):
    """The ticket that a template with ID numbers needs."""

    identity_ticket = fields.String(load_default=None, metadata={"description": _TICKET})


class NewHandover(PendingHoursArgs, HandoverFileRequest):
    """A hand-over. With the preview's `fingerprint` it is refused if it would differ from that."""

    fingerprint = Id(load_default=None)


class TemplateMonthArgs(Input):
    """A month or a year: 2026-12, 2026. The default is last month until the 15th, then this one."""

    month = fields.String(load_default="")


class TemplateMonthFileRequest(TemplateMonthArgs, HandoverFileRequest):
    """The month to fill the template with."""


class TemplateMonth(Schema):
    """The preview of a month's file. Its figures count the `unnamed` too."""

    month = fields.String()
    volunteer_ids = fields.List(fields.String(), metadata={"description": "Those who are named."})
    people = fields.Integer()
    services = fields.Integer()
    minutes = fields.Integer()
    omitted_minutes = fields.Integer(
        metadata={"description": "Imported hours, which a file that lists services leaves out."}
    )
    needs_identity_ticket = fields.Boolean()
    unnamed = fields.List(fields.Nested(WaitingVolunteer()))
    unused_text = fields.List(fields.Nested(UnusedTemplateText()))


class HandoverUndoing(Schema):
    """The coordinator who undid a hand-over, and when."""

    by = fields.String()
    at = Instant()


class HandoverRecord(Schema):
    """The record of one hand-over."""

    handover_id = fields.String(attribute="_id")
    template_id = fields.String()
    by = fields.String()
    at = Instant()
    first_date = fields.String(data_key="from")
    last_date = fields.String(data_key="to")
    people = fields.Integer()
    services = fields.Integer()
    minutes = fields.Integer()
    waiting_people = fields.Integer(metadata={"description": "People who were left for later."})
    undone = fields.Nested(HandoverUndoing(), metadata={"description": "Absent unless undone."})
    unused_text = fields.List(
        fields.Nested(UnusedTemplateText()),
        metadata={"description": "Absent in a list, and in the answer to an undo."},
    )


class HandoverDetails(HandoverRecord):
    """A hand-over with the people whom its file has."""

    volunteer_ids = fields.List(fields.String())
    needs_identity_ticket = fields.Boolean()


class HandoverPage(Schema):
    """A page of a template's hand-overs, newest first."""

    items = fields.List(fields.Nested(HandoverRecord()))
    next_cursor = fields.String(allow_none=True)


class HandoverCorrectionArgs(CursorArgs):
    """The corrections to list."""

    state = fields.String(load_default="open", validate=validate.OneOf(("open", "settled")))


class HandedOverCredit(Schema):
    """A person's time at one shift on one day. A reversed service has 0 minutes."""

    volunteer_id = fields.String()
    name = fields.String()
    number = fields.String()
    date = fields.String()
    minutes = fields.Integer()
    check_in_at = Instant(metadata={"description": f"The first check-in. {_TIMES_ABSENT}"})
    check_out_at = Instant(metadata={"description": f"The last check-out. {_TIMES_ABSENT}"})


class HandoverCorrection(Schema):
    """A service that the other platform has as `before`, and the ledger as `after`."""

    correction_id = fields.String(metadata={"description": "It changes with the correction."})
    handover_id = fields.String()
    kind = fields.String(metadata={"description": "reversed, restored, changed or merged"})
    shift_id = fields.String()
    activity_title = fields.String()
    before = fields.Nested(HandedOverCredit())
    after = fields.Nested(HandedOverCredit())


class HandoverCorrectionPage(Schema):
    """A page of corrections, by the day of the service."""

    items = fields.List(fields.Nested(HandoverCorrection()))
    next_cursor = fields.String(allow_none=True)


class HandoverCorrectionIds(Input):
    """The corrections to mark."""

    correction_ids = fields.List(
        Id(), required=True, validate=validate.Length(min=1, max=MAX_MARKED)
    )
