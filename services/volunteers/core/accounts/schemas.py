"""The input that both the pages and the API accept."""

from typing import Any

from marshmallow import ValidationError, fields, validate

from shared.web.schemas import Input, Text, TypedCode

ID_ENDING = "The last six characters of the ID number"
FIRST_CODE = (
    "Without it, the first code for an account sets its password aside and ends its sessions. "
    "Sending it with a later code restores the password."
)


class Secret(fields.String):
    """A UTF-8 string of up to 1,000 characters that is never trimmed or normalised."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        text = str(super()._deserialize(value, attr, data, **kwargs))
        if len(text) > 1000:
            raise ValidationError("Longer than maximum length 1000.")
        try:
            text.encode()
        except UnicodeEncodeError:
            raise ValidationError("Contains characters that cannot be saved.") from None
        return text


class Phone(fields.Field[Any]):
    """A phone number, as text or as a numeric spreadsheet value."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        if isinstance(value, bool) or not isinstance(value, str | int | float):
            raise ValidationError("Not a valid string.")
        return value[:60] if isinstance(value, str) else value


class SignInInput(Input):
    phone = Phone(required=True, metadata={"description": "Phone or volunteer number."})
    password = Secret(required=True)
    one_time_code = TypedCode(
        max=12,
        metadata={"description": ("Six-digit code, required if two-step verification is on.")},
    )


class AskForCodeInput(Input):
    """A request for a password reset code."""

    phone = Phone(required=True, metadata={"description": "Phone or volunteer number."})


class OwnCodeInput(AskForCodeInput):
    """A password reset with a code received by SMS or email."""

    code = TypedCode(required=True, max=12)
    new_password = Secret(required=True)
    id_ending = TypedCode(max=20, metadata={"description": f"{ID_ENDING}, for a dormant account."})


class CodeInput(Input):
    """A new password, with the volunteer number and a coordinator's sign-in code."""

    number = TypedCode(required=True, validate=validate.Regexp(r"\d{12}\Z"))
    code = TypedCode(required=True, max=40)
    new_password = Secret(required=True)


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
    one_time_code = TypedCode(required=True, max=12)


class PhoneCodeInput(Input):
    code = TypedCode(required=True, max=12)


class SmsCodeRequestInput(Input):
    phone = Phone(required=True)


class SmsCodeInput(SmsCodeRequestInput):
    code = TypedCode(required=True, max=12)
    password = Secret(metadata={"description": FIRST_CODE})


class IdEndingInput(Input):
    id_ending = TypedCode(required=True, max=20)
