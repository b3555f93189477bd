"""Render and load HTML forms made of case fields.

``form.first`` holds the prefilled values, and ``form.submitted`` the posted ones. A "members" field
is a table of rows, whose inputs are named like "members.0.name".
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from flask import request
from marshmallow import Schema
from werkzeug.datastructures import MultiDict

from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext, Record
from shared.cases.display import format_phone, list_row
from shared.cases.fields import CaseField, Options, walk_values
from shared.cases.layout import FormGroup
from shared.cases.names import PageNames
from shared.cases.policy import Caller
from shared.cases.principals import Principal
from shared.cases.repository import CaseRepository
from shared.pages import Form, t
from shared.pages.form_data import form_to_json
from shared.people.directory import Directory
from shared.refusal import Invalid
from shared.security.auth import Identity

_ID = re.compile("[0-9a-f]{24}")
_MAX_BUTTONS = 5
_MAX_SUMMARY = 40
_MAX_PERSON_TEXT = 40  # the length of a person field
_SHORT_OPTION_BYTES = 28  # nine Chinese characters
_FIGURE_KINDS = ("number", "minutes", "measure", "money", "date", "moment")
_SHORT_KINDS = (*_FIGURE_KINDS, "text", "phone", "choice", "organisation", "person")


class Control(NamedTuple):
    """A field with its options, as the ``inputs`` macro of cases/parts.html renders it."""

    field: CaseField
    options: Options
    members: Sequence[Any]
    holder: str = ""
    """Says whose number a person field is prefilled with. With JavaScript, the picker does."""

    @property
    def buttons(self) -> Options:
        """The options of a required field that has only a few, such as a score of 1 to 5."""
        field = self.field
        options: Options = ()
        if field.kind == "choice" and not field.options:
            options = self.options
        elif field.kind == "number" and field.maximum - field.minimum < _MAX_BUTTONS:
            options = [(str(step), str(step)) for step in range(field.minimum, field.maximum + 1)]
        return options if field.required and 1 < len(options) <= _MAX_BUTTONS else ()

    @property
    def is_short(self) -> bool:
        """Whether the control can share a line with another."""
        return self.field.kind in _SHORT_KINDS and not (self.field.radios or self.buttons)

    @property
    def is_figure(self) -> bool:
        """Whether it takes a number or a date, and so stays narrow on a line of its own."""
        return self.field.kind in _FIGURE_KINDS and not (self.options or self.buttons)

    @property
    def is_narrow(self) -> bool:
        """Whether it fits into half of a phone's width."""
        return self.is_figure and self.field.kind != "moment" and not any(self.field.hint)

    @property
    def has_short_options(self) -> bool:
        """Whether its boxes or radio buttons fit into narrow columns."""
        lengths = [len(label.encode()) for _, label in self.options]
        return bool(lengths) and max(lengths) <= _SHORT_OPTION_BYTES


class Fold(NamedTuple):
    """A form group with its controls, as the ``folds`` macro renders it."""

    label: str
    controls: list[Control]
    value: str
    """The present values in a few words, or "" if there are none."""
    is_open: bool


def fold_controls(
    form: Form, controls: Sequence[Control], groups: Iterable[FormGroup]
) -> tuple[list[Control], list[Fold]]:
    """Split controls into those shown first, which include all required ones, and the groups.

    A group is a collapsed section that shows its present values. It opens if one of its fields has
    an error, or holds something that a refused form has not saved.

    A group that ``replaces`` a field is an alternative to it, so that field is not labelled as
    optional. If the form has no such optional field, the group's controls are shown unfolded.
    """
    unsaved = [name for name in form.submitted if form.sent and _is_changed(form, name)]
    in_use = {name.partition(".")[0] for name in (*unsaved, *form.errors, *form.lost_files)}
    optional = {control.field.name: control for control in controls if not control.field.required}
    folds = []
    folded = set[str]()
    for group in groups:
        if group.replaces in optional:
            usual = optional[group.replaces]
            field = replace(usual.field, has_alternative=True)
            optional[group.replaces] = usual._replace(field=field)
        elif group.replaces:
            continue
        if names := [name for name in group.fields if name in optional]:
            members = [optional[name] for name in names]
            value = " · ".join(filter(None, (_summarise(form, member) for member in members)))
            folds.append(Fold(t(*group.label), members, value, not in_use.isdisjoint(names)))
            folded.update(names)
    shown = (control for control in controls if control.field.name not in folded)
    return [optional.get(control.field.name, control) for control in shown], folds


def _is_changed(form: Form, name: str) -> bool:
    """Return whether the submitted input differs from what the form was prefilled with."""
    first = form.first.get(name)
    if isinstance(first, bool):
        return not first  # only a ticked box is submitted
    prefilled = first if isinstance(first, list) else [first]
    before = " ".join(str(item) for item in prefilled if item is not None)
    return before.split() != " ".join(form.submitted.getlist(name)).split()


def _summarise(form: Form, control: Control, prefix: str = "") -> str:
    """Return a control's value for its closed fold. A tick or a figure needs its label."""
    field = control.field
    name = prefix + field.name
    if field.members:
        rows = (f"{name}.{row}." for row in range(field.maximum))
        texts = [_summarise(form, control.members[0], row) for row in rows]
    elif field.kind == "yes":
        texts = [t(*field.words)] if form.ticked(name) else []
    elif field.kind == "file":
        texts = []
    else:
        chosen = form.list(name) if field.kind in ("choices", "ids") else [form.value(name)]
        labels = {str(value): label for value, label in control.options}
        texts = [labels.get(value, "") if labels else value for value in chosen]
    text = t("、", ", ").join(filter(None, texts))
    if control.is_figure:
        return t(*field.words) + t("：", ": ") + text if text.strip("0.") else ""
    return text[:_MAX_SUMMARY]


