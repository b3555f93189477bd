"""Access control for the guided tour, which signs visitors in without asking for a password.

The tour exists only with the example, the demonstration data, and only for a browser on the
server's own machine. It uses the example's accounts, which tour_accounts.py reads from a file.
"""

from dataclasses import dataclass
from pathlib import Path

from flask import abort, current_app, g
from flask.sansio.app import App

from shared.pages import cookies
from shared.pages.tour_accounts import TourAccount, TourKiosk, read_accounts, read_kiosk
from shared.web.origin import is_direct_loopback

STARTED_COOKIE = "tour"
"""Holds the Unix time, in milliseconds, at which this browser started the tour."""


@dataclass(frozen=True, slots=True)
class Tour:
    """The tour as one request sees it. ``account`` is None for a signed-out visitor.

    ``screen`` names the tour's frame that the request belongs to, if any (tour_screens.py).
    """

    accounts: dict[str, TourAccount]
    account: TourAccount | None
    started: int | None
    kiosk: TourKiosk | None
    screen: str | None = None


def is_tour_configured(app: App) -> bool:
    """Return whether this is an example's application. The template compiler's has no settings."""
    kernel = app.extensions.get("kindhours")
    return bool(kernel and kernel.settings.tour_file)


def current_tour() -> Tour | None:
    """Return the tour if there is an example, the request is local and no real user sends it."""
    path = current_app.extensions["kindhours"].settings.tour_file
    if not path or not is_direct_loopback():
        return None
    by_id = {account.volunteer_id: account for account in read_accounts(Path(path))}
    identity = g.get("identity")
    if not by_id or (identity and identity.volunteer_id not in by_id):
        return None
    started = cookies.get(STARTED_COOKIE) or ""
    return Tour(
        accounts={account.role: account for account in by_id.values()},
        account=by_id[identity.volunteer_id] if identity else None,
        started=int(started) if started.isdecimal() and len(started) <= 13 else None,
        kiosk=read_kiosk(Path(path)),
        screen=g.get("screen"),
    )


def is_example_session() -> bool:
    """Return whether the site is an example, or the signed-in caller has a tour account."""
    settings = current_app.extensions["kindhours"].settings
    accounts = read_accounts(Path(settings.tour_file)) if settings.tour_file else []
    is_tour_account = any(row.volunteer_id == g.identity.volunteer_id for row in accounts)
    return is_tour_account or bool(settings.is_example)


def require_tour() -> Tour:
    """Return the tour, or respond 404 as an installation without one does."""
    return current_tour() or abort(404)
