"""The activity form, with its options and initial values.

Shift and role rows can be added and removed without JavaScript. Field names are flat:
shifts.0.start, shifts.0.roles.1.name. Rows are renumbered without gaps before validation, so that
each error appears beside the right row.
"""

import builtins
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from datetime import datetime, timedelta
from typing import Any

from flask import request
from marshmallow import Schema, ValidationError
from werkzeug.datastructures import MultiDict

from services.activities.programme.domain.case_links import PLACE, PROJECT, case_label
from services.activities.programme.domain.role_credits import get_credit_type
from services.activities.programme.domain.validation import EndBeforeStart
from services.activities.publishing.operations.edit_preview import Effects
from services.activities.publishing.operations.pictures import prepare_picture
from services.activities.publishing.views import list_recent
from services.activities.replicas.domain import TASK, CaseReplica
from services.activities.store import Store
from shared.contracts.activity_fields import FIELDS
from shared.pages import Bilingual, EditForm, Form, now, t, zone
from shared.pages.form_data import form_to_json
from shared.pages.words import dial
from shared.parsing.cells import join_list
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.web.problems import language

Values = dict[str, Any]  # strings, or lists of strings for multiple-choice fields
Rows = list[dict[str, Any]]
_LOCAL_TIME_FORMAT = "%Y-%m-%dT%H:%M"
MAX_SHIFTS = 40
MAX_ROLES = 12
_MULTI_VALUE_FIELDS = ("team_ids", "belongs_to")
_TYPED_LISTS = tuple(field.name for field in FIELDS if field.kind == "texts")
# Submitted fields that steer the request, and are no values of the activity.
_CONTROL_FIELDS = ("csrf", "command", "form", "do", "boxes", "revision")

Option = tuple[str, str]
_MAX_OPTIONS = 300
# The labels of the cancellation deadlines, by minutes before a shift's start.
_DEADLINES = {
    0: Bilingual("开始前均可", "Until it starts"),
    120: Bilingual("开始前2小时", "2 hours before"),
    720: Bilingual("开始前12小时", "12 hours before"),
    1440: Bilingual("开始前1天", "1 day before"),
    2880: Bilingual("开始前2天", "2 days before"),
    4320: Bilingual("开始前3天", "3 days before"),
}
_NOT_A_PHONE = Bilingual(
    "请填写可以拨打的电话号码，例如 0575-8412 3456。",
    "Enter a phone number that can be dialled, such as 0575-8412 3456.",
)
# The fields that pre-fill the form. The nested ones are added below ``_ROW_ACTIONS``.
_EDITABLE_FIELDS = {field.name for field in FIELDS if field.kind not in ("person", "other")}


class ActivityForm(Form):
    """The activity form. It displays its own values, as rows can change after submission.

    ``first`` holds the values to display: the initial ones, or after a POST the submitted ones.
    ``step`` is the pressed button, such as "publish" or "remove_role:0.1". ``boxes`` names the
    page's checkboxes, since a browser sends nothing for an unticked one.
    """

    def __init__(self, first: Mapping[str, Any], name: str = "") -> None:
        super().__init__(first, name)
        self._initial_values = _filled_values(self.first)
        self.boxes = request.form.getlist("boxes")
        self.effects: Effects | None = None
        self.step = request.form.get("do", "") if self.sent else ""
        if self.sent:
            self._show_submitted()

    def _show_submitted(self) -> None:
        values = {key: value for key, value in self.submitted.items() if key not in _CONTROL_FIELDS}
        lists = {key: self.submitted.getlist(key) for key in _MULTI_VALUE_FIELDS if key in values}
        self.first = renumber_rows(values | lists)

    @property
    def rows(self) -> Rows:
        """Return the row indexes to display, as [{at: shift index, roles: [role index]}]."""
        return row_layout(self.first)

    @property
    def open_groups(self) -> set[str]:
        """Name the groups of settings that contain an error or a changed value."""
        # The symmetric difference holds the values that were added, removed or replaced.
        changed = _filled_values(self.first) ^ self._initial_values if self.sent else set()
        names = {name.partition(".")[0] for name in (*self.errors, *dict(changed))}
        return {group for group, fields in _SETTING_GROUPS.items() if names.intersection(fields)}

    def read_picture(self) -> bytes | None:
        """Return the new picture, empty bytes to remove it, or None to keep it.

        A bad file becomes an error of the form, so that the other fields can still be checked.
        The caller must then save nothing.
        """
        if upload := request.files.get("picture"):
            # Call the base class, so that the edit form does not check for concurrent edits again.
            is_valid = Form.attempt(self, lambda: prepare_picture(upload.read()))
            picture = self.result
            self.result = None
            return picture if is_valid else None
        return b"" if self.ticked("remove_picture") else None

    def value(self, name: str) -> str:
        return str(self.first.get(name, ""))

    def list(self, name: str) -> list[str]:
        return [str(value) for value in self.first.get(name, ())]

    def ticked(self, name: str) -> bool:
        return bool(self.first.get(name))

    def errors_under(self, prefix: str) -> dict[str, builtins.list[str]]:
        """Return the errors of a list's items, which have no control of their own."""
        return {name: texts for name, texts in self.errors.items() if name.startswith(prefix)}

    def form_data(self) -> MultiDict[str, str]:
        """Return the form data to load into a schema."""
        form_data: MultiDict[str, str] = MultiDict(self.first)
        for box in self.boxes:
            form_data.add("boxes", box)
        return form_data

    def load_activity(self, schema: Schema, before: Mapping[str, Any] | None) -> dict[str, Any]:
        """Validate the form with ``schema``. Raises marshmallow's ValidationError.

        A contact phone that differs from the one ``before`` and cannot be dialled becomes an error
        of the form. The caller must then save nothing.
        """
        contact = self.value("contact").strip()
        if contact and contact != (before or {}).get("contact") and not dial(contact):
            self.wrong("contact", str(_NOT_A_PHONE))
        try:
            loaded: dict[str, Any] = schema.load(form_to_json(schema, self.form_data()))
        except ValidationError:
            self._flag_ends_before_starts()
            raise
        return loaded

    def _flag_ends_before_starts(self) -> None:
        for row in self.rows:
            start, end = (f"shifts.{row['at']}.{name}" for name in ("start", "end"))
            with suppress(ValueError, TypeError):  # the schema reports unreadable times
                starts_at = datetime.fromisoformat(self.value(start))
                if datetime.fromisoformat(self.value(end)) <= starts_at:
                    self.wrong(end, EndBeforeStart().text(language()))

    def apply_row_action(self) -> bool:
        """Add or remove a row as the pressed button requests. Return False for other buttons."""
        action, _, position = self.step.partition(":")
        change = _ROW_ACTIONS.get(action)
        if change is None:
            return False
        self.first = renumber_rows(change(self.first, position))
        return True


