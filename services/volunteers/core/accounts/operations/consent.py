"""Record consent to an updated privacy notice.

Required by the Voluntary Service Regulations, article 20, and the Personal Information Protection
Law, article 14.
"""

from services.volunteers.context import Context
from services.volunteers.core.organisations.store.queries import retry_on_conflict
from services.volunteers.core.people.domain import volunteers
from services.volunteers.core.records.domain.types import Consent, Volunteer, VolunteerChanges
from shared.security.auth import Identity
from shared.time.births import age_of


def renew_consent(version: str, *, actor: Identity, context: Context) -> Volunteer:
    """Append the consent, unless already recorded, and return the volunteer.

    For a child, the guardian's consent time is updated too. Raises ConsentMissing if ``version`` is
    not current, and StandingUnfit.
    """
    volunteers.check_consent(version, context.settings.consent_version)

    def work() -> Volunteer:
        person = context.store.people.get(actor.volunteer_id)
        if person["status"] == "left":
            raise volunteers.StandingUnfit()
        if volunteers.has_consented(person, version):
            return person
        at = context.clock()
        entry: Consent = {"version": version, "at": at, "entered_by": None}
        changes: VolunteerChanges = {"consents": [*person["consents"], entry]}
        today = at.astimezone(context.zone).date()
        is_child = age_of(person, today).may_be_under(context.settings.guardian_age)
        if is_child and person["guardian"]:
            changes["guardian"] = {**person["guardian"], "consented_at": at}
        return context.store.people.change_silently(person, changes)

    return retry_on_conflict(work)
