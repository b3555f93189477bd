"""People named under "Who must not know" never read the case, however they come by access."""

from services.registers.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from shared.cases import SYSTEM, CaseRepository
from tests.integration.registers.desks import COUNTY, add_person
from tests.integration.registers.test_help_requests import REASON, office, with_keys

__all__ = ["office", "with_keys"]


def test_a_member_named_while_suspended_stays_excluded(office):
    people, deputy = office.database.people, {"_id": office.deputy.volunteer_id}
    people.update_one(deputy, {"$set": {"status": "suspended"}})
    case = office.record(office.head, keep_from=office.deputy.name)
    people.update_one(deputy, {"$set": {"status": "active"}})
    assert office.access(office.deputy, case) is None


def test_a_named_member_appointed_while_the_case_is_locked_cannot_unlock_it(office):
    accused = add_person(office.database, "Zheng", COUNTY, "coordinator")
    case = office.record(office.head, keep_from=accused.name)
    CaseRepository(HELP_REQUESTS, office.context).lock(case.rpartition("/")[2], by=SYSTEM)
    office.ok(office.deputy, f"{office.propose(office.head, accused, COUNTY)}/confirm", {})
    hold = {"decision": "hold", **REASON}
    assert office.refusal(accused, f"{case}/retention", hold) == "no-such-case"
