"""The one list of an activity's typed texts that visitors and volunteers can read.

The category, the qualifications and the options of a question are left alone, because filters,
rules and answers refer to them by their wording.
"""

from collections.abc import Callable
from typing import Any, cast

from services.activities.programme.domain.records import Activity, Shift, SignUpForm
from shared.contracts.activity_fields import DETAIL_FIELDS

Rewrite = Callable[[str], str]

ACTIVITY_TEXTS = (
    *("title", "description", "risks", "bring", "insurance", "address", "co_hosts", "reason"),
    *(field.name for field in DETAIL_FIELDS if field.kind in ("text", "prose", "texts")),
)
"""The fields that hold a text or a list of texts."""


def rewrite_texts(activity: Activity, rewrite: Rewrite) -> Activity:
    """Return a copy of the activity, or of some of its fields, with each typed text rewritten."""
    copy: dict[str, Any] = dict(activity)
    for name in (*ACTIVITY_TEXTS, "location", "agreements"):
        value = copy.get(name)
        if isinstance(value, list):
            copy[name] = [rewrite(text) for text in value]
        elif value:
            copy[name] = rewrite(value)
    if "shifts" in activity:
        copy["shifts"] = [_rewrite_shift(shift, rewrite) for shift in activity["shifts"]]
    if form := activity.get("sign_up_form"):
        copy["sign_up_form"] = _rewrite_form(form, rewrite)
    return cast(Activity, copy)


def _rewrite_shift(shift: Shift, rewrite: Rewrite) -> Shift:
    return {
        **shift,
        "cancelled": shift["cancelled"] and rewrite(shift["cancelled"]),
        "roles": [{**role, "name": rewrite(role["name"])} for role in shift["roles"]],
    }


def _rewrite_form(form: SignUpForm, rewrite: Rewrite) -> SignUpForm:
    return {
        **form,
        "questions": [{**row, "text": rewrite(row["text"])} for row in form["questions"]],
    }


def list_texts(activity: Activity) -> list[str]:
    """Return the texts that ``rewrite_texts`` rewrites, always in the same order."""
    texts: list[str] = []

    def collect(text: str) -> str:
        texts.append(text)
        return text

    rewrite_texts(activity, collect)
    return texts