class CaseForms:
    """The forms of a case type, as one principal sees them."""

    def __init__(self, case_type: CaseType, context: CaseContext, by: Principal) -> None:
        self._type = case_type
        self._context = context
        self._by = by
        self._caller = Caller(by, context, case_type.organisation)

    def controls(self, fields: Iterable[CaseField], role: str = "") -> list[Control]:
        """Pair fields with their options. Organisations are those where the user has ``role``."""
        role = role or self._type.policy.create_role
        return [
            Control(field, self._options(field, role), self.controls(field.members, role))
            for field in fields
        ]

    def name_people(self, form: Form, controls: Iterable[Control]) -> list[Control]:
        """Name the person of each field that is prefilled with her number."""
        return [
            control._replace(holder=self._describe_holder(control.field, form))
            for control in controls
        ]

    def initial_values(self, fields: Iterable[CaseField], record: Record) -> dict[str, Any]:
        """Return stored values as a user would enter them."""
        values = {}
        for field in fields:
            value = record.get(field.stored_name, field.blank)
            if value and field.kind == "person" and not field.options:
                value = self._name_or_number(value)
            elif value and field.kind == "money":
                value = f"{value / 100:.2f}"
            elif value and field.kind == "phone":
                value = format_phone(value)
            elif value and field.members:
                value = [self.initial_values(field.members, row) for row in value]
            values[field.name] = value
        return values

    def load(self, form: Form, schema: Schema, fields: Sequence[CaseField]) -> dict[str, Any]:
        """Validate a submitted form and its files, and resolve the people it names.

        Raises ValidationError, PersonNotFound, PersonUnclear, or a field's ``missing_error``.
        """
        for field in fields:
            if field.members:
                form.submitted = without_empty_rows(form.submitted, field.name)
        body = form_to_json(schema, form.submitted)
        for field in fields:
            if field.kind == "file" and (upload := request.files.get(field.name)):
                body[field.name] = {"name": upload.filename, "content": upload.read()}
        values: dict[str, Any] = schema.load(body)
        for field in fields:
            # A field that explains another (``qualifies``) is required when that one changes.
            is_new = values.get(field.qualifies) not in (None, "", form.first.get(field.qualifies))
            if is_new and form.submitted.get(field.name) == "":
                raise field.missing_error(field=field.name)
        for item in walk_values(fields, values):
            # Replace a typed name or number with the id. ``holder`` is ``values`` or one of its
            # rows.
            if item.field.kind == "person" and not _ID.fullmatch(item.value):
                person = self._directory().require(item.value, item.input_name)
                item.holder[item.field.stored_name] = person["_id"]
        return values

    def _name_or_number(self, person_id: str) -> str | None:
        """Return a person's name if saving it would find her again, and otherwise her number."""
        person = self._context.store.replicas.person(person_id) or {}
        name: str = person.get("name") or ""
        number: str | None = person.get("number")
        if not name or len(name) > _MAX_PERSON_TEXT:
            return number
        try:
            found = self._directory().match_text(name, "name").person
        except Invalid:
            return number
        return name if found and found["_id"] == person_id else number

    def _describe_holder(self, field: CaseField, form: Form) -> str:
        """Say whose volunteer number the field is prefilled with, or return "".

        Only people whom the user coordinates are named, because a URL can supply any number.
        """
        if field.kind != "person" or field.options:
            return ""
        number = form.first.get(field.name)
        paths = self._caller.paths("coordinator")
        if not (number and paths):
            return ""
        people = self._context.store.replicas.kept["people"].rows
        directory = Directory(people, paths, self._context.today, include_former=True)
        for person in directory.holders_of(number):
            if person["number"] == number and directory.is_in_scope(person):
                return t(f"{number} 是{person['name']}的编号。", f"{number} is {person['name']}.")
        return ""

    def _directory(self) -> Directory:
        people = self._context.store.replicas.kept["people"].rows
        paths = self._type.policy.people_paths(self._caller)
        if not self._type.policy.conceals_cases:
            paths = self._caller.paths(self._type.policy.create_role) or paths
        return Directory(people, paths, self._context.today, include_former=True)

    def _options(self, field: CaseField, role: str) -> Options:
        if field.options and isinstance(self._by, Identity):
            return field.options(self._by, self._context)
        if field.kind == "organisation":
            return self._context.store.replicas.choices(self._caller.paths(role))
        if field.kind == "case":
            return self._link_options(field)
        return [(value, t(*label)) for value, label in field.choices.items()]

    def _link_options(self, field: CaseField) -> Options:
        """Offer all readable cases, the newest first."""
        target, url = self._type.links[field.name]
        cases = list(CaseRepository(target, self._context).iterate({}, by=self._by))
        names = PageNames(target, cases, self._context)
        rows = {
            target.id_of(case): list_row(target, case, names, url)
            for case in cases
            if case.has_content
        }
        return [(case_id, f"{row.heading} {row.summary}".strip()) for case_id, row in rows.items()]


def without_empty_rows(data: MultiDict[str, str], field: str) -> MultiDict[str, str]:
    """Drop a field's empty rows and renumber the rest, so that errors appear on the right row."""
    pattern = re.compile(rf"{re.escape(field)}\.([0-9]{{1,4}})\.(.+)")
    items = [(pattern.fullmatch(name), name, value) for name, value in data.items(multi=True)]
    filled = sorted({int(match[1]) for match, _, value in items if match and value.strip()})
    positions = {row: position for position, row in enumerate(filled)}
    result: MultiDict[str, str] = MultiDict()
    for match, name, value in items:
        if match is None:
            result.add(name, value)
        elif int(match[1]) in positions:
            result.add(f"{field}.{positions[int(match[1])]}.{match[2]}", value)
    return result
