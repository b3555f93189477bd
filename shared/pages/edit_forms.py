"""Forms that edit a stored record without overwriting someone else's change.

    lock_for_edit(team_id)
    team = load_team(team_id)
    form = EditForm({"name": team["name"]}, record=team)
    if form.sent and form.attempt(save): ...

    {% call ui.edit(form) %}{{ ui.field(form, "name", label) }}{% endcall %}

The form's hidden ``revision`` holds a digest of the stored value of each field that the template
rendered. If one of those values has changed by the time the form is submitted, nothing is saved.
The form comes back with a table of the changes: fields that the user edited keep the user's input,
and the others take the new values, so that saving again reverts nothing unseen.

Numbered rows (``shifts.0.start``) are compared and merged as one group, since rows can move.
"""

import builtins
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Literal, NamedTuple, cast
from urllib.parse import quote, unquote

from werkzeug.datastructures import MultiDict

from shared.pages.form_data import flatten_record
from shared.pages.forms import Form
from shared.pages.words import t
from shared.storage.repeats import is_retry
from shared.web.revisions import digest, holds_edit_lock

Control = Literal["text", "list", "box"]

_ROW_NUMBER = re.compile(r"(?<=\.)\d+(?=\.)")
_REVISION_ENTRY = re.compile(r"([^:]+):(text|list|box):([0-9a-f]+)")
_LOCAL_TIME = re.compile(r"^(\d{4}-\d\d-\d\d)T(\d\d:\d\d)$")
_MAX_FIELDS = 300


@dataclass(frozen=True, slots=True)
class Change:
    """A row of the conflict table. ``entered`` is None if the user left the field alone."""

    label: str
    saved: str
    entered: str | None


class _Field(NamedTuple):
    """A field of the form; ``pattern`` is its name with ``*`` in place of row numbers."""

    pattern: str
    control: Control

    @property
    def group(self) -> str:
        return self.pattern.partition(".*.")[0]


class _Label(NamedTuple):
    text: str
    options: dict[str, str]


class _Values:
    """Stored or submitted values, normalised so that the two can be compared."""

    def __init__(self, values: Mapping[str, Any]) -> None:
        self._by_pattern: dict[str, dict[str, list[str]]] = {}
        for name, value in values.items():
            items = value if isinstance(value, list | tuple) else [value]
            texts = [str(item).replace("\r\n", "\n").strip() for item in items if item is not False]
            self._by_pattern.setdefault(_pattern(name), {})[name] = [*filter(None, texts)]

    def for_field(self, field: _Field) -> dict[str, list[str]]:
        """Return the field's non-empty values by name; numbered rows have several names."""
        values = {k: v for k, v in self._by_pattern.get(field.pattern, {}).items() if v}
        if field.control == "box":
            return {name: ["on"] for name in values}
        if field.control == "list":
            return {name: sorted(texts) for name, texts in values.items()}
        return {name: ["\n".join(texts)] for name, texts in values.items()}


