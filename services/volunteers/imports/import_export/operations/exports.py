"""Export organisations, volunteers, teams and qualifications in the columns of their imports."""

from collections import defaultdict
from collections.abc import Iterator
from itertools import groupby
from operator import attrgetter
from typing import NamedTuple

from services.volunteers.context import Context
from services.volunteers.core.people.domain.attributes import list_qualifications, stated_expiry
from services.volunteers.core.people.domain.documents import UNVERIFIED
from services.volunteers.core.records.domain.stated_dates import began_on
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.registration.operations import columns as registration_domain
from services.volunteers.imports.import_export.operations import (
    organisations,
    qualifications,
    teams,
)
from services.volunteers.imports.import_export.operations.team_history import format_history
from services.volunteers.imports.import_export.store import iter_people
from services.volunteers.membership.office_notes.operations import read_notes
from services.volunteers.store import Store
from shared.contracts.envelope import format_instant
from shared.contracts.volunteer_fields import WEEKLY_SLOTS
from shared.exports.archive import Cells, ExportTable, format_person, without
from shared.exports.exporter import Exporter, ExportScope
from shared.imports.json_cells import format_json
from shared.people.shared_names import is_left_off
from shared.people.team_periods import list_periods

_IDENTITY_COLUMNS = ("identity_kind", "identity_number", "identity_country")
_ONLY_IMPORTED = ("age", "town", "team", "team_role", "source", "external_id")
_PEOPLE_PER_LOG_ENTRY = 1000


class _Member(NamedTuple):
    """A row of the table of teams. Only a present member has the ``text`` that names her."""

    volunteer_id: str = ""
    text: str = ""
    history: str | None = None


def build_exporter(context: Context) -> Exporter:
    find = context.store.organisations.find, context.store.people.find
    return Exporter("volunteers", lambda scope: _Tables(scope, context).build(), *find, context)


class _Tables:
    """One export. The pass over the volunteers collects the rows of the tables after it.

    The caller must therefore read each table to its end before asking ``build`` for the next.
    """

    def __init__(self, scope: ExportScope, context: Context) -> None:
        self._scope = scope
        self._store = context.store
        self._clock = context.clock
        self._zone = context.zone
        self._names = context.store.import_lookups.organisation_names(scope.organisation_id)
        self._members: dict[str, list[_Member]] = defaultdict(list)  # by team id
        self._qualifications: list[Cells] = []

    def build(self) -> Iterator[ExportTable]:
        yield ExportTable("organisations", organisations.COLUMNS, self._organisations())
        hidden = () if self._scope.identity_numbers else _IDENTITY_COLUMNS
        columns = without(registration_domain.COLUMNS, *_ONLY_IMPORTED, *hidden)
        yield ExportTable("volunteers", columns, self._volunteers())
        yield ExportTable("teams", teams.COLUMNS, self._teams())
        columns = without(
            qualifications.COLUMNS, "phone", "identity_number", "organisation", "team"
        )
        yield ExportTable("qualifications", columns, self._qualifications)

    def _organisations(self) -> Iterator[Cells]:
        for node in self._names.descendants():
            yield {
                **node,
                "founded_on": began_on(node, "founded_on", self._zone),
                # A file refers to the parent by its label, which the import resolves to the id.
                "parent_id": self._names.label(node["path"].removesuffix(f"{node['_id']}/")),
            }

    def _volunteers(self) -> Iterator[Cells]:
        scope = self._scope
        left_off_ids = self._store.left_off_names.ids()
        preferences = {
            row["_id"]: row["preferences"] for row in self._store.preferences.rows.find()
        }
        exported = []
        for person in iter_people(self._store.database, scope.organisation_id):
            exported.append(person["_id"])
            self._collect(person)
            chosen = preferences.get(person["_id"]) or person.get("moved_preferences")
            yield {
                **person,
                **{f"guardian_{key}": value for key, value in (person["guardian"] or {}).items()},
                **(_identity_cells(person, self._store) if scope.identity_numbers else {}),
                "registered_on": began_on(person, "registered_on", self._zone),
                "note": read_notes(person, self._is_in_scope, self._store).whole or None,
                "is_left_off": is_left_off(person, left_off_ids),
                "moved_preferences": format_json(chosen),
                **_age_cells(person),
                "is_deceased": person.get("closed") == "deceased" or None,
                **_consent_cells(person),
                "organisation": self._names.label(person["organisation_path"]),
                # Index 0 is the Chinese label, whatever the export's language.
                "availability": [WEEKLY_SLOTS[slot][0] for slot in person.get("availability", ())],
            }
        # The access log's names for this export, with and without ID numbers.
        action = "move_out_identity" if scope.identity_numbers else "move_out"
        for start in range(0, len(exported), _PEOPLE_PER_LOG_ENTRY):
            batch = exported[start : start + _PEOPLE_PER_LOG_ENTRY]
            self._store.accesses.record(scope.by, batch, action, self._clock())

    def _is_in_scope(self, path: str) -> bool:
        return path.startswith(self._scope.path)

    def _collect(self, person: Volunteer) -> None:
        for team_id, periods in groupby(list_periods(person), attrgetter("team_id")):
            is_member = person["status"] == "active" and team_id in person["team_ids"]
            text = format_person(person) if is_member else ""
            history = format_history(person, [*periods])
            self._members[team_id].append(_Member(person["_id"], text, history))
        expiries = {
            (held["name"], stated_expiry(held) or "长期") for held in list_qualifications(person)
        }
        self._qualifications += [
            {
                "name": person["name"],
                "number": person["number"],
                "qualifications": name,
                "until": until,
            }
            for name, until in sorted(expiries)
        ]

    def _teams(self) -> Iterator[Cells]:
        for team in self._store.teams.iter_in_subtree(self._scope.path):
            if team["status"] != "active":
                continue
            cells = {
                "name": team["name"],
                "founded_on": began_on(team, "founded_on", self._zone),
                "organisation": self._names.label(team["organisation_path"]),
            }
            # The default gives a team without members one row.
            for member in self._members.get(team["_id"], [_Member()]):
                column = "leaders" if member.volunteer_id in team["leader_ids"] else "members"
                yield {**cells, column: member.text, "history": member.history}


def _consent_cells(person: Volunteer) -> Cells:
    """Return her latest consent, and when a guardian gave one for her."""
    cells: dict[str, object] = {"consent": bool(person["consents"])}
    if person["consents"]:
        latest = person["consents"][-1]
        cells |= {"notice_version": latest["version"], "accepted_at": format_instant(latest["at"])}
    if guardian := person["guardian"]:
        cells["child_accepted_at"] = format_instant(guardian["consented_at"])
    return cells


def _age_cells(person: Volunteer) -> Cells:
    """Return what staff or a guardian stated about somebody without a birth date."""
    if person["birth_date"]:
        return {}
    age = person.get("stated_age")
    stated = {"stated_years": age["years"], "stated_on": age["on"]} if age else {}
    return {"is_adult": bool(person.get("adult")) or None, **stated}


def _identity_cells(person: Volunteer, store: Store) -> Cells:
    """Return the decrypted ID document, or nothing for the placeholder of a missing one."""
    if person["identity"]["kind"] == UNVERIFIED:
        return {}
    document = store.vault.decrypt(person["identity"], person["_id"])
    number = document.number
    if number.isdigit() and number.endswith("000"):  # would look truncated by a spreadsheet
        number = f"{number[:6]} {number[6:]}"
    return dict(zip(_IDENTITY_COLUMNS, (document.kind, number, document.country), strict=True))
