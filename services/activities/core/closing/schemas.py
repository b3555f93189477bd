"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.activities.core.closing.domain.archive import MAX_GOODS, MAX_QUANTITY
from services.activities.core.programme.schemas import CoHostNames
from shared.imports.http import File
from shared.web.schemas import Input, Prose, Text, WholeNumber


class SummaryInput(Input):
    summary = Prose(required=True, max=5000, min=0)


class CoHostsInput(Input):
    co_hosts = CoHostNames(required=True)


class ResultsInput(Input):
    """An activity's results. Omitted values default to 0.

    ``guests`` is the number of people reached and ``fen`` an amount in hundredths of a yuan.
    """

    guests = WholeNumber(
        load_default=0,
        min=0,
        max=MAX_QUANTITY,
        metadata={"description": ("People reached, without a sign-up.")},
    )
    goods = fields.Dict(
        keys=Text(max=30),
        values=WholeNumber(min=0, max=MAX_QUANTITY),
        load_default=dict,
        validate=validate.Length(max=MAX_GOODS),
        metadata={"description": "Quantities of goods distributed, by name."},
    )
    fen = WholeNumber(
        load_default=0,
        min=0,
        max=100 * MAX_QUANTITY,
        metadata={"description": "Amount in fen (分)."},
    )


class PhotoForm(Input):
    """A photo upload. ``about`` is its alternative text."""

    photo = File(required=True)
    about = Text(load_default="", min=0, max=200)
