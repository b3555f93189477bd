"""The public page that verifies a certificate, without sign-in, scripts or external resources."""

from collections.abc import Mapping
from typing import Any
from zoneinfo import ZoneInfo

from flask import Response, make_response, render_template, request

from services.hours.benefits.certificates.domain.labels import (
    LABELS,
    PAGE_LABELS,
    format_date,
    format_duration,
    format_gender,
    format_period,
    format_spans,
)
from services.hours.benefits.certificates.domain.refusals import TooManyChecks
from services.hours.benefits.certificates.operations.verification import check_certificate
from services.hours.context import Context
from shared.pages import Pages
from shared.web import allow
from shared.web.caller import client_network
from shared.web.problems import language

_STATUS = {"unknown": 404, "too_many": 429}
_HEADERS = {
    # The URL contains the verification code, so hide it from referrers and search engines.
    "Referrer-Policy": "no-referrer",
    "X-Robots-Tag": "noindex, nofollow",
    "X-Frame-Options": "DENY",
    "Content-Security-Policy": (
        "default-src 'none'; style-src 'self'; form-action 'self'; base-uri 'none'; "
        "frame-ancestors 'none'"
    ),
    "Cache-Control": "no-store",
}


def verification_pages(context: Context) -> Pages:
    """Build the form at /certificates/ and the QR code target /certificates/<number>?c=<code>."""
    routes = Pages("check_certificate", __name__, url_prefix="/certificates")

    @routes.get("/")
    @allow("public")
    def verification_form() -> Response:
        """Show the verification form, or its result if a number was submitted."""
        number = request.args.get("number", "")
        return verify(number) if number else _render({"state": None}, context.zone)

    @routes.get("/<string:number>")
    @allow("public")
    def show_certificate(number: str) -> Response:
        """Show a certificate's status and printed details."""
        return verify(number)

    def verify(number: str) -> Response:
        address = client_network()
        try:
            result = check_certificate(
                number, request.args.get("c", ""), address=address, context=context
            )
        except TooManyChecks as error:
            return _render({"state": "too_many", "seconds": error.seconds}, context.zone)
        return _render(result, context.zone)

    return routes


def _render(result: Mapping[str, Any], zone: ZoneInfo) -> Response:
    """Render the verification page.

    ``result["state"]`` is None for the empty form, "stands" (valid), "superseded", "revoked",
    "unknown" or "too_many". ``since`` is when the certificate became invalid, and ``seconds`` is
    the wait after too many attempts.
    """
    lang = language()
    labels = PAGE_LABELS[lang]
    state = result["state"]
    since = result.get("since")
    params = {
        "since": f"{since.astimezone(zone):%Y-%m-%d %H:%M}" if since else "",
        "seconds": result.get("seconds", 0),
    }
    body = render_template(
        "certificates/verification.html",
        words={**LABELS[lang], **labels},
        state=state,
        more=labels[f"{state}_more"].format_map(params) if state else "",
        certificate=result.get("certificate"),
        printed_period=lambda period: format_period(period, lang),
        printed_day=lambda iso: format_date(iso, lang),
        length=lambda minutes: format_duration(minutes, lang),
        sex=lambda value: format_gender(value, lang),
        clocks=lambda spans: format_spans(spans, zone, lang),
    )
    response = make_response(body, _STATUS.get(state or "", 200))
    response.headers.update(_HEADERS)
    response.headers["Content-Language"] = "zh-CN" if lang == "zh" else "en"
    if params["seconds"]:
        response.headers["Retry-After"] = str(params["seconds"])
    return response
