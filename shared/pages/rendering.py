"""Render pages and fragments, and provide the variables that all templates share."""

import json
import secrets
from functools import cache
from typing import Any, cast
from urllib.parse import urlencode

from flask import Response, current_app, g, make_response, redirect, render_template, request
from markupsafe import Markup

from shared.ids import new_id
from shared.language.english import agree
from shared.pages import cookies, navigation, words
from shared.pages.assets import asset
from shared.pages.notices import NextStep, Undo, leave_notice, read_notice
from shared.pages.return_urls import safe_local_url
from shared.pages.tour import current_tour
from shared.pages.words import Bilingual
from shared.replicas.branches import branch_id_of, viewer_branch_id
from shared.replicas.records import OrganisationReplica
from shared.replicas.site import Site, load_site
from shared.replicas.usage import Usage, load_usage
from shared.replicas.volunteers import Replicas
from shared.security.auth import ROLES
from shared.sole_decisions.kinds import KINDS
from shared.sole_decisions.store import SoleDecision, SoleDecisions
from shared.web.problems import language

_MAX_SOLE_DECISIONS = 5
_FRAGMENT_PATH_CHARACTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/_-?=&.%"


def show(
    template: str,
    *,
    title: str,
    status: int = 200,
    heading: bool = True,
    back: tuple[str, str | Bilingual] | None = None,
    **context: Any,
) -> Response:
    """Render a full page.

    ``back`` is the back link's URL and label. With ``heading=False`` the template supplies its
    <h1>. The response sets the CSRF cookie if it is missing, and clears the message of ``done``.
    """
    lang = language()
    body = render_template(
        template,
        title=title,
        heading=heading,
        back=back,
        notice=read_notice(),
        sole_decisions=_list_sole_decisions() if status == 200 else [],
        **context,
    )
    response = make_response(body, status)
    response.headers["Content-Language"] = "zh-CN" if lang == "zh" else "en"
    if status in (429, 503) and (seconds := g.get("retry_after")):
        response.headers["Retry-After"] = str(seconds)
    if not cookies.get(cookies.CSRF):
        cookies.put(response, cookies.CSRF, csrf())
    if cookies.NOTICE in request.cookies:
        response.delete_cookie(cookies.NOTICE)
    return response


def _list_sole_decisions() -> list[SoleDecision]:
    """List the latest decisions taken without a second person on the record in the page's URL."""
    user = g.get("identity")
    ids = [str(value) for value in (request.view_args or {}).values()]
    if not (user and ids and request.path.startswith(("/office/", "/desk/"))):
        return []
    log = SoleDecisions(current_app.extensions["kindhours"].database)
    return log.list_page(user.paths("coordinator"), None, _MAX_SOLE_DECISIONS, ["/".join(ids)])[
        "items"
    ]


def fragment(template: str, **context: Any) -> Response:
    """Render an HTML fragment for inclusion in another service's page."""
    return make_response(render_template(template, **context))


def empty_fragment() -> Response:
    """Return an empty fragment, for when there is no content or access is denied."""
    return Response("", mimetype="text/html")


def include_fragment(path: str) -> Markup:
    """Return an SSI directive that makes nginx include another service's fragment at ``path``."""
    if not set(path) <= set(_FRAGMENT_PATH_CHARACTERS):
        raise ValueError(f"invalid fragment path: {path}")
    if "lang" in request.args:  # the cookie that the fragment would read still has the old language
        path += f"{'&' if '?' in path else '?'}lang={language()}"
    return Markup(f'<!--# include virtual="{path}" -->')  # noqa: S704 - letters checked above


def done(
    href: str,
    zh: str,
    en: str,
    *,
    undo: Undo | None = None,
    is_refusal: bool = False,
    next_step: NextStep | None = None,
) -> Response:
    """Redirect to ``href``, or to ``?then=`` if given, and report the action's result there."""
    response = make_response(redirect(safe_local_url(request.args.get("then") or href), 303))
    leave_notice(response, zh, en, undo, is_refusal=is_refusal, next_step=next_step)
    return response


def answer(body: dict[str, Any], status: int = 200) -> Response:
    """Return a JSON response for a page's script."""
    payload = json.dumps(body, ensure_ascii=False)
    return Response(payload, status=status, mimetype="application/json")


def csrf() -> str:
    """Return this browser's CSRF token, creating one if needed."""
    if "csrf" not in g:
        g.csrf = cookies.get(cookies.CSRF) or secrets.token_urlsafe(24)
    return str(g.csrf)


