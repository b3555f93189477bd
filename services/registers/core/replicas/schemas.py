"""The organisations that an earlier year's figures leave out, as the API names them."""

from marshmallow import Schema, fields


class KeptApartOrganisation(Schema):
    """An organisation that joined this one after the year. Ask for that year with its own id."""

    organisation_id = fields.String(required=True, attribute="_id")
    name = fields.String(required=True)
