"""Refresh a session's tokens, detect a stolen refresh token, and sign out.

A refresh's ``purpose`` says why it was requested. Under the security baseline, only a user's
"action" restarts the idle limit; a "reload", a background "poll" and a check-in "screen" do not.
"""

from datetime import datetime, timedelta
from functools import partial
from pathlib import Path

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.staff_sessions import is_under_baseline
from services.volunteers.core.accounts.operations.tokens import SessionTokens, issue_tokens
from services.volunteers.core.accounts.store.sessions import WECHAT
from services.volunteers.core.organisations.store.queries import retry_on_conflict
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from shared.baseline import Purpose
from shared.contracts.volunteers import RenewalReused
from shared.observability.logs import logger
from shared.security.auth import Identity
from shared.security.tokens import NotSignedIn
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry

_REUSE_GRACE = timedelta(seconds=10)
_MAX_SCREEN_IDLE = timedelta(hours=24)


class SessionOver(NotSignedIn):
    """Raised when a refresh token is used, unknown or expired."""

    zh = "登录已过期，请重新登录。"
    en = "Your session has expired. Sign in again."


class SessionIdle(SessionOver):
    """Raised when a staff session has passed the security baseline's idle limit."""

    zh = "长时间未操作，已自动退出，请重新登录。"
    en = "You were signed out after a period of inactivity. Sign in again."


def refresh_session(token: str, *, context: Context, purpose: Purpose = "action") -> SessionTokens:
    """Issue new tokens with the user's current roles. Raises SessionOver.

    Reuse of a rotated token indicates theft: the session ends and the owner is notified. Reuse
    within ten seconds (two tabs) or by an idempotent retry does not count as theft.
    """
    store = context.store
    at = context.clock()
    active_at = _check_baseline_idle_limit(token, purpose, context, at)
    rotated = store.sessions.rotate(token, at)
    if rotated is None:
        session = store.sessions.find_by_token(token)
        if session and at < session["expires_at"] and at - session["rotated_at"] > _REUSE_GRACE:
            _end_stolen_session(session, store, at)
        raise SessionOver()
    session, next_token = rotated
    person = store.people.get(session["volunteer_id"])
    if not store.sessions.find_own(session["_id"], person["_id"]):
        raise SessionOver()  # it ended meanwhile, and must get no token of the next generation
    if _has_passed_office_timeout(session, person, context.settings, at):
        _end(session, store, at)
        raise SessionOver()
    child_ids = store.people.find_child_ids(person)
    method = session.get("method")
    counts_as_action = active_at == at  # only under the baseline
    if counts_as_action:
        store.sessions.record_action(session["_id"], at)
    return issue_tokens(
        person, next_token, context, at, child_ids, method=method, active_at=active_at
    )


def _check_baseline_idle_limit(
    token: str, purpose: Purpose, context: Context, at: datetime
) -> datetime | None:
    """Return the time of the last action, or None without the baseline. Raises SessionIdle.

    A refused poll leaves the session to the check-in screen that may be open in another tab.
    """
    store = context.store
    baseline = context.settings.baseline
    if not baseline or not (session := store.sessions.find_by_token(token)):
        return None
    active_at: datetime = session.get("active_at") or session["began_at"]
    limit = _MAX_SCREEN_IDLE if purpose == "screen" else timedelta(minutes=baseline.idle_minutes)
    is_idle = at - active_at.replace(microsecond=0) > limit and not session.get("method")
    if is_idle and is_under_baseline(store.people.get(session["volunteer_id"]), context):
        if purpose != "poll":
            _end(session, store, at)
        raise SessionIdle()
    return at if purpose == "action" else active_at


def _has_passed_office_timeout(
    session: Document, person: Volunteer, settings: VolunteerSettings, at: datetime
) -> bool:
    """Return whether a coordinator's or administrator's session has passed the idle timeout.

    The timeout is ``office_idle_hours`` since the last refresh, with or without the baseline.
    """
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
    _end(session, store, at)


def _end(session: Document, store: Store, at: datetime) -> None:
    store.transaction(lambda db_session: store.sessions.end(session, at, db_session))


def sign_out(token: str, *, context: Context) -> None:
    """End the refresh token's session, even if the token was rotated (possibly by a thief).

    An unknown token is ignored (RFC 7009, section 2.2), so the call is idempotent.
    """
    if user_session := context.store.sessions.find_by_token(token):
        context.store.transaction(
            lambda session: context.store.sessions.end(user_session, context.clock(), session)
        )


def end_session(session_id: str, *, actor: Identity, context: Context) -> None:
    """End one of the actor's sessions. Unknown IDs and other users' sessions are ignored.

    Signing out another device's WeChat session removes the link, which would let it in again.
    Raises PasswordSignInNeeded if a limited session does so.
    """
    sessions = context.store.sessions
    user_session = sessions.find_own(session_id, actor.volunteer_id)
    if user_session is None:
        return
    if user_session.get("method") == WECHAT and session_id != actor.session_id:
        actor.require_password_sign_in()
        context.store.transaction(
            lambda session: sessions.unlink_wechat(actor.volunteer_id, context.clock(), session)
        )
    else:
        context.store.transaction(
            lambda session: sessions.end(user_session, context.clock(), session)
        )


def sign_out_everywhere(*, actor: Identity, context: Context) -> None:
    """End all sessions of the actor, and the links and codes of her account.

    Holding her phone is not enough to cancel a sign-in code with which she could recover it.
    """

    def work(session: ClientSession) -> None:
        person = context.store.people.get(actor.volunteer_id, session)
        if is_retry(person):
            return
        if person["sign_in_code"] and actor.opens_powers:
            context.store.people.change_silently(person, {"sign_in_code": None}, session)
        context.store.sessions.start_generation(actor.volunteer_id, context.clock(), session)

    context.store.transaction(work)


def end_tour_sessions(*, context: Context) -> None:
    """End the sessions that the guided tour opened, once the tour is off."""
    tour_file = context.settings.tour_file
    if tour_file and Path(tour_file).exists():
        return
    sessions = context.store.sessions
    for user_session in sessions.list_of_tour():
        context.store.transaction(partial(sessions.end, user_session, context.clock()))
