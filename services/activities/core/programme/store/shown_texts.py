"""Load an activity's texts, contact line and sign-up form as volunteers may read them."""

from collections.abc import Collection, Sequence
from datetime import date

from services.activities.core.programme.domain.records import Activity, SignUpForm
from services.activities.core.programme.domain.typed_texts import list_texts, rewrite_form
from services.activities.core.replicas.store.people import People
from services.activities.core.shared_texts.store.filters import ActivityTexts, load_filters
from shared.people.text_filter import TextFilter
from shared.storage.mongo import Db


def load_text_filters(
    rows: Sequence[Activity], other_texts: Sequence[str] = (), *, database: Db, today: date
) -> list[TextFilter]:
    """Return a filter for each activity's own texts, which also suits ``other_texts``."""
    activities = [
        ActivityTexts(
            row["_id"],
            row["organisation_path"],
            row["person_in_charge_id"],
            [*list_texts(row), row.get("contact") or "", *other_texts],
        )
        for row in rows
    ]
    return load_filters(activities, database=database, today=today)


def load_contacts(
    activities: Collection[Activity], *, database: Db, today: date
) -> dict[str, dict[str, str]]:
    """Return whom a volunteer may ring about each activity, with a cleaned contact line."""
    texts = [
        ActivityTexts(row["_id"], row["organisation_path"], row["person_in_charge_id"], [contact])
        for row in activities
        if (contact := row.get("contact"))
    ]
    by_id = {row["_id"]: row for row in activities}
    filters = load_filters(texts, database=database, today=today)
    for row, text_filter in zip(texts, filters, strict=True):
        contact = text_filter.for_contact(row.texts[0])
        by_id[row.activity_id] = {**by_id[row.activity_id], "contact": contact}
    return People(database).contacts_by_activity(by_id.values())


def clean_form(form: SignUpForm, database: Db, today: date) -> SignUpForm:
    """Return the form against which answers are checked: it has the options that were shown."""
    return clean_forms([form], database, today)[0] if form["questions"] else form


def clean_forms(forms: Sequence[SignUpForm], database: Db, today: date) -> list[SignUpForm]:
    """Hide the left-off people and known minors of the whole county.

    Answers refer to options by their wording, so it must be the same on all dates of a series.
    """
    texts = [
        ActivityTexts("", "/", "", [text for row in form["questions"] for text in row["options"]])
        for form in forms
    ]
    filters = load_filters(texts, database=database, today=today)
    return [
        rewrite_form(form, text_filter.for_participants)
        for form, text_filter in zip(forms, filters, strict=True)
    ]
