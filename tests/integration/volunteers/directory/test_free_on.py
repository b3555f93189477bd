"""The directory finds who is free on a date, and says which filter emptied a result."""

from datetime import timedelta

from services.volunteers.consumers import handlers
from shared.contracts.activities_busy_days import BusyDaysChanged
from shared.contracts.envelope import new_event
from shared.ids import new_id
from shared.messaging.batch import process_events
from tests.contracts.examples import AT
from tests.integration.volunteers.browsing import browser_as, form_with

HANDLER = "volunteers.keep_busy_days"


def next_saturday(service):
    today = service.context.today
    return today + timedelta(days=(5 - today.weekday()) % 7 or 7)


def change(service, role, **fields):
    service.store.people.collection.update_one(
        {"_id": service.person(role)["_id"]}, {"$set": fields}
    )


def book(service, role, revision, *parts):
    day = str(next_saturday(service))
    spans = [{"first_day": day, "last_day": day, "parts": list(parts)}] if parts else []
    data = {"volunteer_id": service.person(role)["_id"], "spans": spans, "revision": revision}
    event = new_event(BusyDaysChanged(), "s", data, event_id=new_id(), at=AT, request_id="r")
    process_events(HANDLER, handlers(service.context)[HANDLER], [event])


def find(service, query):
    page = service.call("GET", f"/volunteers?{query}", "coordinator").json
    ids = {row["volunteer_id"] for row in page["items"]}
    roles = ("volunteer", "organiser", "coordinator", "administrator")
    return {role for role in roles if service.person(role)["_id"] in ids}


def test_only_a_clash_or_another_stated_time_makes_somebody_not_free(service):
    change(service, "volunteer", availability=[])  # she stated times once, and cleared them
    change(service, "organiser", availability=["mon_morning"])
    change(service, "coordinator", availability=["sat_afternoon"])
    book(service, "administrator", 2, "morning")
    book(service, "administrator", 1)  # an older state, which arrives late
    saturday = f"free_on={next_saturday(service)}"
    assert find(service, saturday) == {"volunteer", "coordinator"}
    assert find(service, f"{saturday}&free_part=evening") == {"volunteer", "administrator"}
    assert find(service, "available=sat") == {"coordinator"}, "the released filter is unchanged"
    book(service, "administrator", 3)
    assert "administrator" in find(service, saturday)


def test_a_qualification_must_last_until_the_day(service):
    expiry = [{"name": "急救", "until": str(service.context.today)}]
    change(service, "volunteer", qualifications=["急救"])
    change(service, "organiser", qualifications=["急救"], qualification_expiry=expiry)
    assert find(service, "qualification=急救") == {"volunteer", "organiser"}
    assert find(service, f"qualification=急救&free_on={next_saturday(service)}") == {"volunteer"}


def test_a_past_or_missing_date_is_refused(service):
    for query in ("free_on=2001-01-06", "free_part=morning", "free_on=Saturday"):
        assert service.call("GET", f"/volunteers?{query}", "coordinator").status_code == 422


def test_an_empty_result_names_the_filters_that_emptied_it(service):
    change(service, "volunteer", qualifications=["急救"])
    book(service, "volunteer", 1, "morning")
    form = form_with(browser_as(service, "coordinator").get("/office/people?max_age=150"), "q")
    form["qualification"] = "急救"
    form["free_on"] = str(next_saturday(service))
    page = form.submit()
    by_qualification, by_date = (link.text.strip() for link in page.html.select(".empty a"))
    assert by_qualification == "去掉“资格：急救”，有3人"
    assert by_date.startswith("去掉“哪天有空：")
    assert "王小芳" in page.click("去掉“哪天有空").html.tbody.text
