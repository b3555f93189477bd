"""The public page /help, on which anyone can ask the federation for help in confidence.

An abuser may share the visitor's device, so the page has one URL, ignores any sign-in and leaves no
cookie.

The sender gets a receipt, with which to read replies and send further messages. A form that is
resent after its result was displayed, as by Back or Reload, leads to the empty page.
``shown_token`` identifies that submission; the separate ``token`` is the form's command token, by
which a retry is recognised.
"""

import secrets
from contextlib import suppress
from dataclasses import replace
from typing import Any

from flask import Response, g, make_response, render_template, request
from pymongo.errors import PyMongoError
from werkzeug.exceptions import HTTPException

from services.registers.casework.rights_desk.cases.help_requests.online import ADD
from services.registers.casework.rights_desk.cases.help_requests.receipts import (
    Destinations,
    Receipts,
    Resends,
    destinations,
)
from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.context import Context
from shared.cases.schemas import input_schema
from shared.observability.logs import logger
from shared.pages import Form, Pages, cookies, fragment, t
from shared.pages.error_pages import status_of
from shared.pages.routes import FormNotOurs
from shared.refusal import Refusal
from shared.security.api_keys import ClosedToKeys
from shared.web import allow
from shared.web.caller import client_network

_FIELDS = {field.name: field for field in HELP_REQUESTS.fields}
_PLAIN_DANGERS = {  # the desk's own labels are the law's
    "violence": (
        "有人被打或被威胁，或者可能被打",
        "Someone is being hurt or threatened, or may be",
    ),
    "minor": ("未满18岁的孩子可能受到了伤害", "A child under 18 may have been harmed"),
    "incapacity": (
        "因病、因残不能照顾自己的人可能受到了伤害",
        "Someone too ill or disabled to look after themselves may have been harmed",
    ),
    "trafficking": ("有人可能被拐卖", "Someone may have been abducted or sold"),
    "missing": ("有人失踪或联系不上", "Someone is missing"),
    "suicide": ("有人想轻生", "Someone may try to end their life"),
}
_OPTIONAL = (
    "dangers",
    "organisation_id",
    "keep_from",
    "safe_contact",
    "phone",
    "name",
    "address",
    "contact_note",
)
_REQUEST = input_schema(
    "public_request",
    [replace(_FIELDS["story"], required=True, minimum=1), *(_FIELDS[name] for name in _OPTIONAL)],
)
_ADDITION = input_schema("public_addition", ADD.inputs)


def pages(context: Context) -> Pages:
    routes = Pages("public_help", __name__, anonymous=True)
    for error_type in (Refusal, HTTPException, Exception):
        routes.register_error_handler(error_type, _show_failure)

    @routes.route("/help", methods=["GET", "POST"], strict_slashes=False)
    @allow("public", secret=True)
    def help_page() -> Response:
        resends = Resends(context)
        if request.method == "POST" and context.store.data_keys.available:
            g.shown_token = resends.token_for(request.form.items(multi=True))
            if resends.was_shown(g.shown_token):
                return make_response("", 303, {"Location": request.full_path.rstrip("?")})
        receipts = Receipts(context, client_network())
        receipt = request.form.get("receipt", "")
        form, lookup, addition = _forms()
        targets = destinations(context)
        if form.sent and form.attempt(lambda: receipts.submit(form.load(_REQUEST))):
            return _render("receipt", receipt=form.result, desks=targets.desks)
        is_saved = addition.sent and addition.attempt(
            lambda: receipts.add(receipt, addition.load(_ADDITION))
        )
        if (lookup.sent or is_saved) and lookup.attempt(lambda: receipts.progress(receipt)):
            addition.sent = False
            return _render(
                "status", form=addition, receipt=receipt, progress=lookup.result, is_saved=is_saved
            )
        if (form.sent or addition.sent) and resends.was_refused_earlier():
            return _render("error", max(form.status, addition.status, lookup.status))
        return _show_forms(form, lookup, addition, targets)

    @routes.get("/help/empty.css")
    @allow("public")
    def prevent_restoring() -> Response:
        """Note that a form's result was displayed, and set and delete a cookie.

        Unless a cookie has changed, Chrome restores even a no-store page on Back, with its text.
        """
        if (token := request.args.get("shown")) and context.store.data_keys.available:
            with suppress(PyMongoError):
                Resends(context).mark_shown(token)
        response = Response("", mimetype="text/css")
        cookies.put(response, "t", "1", seconds=1, path="/help")
        cookies.drop(response, "t", path="/help")
        return response

    return routes


def link_fragment(context: Context) -> Pages:
    routes = Pages("public_links", __name__)

    @routes.get("/registers/parts/public-links")
    @allow("public")
    def links() -> Response:
        """Link to the page once the office has a desk, and to incidents while one is staffed."""
        tree = context.store.desks.tree()
        return fragment(
            "rights_desk/parts/public_links.html",
            has_desk=bool(tree.by_id),
            is_staffed=bool(tree.staffed),
        )

    return routes


def _forms() -> tuple[Form, Form, Form]:
    """Return the forms to send a request, to look one up and to add a message to it."""
    form = Form({"safe_contact": "none"})
    lookup = Form(name="lookup")
    addition = Form(name="addition")
    form.sent = form.sent and not (lookup.sent or addition.sent)
    return form, lookup, addition


def _show_forms(
    form: Form, lookup: Form, addition: Form, targets: Destinations, token: str = ""
) -> Response:
    status = max(form.status, lookup.status, addition.status)
    if addition.sent:
        return _render("status", status, token, form=addition, receipt=addition.value("receipt"))
    return _render(
        "form",
        status,
        token,
        form=form,
        lookup=lookup,
        desks=targets.desks,
        default_desk=targets.default,
        has_receipts=targets.has_receipts,
    )


def _show_failure(error: Exception) -> Response:
    """Show the hotlines and the visitor's text without using the database."""
    if isinstance(error, HTTPException):
        return _render("error", error.code or 500)
    if isinstance(error, FormNotOurs | ClosedToKeys):
        return _render("error", status_of(error))
    logger().error("public page failed", exc_info=error)
    g.pop("shown_token", None)  # reloading this page must remain a retry
    forms = _forms()
    for form in forms:
        form.status = 503
        if form.sent:
            form.trouble = t(
                "网页暂时出了故障，我们可能没有收到。您填写的内容还在下面，请稍后再次提交，或打电话。",
                "Something went wrong, and this may not have reached us. Your text is still below. "
                "Send it again in a moment, or telephone.",
            )
    # The same token makes the next attempt a retry, in case this one was stored after all.
    return _show_forms(*forms, Destinations([], None), request.form.get("command", ""))


def _render(page: str, status: int = 200, token: str = "", **variables: Any) -> Response:
    options = {
        "dangers": [(value, t(*_PLAIN_DANGERS[value])) for value in _FIELDS["dangers"].choices],
        "safe_contact": [
            (value, t(*label)) for value, label in _FIELDS["safe_contact"].choices.items()
        ],
    }
    options["desks"] = [(desk.id, desk.name) for desk in variables.get("desks", ())]
    body = render_template(
        f"rights_desk/public_help/{page}.html",
        token=token or secrets.token_urlsafe(24),
        options=options,
        shown_token=g.get("shown_token"),
        **variables,
    )
    # With the full URL as referrer, a failed request for a style sheet would log the visit.
    response = make_response(body, status, {"Referrer-Policy": "strict-origin"})
    if status in (429, 503):
        response.retry_after = g.get("retry_after") or 5
    return response
