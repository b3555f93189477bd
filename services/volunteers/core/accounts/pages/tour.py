"""Switch between the example accounts, and sign the guided tour's screens in and out.

The tour shows two *screens* in frames of one page: an organiser's and a volunteer's. Each has its
own cookies, so one browser can be signed in as both. The *printed password* is the one that an
example account was created with.
"""

from itertools import product

from flask import Response, abort, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.second_factors import OneTimeCodeNeeded
from services.volunteers.core.accounts.operations.sessions import sign_out
from services.volunteers.core.accounts.operations.tokens import SessionTokens
from services.volunteers.core.accounts.pages.cookies import (
    RENEWAL_PATH,
    clear_session,
    set_tokens,
    start_session,
)
from services.volunteers.core.accounts.pages.sign_in import NotThisPair, sign_in_with_password
from shared.pages import Pages, cookies
from shared.pages.return_urls import safe_local_url
from shared.pages.tour import STARTED_COOKIE, require_tour
from shared.pages.tour_accounts import TourAccount
from shared.pages.tour_screens import (
    SCREEN_COOKIES,
    SCREENS,
    STAGE_PATH,
    give_cookies_to,
    screen_cookie,
    screen_url,
)
from shared.refusal import Conflict
from shared.web import allow


class AccountInRealUse(Conflict):
    """Raised when an example account has been given a new password or a second factor."""

    zh = "该账号已修改密码或开启两步验证，不能一键切换。请从登录页登录。"
    en = "This account has a new password or two-step verification. Use the sign-in page."


def pages(context: Context) -> Pages:
    routes = Pages("tour", __name__)

    @routes.post("/session/tour")  # below /session, where the browser sends its refresh token
    @allow("public", secret=True)
    def switch_account() -> Response:
        """Sign in with the printed password or, with ``start``, sign the tour's screens in."""
        if "start" in request.form:
            return _sign_screens_in(context)
        if request.form.get("role") == "kiosk":
            return _become_kiosk(context)
        account = require_tour().accounts.get(request.form.get("role", "")) or abort(404)
        session = _sign_in(account, context)
        if previous := cookies.get(cookies.RENEWAL):
            sign_out(previous, context=context)
        home = "/" if account.role == "volunteer" else "/office"
        response = make_response(redirect(safe_local_url(request.form.get("next") or home), 303))
        return start_session(response, session, context.settings)

    @routes.post("/session/tour/end")
    @allow("public", secret=True)
    def end_tour() -> Response:
        account = require_tour().account
        home = "/office" if account and account.role != "volunteer" else "/"
        response = make_response(redirect(home, 303))
        _sign_screens_out(context)
        for screen, name in product(SCREENS, SCREEN_COOKIES):
            path = RENEWAL_PATH if name == cookies.RENEWAL else "/"
            cookies.drop(response, screen_cookie(screen, name), path=path)
        cookies.drop(response, STARTED_COOKIE)
        return response

    return routes


def _sign_in(account: TourAccount, context: Context) -> SessionTokens:
    """Start a session with the printed password. Raises AccountInRealUse."""
    number = context.store.people.get(account.volunteer_id)["number"]
    try:
        tokens = sign_in_with_password(number, account.password, context)
    except (NotThisPair, OneTimeCodeNeeded):
        raise AccountInRealUse from None
    context.store.sessions.mark_as_tour(tokens.refresh_token)
    return tokens


def _sign_screens_in(context: Context) -> Response:
    """Give each screen a session, leave the visitor's own alone, and go on to start the tour."""
    accounts = require_tour().accounts
    sessions = {screen: _sign_in(accounts[screen], context) for screen in SCREENS}
    _sign_screens_out(context)
    response = make_response(redirect(screen_url(f"{STAGE_PATH}/start", "organiser"), 307))
    for screen, session in sessions.items():
        give_cookies_to(screen, set_tokens(response, session, context.settings))
    return response


def _sign_screens_out(context: Context) -> None:
    for screen in SCREENS:
        if token := cookies.get(screen_cookie(screen, cookies.RENEWAL)):
            sign_out(token, context=context)


def _become_kiosk(context: Context) -> Response:
    """Pair this browser as the example's kiosk, on which nobody may stay signed in."""
    kiosk = require_tour().kiosk or abort(404)
    if previous := cookies.get(cookies.RENEWAL):
        sign_out(previous, context=context)
    response = clear_session(make_response(redirect("/kiosk", 303)))
    cookies.put(response, cookies.KIOSK, kiosk.token, path="/kiosk")
    return response
