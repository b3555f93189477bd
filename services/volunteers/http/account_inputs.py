"""Request schemas for the caller's own account."""

from services.volunteers.http.inputs import Secret
from services.volunteers.http.session_inputs import OneTimeCode
from shared.web.schemas import Input, Text


class ConsentInput(Input):
    """The version of the privacy notice being accepted."""

    consent_version = Text(required=True, max=20)


class PasswordInput(Input):
    old_password = Secret(required=True)
    new_password = Secret(required=True)


class PasswordAgainInput(Input):
    """Password confirmation, required unless the caller signed in within the last few minutes."""

    password = Secret()


class OneTimeCodeInput(Input):
    one_time_code = OneTimeCode(required=True, max=12)
