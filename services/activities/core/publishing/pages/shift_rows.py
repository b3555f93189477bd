"""The activity form's rows of shifts and roles, which can be added and removed without JavaScript.

Field names are flat: shifts.0.start, shifts.0.roles.1.name. Rows are renumbered without gaps before
validation, so that each error appears beside the right row.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from datetime import datetime, timedelta
from typing import Any, TypedDict

from shared.pages import now, t, zone
from shared.refusal import Refusal

Values = dict[str, Any]  # strings, or lists of strings for multiple-choice fields
_LOCAL_TIME_FORMAT = "%Y-%m-%dT%H:%M"
MAX_SHIFTS = 40
MAX_ROLES = 12


class ShiftRow(TypedDict):
    at: int  # the shift's index
    roles: list[int]  # the indexes of its roles


def add_or_remove(form_data: Mapping[str, Any], button: str) -> Values | None:
    """Return the values after a button such as "remove_role:0.1", or None for other buttons."""
    action, _, position = button.partition(":")
    if action == "add_shift":
        values = _add_shift(form_data)
    elif action == "add_role":
        values = _add_role(form_data, position)
    elif action == "remove_shift":
        values = _remove_shift(form_data, position)
    elif action == "remove_role":
        values = _remove_role(form_data, position)
    else:
        return None
    return renumber_rows(values)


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


def row_layout(form_data: Mapping[str, Any]) -> list[ShiftRow]:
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


def _add_shift(form_data: Mapping[str, Any]) -> Values:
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
    return {
        key: value for key, value in form_data.items() if not key.startswith(f"shifts.{position}.")
    }


def _remove_role(form_data: Mapping[str, Any], position: str) -> Values:
    shift, _, role = position.partition(".")
    prefix = f"shifts.{shift}.roles.{role}."
    return {key: value for key, value in form_data.items() if not key.startswith(prefix)}
