"""The input that both the pages and the API accept."""

from marshmallow import fields

from shared.web.schemas import Input


class AdultStatement(Input):
    """The uploader's statement about the people of a list."""

    adults = fields.Boolean(  # a multipart form sends text
        load_default=False,
        metadata={"description": "Record that the new people without a birth date are adults."},
    )
