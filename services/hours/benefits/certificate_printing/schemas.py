"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.hours.benefits.certificates.schemas import FINGERPRINT
from shared.contracts.hours_people import MAX_PRINTED_PEOPLE
from shared.web.schemas import Id, Input, YesNo


class PrintBody(Input):
    """The volunteers and the inclusive period. Omit the dates to certify all hours up to today."""

    volunteer_ids = fields.List(
        Id(), required=True, validate=validate.Length(min=1, max=MAX_PRINTED_PEOPLE)
    )
    first = fields.Date(load_default=None, allow_none=True, data_key="from")
    last = fields.Date(load_default=None, allow_none=True, data_key="to")
    language = fields.String(load_default="zh", validate=validate.OneOf(("zh", "en")))
    show_sex = YesNo(load_default=True)
    fingerprint = Id(load_default=None, metadata=FINGERPRINT)
