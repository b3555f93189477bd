"""Void and restore the activity that ``office_api.py`` sets up.

VOIDED and RESTORED are (event contract, data) of revisions 2 and 3 of the activity.
"""

from shared.contracts.activities import ActivityCancelled, ActivityChanged
from shared.contracts.envelope import new_event
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from tests.integration.hours.office_api import activity
from tests.unit.hours.attendances import at

VOIDED = (ActivityCancelled, activity(revision=2, status="cancelled", voided=True, reason="未举办"))
RESTORED = (ActivityChanged, activity(revision=3, voided=False, changes=["status"]))


def deliver(office_api, *states):
    name = "hours.keep_activity"
    for contract, data in states:
        event = new_event(contract(), "x", data, event_id=new_id(), at=at("18:00"), request_id="")
        assert process_events(name, office_api.service.handlers[name], [event]) == [Done()]
