"""Confirmations that name the affected volunteers, which is a logged read."""

from collections.abc import Callable
from functools import partial

from flask import Response

from services.activities.context import Context
from services.activities.core.impacts.operations import log_names_read
from shared.impacts.domain import Consent, Impact, ImpactNotConfirmed
from shared.impacts.pages import Confirmable, Summary, describe_impact, serve_confirmation
from shared.pages import Form
from shared.web import current


def confirm(action: Confirmable, context: Context) -> Response:
    return serve_confirmation(action, partial(summarise, context=context))


def summarise(impact: Impact, context: Context) -> Summary:
    log_names_read(impact, current(), context)
    return describe_impact(impact, context.today)


def save_or_ask(
    form: Form, save: Callable[[Consent], object], context: Context
) -> tuple[bool, Summary | None]:
    """Save a form unless its user has yet to see whom that affects.

    Return whether it was saved, and otherwise any summary to show with impacts/question.html.
    """
    questions: list[Summary] = []

    def submit() -> None:
        try:
            save(Consent(form.submitted.get("fingerprint", "")))
        except ImpactNotConfirmed as stop:
            questions.append(summarise(stop.impact, context))

    is_valid = form.sent and form.attempt(submit)
    if questions:
        return False, questions[0]
    return is_valid, None
