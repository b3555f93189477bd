"""Replicas of other services' records keep the highest revision, in any event order.

A replica is the hours service's local copy of a record, updated from events. _KINDS maps an
event type to (handler, collection). ``order`` lists the revisions as they are delivered.
"""

from typing import Any

import pytest

from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import new_event
from shared.ids import new_id
from shared.messaging.batch import process_events
from tests.contracts.examples import EXAMPLES
from tests.integration.hours.service import AT, HoursService

_KINDS = {
    "volunteers.volunteer_changed": ("hours.keep_volunteer", "people"),
    "volunteers.organisation_changed": ("hours.keep_organisation", "organisations"),
    "volunteers.team_changed": ("hours.keep_team", "teams"),
    "activities.activity_changed": ("hours.keep_activity", "activities"),
    "activities.activity_closed": ("hours.keep_activity", "activities"),
}


@pytest.mark.parametrize("kind", _KINDS)
@pytest.mark.parametrize("order", [(1, 2, 2), (2, 1, 2), (2, 2, 1)])
def test_replica_keeps_the_highest_revision(
    service: HoursService, kind: str, order: tuple[int, ...]
) -> None:
    handler, collection = _KINDS[kind]
    for revision in order:
        data: dict[str, Any] = {**EXAMPLES[kind], "revision": revision}
        event = new_event(CONTRACTS[kind], "x", data, event_id=new_id(), at=AT, request_id="")
        process_events(handler, service.handlers[handler], [event])
    [row] = service.database[collection].find()
    assert row["revision"] == 2


def test_activity_replica_stores_the_end_of_its_last_shift(service: HoursService) -> None:
    data = EXAMPLES["activities.activity_closed"]
    event = new_event(
        CONTRACTS["activities.activity_closed"], "x", data, event_id=new_id(), at=AT, request_id=""
    )
    handler = "hours.keep_activity"
    process_events(handler, service.handlers[handler], [event])
    row = service.store.replicas.activity(data["activity_id"])
    assert row
    assert service.store.replicas.activity_for_shift(data["shifts"][0]["shift_id"]) == row
    assert row["end"] == max(shift["end"] for shift in row["shifts"])
    assert row["end"].tzinfo is not None


@pytest.mark.parametrize(
    "entered", ["8063 7265 7594", "8063-7265-7594", "８０６３７２６５７５９４", " 806372657594　"]
)
def test_number_lookup_ignores_separators_and_full_width_digits(
    service: HoursService, entered: str
) -> None:
    service.database["people"].insert_one({"_id": "her", "number": "806372657594"})
    assert (service.store.replicas.numbered(entered) or {}).get("_id") == "her"
