"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.volunteers.membership.listed_people.domain import MAX_PEOPLE
from shared.web.schemas import Id, Input


class ChosenPeople(Input):
    """The people whom a statement is about. All are changed, or nobody."""

    volunteer_ids = fields.List(Id(), required=True, validate=validate.Length(1, MAX_PEOPLE))
