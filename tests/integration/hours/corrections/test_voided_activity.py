"""Back-entries and evaluations follow their activity when it is voided and restored.

Voiding declares that an activity did not take place. A back-entry records hours afterwards for a
volunteer who did not check in. ``office_api.file_with_proof()`` files one of 90 minutes for
VOLUNTEER as an organiser, and ``office_api.approve`` approves it as a coordinator. VOIDED and
RESTORED are (event contract, data) of revisions 2 and 3 of the activity; ``deliver`` hands them
to the hours service in the given order.
"""

from tests.integration.hours.access_matrix.callers import VOLUNTEER
from tests.integration.hours.corrections.voiding import RESTORED, VOIDED, deliver
from tests.integration.hours.office_api import ACTIVITY


def minutes(office_api):
    return office_api.request("GET", "hours/me", by=office_api.volunteer).json["minutes"]


def test_back_entries_and_evaluations_are_reversed_and_reinstated_once(office_api):
    office_api.approve(office_api.file_with_proof())
    praise = {"volunteer_id": VOLUNTEER, "activity_id": ACTIVITY, "kind": "organiser", "score": 5}
    assert office_api.request("POST", "evaluations", praise, by=office_api.filer).status_code == 201
    evaluations = office_api.service.store.evaluations
    deliver(office_api, VOIDED, VOIDED)
    assert (minutes(office_api), evaluations.count_valid(VOLUNTEER)) == (0, 0)
    assert office_api.file().status_code == 409
    deliver(office_api, RESTORED, VOIDED, RESTORED)
    assert (minutes(office_api), evaluations.count_valid(VOLUNTEER)) == (90, 1)
    assert len(office_api.service.journals()) == 3


def test_pending_back_entry_cannot_be_approved_while_its_activity_is_voided(office_api):
    key = office_api.file_with_proof()
    deliver(office_api, VOIDED)
    assert office_api.approve(key).json["type"].endswith("not-taken-place")
    deliver(office_api, RESTORED)
    assert office_api.approve(key).status_code == 200


def test_a_coordinators_reversal_survives_the_restore(office_api):
    key = office_api.file_with_proof()
    office_api.approve(key)
    response = office_api.request(
        "POST", f"journals/{key}-000/reverse", {"reason": "没有来"}, by=office_api.approver
    )
    assert response.status_code < 300
    deliver(office_api, VOIDED, RESTORED)
    assert minutes(office_api) == 0
