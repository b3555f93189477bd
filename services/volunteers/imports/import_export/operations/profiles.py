"""Build the profile that a row of a list describes, without storing it."""

from collections.abc import Mapping
from typing import Any, Final

from services.volunteers.context import Context
from services.volunteers.core.people.domain.documents import (
    IdentityDocument,
)
from services.volunteers.core.people.domain.volunteers import has_age_on_record
from services.volunteers.core.records.domain.stated_dates import check_stated
from services.volunteers.core.records.domain.types import (
    Consent,
    NameChoice,
    Organisation,
    Volunteer,
)
from services.volunteers.core.registration.operations.details import find_area_code
from services.volunteers.core.registration.operations.listed import (
    ListedPerson,
)
from services.volunteers.core.registration.operations.register import build_person
from services.volunteers.imports.import_export.operations.places import Places
from services.volunteers.imports.import_export.operations.rows import (
    build_registration,
    gives_age_under,
)
from shared.contracts.volunteer_background import BACKGROUND_NAMES
from shared.ids import new_id
from shared.imports.importer import ParsedRow
from shared.imports.jobs import submitters
from shared.storage.mongo import Document
from shared.time.dates import ADULT_AGE

_EXPORTED_FIELDS: Final = (
    "moved_preferences",
    "number",
    "status",
    "availability",
    "accepts_invitations",
    "accepts_messages",
)


class ProfileBuilder:
    """A builder of one file's profiles."""

    def __init__(self, context: Context, places: Places) -> None:
        self._context = context
        self._store = context.store
        self._places = places
        self._areas: dict[str, str | None] = {}

    def build(
        self,
        row: ParsedRow,
        listed: ListedPerson,
        document: IdentityDocument | None,
        external_key: str | None,
        job: Document,
    ) -> Volunteer:
        details = (listed.phones, listed.born, listed.sex)
        area = self._find_area_code(listed.organisation)
        person = build_person(
            build_registration(row, document, external_key or "", details, area, self._context),
            person_id=new_id(),
            organisation=listed.organisation,
            context=self._context,
            at=self._context.clock(),
            by=job["by"],
        )
        stated = row.values["registered_on"]
        today = self._context.today
        person["registered_on"] = check_stated(stated, today, "registered_on")
        for name in BACKGROUND_NAMES:
            if value := row.values[name]:
                person[name] = value
        _restore_exported_state(person, row.values, job["by"])
        # The user has declared that the list's people of unknown age are adults.
        if job.get("adults") and lacks_age(person, row):
            stated_by = job.get("adults_by") or submitters(job)[0]
            person["adult"] = {"by": stated_by, "at": person["created_at"]}
        return person

    def _find_area_code(self, organisation: Organisation) -> str | None:
        """Return an organisation's area code. An unsaved one uses its nearest stored ancestor."""
        unsaved = self._places.list_unsaved_in(organisation["path"])
        key = (unsaved[0]["parent_id"] or "") if unsaved else organisation["_id"]
        if key not in self._areas:
            self._areas[key] = find_area_code(key, self._store)
        return self._areas[key]


def lacks_age(person: Volunteer, row: ParsedRow) -> bool:
    return not (has_age_on_record(person) or gives_age_under(ADULT_AGE, row.values))


def _restore_exported_state(person: Volunteer, values: Mapping[str, Any], by: str) -> None:
    """Apply the columns that only an export from another installation has."""
    for name in _EXPORTED_FIELDS:
        if values[name] is not None:
            person[name] = values[name]
    if values["notice_version"] and values["accepted_at"]:
        consent = Consent(version=values["notice_version"], at=values["accepted_at"], entered_by=by)
        person["consents"] = [consent]
    if person["guardian"] and values["child_accepted_at"]:
        person["guardian"]["consented_at"] = values["child_accepted_at"]
    if values["is_left_off"]:
        person["name_choice"] = NameChoice(
            is_left_off=True, revision=1, by=by, at=person["created_at"]
        )
    if values["stated_years"] is not None and values["stated_on"]:
        person["stated_age"] = {"years": values["stated_years"], "on": str(values["stated_on"])}
    if values["is_adult"] and not has_age_on_record(person):
        person["adult"] = {"by": by, "at": person["created_at"]}
    if values["is_deceased"]:
        person["status"] = "left"
        person["closed"] = "deceased"
        person["died_on"] = str(values["died_on"]) if values["died_on"] else None
        person["before_death"] = {"status": "active", "team_ids": []}
    if values["by_name_only"] and not values["identity_number"]:
        person["by_name_only"] = True
        person["from_list"] = bool(values["from_list"])