@cache
def template_helpers(lang: str) -> dict[str, Any]:
    """Return the variables that components use, which depend only on the language."""
    return {
        "language": lang,
        "there": _url_with_query,
        "t": words.translator_for(lang),
        "agree": agree,
        "minutes": words.minutes,
        "part": include_fragment,
        "joined_since": _list_joined_since,
        "csrf": csrf,
        "asset": asset,
        "mark": new_id,  # for a form's hidden "command" field, its idempotency token
    }


def _get_page_session() -> str | None:
    """Return the browser's session id, "" if it has none, or None if this request cannot tell."""
    if identity := g.get("identity"):
        return identity.session_id or None
    # An error page may precede authentication, and a POST from another site has no cookies.
    is_signed_out = request.method == "GET" and not cookies.get(cookies.SESSION)
    return "" if is_signed_out else None


def template_globals() -> dict[str, Any]:
    """Return the variables available to every template. The language is resolved once per page."""
    return {
        **template_helpers(language()),
        "me": g.get("identity"),
        "page_session": _get_page_session(),
        "large": cookies.get_preference(cookies.SIZE) == "large",
        "here": request.path,
        "when": words.when,
        "day": words.day,
        "on_day": words.on_day,
        "full_date": words.full_date,
        "period_end": words.period_end,
        "stars": words.stars,
        "clock": words.clock,
        "end_time": words.end_time,
        "phone_link": words.phone_link,
        "site": current_site,
        "usage": current_usage,
        "own_organisation": _own_organisation_name,
        "office": _office_navigation(),
        "tour": current_tour(),
        "is_example": current_app.extensions["kindhours"].settings.is_example,
        "sole_decision_kinds": KINDS,
    }


def show_visitors_site_of(path: str) -> None:
    """Show a signed-out visitor the site of the organisation whose public page this is."""
    g.host_branch_id = branch_id_of(path)


def current_site() -> Site:
    """Return the settings of the user's branch (such as a county), cached for the request."""
    if "site" not in g:
        user = g.get("identity")
        branch_id = viewer_branch_id(user) if user else g.get("host_branch_id", "")
        g.site = load_site(current_app.extensions["kindhours"].database, branch_id)
    return cast(Site, g.site)


def current_usage() -> Usage:
    """Return the areas that the user's organisations use or, outside the office, the whole site."""
    if "usage" not in g:
        user = g.get("identity")
        paths = user.paths("organiser") if navigation.is_office_page(request.path, user) else ["/"]
        g.usage = load_usage(current_app.extensions["kindhours"].database, paths)
    return cast(Usage, g.usage)


def _own_organisation_name() -> str:
    """Name the top organisation of the user's highest role, unless the site is named after it."""
    if "own_organisation" not in g:
        # ROLES runs from the lowest, and a path is "/root id/…/own id/". The root gets no name.
        paths = next(filter(None, map(g.identity.paths, reversed(ROLES))), ["/"])
        *above, key = min((path.strip("/").split("/") for path in sorted(paths)), key=len)
        rows = current_app.extensions["kindhours"].database["organisations"]
        name = (rows.find_one({"_id": key}, ["name"]) or {}).get("name", "") if above else ""
        g.own_organisation = "" if name in current_site().name else name
    return str(g.own_organisation)


def _list_joined_since(organisation_id: str, year: int) -> list[OrganisationReplica]:
    """Return the organisations that came under this one after ``year``."""
    if year >= words.now().astimezone(words.zone()).year:
        return []
    replicas = Replicas(current_app.extensions["kindhours"].database)
    organisation = replicas.organisation(organisation_id)
    return replicas.joined_since(organisation["path"], year) if organisation else []


def _url_with_query(**changes: str) -> str:
    """Return the current URL with some query parameters replaced. The others keep every value."""
    unchanged = [
        (key, value) for key, value in request.args.items(multi=True) if key not in changes
    ]
    return f"{_path_for_links()}?{urlencode([*unchanged, *changes.items()])}"


def _path_for_links() -> str:
    """Return the current path or, if no link can open it, that of the page that posted here."""
    is_form_target = request.url_rule is not None and "GET" not in (request.url_rule.methods or ())
    origin = f"{request.scheme}://{request.host}"
    referrer = request.referrer or ""
    if is_form_target and referrer.startswith(f"{origin}/"):
        return safe_local_url(referrer.removeprefix(origin).partition("?")[0])
    return request.path


def _office_navigation() -> navigation.Navigation | None:
    """Return the navigation of an office page. Only the registers service knows desk members."""
    user = g.get("identity")
    if not navigation.is_office_page(request.path, user):
        return None
    is_desk_member = current_app.extensions.get("is_desk_member", lambda _: False)
    return navigation.build_navigation(
        request.path,
        user,
        current_site().hidden_areas,
        is_desk_member=lambda: is_desk_member(user),
        usage=current_usage,
    )
