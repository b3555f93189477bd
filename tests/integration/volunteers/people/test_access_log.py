"""Reads in the hours service appear in the access log."""

from services.volunteers.consumers import handlers
from shared.contracts.hours_people import HoursViewed
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.storage.outbox import outbox_entry, unpack_events
from tests.integration.volunteers.browsing import browser_of


def test_the_owner_sees_a_redelivered_read_once(house):
    reader, owner = (house.who(role)["_id"] for role in ("coordinator", "volunteer"))
    data = {"reader_id": reader, "volunteer_ids": [owner]}
    events = list(unpack_events([outbox_entry(HoursViewed, reader, data, at=house.clock())]))
    name = "volunteers.log_hours_read"
    for _ in range(2):
        assert process_events(name, handlers(house.context)[name], events) == [Done()]
    [entry] = house.call("GET", "/volunteers/me/accesses", "volunteer").json["items"]
    assert (entry["what"], entry["by"]) == ("hours", "陈秀英")
    assert "Viewed your hours" in browser_of(house, "volunteer", "en").get("/me/accesses").text