class ActivityEditForm(EditForm, ActivityForm):
    """The form for editing a stored activity."""

    def attempt(self, action: Callable[[], Any]) -> bool:
        succeeded = super().attempt(action)
        # EditForm has merged a colleague's concurrent edit into ``submitted``, so display that.
        if self.has_conflict:
            self._show_submitted()
        return succeeded


_SETTING_GROUPS = {
    "contact": ("in_charge", "person_in_charge_id", "contact", "bring"),
    "work": ("belongs_to",),
    "sign_up": ("mode", "opens_at", "closes_at", "withdrawal_minutes"),
    "eligibility": ("minimum_age", "maximum_age", "qualifications", "team_ids"),
    "course": ("course",),
    "location": ("point", "check_in"),
}
"""The fields of each folded group under More settings."""


def _filled_values(values: Mapping[str, Any]) -> set[tuple[str, str]]:
    """Return (name, text) of each value that is filled in."""
    filled = set()
    for name, value in values.items():
        items = value if isinstance(value, list) else [value]
        for item in items:
            # False is compared by identity, because 0 equals False but is a filled value.
            if item not in (None, "") and item is not False:
                filled.add((name, str(item)))
    return filled


def renumber_rows(form_data: Mapping[str, Any]) -> Values:
    """Renumber shifts and their roles from 0, without gaps.

    >>> renumber_rows({"title": "Reading", "shifts.2.roles.5.name": "Guide"})
    {'title': 'Reading', 'shifts.0.roles.0.name': 'Guide'}
    """
    renumbered = {key: value for key, value in form_data.items() if not key.startswith("shifts.")}
    for new, old in enumerate(_row_indexes(form_data, "shifts.")):
        shift_prefix = f"shifts.{old}."
        for key, value in form_data.items():
            if key.startswith(shift_prefix) and not key.startswith(f"{shift_prefix}roles."):
                renumbered[f"shifts.{new}.{key[len(shift_prefix) :]}"] = value
        for role, old_role in enumerate(_row_indexes(form_data, f"{shift_prefix}roles.")):
            prefix = f"{shift_prefix}roles.{old_role}."
            for key, value in form_data.items():
                if key.startswith(prefix):
                    renumbered[f"shifts.{new}.roles.{role}.{key[len(prefix) :]}"] = value
    return renumbered


def row_layout(form_data: Mapping[str, Any]) -> Rows:
    """Return the index of each shift in the form, with those of its roles.

    >>> row_layout({"shifts.0.roles.0.name": "Guide", "shifts.0.roles.1.name": "Driver"})
    [{'at': 0, 'roles': [0, 1]}]
    """
    return [
        {
            "at": int(shift),
            "roles": [int(r) for r in _row_indexes(form_data, f"shifts.{shift}.roles.")],
        }
        for shift in _row_indexes(form_data, "shifts.")
    ]


