"""The input that both the pages and the API accept."""

from typing import Any

from marshmallow import fields, validate

from services.volunteers.core.people.domain import search
from services.volunteers.core.teams.schemas import VolunteersArgs
from shared.contracts.volunteer_background import BACKGROUND_FIELDS, GROUPS, MAX_WORKPLACE_LENGTH
from shared.contracts.volunteer_fields import DAY_PARTS, WEEKDAYS, WEEKLY_SLOTS
from shared.parsing.numbers import HOURS, MONTHS, number_in
from shared.web.schema_fields import Day
from shared.web.schemas import Id, Input, Prose, QueryNumber, Text, WholeNumber

PAGING = ("cursor", "limit")
MAX_TITLE_LENGTH = 40
MAX_TEXT_LENGTH = 500


class CalendarDay(Day):
    """A date from 1900 to 2199."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        day = super()._deserialize(value, attr, data, **kwargs)
        if not "1900" < day < "2200":
            raise self.make_error("invalid", input=value, obj_type=self.OBJ_TYPE)
        return day


class Hours(fields.Float):
    """A duration such as 2.5 or 90分钟, loaded as whole minutes."""

    unit = HOURS

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> int:
        hours = number_in(str(value), HOURS)
        if hours is None:
            raise self.make_error("invalid", input=value)
        return round(hours * 60)


def described(description: str) -> dict[str, str]:
    return {"description": description}


def _background_filter(name: str) -> fields.String:
    values = (*GROUPS[name], *BACKGROUND_FIELDS[name].choices)
    return fields.String(validate=validate.OneOf(values))


class DirectoryArgs(VolunteersArgs):
    """Directory filters. A person must match all of them."""

    volunteer_ids = fields.List(Id(), validate=validate.Length(max=200))
    skill = Text(
        max=100,
        metadata=described("Part of a skill or valid qualification. Commas separate several."),
    )
    qualification = Text(max=100, metadata=described("The exact name; attested or earned."))
    validity = fields.String(
        validate=validate.OneOf(search.VALIDITIES),
        metadata=described("Of the qualification (valid by default), or of any if none is named."),
    )
    available = fields.String(
        validate=validate.OneOf((*WEEKDAYS, *WEEKLY_SLOTS)),
        metadata=described("Only those who stated this time on their profile."),
    )
    free_on = CalendarDay(
        metadata=described(
            "Today or later: active people without a shift or leave that day, who stated that "
            "weekday or no availability at all. Qualifications must be valid on that day."
        )
    )
    free_part = fields.String(
        validate=validate.OneOf(list(DAY_PARTS)),
        metadata=described("With free_on: only this part of the day must be free."),
    )
    min_age = QueryNumber(min=0, max=150, unit="岁")
    max_age = QueryNumber(min=0, max=150, unit="岁")
    political_status = _background_filter("political_status")
    ethnicity = _background_filter("ethnicity")
    education = _background_filter("education")
    workplace = Prose(max=MAX_WORKPLACE_LENGTH, metadata=described("Part of its name."))
    undecided = fields.Boolean(
        metadata=described("Instead, those whose age or background is too little known to judge.")
    )
    period = fields.String(
        validate=validate.OneOf(search.PERIODS),
        metadata=described("Applies to served, min_hours, max_hours and sorting by hours."),
    )
    period_from = CalendarDay(metadata=described("With period_to, instead of period."))
    period_to = CalendarDay(metadata=described("Inclusive."))
    served = fields.Boolean(metadata=described("Whether any hours are credited."))
    min_hours = Hours()
    max_hours = Hours()
    star = fields.String(
        validate=validate.OneOf(("any", *map(str, range(1, search.MAX_STAR + 1)))),
        metadata=described("Exactly this star rating today, or any."),
    )
    last_service_from = CalendarDay()
    last_service_before = CalendarDay()
    inactive_months = QueryNumber(
        min=1,
        max=600,
        unit=MONTHS,
        metadata=described("Counted from the last service, or from registration if there is none."),
    )
    sort = fields.String(load_default="name", validate=validate.OneOf(search.SORTS))


class SavedSearchInput(Input):
    name = Prose(required=True, max=40)


class OfficeMessageInput(Input):
    title = Prose(required=True, max=MAX_TITLE_LENGTH)
    text = Prose(required=True, max=MAX_TEXT_LENGTH)
    expected_recipients = WholeNumber(
        min=0, metadata=described("Refuse to send if the number of recipients differs.")
    )
