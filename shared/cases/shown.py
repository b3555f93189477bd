"""Format a case (a record in an approval workflow) for display on pages and in forms."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any, NamedTuple

from shared.auth import Identity
from shared.cases.kind import Field, Kind, Record, value_of
from shared.cases.own import form_at
from shared.cases.steps import asks_of
from shared.pages import t, words
from shared.web import current


class Fact(NamedTuple):
    """A labelled value on a detail page, with an optional link."""

    label: str
    text: str
    href: str = ""


class Names:
    """The names of the people and organisations that cases refer to, loaded in two queries."""

    def __init__(self, kind: Kind, records: Iterable[Record], context: Any) -> None:
        definitions = [
            *kind.fields,
            *(definition for step in kind.steps for definition in step.asks),
        ]
        rows = list(records)
        ids: dict[str, set[str]] = {"person": set(), "organisation": set()}
        for definition in (definition for definition in definitions if definition.kind in ids):
            ids[definition.kind] |= {
                row[definition.kept] for row in rows if row.get(definition.kept)
            }
        ids["organisation"] |= {kind.home_of(row) for row in rows}
        copies = context.store.copies
        self._people = copies.people(ids["person"])
        self._organisations = copies.organisations(ids["organisation"])

    def person(self, key: str) -> str:
        person = self._people.get(key) or {}
        label = " ".join(person[name] for name in ("name", "number") if person.get(name))
        return label or t("（未知）", "(unknown)")

    def organisation(self, key: str) -> str:
        return str((self._organisations.get(key) or {}).get("name", "?"))


def text_of(definition: Field, value: Any, names: Names) -> str:
    """Format a value in the user's language. An empty value gives ""."""
    if value in (None, "", []):
        return ""
    if definition.kind == "choice":
        return t(*definition.choices.get(value, (value, value)))
    if definition.kind in ("person", "organisation"):
        return names.person(value) if definition.kind == "person" else names.organisation(value)
    if definition.amount:
        return words.amount(value)
    return _WRITTEN.get(definition.kind, str)(value)


def _detail_text(definition: Field, value: Any, names: Names) -> str:
    """Format a value for the detail page, which capitalises Yes and No, unlike exports."""
    text = text_of(definition, value, names)
    return text.capitalize() if definition.kind == "yes" else text


def short_of(definition: Field, value: Any, names: Names) -> str:
    """Format a value for a list row: label numbers, dates and flags, and truncate long text."""
    if definition.kind == "yes":
        return t(*definition.words) if value else ""
    text = text_of(definition, value, names)
    if text and definition.kind in ("number", "measure", "date"):
        return t(*definition.words) + t("：", ": ") + text
    return text if len(text) <= _SHORT else f"{text[:_SHORT]}…"


_SHORT = 80
_WRITTEN: dict[str, Callable[[Any], str]] = {
    "minutes": words.minutes,
    "date": words.on_day,
    "yes": lambda yes: t("是", "yes") if yes else t("否", "no"),
    "id": lambda _: "",
    "key": lambda _: "",
}
"""Formatters by field type. Ids are hidden, and other types use ``str``."""


def state_of(kind: Kind, record: Record) -> str:
    return t(*kind.states[kind.state_of(record)])


def facts_of(kind: Kind, record: Record, names: Names, context: Any) -> list[Fact]:
    """Return the detail page's rows: field values, organisation, submission time and status."""
    form = form_at(kind, record.get(f"{kind.place}_path") or "", context)
    fields = [
        definition
        for definition in kind.fields
        if definition.name not in form.without or record.get(definition.kept)
    ]
    facts = _said(fields, record, names)
    facts += [
        Fact(t(*definition.words), _detail_text(definition, value, names))
        for definition, value in form.said(record)
    ]
    if f"{kind.place}_id" not in {definition.kept for definition in kind.fields}:
        home = names.organisation(kind.home_of(record))
        facts.append(Fact(t("组织", "Organisation"), home))
    facts.append(Fact(t("提交时间", "Submitted"), words.when(record["at"])))
    return [*facts, Fact(t("状态", "Status"), state_of(kind, record))]


def outcome_of(kind: Kind, record: Record, names: Names) -> list[Fact]:
    """Return the rows that show the input and time of each decision made on the case."""
    facts = []
    for step_field, steps in kind.marks().items():
        if (decision := record.get(step_field)) and not steps[0].undo:
            facts += _said(asks_of(steps), decision, names)
            facts.append(Fact(t("处理时间", "Processed"), words.when(decision["at"])))
    return facts


def options_of(
    definition: Field, role: str, by: Identity, context: Any
) -> Sequence[tuple[str, str]]:
    """Return a field's (value, label) options. Organisations are limited by ``role``."""
    if definition.choose:
        return definition.choose(by, context)
    if definition.kind == "organisation":
        organisations: Sequence[tuple[str, str]] = context.store.copies.choices(by.paths(role))
        return organisations
    return [(key, t(*label)) for key, label in definition.choices.items()]


def _said(definitions: Iterable[Field], record: Record, names: Names) -> list[Fact]:
    facts = []
    for definition in definitions:
        if text := _detail_text(definition, value_of(record, definition.kept), names):
            is_link = definition.kind == "person" and current().has("coordinator")
            href = f"/office/people/{value_of(record, definition.kept)}" if is_link else ""
            facts.append(Fact(t(*definition.words), text, href))
    return facts
