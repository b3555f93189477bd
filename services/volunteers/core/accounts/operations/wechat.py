"""Link and unlink WeChat, and begin and finish its silent authorisation (snsapi_base).

The notifications service talks to WeChat; see shared/security/wechat_tickets.py.

Beginning gives the browser a secret and sends it to WeChat with the secret's hash as OAuth
``state``. The browser comes back with a signed ticket, which holds that state and the user's openid
(her id at WeChat). Finishing accepts the openid only if ticket and secret belong together.
"""

from typing import NamedTuple
from urllib.parse import urlencode

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.passwords import confirm_password
from services.volunteers.core.accounts.operations.sessions import SessionOver
from services.volunteers.core.accounts.store.pending import PendingSignIn
from services.volunteers.core.accounts.store.sessions import WECHAT
from services.volunteers.core.accounts.store.wechat_links import WeChatLink
from services.volunteers.core.people.domain.volunteers import StandingUnfit
from services.volunteers.core.people.operations import require_control
from shared.refusal import Conflict
from shared.security.auth import Identity
from shared.security.wechat_tickets import CALLBACK_PATH, read_ticket, state_of
from shared.storage.repeats import is_retry


class WechatOff(Conflict):
    zh = "本站尚未开通微信登录。"
    en = "This site has not set up WeChat sign-in."


class Authorisation(NamedTuple):
    """WeChat's page to open, and the secret that the browser must bring back."""

    url: str
    secret: str


def find_link(volunteer_id: str, context: Context) -> WeChatLink | None:
    """Return the profile's link, unless it was made under another service account."""
    account = context.store.channels.wechat_account()
    link = context.store.wechat_links.find(volunteer_id)
    return link if link and account and link["account_id"] == account["id"] else None


def begin_sign_in(next_url: str, *, context: Context) -> Authorisation:
    """Begin an authorisation that signs in. Raises WechatOff."""
    return _begin(PendingSignIn(next_url=next_url), context)


def begin_linking(
    next_url: str, password: str | None, *, actor: Identity, context: Context
) -> Authorisation:
    """Begin an authorisation that links. Raises WechatOff and the errors of confirm_password."""
    confirm_password(password, actor=actor, context=context)
    pending = PendingSignIn(
        next_url=next_url, volunteer_id=actor.volunteer_id, session_id=actor.session_id
    )
    return _begin(pending, context)


def _begin(pending: PendingSignIn, context: Context) -> Authorisation:
    account = context.store.channels.wechat_account()
    if account is None:
        raise WechatOff()
    secret = context.store.pending_sign_ins.add("authorise", pending, context.clock())
    query = {  # WeChat checks this order
        "appid": account["app_id"],
        "redirect_uri": context.url.rstrip("/") + CALLBACK_PATH,
        "response_type": "code",
        "scope": "snsapi_base",
        "state": state_of(secret),
    }
    address = context.settings.wechat_authorize_address
    return Authorisation(f"{address}?{urlencode(query)}#wechat_redirect", secret)


def finish_authorisation(
    secret: str, signed_ticket: str, *, context: Context
) -> tuple[PendingSignIn | None, str | None]:
    """Use up the browser's authorisation. Return it, and the openid if the ticket is for it."""
    pending = context.store.pending_sign_ins.consume("authorise", secret, context.clock())
    account = context.store.channels.wechat_account()
    ticket = read_ticket(signed_ticket, account["public_key"]) if pending and account else None
    return pending, ticket.open_id if ticket and ticket.state == state_of(secret) else None


def link_wechat(open_id: str, *, actor: Identity, context: Context) -> None:
    """Link the caller's profile in place of any other WeChat user, who is signed out.

    Raises WechatOff, PasswordSignInNeeded, SessionOver, StandingUnfit.
    """
    require_control(actor, context.store)
    store = context.store
    account = context.store.channels.wechat_account()
    if account is None:
        raise WechatOff()

    def work(session: ClientSession) -> None:
        # A concurrent password reset writes the same profile, so one of the two runs again.
        if store.people.get(actor.volunteer_id, session)["status"] != "active":
            raise StandingUnfit()
        if not store.sessions.find_own(actor.session_id, actor.volunteer_id):
            raise SessionOver()
        store.sessions.end_by_method(actor.volunteer_id, WECHAT, context.clock(), session)
        store.wechat_links.link(
            actor.volunteer_id, account["id"], open_id, context.clock(), session
        )

    store.transaction(work)


def unlink_wechat(*, actor: Identity, context: Context) -> None:
    """Remove the caller's link and end the sessions that it opened. Raises PasswordSignInNeeded."""
    actor.require_password_sign_in()

    def work(session: ClientSession) -> None:
        if not is_retry(context.store.people.get(actor.volunteer_id, session)):
            context.store.sessions.unlink_wechat(actor.volunteer_id, context.clock(), session)

    context.store.transaction(work)
