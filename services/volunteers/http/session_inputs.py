"""Request schemas for sign-in and password reset."""

from typing import Any

from marshmallow import validate

from services.volunteers.http.inputs import Phone, Secret
from shared.web.schemas import Input, Text


class OneTimeCode(Text):
    """A one-time code. Spaces, as in "123 456", are removed."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        return "".join(super()._deserialize(value, attr, data, **kwargs).split())


class SignInInput(Input):
    phone = Phone(required=True, metadata={"description": "Phone or volunteer number."})
    password = Secret(required=True)
    one_time_code = OneTimeCode(
        max=12,
        metadata={"description": ("Six-digit code, required if two-step verification is on.")},
    )


class RefreshInput(Input):
    refresh_token = Secret(required=True)


class AskForCodeInput(Input):
    phone = Phone(required=True, metadata={"description": "Phone or volunteer number."})


class OwnCodeInput(AskForCodeInput):
    code = OneTimeCode(required=True, max=12)
    new_password = Secret(required=True)


class CodeInput(Input):
    number = Text(required=True, validate=validate.Regexp(r"\d{12}\Z"))
    code = Text(required=True, max=40)
    new_password = Secret(required=True)
