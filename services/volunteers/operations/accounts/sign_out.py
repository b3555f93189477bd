"""End one or all of a user's sessions."""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from shared.auth import Identity
from shared.storage.repeats import is_retry


def sign_out(token: str, *, context: Context) -> None:
    """End the refresh token's session, even if the token was rotated (possibly by a thief).

    An unknown token is ignored (RFC 7009, section 2.2), so the call is idempotent.
    """
    if user_session := context.store.sessions.find_by_token(token):
        context.store.transaction(
            lambda session: context.store.sessions.end(user_session, context.clock(), session)
        )


def end_session(session_id: str, *, actor: Identity, context: Context) -> None:
    """End one of the actor's sessions. Unknown IDs and other users' sessions are ignored."""
    if user_session := context.store.sessions.find_own(session_id, actor.volunteer_id):
        context.store.transaction(
            lambda session: context.store.sessions.end(user_session, context.clock(), session)
        )


def sign_out_everywhere(*, actor: Identity, context: Context) -> None:
    """End all sessions of the actor."""

    def work(session: ClientSession) -> None:
        if not is_retry(context.store.people.get(actor.volunteer_id, session)):
            context.store.sessions.end_all(actor.volunteer_id, context.clock(), session)

    context.store.transaction(work)
