"""Edit a sign-up form or the responses to it, and find the children a volunteer may sign up.

An edited question or option is sent back with its id, and so stays linked to its answers when it is
reworded.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from itertools import count
from typing import Any, TypedDict

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.not_found import NoSuchSignUp
from services.activities.core.programme.domain.records import Activity, SignUpForm, SignUpQuestion
from services.activities.core.programme.operations import (
    can_manage_activity,
    require_managed_activity,
)
from services.activities.core.programme.store.series import series_of
from services.activities.core.programme.store.shown_texts import clean_form
from services.activities.core.sign_ups.domain import (
    agreements,
    guardian_responses,
    originals,
    questions,
    rules,
)
from services.activities.core.sign_ups.domain.families import (
    ChildNamedTwice,
    ChildNameUnclear,
    NewChild,
    NotYourChild,
    answers_for,
)
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store.changes import Change
from shared.ids import id_from
from shared.people.details import PersonDetails, parse_person
from shared.refusal import Changed, Invalid
from shared.security.auth import Identity
from shared.storage.repeats import is_retry
from shared.time.births import age_of
from shared.time.dates import ADULT_AGE

_EDITABLE = ("draft", "published")


def save_form(
    activity_id: str, fields: Mapping[str, Any], by: Identity, *, context: Context
) -> SignUpForm:
    """Replace the form; ``fields`` follows SignUpFormInput.

    Later dates of the series follow if they had the same form and the caller manages them.
    Raises NoSuchActivity, OutOfScope, WrongStatus, DuplicateQuestion, OptionIdsUnmatched.
    """
    store = context.store
    activity = require_managed_activity(activity_id, by, store=store)
    if is_retry(activity):
        return questions.get_form(activity)
    lifecycle.check_status(activity, *_EDITABLE)
    form: SignUpForm = {
        "questions": build_questions(fields["questions"], questions.get_form(activity)),
        "emergency_contact": fields["emergency_contact"],
    }
    series_id = series_of(activity)
    activity_ids = [
        week["_id"]
        for week in store.series.list_activities(series_id, activity["starts_at"])
        if week["status"] in _EDITABLE
        and can_manage_activity(by, week)
        and questions.get_form(week) == questions.get_form(activity)
    ]
    store.transaction(
        lambda session: store.series.set_sign_up_form([activity_id, *activity_ids], form, session)
    )
    return form


def build_questions(rows: Sequence[Mapping[str, Any]], form: SignUpForm) -> list[SignUpQuestion]:
    """Build the questions that replace those of ``form``; ``rows`` follow QuestionInput.

    New wording that also changes between a written answer and a choice is a new question.
    Raises DuplicateQuestion, OptionIdsUnmatched.

    A row is {question_id, text, options, option_ids, required}. Ids are None for new items, and a
    question without options takes a written answer.
    """
    existing = {question["question_id"]: question for question in form["questions"]}
    sent_ids: dict[str, str | None] = {}
    for row in rows:
        text = " ".join(row["text"].split())
        if text in sent_ids:
            raise questions.DuplicateQuestion(question=text)
        edited = existing.get(row["question_id"])
        is_same_kind = edited and bool(edited["options"]) == bool(row["options"])
        sent_ids[text] = row["question_id"] if is_same_kind else None
    ids = _assign_ids("question", sent_ids, {old["text"]: key for key, old in existing.items()})
    built: list[SignUpQuestion] = []
    for row, text, key in zip(rows, sent_ids, ids, strict=True):
        texts = [" ".join(option.split()) for option in row["options"]]
        option_ids = row["option_ids"] or [None] * len(texts)
        if len(option_ids) != len(texts):
            raise questions.OptionIdsUnmatched(question=text)
        options = dict(zip(texts, option_ids, strict=True))
        built.append(
            {
                "question_id": key,
                "text": text,
                "options": list(options),
                "option_ids": _assign_ids(
                    "option", options, questions.get_option_ids(existing.get(key))
                ),
                "required": row["required"],
            }
        )
    return built


def _assign_ids(
    kind: str, sent_ids: Mapping[str, str | None], existing: Mapping[str, str]
) -> list[str]:
    """Return an id for each text: that of the same text, else the one sent with it, else a new one.

    Similar wording never decides. ``existing`` has the current ids by text.
    """
    ids = {text: existing[text] for text in sent_ids if text in existing}
    for text, sent_id in sent_ids.items():
        if sent_id and sent_id in existing.values() and sent_id not in ids.values():
            ids.setdefault(text, sent_id)
    for text in sent_ids:
        ids.setdefault(text, _new_id(kind, text, {*existing.values(), *ids.values()}))
    return [ids[text] for text in sent_ids]


def _new_id(kind: str, text: str, taken: Collection[str]) -> str:
    """Derive an id from the text, so that the dates of a series agree on it."""
    # A reworded item may still have this text's id. Trailing spaces then give another.
    candidates = (id_from(kind, text + " " * attempt) for attempt in count())
    return next(key for key in candidates if key not in taken)


def save_responses(
    sign_up_id: str,
    responses: questions.Responses,
    parts: Collection[str],
    volunteer_id: str,
    *,
    context: Context,
) -> SignUp:
    """Replace these ``parts`` of the responses for one date.

    A guardian's edit covers the children for whom she answers.
    Raises NoSuchSignUp, NotLive and the errors of ``revise_responses``.

    ``parts`` has "answers", "emergency_contact" or both.
    """
    store = context.store

    def work(session: ClientSession) -> SignUp:
        row = store.sign_ups.get(sign_up_id, session)
        if row is None or row["volunteer_id"] != volunteer_id:
            raise NoSuchSignUp()
        if is_retry(row):
            return row
        if row["status"] not in rules.ACTIVE_STATUSES or row["end"] <= context.clock():
            raise rules.NotLive()
        form = questions.get_form(store.activities.require(row["activity_id"], session))
        shown = clean_form(form, context.store.database, context.today)
        fields = questions.revise_responses(shown, row, responses.as_shown(form, shown), parts)
        # Merged profiles may have brought further contacts. Hide those that she replaced or
        # removed.
        own = originals.drop_contacts(row, fields, responses.removed_contacts)
        # ``note_edit`` records what a child changed herself, so that erasing her guardian's data
        # keeps it. It does nothing for an adult, so ``by_child`` is True for any owner.
        changes = [
            Change(row, guardian_responses.note_edit(row, own, by_child=True), context.clock())
        ]
        for child in store.families.list_children(row, session):
            if not answers_for(row, child):
                continue
            links = store.people.require(child["volunteer_id"], session).get("guardian_ids", ())
            if child.get("guardian_origin") and volunteer_id not in links:
                continue  # the child came with a merged profile, and may be someone else's
            edited = guardian_responses.carry_edit(row, fields, child)
            changes.append(Change(child, {**edited, "answered_by": volunteer_id}, context.clock()))
        if not all(store.sign_ups.save(change, session) for change in changes):
            raise Changed()
        return {**row, **fields}

    return store.transaction(work)


def is_minor(volunteer_id: str, context: Context) -> bool:
    """Return whether a guardian has to accept agreements for this volunteer."""
    person = context.store.people.get(volunteer_id)
    now = context.clock()
    return person is not None and agreements.needs_guardian_consent(person, now, context.zone)


class Child(TypedDict):
    volunteer_id: str
    name: str


def list_children(caller: Identity, context: Context) -> list[Child]:
    """Return the minors that an adult caller's access token names as their children."""
    if not caller.child_ids:
        return []
    today = context.clock().astimezone(context.zone).date()
    people = context.store.people.get_many([caller.volunteer_id, *caller.child_ids])
    minors = {
        key: person["name"]
        for key, person in people.items()
        if age_of(person, today).may_be_under(ADULT_AGE)
    }
    if caller.volunteer_id in minors:
        return []
    return [{"volunteer_id": key, "name": minors[key]} for key in caller.child_ids if key in minors]


