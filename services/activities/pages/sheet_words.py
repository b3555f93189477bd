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
    """(id, name) of the organisations she may publish for."""
    found = store.copies.organisations_within(identity.paths("organiser"), _MOST)
    return [(row["_id"], row["name"]) for row in found]


def teams(identity: Identity, chosen: Sequence[str], store: Store) -> list[tuple[str, str]]:
    """(id, name) of the teams she may ask for, and of those ``chosen`` that are another's."""
    found = store.copies.teams_within(identity.paths("organiser"), identity.volunteer_id, _MOST)
    known = {row["_id"]: row["name"] for row in found}
    others = store.copies.teams([one for one in chosen if one not in known])
    return [*known.items(), *((key, row["name"]) for key, row in others.items())]


def cases(identity: Identity, chosen: Sequence[str], store: Store) -> dict[str, list[Option]]:
    """{task, project}: what she may let it belong to, and what is ``chosen``; none where her office
    has none."""
    paths, known = identity.paths("organiser"), store.copies.cases(chosen)
    found = {}
    for kind in (TASK, PROJECT):
        rows = store.copies.open_cases(kind, paths, _MOST)
        rows += [one for one in known.values() if one["kind"] == kind and one not in rows]
        found[kind] = titled(rows, store)
    return found


def titled(rows: Sequence[Document], store: Store) -> list[Option]:
    """Id and title. What was handed down has the same title at each level: then its unit stands
    there too, the nearest one first."""
    often = Counter(map(called, rows))
    units = store.copies.organisations({row["organisation_id"] for row in rows})
    found = []
    for row in sorted(rows, key=lambda row: (called(row), -len(row["organisation_path"]))):
        title = called(row)
        unit = units.get(row["organisation_id"], {}).get("name", "") if often[title] > 1 else ""
        found.append((row["_id"], f"{title}（{unit}）" if unit else title))
    return found


def places(identity: Identity, chosen: str, store: Store) -> list[Document]:
    """The places of her organisations and those above, and the one that is ``chosen``."""
    rows = store.copies.open_cases(PLACE, identity.paths("organiser"), _MOST, below=True)
    return rows + [one for one in store.copies.cases([chosen]).values() if one not in rows]


def last_chosen(identity: Identity, year: int, store: Store) -> list[str]:
    """What her last activity belongs to, as far as that is open, in the plan of this year."""
    last = next(iter(latest(identity, store=store)), {})
    return store.copies.open_in(year, last.get("belongs_to", ()))


def deadlines(chosen: str) -> list[tuple[str, str]]:
    """The usual ones, and the one that is set where it is another."""
    usual = [(str(minutes), str(words)) for minutes, words in _DEADLINES.items()]
    if chosen.isdecimal() and int(chosen) not in _DEADLINES:
        usual.append((chosen, str(Both(f"开始前{chosen}分钟", f"{chosen} minutes before"))))
    return usual


def as_typed(activity: Mapping[str, Any], store: Store) -> dict[str, Any]:
    """The record's fields as the sheet's, nested."""
    shown = {name: value for name, value in activity.items() if name in _EDITED}
    if point := shown.pop("point", None):
        longitude, latitude = point["coordinates"]
        shown["point"] = {"latitude": latitude, "longitude": longitude}
    shown["team_ids"] = list(activity["team_ids"])
    shown["belongs_to"] = list(activity.get("belongs_to", ()))
    shown["qualifications"] = ", ".join(activity["qualifications"])
    person = store.people.get(activity["person_in_charge_id"])
    shown["in_charge"] = person["number"] if person else ""
    shown["shifts"] = [
        {name: value for name, value in shift.items() if name != "cancelled"}
        | {"roles": [{**role, "gives": gives(role)} for role in shift["roles"]]}
        for shift in activity["shifts"]
    ]
    return shown
