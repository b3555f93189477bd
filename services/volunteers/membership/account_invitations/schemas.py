"""The input that both the pages and the API accept."""

from services.volunteers.core.accounts.schemas import Secret
from shared.web.schemas import Input, TypedCode


class AccountInvitationInput(Input):
    """The ``token`` parameter of an invitation's link, its PIN, and the password to set."""

    token = Secret(required=True)
    pin = TypedCode(required=True, max=12)
    new_password = Secret(required=True)
