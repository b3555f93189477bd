"""Request and response schemas of the volunteer directory."""

from typing import Any

from marshmallow import Schema, fields, validate

from services.volunteers.domain import directory
from services.volunteers.http.inputs import CalendarDay, VolunteersArgs
from shared.contracts.volunteer_fields import WEEKDAYS, WEEKLY_SLOTS
from shared.numbers import HOURS, MONTHS, number_in
from shared.web.schemas import Id, Input, Instant, Prose, QueryNumber, Text, WholeNumber

PAGING = ("cursor", "limit")
MAX_TITLE_LENGTH, MAX_TEXT_LENGTH = 40, 500


class Hours(fields.Float):
    """A duration such as 2.5 or 90分钟, loaded as whole minutes."""

    unit = HOURS

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> int:
        hours = number_in(str(value), HOURS)
        if hours is None:
            raise self.make_error("invalid", input=value)
        return round(hours * 60)


def _about(description: str) -> dict[str, str]:
    return {"description": description}


class DirectoryArgs(VolunteersArgs):
    """Directory filters. A person must match all of them."""

    volunteer_ids = fields.List(Id(), validate=validate.Length(max=200))
    skill = Text(max=100, metadata=_about("Part of a skill. Separate several with commas."))
    qualification = Text(max=100, metadata=_about("The exact name; attested or earned."))
    validity = fields.String(
        validate=validate.OneOf(directory.VALIDITIES),
        metadata=_about("Of the qualification (valid by default), or of any if none is named."),
    )
    available = fields.String(validate=validate.OneOf((*WEEKDAYS, *WEEKLY_SLOTS)))
    min_age = QueryNumber(min=0, max=150, unit="岁")
    max_age = QueryNumber(min=0, max=150, unit="岁")
    period = fields.String(
        validate=validate.OneOf(directory.PERIODS),
        metadata=_about("Applies to served, min_hours, max_hours and sorting by hours."),
    )
    period_from = CalendarDay(metadata=_about("With period_to, instead of period."))
    period_to = CalendarDay(metadata=_about("Inclusive."))
    served = fields.Boolean(metadata=_about("Whether any hours are credited."))
    min_hours = Hours()
    max_hours = Hours()
    last_service_from = CalendarDay()
    last_service_before = CalendarDay()
    inactive_months = QueryNumber(
        min=1,
        max=600,
        unit=MONTHS,
        metadata=_about("Counted from the last service, or from registration if there is none."),
    )
    sort = fields.String(load_default="name", validate=validate.OneOf(directory.SORTS))


class DirectoryExportArgs(DirectoryArgs):
    format = fields.String(load_default="xlsx", validate=validate.OneOf(("csv", "xlsx")))


class SavedSearchInput(Input):
    name = Prose(required=True, max=40)


class SavedSearchAnswer(Schema):
    search_id = fields.String(required=True, attribute="_id")
    name = fields.String(required=True)
    query = fields.Dict(fields.String(), fields.String(), required=True, attribute="words")


class SavedSearchesAnswer(Schema):
    items = fields.List(fields.Nested(SavedSearchAnswer()), required=True)


class OfficeMessageInput(Input):
    title = Prose(required=True, max=MAX_TITLE_LENGTH)
    text = Prose(required=True, max=MAX_TEXT_LENGTH)
    expected_recipients = WholeNumber(
        min=0, metadata=_about("Refuse to send if the number of recipients differs.")
    )


class OfficeMessageAnswer(Schema):
    """A sent message. ``skipped`` counts people by not_active, opted_out and limit_reached."""

    message_id = fields.String(required=True, attribute="_id")
    title = fields.String(required=True)
    text = fields.String(required=True)
    sent_at = Instant(required=True)
    recipients = fields.Integer(required=True)
    skipped = fields.Dict(fields.String(), fields.Integer(), required=True)


class OfficeMessagesAnswer(Schema):
    items = fields.List(fields.Nested(OfficeMessageAnswer()), required=True)
