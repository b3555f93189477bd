"""Reads in other services appear in the access log.

A volunteer's access log tells her who has looked at her data.

``service`` is the volunteers service (see conftest.py). Its accounts include "coordinator" (陈秀英,
of the county 东区) and "volunteer" (in the town 东一镇). The third argument of ``call`` is the
account that sends the request.
"""

from services.volunteers.consumers import handlers
from shared.contracts.activities import PeopleSearched
from shared.contracts.hours_people import HoursViewed
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.storage.outbox import outbox_entry, unpack_events
from tests.integration.volunteers.browsing import browser_as


def test_coordinators_read_is_logged_once_although_its_event_is_delivered_twice(service):
    reader, owner = (service.person(role)["_id"] for role in ("coordinator", "volunteer"))
    data = {"reader_id": reader, "volunteer_ids": [owner]}
    events = list(unpack_events([outbox_entry(HoursViewed, reader, data, at=service.clock())]))
    name = "volunteers.log_hours_read"
    for _ in range(2):
        assert process_events(name, handlers(service.context)[name], events) == [Done()]
    [entry] = service.call("GET", "/volunteers/me/accesses", "volunteer").json["items"]
    assert (entry["what"], entry["by"]) == ("hours", "陈秀英")
    assert "Viewed your hours" in browser_as(service, "volunteer", "en").get("/me/accesses").text


def test_look_up_for_a_shift_names_the_person_who_looked(service):
    reader, owner = (service.person(role)["_id"] for role in ("stranger", "volunteer"))
    data = {"reader_id": reader, "volunteer_ids": [owner]}
    events = unpack_events([outbox_entry(PeopleSearched, reader, data, at=service.clock())])
    name = "volunteers.log_look_up"
    assert process_events(name, handlers(service.context)[name], events * 2) == [Done()] * 2
    [entry] = service.call("GET", "/volunteers/me/accesses", "volunteer").json["items"]
    assert (entry["what"], entry["by"]) == ("look_up", "赵倩")
    assert "Looked you up" in browser_as(service, "volunteer", "en").get("/me/accesses").text


def test_repeated_reads_by_one_person_share_a_row_that_lists_the_earlier_times(service):
    owner = service.person("volunteer")["_id"]
    for _ in range(3):
        service.call("GET", f"/volunteers/{owner}", "coordinator")
    page = browser_as(service, "volunteer", "en").get("/me/accesses")
    [row] = page.html.select("main .item")
    assert row.summary.text == "2 earlier times"
    assert len(row.select("details > div")) == 2
