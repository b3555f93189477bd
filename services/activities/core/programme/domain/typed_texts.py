"""The one list of an activity's typed texts that visitors and volunteers can read.

Both the cleaning for readers and an erasure use it. Answers refer to an option by its wording, so
the options are rewritten only on request.
"""

from collections.abc import Callable, Iterable
from typing import Any, cast

from services.activities.core.programme.domain.records import Activity, Shift, SignUpForm
from shared.contracts.activity_fields import DETAIL_FIELDS

Rewrite = Callable[[str], str]

_PLAIN_TEXTS = (
    *("title", "description", "risks", "bring", "insurance", "address", "co_hosts", "reason"),
    *("kind", "qualifications", "agreements", "location"),
    *(field.name for field in DETAIL_FIELDS if field.kind in ("text", "prose", "texts")),
)
"""The fields that hold a text or a list of texts."""

TEXT_HOLDERS = (*_PLAIN_TEXTS, "shifts", "sign_up_form", "course", "voided")
"""All fields that ``rewrite_texts`` may change."""

SIGN_UP_TEXTS = ("activity_title", "kind", "address", "role", "reason")
"""The fields in which a sign-up repeats one of these texts."""


def rewrite_texts(activity: Activity, rewrite: Rewrite, *, with_options: bool = False) -> Activity:
    """Return a copy of the activity, or of some of its fields, with each typed text rewritten."""
    copy: dict[str, Any] = dict(activity)
    for name in _PLAIN_TEXTS:
        value = copy.get(name)
        if isinstance(value, list):
            copy[name] = [rewrite(text) for text in value]
        elif value:
            copy[name] = rewrite(value)
    if "shifts" in activity:
        copy["shifts"] = [_rewrite_shift(shift, rewrite) for shift in activity["shifts"]]
    if form := activity.get("sign_up_form"):
        rewrite_parts = rewrite_form if with_options else _rewrite_questions
        copy["sign_up_form"] = rewrite_parts(form, rewrite)
    if (course := activity.get("course")) and course.get("qualification"):
        copy["course"] = {**course, "qualification": rewrite(course["qualification"])}
    if before_voiding := activity.get("voided"):
        copy["voided"] = rewrite_texts(before_voiding, rewrite)
    return cast(Activity, copy)


def _rewrite_shift(shift: Shift, rewrite: Rewrite) -> Shift:
    return {
        **shift,
        "cancelled": shift["cancelled"] and rewrite(shift["cancelled"]),
        "roles": [{**role, "name": rewrite(role["name"])} for role in shift["roles"]],
    }


def _rewrite_questions(form: SignUpForm, rewrite: Rewrite) -> SignUpForm:
    return {
        **form,
        "questions": [{**row, "text": rewrite(row["text"])} for row in form["questions"]],
    }


def rewrite_form(form: SignUpForm, rewrite: Rewrite) -> SignUpForm:
    """Return the form with its questions and their options rewritten."""
    form = _rewrite_questions(form, rewrite)
    return {
        **form,
        "questions": [
            {**row, "options": _number_repeats(map(rewrite, row["options"]))}
            for row in form["questions"]
        ],
    }


def _number_repeats(options: Iterable[str]) -> list[str]:
    """Keep options apart that differed only in a hidden name.

    >>> _number_repeats(["一名志愿者的车", "一名志愿者的车"])
    ['一名志愿者的车', '一名志愿者的车 (2)']
    """
    distinct: list[str] = []
    for position, option in enumerate(options, 1):
        distinct.append(f"{option} ({position})" if option in distinct else option)
    return distinct


def list_texts(activity: Activity) -> list[str]:
    """Return the texts that ``rewrite_texts`` rewrites, always in the same order."""
    texts: list[str] = []

    def collect(text: str) -> str:
        texts.append(text)
        return text

    rewrite_texts(activity, collect)
    return texts
