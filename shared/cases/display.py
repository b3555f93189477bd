"""Format a case's values, state and title as text, in the user's language.

A tone is a badge's colour, such as "warning". Money is stored in fen.
"""

from collections.abc import Callable, Iterable
from datetime import datetime
from typing import Any, NamedTuple

from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext, Record, is_empty, value_at
from shared.cases.fields import CaseField
from shared.cases.header import state_tone
from shared.cases.names import Names
from shared.cases.views import CaseView
from shared.pages import t, words
from shared.parsing.phones import national_digits

_SUMMARY_FIELDS = 5
_SUMMARY_LENGTH = 80
BIRTH_DATES = ("birth_date", "child_born_on")  # shown as on a profile, without a weekday
_FORMATTERS: dict[str, Callable[[Any], str]] = {
    "minutes": words.minutes,
    "date": words.on_day,
    "moment": words.when,
    "yes": lambda yes: t("是", "yes") if yes else t("否", "no"),
    "money": lambda fen: words.amount(fen / 100) + t("元", " yuan"),
    "texts": lambda texts: t("、", ", ").join(texts),
    "file": lambda file: file["name"],
    "case": lambda _: t("查看", "View"),
    "id": lambda _: "",
    "ids": lambda _: "",
    "key": lambda _: "",
}


class ListRow(NamedTuple):
    heading: str
    summary: str
    state: str
    at: datetime | None
    due: datetime | None
    href: str
    tone: str


def format_phone(phone: str) -> str:
    """Format a stored number as it is dialled in China."""
    return national_digits(phone) if phone.startswith("+86") else phone


def format_value(field: CaseField, value: Any, names: Names) -> str:
    """Format a value as text. Ids and empty values give ""."""
    if is_empty(value):
        return ""
    match field.kind:
        case "choice" | "choices":
            chosen = value if field.kind == "choices" else [value]
            return t("、", ", ").join(t(*field.choices.get(key, (key, key))) for key in chosen)
        case "person":
            return names.person(value)
        case "organisation":
            return names.organisation(value)
        case "phone":
            return format_phone(value)
        case "members":
            return "\n".join(
                " · ".join(format_for_summary(field.members, row, names)) for row in value
            )
        case "date" if field.name in BIRTH_DATES:
            return str(value)
        case _ if field.amount:
            return words.amount(value)
        case kind:
            return _FORMATTERS.get(kind, str)(value)


def format_state(case_type: CaseType, record: Record, context: CaseContext | None = None) -> str:
    """Name the stored state or, given ``context``, the stage that the case is at today."""
    state = case_type.state_of(record)
    if context and case_type.stage and (stage := case_type.stage(record, context)):
        return t(*stage)
    first_day = case_type.first_day if state == case_type.initial_state else None
    if context and first_day and str(context.today) < first_day(record):
        return t("未开始", "Not started")
    return t(*case_type.states[state])


def stage_tone(case_type: CaseType, record: Record, context: CaseContext) -> str:
    """Return the tone that goes with ``format_state``."""
    state = case_type.state_of(record)
    first_day = case_type.first_day
    if state == case_type.initial_state and first_day and str(context.today) < first_day(record):
        return "secondary"
    return state_tone(case_type, state)


def format_title(case_type: CaseType, record: Record) -> str:
    """Return a page title. Browsers store titles, so a confidential one is only type and number."""
    if record.get("title") and not case_type.confidential:
        return str(record["title"])
    label = t(*case_type.label())
    if not case_type.number_prefix:
        return label
    number = str(record["number"])
    return number if case_type.number_prefix in label else f"{label} {number}"


def format_heading(case_type: CaseType, case: Record, names: Names) -> str:
    """Name a case within a page: by its layout's heading, its title or its number."""
    for field in fields_named(case_type, case_type.layout.heading):
        if field.kind != "case" and (texts := format_for_summary([field], case, names)):
            return texts[0]
    return str(case["number"]) if case_type.confidential else format_title(case_type, case)


def fields_named(case_type: CaseType, names: Iterable[str]) -> list[CaseField]:
    by_name = {field.name: field for field in case_type.fields}
    return [by_name[name] for name in names]


def summary_fields(case_type: CaseType) -> list[CaseField]:
    readable = [field for field in case_type.fields if field.kind not in ("id", "key", "case")]
    return fields_named(case_type, case_type.list_fields) or readable[:_SUMMARY_FIELDS]


def list_row(case_type: CaseType, case: CaseView, names: Names, url: str) -> ListRow:
    """Summarise a case in one line, for a drop-down list or a phone page."""
    fields = summary_fields(case_type)
    texts = [case["number"]] if case_type.number_prefix else []
    texts += [
        text if len(text) <= _SUMMARY_LENGTH else f"{text[:_SUMMARY_LENGTH]}…"
        for text in format_for_summary(fields, case, names)
    ]
    return ListRow(
        heading=texts[0] if texts else t(*case_type.label()),
        summary=" · ".join(texts[1:]),
        state=format_state(case_type, case, names.context),
        at=case["at"],
        due=case.get("next_due") if case_type.deadlines else None,
        href=f"{url}/{case_type.id_of(case)}",
        tone=state_tone(case_type, case_type.state_of(case)),
    )


def format_for_summary(fields: Iterable[CaseField], values: Record, names: Names) -> list[str]:
    """Format the non-empty values for one line, labelling those that are unclear alone."""
    texts = []
    for field in fields:
        value = value_at(values, field.stored_name)
        text = format_value(field, value, names)
        if field.kind == "yes":
            text = t(*field.words) if value else ""
        elif text and field.kind in ("number", "measure", "date") and field.en != "date":
            text = t(*field.words) + t("：", ": ") + text
        texts.append(text)
    return [*filter(None, texts)]
