"""Re-authenticate the caller before a sensitive account change."""

from datetime import timedelta

from services.volunteers.context import Context
from services.volunteers.operations.accounts.set_password import PasswordDiffers
from shared.auth import Identity
from shared.refusal import Invalid

_RECENT_SIGN_IN = timedelta(minutes=10)


class PasswordNeeded(Invalid):
    """Raised when a change to phone, email or two-step verification lacks the password."""

    zh = "为了保护您的账号，请输入当前密码以确认此项更改。"
    en = "To protect your account, enter your current password to confirm this change."


def confirm_password(
    password: str | None, *, actor: Identity, context: Context, always: bool = False
) -> None:
    """Verify the caller's password. A recent sign-in is enough unless ``always`` is set.

    Raises PasswordNeeded, PasswordDiffers, TooManyTries.
    """
    at = context.clock()
    signed_in_at = context.store.sessions.get_start_time(actor.session_id)
    if not always and signed_in_at and at - signed_in_at <= _RECENT_SIGN_IN:
        return
    if not password:
        raise PasswordNeeded(field="password")
    context.store.throttles.count("password", actor.volunteer_id, at=at)
    if not context.store.passwords.verify(
        password, context.store.people.get(actor.volunteer_id)["password_hash"]
    ):
        raise PasswordDiffers(field="password")
    context.store.throttles.refund_attempt("password", actor.volunteer_id, at=at)