@contextmanager
def map_errors_to_rows(
    submitted: Sequence[Mapping[str, Any]], stored: Sequence[Mapping[str, Any]]
) -> Iterator[None]:
    """Make errors about a stored shift point to its row in the form.

    Stored shifts are sorted by start and include cancelled ones, which the form omits.
    """
    # Each is (start, id, row in the form). A new shift has no id, and "~" sorts it after the
    # others.
    rows: list[tuple[datetime, str, int]] = [
        (shift["start"], str(shift.get("shift_id") or "~"), index)
        for index, shift in enumerate(submitted)
    ]
    # A cancelled shift has no row (-1), but takes up a position among the stored ones.
    rows += [
        (shift["start"], shift["shift_id"], -1)
        for shift in stored
        if shift["cancelled"] is not None
    ]
    order = [index for _, _, index in sorted(rows)]
    try:
        yield
    except Refusal as error:
        root, _, rest = (error.field or "").partition(".")
        number, _, rest = rest.partition(".")
        if root == "shifts" and number.isdigit() and int(number) < len(order):
            error.field = f"shifts.{order[int(number)]}.{rest}"
        raise


def _row_indexes(form_data: Mapping[str, Any], prefix: str) -> list[str]:
    """Return the row indexes under a prefix, capped because each row scans the whole form."""
    segments = {key[len(prefix) :].partition(".")[0] for key in form_data if key.startswith(prefix)}
    indexes = (
        segment
        for segment in segments
        if segment.isascii() and segment.isdigit() and len(segment) < 6
    )
    return sorted(indexes, key=int)[: MAX_SHIFTS + 1]


def _add_shift(form_data: Mapping[str, Any], _: str) -> Values:
    """Append a shift that follows the last one, with the same length and roles."""
    rows = row_layout(form_data)
    values = dict(form_data)
    if len(rows) >= MAX_SHIFTS:
        return values
    new = len(rows)
    last = len(rows) - 1
    if not rows:
        return values | default_shift()
    start, end = _follow_shift(
        str(form_data.get(f"shifts.{last}.start", "")), str(form_data.get(f"shifts.{last}.end", ""))
    )
    values |= {f"shifts.{new}.start": start, f"shifts.{new}.end": end}
    for role in rows[last]["roles"]:
        for name in ("name", "places", "minimum", "gives"):
            old = f"shifts.{last}.roles.{role}.{name}"
            values[f"shifts.{new}.roles.{role}.{name}"] = str(form_data.get(old, ""))
    return values


def _follow_shift(start: str, end: str) -> tuple[str, str]:
    """Return the start and end of the shift after this one, or its own if they are invalid.

    >>> _follow_shift("2027-01-09T09:00", "2027-01-09T11:30")
    ('2027-01-09T11:30', '2027-01-09T14:00')
    """
    with suppress(ValueError, OverflowError, TypeError):
        ends_at = datetime.fromisoformat(end)
        length = ends_at - datetime.fromisoformat(start)
        if length > timedelta():
            return f"{ends_at:{_LOCAL_TIME_FORMAT}}", f"{ends_at + length:{_LOCAL_TIME_FORMAT}}"
    return start, end


def default_shift() -> Values:
    """Return the default shift: next Saturday morning, with one role."""
    today = now().astimezone(zone())
    ahead = (5 - today.weekday()) % 7 or 7  # 5 is Saturday; on a Saturday, take the next one
    start = (today + timedelta(days=ahead)).replace(hour=9, minute=0)
    return {
        "shifts.0.start": f"{start:{_LOCAL_TIME_FORMAT}}",
        "shifts.0.end": f"{start + timedelta(hours=2):{_LOCAL_TIME_FORMAT}}",
        "shifts.0.roles.0.name": t("志愿者", "Volunteer"),
        "shifts.0.roles.0.places": "10",
    }


def _add_role(form_data: Mapping[str, Any], position: str) -> Values:
    count = len(_row_indexes(form_data, f"shifts.{position}.roles."))
    if not position.isdigit() or count >= MAX_ROLES:
        return dict(form_data)
    role = f"shifts.{position}.roles.{count}"
    return {**form_data, f"{role}.name": "", f"{role}.places": ""}


def _remove_shift(form_data: Mapping[str, Any], position: str) -> Values:
    return {k: v for k, v in form_data.items() if not k.startswith(f"shifts.{position}.")}


def _remove_role(form_data: Mapping[str, Any], position: str) -> Values:
    shift, _, role = position.partition(".")
    prefix = f"shifts.{shift}.roles.{role}."
    return {k: v for k, v in form_data.items() if not k.startswith(prefix)}


