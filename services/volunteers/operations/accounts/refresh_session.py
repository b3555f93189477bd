"""Rotate refresh tokens and detect their reuse."""

from datetime import datetime, timedelta

from services.volunteers.context import Context
from services.volunteers.domain.records import Volunteer
from services.volunteers.operations.accounts.sign_in import SessionTokens, issue_tokens
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from services.volunteers.store.records import retry_on_conflict
from shared.contracts.volunteers import RenewalReused
from shared.logs import logger
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry
from shared.tokens import NotSignedIn

_GRACE = timedelta(seconds=10)


class SessionOver(NotSignedIn):
    """Raised when a refresh token is used, unknown or expired."""

    zh = "登录已过期，请重新登录。"
    en = "Your session has expired. Sign in again."


def refresh_session(token: str, *, context: Context) -> SessionTokens:
    """Issue new tokens with the user's current roles. Raises SessionOver.

    Reuse of a rotated token indicates theft: the session ends and the owner is notified. Reuse
    within ten seconds (two tabs) or by an idempotent retry does not count as theft.
    """
    at = context.clock()
    rotated = context.store.sessions.rotate(token, at)
    if rotated is None:
        session = context.store.sessions.find_by_token(token)
        if session and at < session["expires_at"] and at - session["rotated_at"] > _GRACE:
            _end_stolen_session(session, context.store, at)
        raise SessionOver()
    session, next_token = rotated
    person = context.store.people.get(session["volunteer_id"])
    if _is_idle(session, person, context.settings, at):
        context.store.transaction(
            lambda db_session: context.store.sessions.end(session, at, db_session)
        )
        raise SessionOver()
    return issue_tokens(
        person, next_token, context.settings, at, context.store.people.find_child_ids(person)
    )


def _is_idle(
    session: Document, person: Volunteer, settings: VolunteerSettings, at: datetime
) -> bool:
    """Return whether a coordinator's or administrator's session has passed the idle timeout."""
    is_staff = any(grant["role"] in ("coordinator", "administrator") for grant in person["grants"])
    idle = timedelta(hours=settings.office_idle_hours)
    return bool(is_staff and idle and at - session["rotated_at"] > idle)


def _end_stolen_session(session: Document, store: Store, at: datetime) -> None:
    volunteer_id = session["volunteer_id"]
    logger().warning("refresh token used twice", volunteer_id=volunteer_id)
    event = outbox_entry(RenewalReused, volunteer_id, {"volunteer_id": volunteer_id}, at=at)
    retry_on_conflict(
        lambda: store.people.change_silently(store.people.get(volunteer_id), {}, events=[event])
    )
    store.transaction(lambda db_session: store.sessions.end(session, at, db_session))
