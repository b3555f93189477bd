"""The kiosk itself (/kiosk): the pairing form, and then the field for codes.

The outcome of a scan is a notice after a redirect, so no page holds a code or can be resubmitted.
A question crosses the redirect in a cookie, which the page that asks it deletes.

If a scan has several meanings, such as leaving or staying for the next shift, the likeliest is
recorded and the volunteer is asked. The *ticket* carries that question until she answers.
"""

from flask import Response, request
from marshmallow import ValidationError

from services.activities.context import Context
from services.activities.core.attendance.domain import questions
from services.activities.on_site.kiosks import domain
from services.activities.on_site.kiosks.operations.devices import authenticate_kiosk, pair_kiosk
from services.activities.on_site.kiosks.operations.questions import open_question, submit_input
from services.activities.on_site.kiosks.operations.scans import Confirmation
from services.activities.on_site.kiosks.schemas import KioskCodeInput, KioskPairingInput
from shared.pages import Form, Pages, cookies, done, show, t
from shared.pages.words import clock
from shared.refusal import Refusal
from shared.web import allow
from shared.web.access import current_or_none
from shared.web.caller import client_network
from shared.web.problems import language

_PATH = "/kiosk"
_COOKIE_SECONDS = 400 * 24 * 3600  # the longest that browsers allow; each visit renews it
_NOTICE_SECONDS = 7
_QUESTION_SECONDS = 30


def pages(context: Context) -> Pages:
    routes = Pages("kiosk", __name__, url_prefix=_PATH)

    @routes.get("")
    @allow("public")
    def show_kiosk() -> Response:
        # A browser on which somebody is signed in must not serve as a public kiosk.
        if current_or_none():
            return _show_setup(Form())
        token = cookies.get(cookies.KIOSK) or ""
        try:
            device = authenticate_kiosk(token, context=context)
        except (domain.KioskNotPaired, domain.KioskPaused) as error:
            return _show_setup(Form(), error.text(language()) if token else "")
        return _with_token(_show_tablet(device.venue, token, context), token)

    @routes.post("/pair")
    @allow("public", secret=True)
    def pair() -> Response:
        """Pair this browser, unless somebody's session would be left on it."""
        form = Form()

        def exchange() -> str:
            pairing_code = form.load(KioskPairingInput())["pairing_code"]
            return pair_kiosk(pairing_code, client_network(), context=context)

        if current_or_none() or not form.attempt(exchange):
            return _show_setup(form)
        return _with_token(done(_PATH, "配对成功。", "This kiosk is ready."), form.result)

    @routes.post("")
    @allow("public")
    def submit_code() -> Response:
        try:
            text = Form().load(KioskCodeInput())["code"]
            token = cookies.get(cookies.KIOSK) or ""
            ticket = request.form.get("ticket", "")
            confirmation, ticket = submit_input(token, text, ticket, context=context)
        except ValidationError:
            return _refuse(domain.NoShiftAtKiosk())
        except Refusal as error:
            return _refuse(error)
        return _confirm(confirmation, ticket)

    return routes


def _show_tablet(venue: str, token: str, context: Context) -> Response:
    ticket = cookies.get(cookies.KIOSK_QUESTION) or ""
    question = open_question(ticket, token, context)
    choices = question.choices if question else []
    response = show(
        "kiosks/tablet.html",
        title=venue,
        form=Form(),
        seconds=_QUESTION_SECONDS if question else _NOTICE_SECONDS,
        ticket=ticket,
        question=question and questions.word_question(choices, language()),
        labels=questions.word_answers(choices, language()),
        # The answer that scanning the same code again gives, for a kiosk without keys.
        rescan_choice=question and question.rescan_choice,
    )
    if ticket:
        cookies.drop(response, cookies.KIOSK_QUESTION, path=_PATH)
    return response


def _show_setup(form: Form, reason: str = "") -> Response:
    title = t("设置签到机", "Set up a kiosk")
    return show("kiosks/pair.html", title=title, status=form.status, form=form, reason=reason)


def _with_token(response: Response, token: str) -> Response:
    cookies.put(response, cookies.KIOSK, token, seconds=_COOKIE_SECONDS, path=_PATH)
    return response


def _confirm(confirmation: Confirmation, ticket: str) -> Response:
    # The scan is recorded, but the notice is styled as a problem because she has more to do: answer
    # the question, or have missing hours entered afterwards (a back-entry).
    is_unfinished = bool(ticket) or confirmation["needs_back_entry"]
    response = done(_PATH, *_describe(confirmation), is_refusal=is_unfinished)
    if ticket:
        cookies.put(response, cookies.KIOSK_QUESTION, ticket, seconds=_QUESTION_SECONDS, path=_PATH)
    return response


def _refuse(error: Refusal) -> Response:
    return done(_PATH, error.text("zh"), error.text("en"), is_refusal=True)


def _describe(confirmation: Confirmation) -> tuple[str, str]:
    """Return the confirmation in Chinese and English."""
    name = confirmation["masked_name"]
    at = clock(confirmation["at"])
    action = confirmation["action"]
    verb = "签到" if action == "in" else "签退"
    # She may have stayed on from an earlier shift and be leaving now, so the notice must not say
    # that she has checked in.
    if "stayed_out" in confirmation["choices"]:
        notice = questions.UNFINISHED_NOTICE
        return f"{name}，{notice['zh']}", f"{name}: {notice['en']}"
    if confirmation["choices"]:
        return (
            f"{name}，暂记为 {at} {verb}，请回答问题。",
            f"{name}, checked {action} at {at} for now. Please answer the question.",
        )
    if confirmation["needs_back_entry"]:
        notice = questions.BACK_ENTRY_NOTICE
        return f"{name}，已{verb}。{notice['zh']}", f"{name}, checked {action}. {notice['en']}"
    if confirmation["is_repeat"]:
        return f"{name}，您已于 {at} {verb}。", f"{name}, you already checked {action} at {at}."
    return f"{name}，{verb}成功 {at}", f"{name}, checked {action} at {at}"