_ROW_ACTIONS = {
    "add_shift": _add_shift,
    "add_role": _add_role,
    "remove_shift": _remove_shift,
    "remove_role": _remove_role,
}
_EDITABLE_FIELDS |= {"point", "check_in", "course", "shifts"}


def organisation_options(identity: Identity, store: Store) -> list[tuple[str, str]]:
    """Return (id, name) of the organisations the caller can publish for."""
    organisations = store.copies.organisations_within(identity.paths("organiser"), _MAX_OPTIONS)
    return [(row["_id"], row["name"]) for row in organisations]


def team_options(identity: Identity, chosen: Sequence[str], store: Store) -> list[tuple[str, str]]:
    """Return (id, name) of the teams available to the caller, plus any already ``chosen``."""
    available = store.copies.teams_within(
        identity.paths("organiser"), identity.holder_id, _MAX_OPTIONS
    )
    names = {row["_id"]: row["name"] for row in available}
    others = store.copies.teams([team_id for team_id in chosen if team_id not in names])
    return [*names.items(), *((key, row["name"]) for key, row in others.items())]


def plan_and_project_options(
    identity: Identity, chosen: Sequence[str], store: Store
) -> dict[str, list[Option]]:
    """Return the open or already ``chosen`` plan items and projects, as options by kind.

    Those of the caller's recent activities come first, including the same item in another year.
    """
    recent = [
        key for row in list_recent(identity, store=store) for key in row.get("belongs_to", ())
    ]
    used = {
        (case["organisation_id"], case["title"]) for case in store.copies.cases(recent).values()
    }
    paths = identity.paths("organiser")
    selected = store.copies.cases(chosen)
    options = {}
    for kind in (TASK, PROJECT):
        rows = store.copies.open_cases(kind, paths, _MAX_OPTIONS)
        # TASK is a plan item. One that is already chosen stays on offer after it has closed.
        rows += [case for case in selected.values() if case["kind"] == kind and case not in rows]
        likely = {row["_id"] for row in rows if (row["organisation_id"], row["title"]) in used}
        options[kind] = sorted(
            case_options(rows, store), key=lambda option: option[0] not in likely
        )
    return options


def case_options(rows: Sequence[CaseReplica], store: Store) -> list[Option]:
    """Return (id, title) options. Plan items assigned down share a title, so duplicates include the
    organisation's name, lowest level first.
    """
    title_counts = Counter(map(case_label, rows))
    units = store.copies.organisations({row["organisation_id"] for row in rows})
    options = []
    for row in sorted(rows, key=lambda row: (case_label(row), -len(row["organisation_path"]))):
        title = case_label(row)
        unit = ""
        if title_counts[title] > 1:
            unit = units.get(row["organisation_id"], {}).get("name", "")
        options.append((row["_id"], f"{title}（{unit}）" if unit else title))
    return options


def list_venues(identity: Identity, chosen: str, store: Store) -> list[CaseReplica]:
    """Return the venues of the caller's organisations and their parents, plus ``chosen``."""
    rows = store.copies.open_cases(PLACE, identity.paths("organiser"), _MAX_OPTIONS, below=True)
    return rows + [venue for venue in store.copies.cases([chosen]).values() if venue not in rows]


def deadline_options(chosen: str) -> list[tuple[str, str]]:
    """Return the standard cancellation deadlines, plus the ``chosen`` one if it is custom."""
    options = [(str(minutes), str(label)) for minutes, label in _DEADLINES.items()]
    if chosen.isdecimal() and int(chosen) not in _DEADLINES:
        options.append((chosen, str(Bilingual(f"开始前{chosen}分钟", f"{chosen} minutes before"))))
    return options


def activity_form_values(activity: Mapping[str, Any], store: Store) -> dict[str, Any]:
    """Convert an activity to nested form values."""
    values = {name: value for name, value in activity.items() if name in _EDITABLE_FIELDS}
    if point := values.pop("point", None):
        longitude, latitude = point["coordinates"]
        values["point"] = {"latitude": latitude, "longitude": longitude}
    values["team_ids"] = list(activity["team_ids"])
    values["belongs_to"] = list(activity.get("belongs_to", ()))
    for name in _TYPED_LISTS:
        separator = ", " if name == "qualifications" else t("、", ", ")
        values[name] = join_list(activity.get(name, []), separator)
    person = store.people.get(activity["person_in_charge_id"])
    values["in_charge"] = person["number"] if person else ""
    # ``gives`` is what a role earns. The default, service, is not stored but must be selected.
    values["shifts"] = [
        {name: value for name, value in shift.items() if name != "cancelled"}
        | {"roles": [{**role, "gives": get_credit_type(role)} for role in shift["roles"]]}
        for shift in activity["shifts"]
    ]
    return values
