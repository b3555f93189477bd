"""Exchange a refresh token for the next one."""

from datetime import datetime, timedelta

from services.volunteers.context import Context
from services.volunteers.operations.accounts.sign_in import Signed, signed
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from services.volunteers.store.records import again
from shared.contracts.volunteers import RenewalReused
from shared.logs import logger
from shared.storage.mongo import Document
from shared.storage.outbox import fact
from shared.tokens import NotSignedIn

_GRACE = timedelta(seconds=10)


class SessionOver(NotSignedIn):
    """Raised when a refresh token is spent, unknown or over."""

    zh = "登录已过期，请重新登录。"
    en = "The session is over. Please sign in again."


def refresh_session(token: str, *, context: Context) -> Signed:
    """New tokens with the roles held now. Raises SessionOver.

    A spent token that comes again was stolen, or its thief was first: the session ends for both,
    and she is told. Two tabs that refresh within ten seconds are no theft, nor is a command that
    asks again because its answer was lost.
    """
    at = context.clock()
    rotated = context.store.sessions.rotate(token, at)
    if rotated is None:
        session = context.store.sessions.of(token)
        if session and at < session["expires_at"] and at - session["rotated_at"] > _GRACE:
            _end_stolen(session, context.store, at)
        raise SessionOver()
    session, following = rotated
    person = context.store.people.get(session["volunteer_id"])
    if _left_lying(session, person, context.settings, at):
        context.store.transaction(lambda writing: context.store.sessions.end(session, at, writing))
        raise SessionOver()
    return signed(person, following, context.settings, at)


def _left_lying(session: Document, person: Document, own: VolunteerSettings, at: datetime) -> bool:
    """Whether somebody with power over others' data has not used this session for long."""
    office = any(one["role"] in ("coordinator", "administrator") for one in person["grants"])
    idle = timedelta(hours=own.office_idle_hours)
    return bool(office and idle and at - session["rotated_at"] > idle)


def _end_stolen(session: Document, store: Store, at: datetime) -> None:
    whose = session["volunteer_id"]
    logger().warning("refresh token used twice", volunteer_id=whose)
    told = fact(RenewalReused, whose, {"volunteer_id": whose}, at=at)
    again(lambda: store.people.change_silently(store.people.get(whose), {}, events=[told]))
    store.transaction(lambda writing: store.sessions.end(session, at, writing))
