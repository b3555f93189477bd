"""The options and initial values of the activity form."""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from services.activities.domain.belonging import PLACE, PROJECT, TASK, called
from services.activities.domain.giving import gives
from services.activities.store import Store
from services.activities.views.my_activities import latest
from shared.auth import Identity
from shared.contracts.activity_fields import FIELDS
from shared.pages import Both
from shared.storage.mongo import Document

Option = tuple[str, str]
_MOST = 300
_DEADLINES = {
    0: Both("开始前都可以", "Until it starts"),
    120: Both("开始前2小时", "2 hours before"),
    720: Both("开始前12小时", "12 hours before"),
    1440: Both("开始前1天", "1 day before"),
    2880: Both("开始前2天", "2 days before"),
    4320: Both("开始前3天", "3 days before"),
}
_EDITED = {field.name for field in FIELDS if field.kind not in ("person", "other")}
_EDITED |= {"point", "check_in", "course", "shifts"}


def units(identity: Identity, store: Store) -> list[tuple[str, str]]:
    """Return (id, name) of the organisations the caller can publish for."""
    organisations = store.copies.organisations_within(identity.paths("organiser"), _MOST)
    return [(row["_id"], row["name"]) for row in organisations]


def teams(identity: Identity, chosen: Sequence[str], store: Store) -> list[tuple[str, str]]:
    """Return (id, name) of the teams available to the caller, plus any already ``chosen``."""
    available = store.copies.teams_within(identity.paths("organiser"), identity.volunteer_id, _MOST)
    names = {row["_id"]: row["name"] for row in available}
    others = store.copies.teams([team_id for team_id in chosen if team_id not in names])
    return [*names.items(), *((key, row["name"]) for key, row in others.items())]


def cases(identity: Identity, chosen: Sequence[str], store: Store) -> dict[str, list[Option]]:
    """Return the open or already ``chosen`` plan items and projects, as options by kind."""
    paths, selected = identity.paths("organiser"), store.copies.cases(chosen)
    options = {}
    for kind in (TASK, PROJECT):
        rows = store.copies.open_cases(kind, paths, _MOST)
        rows += [case for case in selected.values() if case["kind"] == kind and case not in rows]
        options[kind] = titled(rows, store)
    return options


def titled(rows: Sequence[Document], store: Store) -> list[Option]:
    """Return (id, title) options. Plan items assigned down share a title, so duplicates include the
    organisation's name, lowest level first.
    """
    title_counts = Counter(map(called, rows))
    units = store.copies.organisations({row["organisation_id"] for row in rows})
    options = []
    for row in sorted(rows, key=lambda row: (called(row), -len(row["organisation_path"]))):
        title = called(row)
        unit = (
            units.get(row["organisation_id"], {}).get("name", "") if title_counts[title] > 1 else ""
        )
        options.append((row["_id"], f"{title}（{unit}）" if unit else title))
    return options


def places(identity: Identity, chosen: str, store: Store) -> list[Document]:
    """Return the venues of the caller's organisations and their parents, plus ``chosen``."""
    rows = store.copies.open_cases(PLACE, identity.paths("organiser"), _MOST, below=True)
    return rows + [venue for venue in store.copies.cases([chosen]).values() if venue not in rows]


def last_chosen(identity: Identity, year: int, store: Store) -> list[str]:
    """Return the plan items and projects of the caller's last activity still open in ``year``."""
    last = next(iter(latest(identity, store=store)), {})
    return store.copies.open_in(year, last.get("belongs_to", ()))


def deadlines(chosen: str) -> list[tuple[str, str]]:
    """Return the standard cancellation deadlines, plus the ``chosen`` one if it is custom."""
    options = [(str(minutes), str(label)) for minutes, label in _DEADLINES.items()]
    if chosen.isdecimal() and int(chosen) not in _DEADLINES:
        options.append((chosen, str(Both(f"开始前{chosen}分钟", f"{chosen} minutes before"))))
    return options


def as_typed(activity: Mapping[str, Any], store: Store) -> dict[str, Any]:
    """Convert an activity to nested form values."""
    values = {name: value for name, value in activity.items() if name in _EDITED}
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
        | {"roles": [{**role, "gives": gives(role)} for role in shift["roles"]]}
        for shift in activity["shifts"]
    ]
    return values
