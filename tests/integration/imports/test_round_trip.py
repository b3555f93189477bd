"""Move out followed by Move in gives an empty installation the same records.

Every stored field is compared unless ``NOT_CARRIED`` lists it. A new field must therefore be set in
``office.py`` and exported, or be listed here and, if users would miss it, in docs/guide/moving.md.
"""

from collections import Counter
from typing import get_type_hints

import pytest

from services.activities.core.programme.domain.records import Activity, Role, Shift
from services.hours.benefits.recognition.cases.honours import HONOURS
from services.hours.benefits.recognition.cases.trainings import TRAININGS
from services.registers.records.venues.cases.venues import VENUES
from services.volunteers.core.records.domain.stated_dates import began_on
from services.volunteers.core.records.domain.types import (
    MergeFields,
    Organisation,
    SearchFields,
    Team,
    Volunteer,
)
from shared.spreadsheets import read_sheets
from tests.integration.imports.installation import Installation
from tests.integration.imports.office import Office
from tests.support.moments import START
from tests.support.settable_clock import SettableClock

pytestmark = pytest.mark.slow

DECLARED = {
    ("volunteers", "organisations"): {*get_type_hints(Organisation)},
    ("volunteers", "people"): {*get_type_hints(Volunteer)},
    ("volunteers", "teams"): {*get_type_hints(Team)},
    ("hours", "honours"): {field.name for field in HONOURS.fields},
    ("hours", "trainings"): {field.name for field in TRAININGS.fields},
    ("registers", "places"): {field.name for field in VENUES.fields},
    ("activities", "activities"): {
        name for kind in (Activity, Shift, Role) for name in get_type_hints(kind)
    },
}
_BOOKKEEPING = "_id outbox commands revision created_at created_by by at history imported handover"
NOT_CARRIED = {
    "organisations": "moved_from former_parents past_parent_ids merger merger_revision untold"
    # The wait before a reorganisation opens confidential records, which are not exported
    " hold holds hold_confirmations",
    "people": " ".join([*get_type_hints(MergeFields), *get_type_hints(SearchFields)])
    + " phone_proved_at set_aside unconfirmed check_number invitation"
    # Passwords, roles and guardian links
    + " password_hash sign_in_code provisional_by reached_by second_factor second_factor_offered"
    " had_own_password has_confirmed_password claim_asked_at not_before generation"
    " grants role_history guardian_links"
    # A profile's history, and when consent was given
    " standings former_homes former_identities former_account_ids messaged consents consented_at"
    " withdrawn_qualifications imported_remarks"
    # Who confirmed an entry, and unchecked pairs; test_people_with_hours.py checks stated ages
    " adult stated_age entry_confirmed claimant_ids approves_until"
    # A deletion, and what the undo of a death restores
    " erased_at undone before_death"
    # Course qualifications, which become attested, and copies of the hours
    " earned service service_days period_minutes summary_writes"
    # The encrypted ID document and notes, which are compared in clear
    " identity sealed_notes"
    # Only Move in sets this; test_moved_settings.py checks it
    " moved_preferences",
    # Dissolved teams are not exported.
    "teams": "has_lost_leader dissolved_on",
    "honours": "commendation_id",
    "trainings": "",
    # These dates are carried as ``since`` and ``model_since``.
    "places": "opened_on model_on",
    "activities": "shift_id role_id question_id option_ids search"
    # Publication, cancellation, voiding and edits
    " published_at ended_at reopened_at reason cancelled cancelled_at by_closure voided void_log"
    " import_undone undone_by"
    " before summary_revision results_revision in_charge_gone handed_over_from"
    # The end of a person's charge with her role, and the office's choice to keep her
    " charge_ended in_charge_since"
    # Endings by hand, and a day's link to its standing duty
    " endings duty_id duty_day is_folded is_dropped dropped_for own_keys"
    " staffed_shift_ids summarised_revision"
    # The mark of the example's tour
    " is_from_tour"
    # Who has shown a check-in code, and a field that only a cleaned copy has
    " code_presenters typed_qualifications"
    # Pictures, links to plans and projects, copies and weekly series
    " picture_id belongs_to outside_plan copied_from"
    " series origin exceptions before_series_edit drafted_under",
}


