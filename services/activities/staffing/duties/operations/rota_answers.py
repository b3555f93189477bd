"""Answer a question about an imported rota, and place the turns that the answer decides.

An unclear turn leads to a question, such as which of two people named 王芳 is meant. The answer
THERE passes another month's turns on to that month, as an import of its own. A name that was
placed, with or without a question, takes an answer too.
"""

from collections.abc import Sequence
from datetime import date

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.publishing.operations.drafts import UnknownPerson
from services.activities.staffing.duties.domain import rotas
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.pattern import parse_month
from services.activities.staffing.duties.domain.rota_placing import RotaChanges
from services.activities.staffing.duties.domain.rota_repeats import hash_people_answers
from services.activities.staffing.duties.domain.rota_texts import (
    list_remembered_keys,
    text_key,
    write_ticks,
)
from services.activities.staffing.duties.domain.rotas import Issue, Rota
from services.activities.staffing.duties.domain.stored_rotas import load_reading, store_reading
from services.activities.staffing.duties.operations.months import (
    load_editable,
    load_month,
)
from services.activities.staffing.duties.operations.rota_names import NameSearch
from services.activities.staffing.duties.operations.rota_reassigning import take_back_turns
from services.activities.staffing.duties.operations.rotas import (
    RotaRequest,
    add_rota,
    change_rota,
    compute_changes,
    store_changes,
)
from shared.ids import id_from
from shared.rotas.records import RotaReading


def answer_question(
    request: RotaRequest,
    key: str,
    value: str,
    *,
    person: str = "",
    days: Sequence[date] = (),
    context: Context,
) -> date:
    """Save the answer to question ``key``, place the turns that it decides, and return a month.

    The month is the one to show next: the request's, unless the answer passed turns on to another
    and no question remains. An answer about a name or a text is remembered for later imports.

    ``person`` is a typed name or number, and ``days`` are ticked days, in place of a ``value``.
    With none of them, a skipped question or a placed name is asked about again.

    Raises NoSuchRota, QuestionClosed, AnswerUnknown, UnknownPerson, PersonNotFound,
    AttendanceRecorded.
    """
    by = request.by
    seen = load_editable(request.duty_id, request.first, by, context)
    search = NameSearch(seen, by, context)
    value = search.require(person, "person") if person else value
    other_month = _find_other_month(request, key, seen, context) if value == rotas.THERE else None
    if other_month:
        load_editable(request.duty_id, other_month, by, context)  # which creates its days
    answered_name: str | None = None
    next_month = request.first

    def change(rota: Rota, month: Month, session: ClientSession) -> None:
        nonlocal answered_name, next_month
        changes = compute_changes(rota, month, NameSearch(month, by, context), context)
        issues = [row.issue for row in changes.unplaced if row.issue.key == key]
        if positions := changes.matched.get(key):
            answered_name = load_reading(rota).turns[positions[0]].name
            _check_person(value, search)
            joined = take_back_turns(rota, positions, value, month, context, session)
            rota["answers"][key] = value or rotas.REOPENED
            store_changes(rota, month, by, context, session)
            _remember_people(rota, month, context, session)
            context.store.duty_entries.release_members(joined, session)
            return
        if not issues:
            raise rotas.QuestionClosed()
        issue = issues[0]
        answers = _build_answers(issues, value, days, search)
        # An empty value deletes the answer, which opens the question again.
        rota["answers"] = {k: v for k, v in (rota["answers"] | answers).items() if v}
        if answers.keys() <= list_remembered_keys(load_reading(rota)):
            context.store.duties.remember_rota_answers(request.duty_id, answers, session)
        if other_month:
            copy = _copy_for(rota, issue.subject, changes, context)
            add_rota(copy, load_month(month.duty, other_month, by, context), by, context, session)
            _remember_people(copy, month, context, session)
        is_asking = store_changes(rota, month, by, context, session).has_questions
        _remember_people(rota, month, context, session)
        next_month = other_month if other_month and not is_asking else request.first
        if issue.kind == "person" and value not in ("", rotas.SKIP):
            answered_name = issue.subject

    change_rota(request, change, context)
    if answered_name is not None and value in ("", rotas.SKIP):
        search.forget(answered_name)
    elif answered_name is not None:
        search.remember(answered_name, value)
    return next_month


def _remember_people(rota: Rota, month: Month, context: Context, session: ClientSession) -> None:
    if answers := hash_people_answers(rota, month):
        context.store.duties.remember_rota_answers(rota["duty_id"], answers, session)


def _find_other_month(request: RotaRequest, key: str, seen: Month, context: Context) -> date | None:
    for rota in context.store.duty_rotas.list_for_month(request.duty_id, seen.key):
        if rota["_id"] == request.rota_id:
            changes = compute_changes(rota, seen, NameSearch(seen, request.by, context), context)
            for month in changes.elsewhere:
                if rotas.question_key("month", month, "") == key:
                    return parse_month(month)
    return None


def _build_answers(
    issues: Sequence[Issue], value: str, days: Sequence[date], search: NameSearch
) -> dict[str, str]:
    """Check an answer, and return what to store by key. ``issues`` are those of one question."""
    question = issues[0]
    if days and not value:
        if not set(days) <= {day for issue in issues for day in issue.days}:
            raise rotas.AnswerUnknown(field="days")
        return {question.key: write_ticks(days)}
    _check_answer(question, value, search)
    if question.kind == "texts" and value == rotas.YES:
        return {text_key(issue.text): value for issue in issues if issue.text}
    if question.kind == "person" and not value and question.options[:-1]:
        return {question.key: rotas.REOPENED}  # she may have been skipped as the wrong woman
    return {question.key: value}


def _check_answer(issue: Issue, value: str, search: NameSearch) -> None:
    if value in issue.options or (issue.is_skipped and not value):
        return
    if issue.kind != "person" or not value:
        raise rotas.AnswerUnknown(field="value")
    _check_person(value, search)


def _check_person(value: str, search: NameSearch) -> None:
    if value not in ("", rotas.SKIP) and search.directory.find_by_id(value) is None:
        raise UnknownPerson(field="person")


def _copy_for(rota: Rota, month: str, changes: RotaChanges, context: Context) -> Rota:
    """Return another month's part as an import of its own, with the answers so far."""
    all_turns = load_reading(rota).turns
    part = RotaReading([all_turns[at] for at in sorted(changes.elsewhere[month])], unused=[])
    turns, unused_text = store_reading(part)
    # Whether to replace people, and whether date or weekday is right, is asked again there.
    own_keys = [rotas.question_key(kind, "", "") for kind in ("replace", "weekday")]
    answers = {key: value for key, value in rota["answers"].items() if key not in own_keys}
    copy = rota.copy()
    copy.update({"_id": id_from(rota["_id"], month), "month": month, "at": context.clock()})
    copy.update({"turns": turns, "answers": answers, "unused_text": unused_text})
    return copy
