"""The input that both the pages and the API accept."""

from services.volunteers.core.accounts.schemas import Secret
from shared.web.schemas import Input, TypedCode


class SecretsFileInput(Input):
    """The caller's password, and a six-digit code if two-step verification is on."""

    password = Secret(required=True)
    one_time_code = TypedCode(max=12)