def admits_children(activity: Activity) -> bool:
    """Return whether pages offer children a place of their own. Courses never do.

    Nor does a standing duty's day without a minimum age, where a child can only come along.
    """
    if activity.get("duty_id") and activity.get("minimum_age") is None:
        return False
    return (activity.get("minimum_age") or 0) < ADULT_AGE and not activity.get("course")


def list_serving_children(
    caller: Identity | None, activity: Activity, context: Context
) -> list[Child]:
    """Return the caller's children whom the activity's pages offer to sign up with her."""
    is_adults_duty = activity.get("duty_id") and not admits_children(activity)
    return [] if caller is None or is_adults_duty else list_children(caller, context)


def may_hide_children(caller: Identity | None, activity: Activity) -> bool:
    """Return whether children may come, but the session could not list any that the caller has."""
    return admits_children(activity) and caller is not None and not caller.opens_powers


def can_name_children(caller: Identity | None, activity: Activity) -> bool:
    return admits_children(activity) and caller is not None and caller.opens_powers


def read_new_children(
    rows: Sequence[Mapping[str, Any]], caller: Identity, context: Context
) -> tuple[NewChild, ...]:
    """Validate rows of NewChildInput. Naming a child makes a guardian link, which is a power.

    Raises ChildNameUnclear, ChildNamedTwice and the errors of ``Identity.require_powers``.
    """
    children: dict[str, NewChild] = {}
    for index, row in enumerate(rows):
        caller.require_powers()
        field = f"new_children.{index}.name"
        name = _parse_child_name(row["name"], context.today, field=field)
        if name.casefold() in children:
            raise ChildNamedTwice(field=field, name=name)
        children[name.casefold()] = NewChild(name, row["age"])
    return tuple(children.values())


def _parse_child_name(text: str, today: date, *, field: str) -> str:
    """Return the name as a list of people would read it. Raises ChildNameUnclear."""
    try:
        details = parse_person(text, today)
    except Invalid:
        raise ChildNameUnclear(field=field) from None
    # The two differ if the text has anything besides the name, such as an age or a phone.
    if not details.has_clean_name or details != PersonDetails(details.words):
        raise ChildNameUnclear(field=field)
    return details.name


def choose_children(
    child_ids: Collection[str], caller: Identity, context: Context
) -> dict[str, str]:
    """Return the chosen children's names by id. Raises NotYourChild."""
    names = {child["volunteer_id"]: child["name"] for child in list_children(caller, context)}
    # A session without powers lists no children, so that error is the more helpful one.
    if not names.keys() >= set(child_ids):
        caller.require_powers()
        raise NotYourChild(field="child_ids")
    return {key: names[key] for key in child_ids}
