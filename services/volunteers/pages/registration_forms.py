"""Registration form schemas. Fields derivable from the ID number or organisation are optional."""

from marshmallow import fields, validate

from services.volunteers.domain import volunteers
from services.volunteers.http.inputs import Entry, RegistrationInput, Secret
from shared.web.schemas import Text


class EntryPage(Entry):
    """The form with which a coordinator registers a volunteer."""

    sex = fields.String(load_default=None, validate=validate.OneOf(volunteers.SEXES))
    birth_date = Text(load_default=None, max=20)
    residence_code = Text(load_default=None, max=20)


class RegistrationPage(RegistrationInput):
    """The self-registration form, with password confirmation."""

    sex = fields.String(load_default=None, validate=validate.OneOf(volunteers.SEXES))
    birth_date = Text(load_default=None, max=20)
    residence_code = Text(load_default=None, max=20)
    password_again = Secret(required=True)
