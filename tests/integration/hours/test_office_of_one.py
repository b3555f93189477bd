"""A coordinator with no colleague at or above the organisation decides alone.

She gives a reason only if the decision benefits her.

APPROVER coordinates the county. ``appoint`` publishes that a person has that role.
"""

import pytest

from deploy.verify import back_entries
from deploy.verify.readers import Databases
from tests.integration.hours.access_matrix import corrections, rewards, rules
from tests.integration.hours.access_matrix.callers import VOLUNTEER
from tests.integration.hours.office_api import APPROVER, COORDINATOR, FILER
from tests.integration.hours.office_of_one_helpers import REASON, appoint


@pytest.mark.parametrize("volunteer_id", [VOLUNTEER, APPROVER])
def test_she_files_and_approves_a_back_entry_that_verify_accepts(office_api, volunteer_id):
    appoint(office_api, APPROVER)
    service, her = office_api.service, office_api.approver
    key = office_api.file(by=her, volunteer_id=volunteer_id, **REASON).json["back_entry_id"]
    office_api.upload_proof(key, by=her)
    if volunteer_id == APPROVER:
        assert office_api.approve(key).status_code == 403
        assert office_api.approve(key, **REASON).status_code == 200
    else:
        assert office_api.approve(key).status_code == 200
    assert service.minutes(volunteer_id) == 90
    entry = service.database["back_entries"].find_one()
    files = back_entries.proofs(Databases(None, None, service.database, None, None))
    assert back_entries.find_back_entry_fault(service.journals(), entry, files) is None
    del entry["decision"]["decided_alone"]
    assert back_entries.find_back_entry_fault(service.journals(), entry, files)


@pytest.mark.parametrize(
    ("feature", "route", "kind"),
    [
        (rules, "confirming rules", "rule_change"),
        (rules, "applying rules", "rule_simulation"),
        (rules, "deciding about a long day", "extra_hours"),
        (corrections, "deciding a correction", "correction"),
        (rewards, "handing over", "reservation"),
        (rewards, "awarding an honour", "honours"),
        (rewards, "recording a training", "trainings"),
    ],
)
def test_she_decides_her_own_matter_only_without_a_colleague(office_api, feature, route, kind):
    """The access matrix prepares VOLUNTEER's records. Here she also proposed the rules."""
    service, call = office_api.service, feature.ROUTES[route]
    path, body = call.filled(feature.prepare(service))
    for collection in ("rules", "trials"):
        service.database[collection].update_many({}, {"$set": {"by": VOLUNTEER}})
    her, log = office_api.headers_for(VOLUNTEER, *COORDINATOR), service.database["sole_decisions"]

    def decide(**reason):
        return office_api.api.post(path, json={**(body or {}), **reason}, headers=her).status_code

    appoint(office_api, VOLUNTEER)
    appoint(office_api, APPROVER)
    assert (decide(**REASON), log.count_documents({})) == (403, 0)
    service.database["people"].delete_one({"_id": APPROVER})  # as if never appointed
    is_own_benefit = kind not in ("rule_change", "rule_simulation")
    if is_own_benefit:
        assert (decide(), log.count_documents({})) == (403, 0)
    reason = REASON if is_own_benefit else {"alone_reason": ""}
    assert decide(**reason) in (200, 201, 202)
    assert [(row["kind"], row["reason"]) for row in log.find()] == [(kind, *reason.values())]


def test_she_unfreezes_a_wallet_that_she_froze_only_while_she_is_alone(office_api):
    def freeze_and_unfreeze():
        wallet, her = f"hours/volunteers/{VOLUNTEER}", office_api.approver
        office_api.request("POST", f"{wallet}/freeze", {"reason": "核查"}, by=her)
        return office_api.request(
            "POST", f"{wallet}/unfreeze", {"reason": "已核实", **REASON}, by=her
        )

    appoint(office_api, APPROVER)
    assert freeze_and_unfreeze().status_code == 200
    appoint(office_api, FILER)
    assert freeze_and_unfreeze().status_code == 403
    assert office_api.service.database["sole_decisions"].distinct("kind") == ["freezes"]
