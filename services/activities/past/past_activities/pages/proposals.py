"""Fill the form's fields from the heading of the pasted 接龙, without replacing what staff typed.

The form returns each field's last proposal as ``proposed.<field>``. A field follows a new proposal
only while it still holds the last one. So a second 接龙 replaces the first one's title, but not a
title that was typed, and a nature that was chosen stays.
"""

from dataclasses import dataclass
from datetime import date

from werkzeug.datastructures import MultiDict

from services.activities.past.back_entries.domain.lines import VOLUNTEER_ROLE
from services.activities.past.back_entries.pages.sheet_form import PASTED, SheetForm
from services.activities.past.past_activities.domain import Heading, read_heading
from shared.contracts.activity_fields import CLASS
from shared.pages import Bilingual
from shared.parsing.activity_titles import suggest_nature
from shared.people.group_notes import read_group_note
from shared.people.lists import MAX_PEOPLE
from shared.refusal import Refusal

_LABELS = {
    "title": Bilingual("名称", "Title"),
    "day": Bilingual("日期", "Date"),
    "start": Bilingual("开始", "Start"),
    "end": Bilingual("结束", "End"),
    "address": Bilingual("地点", "Place"),
    "guests": Bilingual("受益群众", "People reached"),
}


@dataclass(frozen=True, slots=True)
class Proposals:
    """The page's account of the heading. ``read`` has a label and a value for each fact."""

    read: list[tuple[str, str]]
    unused: list[str]
    is_day_unclear: bool
    hidden_fields: dict[str, str]
    has_changed_fields: bool


def apply_proposals(form: SheetForm, today: date) -> Proposals:
    """Put the heading's values into the form, and describe them."""
    heading = read_heading(_list_other_lines(form), today)
    values = _list_values(heading)
    last = {name: form.value(f"proposed.{name}") for name in (*_LABELS, "nature")}
    proposed = last | values
    changed = [name for name in values if _follow(form, name, last[name], values[name])]
    # The title that counts is the one that the form has by now, typed or proposed.
    proposed["nature"] = suggest_nature(form.value("title"), form.value("kind")) or ""
    has_followed = _follow(form, "nature", last["nature"], proposed["nature"])
    # Whether it is a class decides who in the list gets hours, so staff must see that change.
    concerns_class = CLASS in (last["nature"], proposed["nature"])
    if has_followed and concerns_class and form.value(PASTED).strip():
        changed.append("nature")
    return Proposals(
        read=[(str(_LABELS[name]), value) for name, value in values.items() if value],
        unused=heading.unused,
        is_day_unclear=heading.is_day_unclear,
        hidden_fields={f"proposed.{name}": value for name, value in proposed.items()},
        has_changed_fields=bool(changed),
    )


def _list_other_lines(form: SheetForm) -> list[str]:
    try:
        note = read_group_note(
            form.pasted_text, [VOLUNTEER_ROLE], (), limit=MAX_PEOPLE, field_name=PASTED
        )
    except Refusal:  # reading the names reports it
        return []
    return note.unused


def _list_values(heading: Heading) -> dict[str, str]:
    """Return the fields' values. The date keeps its default if the heading names no day."""
    start, end, *_ = [*(f"{moment:%H:%M}" for moment in heading.times), "", ""]
    values = {"title": heading.title}
    if heading.day or heading.is_day_unclear:
        values["day"] = str(heading.day or "")
    guests = str(heading.guests or "")
    return values | {"start": start, "end": end, "address": heading.address, "guests": guests}


def _follow(form: SheetForm, name: str, last: str, proposal: str) -> bool:
    """Give the field a new proposal if it is untouched, and return whether it changed."""
    if proposal == last or form.value(name) != last:
        return False
    if form.sent:
        form.submitted = MultiDict(form.submitted)
        form.submitted[name] = proposal
    else:
        form.first[name] = proposal
    return True