@pytest.fixture(scope="module")
def installation(settings_for):
    services = Installation(settings_for, SettableClock(START))
    yield services
    services.close()


def name_records(installation):
    """Map ids to names that are the same in any installation."""
    people, names = installation.database("volunteers"), {}
    for node in people["organisations"].find().sort("path"):
        names[node["_id"]] = (names.get(node["parent_id"]), node["name"])
        names[node["path"]] = names[node["_id"]]
    names |= {row["_id"]: row["number"] for row in people["people"].find()}
    for row in (*people["teams"].find(), *installation.database("registers")["places"].find()):
        names[row["_id"]] = (names[row["organisation_id"]], row.get("name") or row["title"])
    return names


def carried(value, ignored, names):
    """Return a stored value without ignored or blank fields, and with names for its ids."""
    if isinstance(value, dict):
        kept = (
            (key, carried(value[key], ignored, names)) for key in sorted(value.keys() - ignored)
        )
        return {key: item for key, item in kept if item not in (None, "", [], {})}
    if isinstance(value, list):
        return sorted((carried(item, ignored, names) for item in value), key=str)
    return names.get(value, value) if isinstance(value, str) else value


def snapshot(installation):
    """Return the carried part of all records by collection, except the administrator's profile."""
    names, records = name_records(installation), {}
    store = installation.contexts["volunteers"].store
    for service, collection in DECLARED:
        rows = list(installation.database(service)[collection].find({"name": {"$ne": "周雅静"}}))
        for row in rows:
            if service == "volunteers":
                field = "registered_on" if collection == "people" else "founded_on"
                row[field] = began_on(row, field, installation.contexts[service].zone)
            if collection == "people":
                row |= store.office_notes.opened(row)
                path = f"hours/volunteers/{row['_id']}"
                row["minutes"] = installation.call("hours", "GET", path).json["minutes"]
                if row["identity"]["kind"] != "unverified":
                    row["document"] = store.vault.decrypt(row["identity"], row["_id"]).number
        ignored = {*_BOOKKEEPING.split(), *NOT_CARRIED[collection].split()}
        records[collection] = carried(rows, ignored, names)
    return records


def fields_in(value):
    if isinstance(value, dict):
        return {*value, *fields_in(list(value.values()))}
    return set().union(*map(fields_in, value)) if isinstance(value, list) else set()


def values_in(records):
    """Count the values by collection and field, so that a failure names only those that differ."""
    return Counter(
        (collection, name, str(value))
        for collection, rows in records.items()
        for row in rows
        for name, value in row.items()
    )


def hours_in(files):
    """Return the words of the exported hours, without the entries' ids."""
    [sheet] = read_sheets("hours.xlsx", files["hours"])
    lines = ([*line.cells[:7], *line.cells[8:]] for line in sheet.lines)
    return sorted([cell.split() for cell in cells] for cells in lines)


@pytest.mark.parametrize(("seed", "language"), [(1, "zh"), (2, "en")])
def test_an_empty_installation_takes_in_a_whole_export_and_loses_only_what_is_listed(
    installation, bearer, clock, seed, language
):
    installation.clock.now = clock()
    installation.reset(bearer)
    Office(installation, seed).generate()
    before = snapshot(installation)
    for (_, collection), declared in DECLARED.items():
        listed = {*_BOOKKEEPING.split(), *NOT_CARRIED[collection].split()}
        assert declared - listed - fields_in(before[collection]) == set(), collection
    files = installation.export(language, identity_numbers="true", reason="迁往市级平台")
    assert [kind for kind, data in files.items() if installation.load(kind, data)["accepted"]] == []

    installation.reset(bearer)
    for kind, data in files.items():
        job = installation.load(kind, data)  # asserts that no row or column is refused or left out
        assert job["proposals"] == [], kind

    after = snapshot(installation)
    old, new = values_in(before), values_in(after)
    assert {"lost": old - new, "new": new - old} == {"lost": {}, "new": {}}
    assert after == before
    assert hours_in(installation.export(language)) == hours_in(files)