class EditForm(Form):
    """A form prefilled with the stored ``values``, all of which its user must be allowed to see.

    ``record`` is the stored document, by which a retry of an earlier submission is recognised.
    """

    def __init__(
        self,
        values: Mapping[str, Any],
        name: str = "",
        *,
        record: Mapping[str, Any] | None = None,
        sent: bool | None = None,
    ) -> None:
        super().__init__(values, name)
        self.sent = self.sent if sent is None else sent
        self.has_conflict = False
        self._record = record or {}
        self._stored = _Values(flatten_record(values))
        self._entered = _Values(self.submitted.to_dict(flat=False) if self.sent else {})
        self._rendered: dict[str, _Field] = {}
        self._labels: dict[str, _Label] = {}
        self._unchanged: set[str] = set()
        self._adopted: set[str] = set()

    def attempt(self, action: Callable[[], Any]) -> bool:
        """Run ``action`` unless the record has changed since the form was opened."""
        if not holds_edit_lock():
            raise RuntimeError("call lock_for_edit() before reading the record of an EditForm")
        self.has_conflict = self._merge_concurrent_changes()
        if self.has_conflict:
            self.status = 412
            return False
        return super().attempt(action)

    def value(self, name: str) -> str:
        self._track(name, "text")
        return super().value(name)

    def list(self, name: str) -> list[str]:
        self._track(name, "list")
        return super().list(name)

    def stored(self, name: str) -> Sequence[str]:
        value = self.first.get(name, "")
        values = value if isinstance(value, builtins.list | tuple) else [value]
        return [text for text in map(str, values) if text]

    def ticked(self, name: str) -> bool:
        self._track(name, "box")
        return super().ticked(name)

    def label(self, name: str, text: str, options: Iterable[tuple[object, object]] = ()) -> str:
        names = {str(value): str(option).strip() for value, option in options}
        self._labels[_pattern(name)] = _Label(text, names)
        return text

    def option(self, name: str, value: str, text: str) -> str:
        self._labels[_pattern(name)].options[value] = text
        return text

    def revision(self) -> str:
        """Return the hidden field's value. Call it after rendering the fields."""
        if self.sent and not self.has_conflict and "revision" in self.submitted:
            return self.submitted["revision"]  # the user has not seen any newer values
        return ",".join(
            f"{quote(field.pattern, safe='*')}:{field.control}:"
            f"{digest(self._stored.for_field(field))}"
            for field in self._rendered.values()
        )

    def changes(self) -> builtins.list[Change]:
        """Return the conflict table. Call it after rendering the fields."""
        changes = []
        for pattern, label in self._labels.items():
            field = self._rendered.get(pattern)
            if field is None or field.group in self._unchanged:
                continue
            stored = self._stored.for_field(field)
            entered = self._entered.for_field(field)
            for name in stored | entered:
                if stored.get(name) != entered.get(name):
                    row = ".".join(str(int(number) + 1) for number in _ROW_NUMBER.findall(name))
                    own = _display(field, label, entered.get(name, ()))
                    changes.append(
                        Change(
                            label=f"{label.text} ({row})" if row else label.text,
                            saved=_display(field, label, stored.get(name, ())),
                            entered=None if field.group in self._adopted else own,
                        )
                    )
        return changes

    def _track(self, name: str, control: Control) -> None:
        self._rendered[_pattern(name)] = _Field(_pattern(name), control)

    def _merge_concurrent_changes(self) -> bool:
        """Return whether saving would overwrite a change that the user has not seen.

        Each group has three sets of digests: as the form was ``opened``, as it is ``stored`` now,
        and as the user ``entered`` it. A group that only someone else changed is adopted: its
        stored values replace those in ``self.submitted``.
        """
        revision = self.submitted.get("revision")
        if revision is None or is_retry(self._record):
            return False
        groups = _parse_revision(revision or "")
        for group, opened in groups.items():
            stored = {field: digest(self._stored.for_field(field)) for field in opened}
            entered = {field: digest(self._entered.for_field(field)) for field in opened}
            # A text input always posts a value, so an absent one was not offered for editing. An
            # absent checkbox or list may have been cleared.
            is_omitted = _Field(group, "text") in opened and group not in self.submitted
            if stored in (opened, entered) or is_omitted:
                self._unchanged.add(group)
            elif entered == opened:
                self._adopted.add(group)
                self._adopt(opened)
        # A malformed revision is a conflict. So is an adopted group, which the user must see first.
        return not groups or self._unchanged != groups.keys()

    def _adopt(self, fields: Iterable[_Field]) -> None:
        merged = MultiDict(self.submitted)
        for field in fields:
            for name in [name for name in merged if _pattern(name) == field.pattern]:
                del merged[name]
            merged.update(self._stored.for_field(field))
        self.submitted = merged


def _pattern(name: str) -> str:
    return _ROW_NUMBER.sub("*", name)


def _parse_revision(revision: str) -> dict[str, dict[_Field, str]]:
    """Return the digests by group and field, or nothing if the revision is malformed."""
    groups: dict[str, dict[_Field, str]] = {}
    for entry in revision.split(",", _MAX_FIELDS):
        match = _REVISION_ENTRY.fullmatch(entry)
        if match is None:
            return {}
        field = _Field(unquote(match[1]), cast(Control, match[2]))
        groups.setdefault(field.group, {})[field] = match[3]
    return groups


def _display(field: _Field, label: _Label, values: Iterable[str]) -> str:
    if field.control == "box":
        return t("是", "Yes") if values else t("否", "No")
    texts = (label.options.get(value) or _LOCAL_TIME.sub(r"\1 \2", value) for value in values)
    return t("、", ", ").join(texts) or t("（空）", "(empty)")
