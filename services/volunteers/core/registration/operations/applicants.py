"""Check and complete the details of someone who registers on the page."""

from dataclasses import dataclass, replace
from datetime import date
from zoneinfo import ZoneInfo

from services.volunteers.context import Context
from services.volunteers.core.organisations.store.districts import is_district
from services.volunteers.core.people.domain import documents
from services.volunteers.core.records.domain import formats
from services.volunteers.core.records.domain.types import Guardian
from services.volunteers.core.registration.operations.details import (
    complete_identity,
    find_area_code,
)
from services.volunteers.core.registration.operations.register import Registration
from services.volunteers.store import Store
from shared.json_types import JsonDict
from shared.time.births import age_range


@dataclass(frozen=True, slots=True)
class Applicant:
    """Someone whose ID document is valid and who is old enough to register."""

    born: date
    today: date
    ages: documents.AgeLimits

    @property
    def age(self) -> int:
        """Return the age in full years."""
        return age_range(self.born.isoformat(), self.today).youngest

    def check_guardian(self, guardian: Guardian | None) -> None:
        """Raise GuardianNeeded or CompanionNeeded if the applicant's age requires more."""
        documents.check_age(self.born, self.today, guardian, self.ages)


def check_applicant(fields: JsonDict, *, context: Context) -> Applicant:
    """Validate the name, ID document and age, without database access.

    Raises a Refusal for the first invalid field.
    """
    settings = context.settings
    formats.parse_name(fields["name"])
    document, completed = complete_identity(fields)
    applicant = Applicant(
        formats.parse_date(completed["birth_date"]),
        context.clock().astimezone(ZoneInfo(settings.timezone)).date(),
        documents.AgeLimits(settings.minimum_age, settings.accompanied_age, settings.guardian_age),
    )
    documents.check_matches_holder(document, applicant.born, completed["sex"])
    try:
        applicant.check_guardian(None)
    except documents.GuardianNeeded:
        pass  # a later step asks for the guardian
    except (documents.TooYoung, formats.DayInFuture) as refusal:
        refusal.field = "birth_date" if fields["birth_date"] else "identity.number"
        raise
    return applicant


def build_own_registration(fields: JsonDict, *, store: Store) -> Registration:
    """Build a registration whose area of residence need not be entered.

    The area is the organisation's, or else the district of a resident ID number. It stays empty if
    neither gives one. Raises ID document errors, BirthDateNeeded, SexNeeded.
    """
    document, completed = complete_identity(fields)
    registration = Registration(**completed, document=document)
    if registration.residence_code:
        return registration
    codes = [find_area_code(registration.organisation_id, store)]
    if document.kind == documents.RESIDENT_CARD:
        codes.append(document.number[:6])
    area = next((code for code in codes if code and is_district(code[:6])), None)
    return replace(registration, residence_code=area)
