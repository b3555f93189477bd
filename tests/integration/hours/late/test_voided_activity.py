"""Back-entries and evaluations follow their activity when it is voided and restored."""

from shared.contracts.activities import ActivityCancelled, ActivityChanged
from shared.contracts.envelope import new_event
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from tests.integration.hours.late.office import ACTIVITY, activity
from tests.integration.hours.matrix import HER
from tests.unit.hours.attendances import at

VOIDED = (ActivityCancelled, activity(revision=2, status="cancelled", voided=True, reason="未举办"))
RESTORED = (ActivityChanged, activity(revision=3, voided=False, changes=["status"]))


def deliver(office, *states):
    name = "hours.keep_activity"
    for contract, data in states:
        event = new_event(contract(), "x", data, event_id=new_id(), at=at("18:00"), request_id="")
        assert process_events(name, office.bank.handlers[name], [event]) == [Done()]


def minutes(office):
    return office.ask("GET", "hours/me", by=office.her).json["minutes"]


def test_back_entries_and_evaluations_are_reversed_and_reinstated_once(office):
    office.approve(office.proven())
    praise = {"volunteer_id": HER, "activity_id": ACTIVITY, "kind": "organiser", "score": 5}
    assert office.ask("POST", "evaluations", praise, by=office.filer).status_code == 201
    evaluations = office.bank.store.evaluations
    deliver(office, VOIDED, VOIDED)
    assert (minutes(office), len(evaluations.valid(HER))) == (0, 0)
    assert office.file().status_code == 409
    deliver(office, RESTORED, VOIDED, RESTORED)
    assert (minutes(office), len(evaluations.valid(HER))) == (90, 1)
    assert len(office.bank.journals()) == 3


def test_a_pending_back_entry_cannot_be_approved(office):
    key = office.proven()
    deliver(office, VOIDED)
    assert office.approve(key).json["type"].endswith("not-taken-place")
    deliver(office, RESTORED)
    assert office.approve(key).status_code == 200


def test_a_coordinators_reversal_survives_the_restore(office):
    key = office.proven()
    office.approve(key)
    response = office.ask(
        "POST", f"journals/{key}-000/reverse", {"reason": "没有来"}, by=office.approver
    )
    assert response.status_code < 300
    deliver(office, VOIDED, RESTORED)
    assert minutes(office) == 0
