"""Ask for the password again before what it protects is changed."""

from datetime import timedelta

from services.volunteers.context import Context
from services.volunteers.operations.accounts.set_password import PasswordDiffers
from shared.auth import Identity
from shared.refusal import Invalid

_JUST_NOW = timedelta(minutes=10)


class PasswordNeeded(Invalid):
    """Raised when phone, e-mail or second factor would change without the password."""

    zh = "为了保护您的账号，请输入当前密码以确认此项更改。"
    en = "To protect your account, enter your current password to confirm this change."


def confirm_password(
    password: str | None, *, actor: Identity, context: Context, always: bool = False
) -> None:
    """Check the caller's password; unless ``always``, a sign-in minutes ago counts instead.

    Raises PasswordNeeded, PasswordDiffers, TooManyTries.
    """
    at = context.clock()
    began = context.store.sessions.began(actor.session_id)
    if not always and began and at - began <= _JUST_NOW:
        return
    if not password:
        raise PasswordNeeded(field="password")
    context.store.throttles.count("password", actor.volunteer_id, at=at)
    if not context.store.passwords.fits(
        password, context.store.people.get(actor.volunteer_id)["password_hash"]
    ):
        raise PasswordDiffers(field="password")
    context.store.throttles.take_back("password", actor.volunteer_id, at=at)
