"""What a case says, as people read it on a page, and what its forms ask."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any, NamedTuple

from shared.auth import Identity
from shared.cases.kind import Field, Kind, Record, value_of
from shared.cases.own import form_at
from shared.cases.steps import asks_of
from shared.pages import t, words
from shared.web import current


class Fact(NamedTuple):
    """``href``: where there is more about it."""

    label: str
    text: str
    href: str = ""


class Names:
    """Names of the people and organisations that some cases speak of; two round trips."""

    def __init__(self, kind: Kind, records: Iterable[Record], context: Any) -> None:
        asked = [*kind.fields, *(one for step in kind.steps for one in step.asks)]
        rows = list(records)
        ids: dict[str, set[str]] = {"person": set(), "organisation": set()}
        for one in (one for one in asked if one.kind in ids):
            ids[one.kind] |= {row[one.kept] for row in rows if row.get(one.kept)}
        ids["organisation"] |= {kind.home_of(row) for row in rows}
        copies = context.store.copies
        self._people = copies.people(ids["person"])
        self._organisations = copies.organisations(ids["organisation"])

    def person(self, key: str) -> str:
        known = self._people.get(key) or {}
        said = " ".join(known[name] for name in ("name", "number") if known.get(name))
        return said or t("（未知）", "(unknown)")

    def organisation(self, key: str) -> str:
        return str((self._organisations.get(key) or {}).get("name", "?"))


def text_of(one: Field, value: Any, names: Names) -> str:
    """A value in the reader's language; "" where nothing was said."""
    if value in (None, "", []):
        return ""
    if one.kind == "choice":
        return t(*one.choices.get(value, (value, value)))
    if one.kind in ("person", "organisation"):
        return names.person(value) if one.kind == "person" else names.organisation(value)
    return _WRITTEN.get(one.kind, str)(value)


def short_of(one: Field, value: Any, names: Names) -> str:
    """In a line beside other fields, where no label says what a number or a yes is about."""
    if one.kind == "yes":
        return t(one.zh, one.en) if value else ""
    text = text_of(one, value, names)
    if one.kind in ("number", "measure") or (one.kind == "date" and value):
        return t(f"{one.zh} {text}", f"{one.en} {text}")
    return text if len(text) <= _SHORT else f"{text[:_SHORT]}…"


_SHORT = 80
_WRITTEN: dict[str, Callable[[Any], str]] = {
    "minutes": words.minutes,
    "date": words.on_day,
    "yes": lambda yes: t("是", "yes") if yes else t("否", "no"),
    "id": lambda _: "",
    "key": lambda _: "",
}
"""By kind; the others are written as they are, ids not at all."""


def state_of(kind: Kind, record: Record) -> str:
    return t(*kind.states[kind.state_of(record)])


def facts_of(kind: Kind, record: Record, names: Names, context: Any) -> list[Fact]:
    """All it says, where it belongs, since when, and how it stands."""
    form = form_at(kind, record.get(f"{kind.place}_path") or "", context)
    fields = [one for one in kind.fields if one.name not in form.without or record.get(one.kept)]
    found = _said(fields, record, names)
    found += [Fact(t(*one.words), text_of(one, value, names)) for one, value in form.said(record)]
    if f"{kind.place}_id" not in {one.kept for one in kind.fields}:
        home = names.organisation(kind.home_of(record))
        found.append(Fact(t("组织", "Organisation"), home))
    found.append(Fact(t("提交时间", "Submitted"), words.when(record["at"])))
    return [*found, Fact(t("状态", "Status"), state_of(kind, record))]


def outcome_of(kind: Kind, record: Record, names: Names) -> list[Fact]:
    """What was said at the steps that were taken."""
    found = []
    for mark, steps in kind.marks().items():
        if (taken := record.get(mark)) and not steps[0].undo:
            found += _said(asks_of(steps), taken, names)
            found.append(Fact(t("处理时间", "Processed"), words.when(taken["at"])))
    return found


def options_of(one: Field, role: str, by: Identity, context: Any) -> Sequence[tuple[str, str]]:
    """What can be chosen: of organisations those where she has the role."""
    if one.choose:
        return one.choose(by, context)
    if one.kind == "organisation":
        units: Sequence[tuple[str, str]] = context.store.copies.choices(by.paths(role))
        return units
    return [(key, t(*said)) for key, said in one.choices.items()]


def _said(described: Iterable[Field], record: Record, names: Names) -> list[Fact]:
    found = []
    for one in described:
        if text := text_of(one, value_of(record, one.kept), names):
            opens = one.kind == "person" and current().has("coordinator")
            href = f"/office/people/{value_of(record, one.kept)}" if opens else ""
            found.append(Fact(t(*one.words), text, href))
    return found
