"""The base blueprint for pages: authentication, CSRF, idempotency, headers and error handling.

Each rendered form has a token in its hidden field ``command``. The command id is derived from it,
so that a form submitted twice is recognised as a retry. A URL with "/parts/" is a fragment of
another page, and is never redirected to renew the session.
"""

import hashlib
import json
import secrets
from typing import Any

from flask import Blueprint, Response, current_app, g, redirect, request
from marshmallow import ValidationError
from werkzeug.datastructures import MultiDict
from werkzeug.exceptions import HTTPException

from shared.context import command_key
from shared.ids import id_from
from shared.pages import cookies, downloads, error_pages
from shared.pages.example_texts import restore_posted_form, translate_response
from shared.pages.return_urls import quote_local_url
from shared.refusal import Forbidden, Refusal
from shared.security.auth import ALONE_REASON
from shared.security.tokens import NotSignedIn
from shared.web import problems
from shared.web.access import authenticate_token, set_alone_reason
from shared.web.middleware import MAX_UPLOAD_BODY_BYTES
from shared.web.origin import is_own
from shared.web.staff_limits import is_unrecorded_action

_POLICY = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; "
    "connect-src 'self'; worker-src 'self'; manifest-src 'self'; form-action 'self'; "
    "base-uri 'none'; frame-ancestors 'none'"
)
_MAX_FORM_PARTS = 3000  # the largest activity form has about 2,600 fields
_HEADERS = {
    "Content-Security-Policy": _POLICY,
    "Vary": "Cookie, Accept-Language",
}


class FormNotOurs(Forbidden):
    """Raised when a form fails the CSRF check."""

    zh = "此页面已过期，请返回、刷新后再提交一次。"
    en = "This page has expired. Go back, refresh the page and submit it again."


class FormFromElsewhere(FormNotOurs):
    """Raised when a form comes from another site, or from a second name of this one."""

    problem_type = FormNotOurs.problem_type
    zh = "您打开的网址不是本站的正式网址，内容没有提交。请打开 {url} 后再试。"
    en = "This form was not sent from this site's address. Open {url} and try again."


class Pages(Blueprint):
    """A Flask blueprint for HTML pages.

    ``anonymous`` pages ignore any sign-in and set no cookie. Their forms need a secret ``command``.
    """

    def __init__(
        self, name: str, import_name: str, url_prefix: str | None = None, *, anonymous: bool = False
    ) -> None:
        super().__init__(f"{name}_pages", import_name, url_prefix=url_prefix)
        self.before_request(_before_anonymous_request if anonymous else _before_request)
        self.after_request(_finish_response if anonymous else _after_request)
        self.after_request(downloads.end_working_notice)
        self.after_request(downloads.redirect_to_link)
        self.teardown_request(_reset_command_key)
        self.register_error_handler(NotSignedIn, error_pages.redirect_to_sign_in)
        self.register_error_handler(Refusal, error_pages.on_refusal)
        self.register_error_handler(HTTPException, error_pages.on_http)
        self.register_error_handler(ValidationError, error_pages.on_validation_error)
        self.register_error_handler(Exception, error_pages.on_unexpected_error)


def _before_request() -> Any:
    if request.mimetype == "multipart/form-data" and cookies.get(cookies.SESSION):
        request.max_content_length = MAX_UPLOAD_BODY_BYTES
        request.max_form_parts = _MAX_FORM_PARTS
    if renewal := _authenticate():
        return renewal
    if request.method == "POST":
        _check_csrf()
        restore_posted_form()
        # The user's reason for taking a decision that normally needs a second person, if any.
        set_alone_reason(request.form.get(ALONE_REASON))
        _set_command_key(request.form)
        return None
    # A URL with a download token is answered here, without running the view.
    return downloads.serve_link()


def _before_anonymous_request() -> None:
    g.identity = None
    g.language_chosen = cookies.get_preference(cookies.LANGUAGE)
    if request.method == "POST":
        _check_origin()
        restore_posted_form()
        _set_command_key(request.form)


def _authenticate() -> Response | None:
    """Set the caller's identity and language. Return a redirect if the session needs renewal."""
    g.language_chosen = cookies.get_preference(cookies.LANGUAGE)
    g.identity = None
    token = cookies.get(cookies.SESSION)
    if token:
        kernel = current_app.extensions["kindhours"]
        try:
            g.identity = authenticate_token(token, kernel, request.environ)
        except NotSignedIn:
            return _redirect_to_renewal()
        # A session with an idle limit records its activity by renewing its token.
        is_due = g.identity.active_at and is_unrecorded_action(
            g.identity, request.full_path, kernel.settings.baseline, kernel.clock()
        )
        if is_due and (renewal := _redirect_to_renewal()):
            return renewal
    if g.identity and not g.language_chosen:
        g.language_chosen = g.identity.language
    return None


def on_unrouted_error(error: HTTPException) -> Any:
    """Handle an HTTP error outside any page blueprint: HTML for browsers, otherwise JSON."""
    if request.path.startswith("/api/") or not request.accept_mimetypes.accept_html:
        return problems.on_http(error)
    return _after_request(_authenticate() or error_pages.on_http(error))


def _redirect_to_renewal() -> Response | None:
    """Redirect through session renewal. Status 307 preserves submitted form data."""
    is_exempt = request.path.startswith("/session/") or "/parts/" in request.path
    # The refresh token is sent only to /session. The SIGNED cookie says that there may be one.
    if is_exempt or not cookies.get(cookies.SIGNED):
        return None
    return redirect(f"/session/renew?next={quote_local_url(request.full_path)}", 307)  # type: ignore[return-value]


def _check_origin() -> None:
    origin = request.headers.get("Origin")
    if origin and not is_own(origin):
        raise FormFromElsewhere(url=current_app.extensions["kindhours"].settings.public_url)


def _check_csrf() -> None:
    """Check the Origin header and the double-submit cookie (OWASP). Raises FormNotOurs."""
    _check_origin()
    submitted = request.headers.get("X-CSRF") or request.form.get("csrf", "")
    expected = cookies.get(cookies.CSRF) or ""
    if not submitted or not secrets.compare_digest(submitted.encode(), expected.encode()):
        raise FormNotOurs


def _set_command_key(form: MultiDict[str, str]) -> None:
    """Derive the command id from the form's token and content.

    Submitting the same content twice is one command; changed content is a new one.
    """
    form_token = request.headers.get("Idempotency-Key") or form.get("command", "")
    if not form_token:
        return
    # New records take this id. The hash includes the browser's secret CSRF token; without it, a
    # person's id could be used to test guesses of the ID number in the form.
    fields = sorted(form.items(multi=True))
    files = [(key, file.filename) for key, file in request.files.items(multi=True)]
    caller_id = g.identity.volunteer_id if g.identity else "public"
    payload = json.dumps([caller_id, request.path, form_token, fields, files], ensure_ascii=False)
    name = id_from("command", hashlib.sha256(payload.encode()).hexdigest())
    g.command_token = command_key.set(name)


def _reset_command_key(_: BaseException | None = None) -> None:
    if token := g.pop("command_token", None):
        command_key.reset(token)


def _finish_response(response: Response) -> Response:
    for name, value in _HEADERS.items():
        response.headers.setdefault(name, value)
    return translate_response(response)


def _after_request(response: Response) -> Response:
    _finish_response(response)
    if "/parts/" not in request.path:
        cookies.save_preferences(response)
    return response
