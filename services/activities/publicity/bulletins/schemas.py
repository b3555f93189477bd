"""The input that both the pages and the API accept."""

from datetime import date
from typing import Any

from marshmallow import ValidationError, fields, validate

from services.activities.publicity.bulletins.domain.records import (
    MAX_ACTIVITIES,
    MAX_NUMBER,
    MAX_PHOTOS,
)
from shared.web.schema_fields import Day
from shared.web.schemas import Id, Input, Prose, WholeNumber, YesNo

YEARS = range(2000, 2201)


class Line(Prose):
    """Free text on one line."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        return " ".join(super()._deserialize(value, attr, data, **kwargs).split())


def _check_year(day: str) -> None:
    if date.fromisoformat(day).year not in YEARS:
        raise ValidationError("Not a valid date.")


TEXTS_BY_ID = {
    "summaries": Prose(min=0, max=20_000, allow_none=True),
    "captions": Line(min=0, max=200, allow_none=True),
}


class NewBulletin(Input):
    """The activities to report. A duty's day stands for that duty in the whole month."""

    activity_ids = fields.List(
        Id(), required=True, validate=validate.Length(min=1, max=MAX_ACTIVITIES)
    )
    organisation_id = Id(
        load_default=None,
        metadata={"description": "The issuer; by default the caller's nearest organisation."},
    )
    month = fields.String(
        load_default=None,
        validate=[validate.Regexp("^20[0-9]{2}-(0[1-9]|1[0-2])$"), validate.Length(max=7)],
        metadata={"description": "YYYY-MM. Limits several activities to their shifts in it."},
    )


class BulletinChanges(Input):
    """Values to use in place of the proposed ones. Null restores a proposed value."""

    masthead = Line(max=30, allow_none=True)
    number = WholeNumber(min=1, max=MAX_NUMBER, unit="期", allow_none=True)
    issued_on = Day(allow_none=True, validate=_check_year)
    issuer = Line(max=60, allow_none=True)
    headline = Line(max=200, allow_none=True)
    recipients = Line(min=0, max=100, allow_none=True)
    contributor = Line(min=0, max=60, allow_none=True)
    photo_ids = fields.List(
        Id(),
        allow_none=True,
        validate=validate.Length(max=MAX_PHOTOS),
        metadata={"description": "The photos to print. List a child's only with consent."},
    )
    names_checked = YesNo(
        allow_none=True,
        metadata={"description": "True prints the texts that the note `unchecked` holds back."},
    )
    summaries = fields.Dict(
        keys=Id(),
        values=TEXTS_BY_ID["summaries"],
        metadata={"description": "Text in place of an activity's summary, by `section_id`."},
    )
    captions = fields.Dict(
        keys=Id(),
        values=TEXTS_BY_ID["captions"],
        metadata={"description": "Captions by `photo_id`."},
    )


class BulletinNews(Input):
    """The photo to publish with the text, if any. It must be one that the bulletin prints."""

    photo_id = Id(load_default=None)
