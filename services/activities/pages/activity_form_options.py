"""The options and initial values of the activity form."""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from services.activities.domain.case_links import PLACE, PROJECT, TASK, case_label
from services.activities.domain.role_credits import get_credit_type
from services.activities.store import Store
from services.activities.views.my_activities import list_recent
from shared.auth import Identity
from shared.contracts.activity_fields import FIELDS
from shared.pages import Both
from shared.storage.mongo import Document

Option = tuple[str, str]
_MAX_OPTIONS = 300
_DEADLINES = {
    0: Both("开始前都可以", "Until it starts"),
    120: Both("开始前2小时", "2 hours before"),
    720: Both("开始前12小时", "12 hours before"),
    1440: Both("开始前1天", "1 day before"),
    2880: Both("开始前2天", "2 days before"),
    4320: Both("开始前3天", "3 days before"),
}
_EDITABLE_FIELDS = {field.name for field in FIELDS if field.kind not in ("person", "other")}
_EDITABLE_FIELDS |= {"point", "check_in", "course", "shifts"}


def organisation_options(identity: Identity, store: Store) -> list[tuple[str, str]]:
    """Return (id, name) of the organisations the caller can publish for."""
    organisations = store.copies.organisations_within(identity.paths("organiser"), _MAX_OPTIONS)
    return [(row["_id"], row["name"]) for row in organisations]


def team_options(identity: Identity, chosen: Sequence[str], store: Store) -> list[tuple[str, str]]:
    """Return (id, name) of the teams available to the caller, plus any already ``chosen``."""
    available = store.copies.teams_within(
        identity.paths("organiser"), identity.volunteer_id, _MAX_OPTIONS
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
    paths, selected = identity.paths("organiser"), store.copies.cases(chosen)
    options = {}
    for kind in (TASK, PROJECT):
        rows = store.copies.open_cases(kind, paths, _MAX_OPTIONS)
        rows += [case for case in selected.values() if case["kind"] == kind and case not in rows]
        likely = {row["_id"] for row in rows if (row["organisation_id"], row["title"]) in used}
        options[kind] = sorted(
            case_options(rows, store), key=lambda option: option[0] not in likely
        )
    return options


def case_options(rows: Sequence[Document], store: Store) -> list[Option]:
    """Return (id, title) options. Plan items assigned down share a title, so duplicates include the
    organisation's name, lowest level first.
    """
    title_counts = Counter(map(case_label, rows))
    units = store.copies.organisations({row["organisation_id"] for row in rows})
    options = []
    for row in sorted(rows, key=lambda row: (case_label(row), -len(row["organisation_path"]))):
        title = case_label(row)
        unit = (
            units.get(row["organisation_id"], {}).get("name", "") if title_counts[title] > 1 else ""
        )
        options.append((row["_id"], f"{title}（{unit}）" if unit else title))
    return options


def list_venues(identity: Identity, chosen: str, store: Store) -> list[Document]:
    """Return the venues of the caller's organisations and their parents, plus ``chosen``."""
    rows = store.copies.open_cases(PLACE, identity.paths("organiser"), _MAX_OPTIONS, below=True)
    return rows + [venue for venue in store.copies.cases([chosen]).values() if venue not in rows]


def deadline_options(chosen: str) -> list[tuple[str, str]]:
    """Return the standard cancellation deadlines, plus the ``chosen`` one if it is custom."""
    options = [(str(minutes), str(label)) for minutes, label in _DEADLINES.items()]
    if chosen.isdecimal() and int(chosen) not in _DEADLINES:
        options.append((chosen, str(Both(f"开始前{chosen}分钟", f"{chosen} minutes before"))))
    return options


def activity_form_values(activity: Mapping[str, Any], store: Store) -> dict[str, Any]:
    """Convert an activity to nested form values."""
    values = {name: value for name, value in activity.items() if name in _EDITABLE_FIELDS}
    if point := values.pop("point", None):
        longitude, latitude = point["coordinates"]
        values["point"] = {"latitude": latitude, "longitude": longitude}
    values["team_ids"] = list(activity["team_ids"])
    values["belongs_to"] = list(activity.get("belongs_to", ()))
    values["qualifications"] = ", ".join(activity["qualifications"])
    person = store.people.get(activity["person_in_charge_id"])
    values["in_charge"] = person["number"] if person else ""
    values["shifts"] = [
        {name: value for name, value in shift.items() if name != "cancelled"}
        | {"roles": [{**role, "gives": get_credit_type(role)} for role in shift["roles"]]}
        for shift in activity["shifts"]
    ]
    return values
