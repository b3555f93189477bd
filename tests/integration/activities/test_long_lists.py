"""A long list is whole, has pages, or is refused. None ends in silence."""

from icalendar import Calendar

from services.activities.core.attendance.store import on_site
from services.activities.workspace.work_handovers.operations import in_charge
from shared.ids import id_from
from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.calendar_feed.feed_helpers import feed, feed_path
from tests.integration.activities.samples import shift_fields, shift_id_of
from tests.integration.activities.scenario import ShiftScenario
from tests.support.piles import pile_up


def other_person(number):
    return {"volunteer_id": id_from("person", str(number))}


def other_shift(number):
    return {"shift_id": id_from("shift", str(number))}


def test_a_large_shift_has_a_whole_sheet_or_a_refusal(service, monkeypatch):
    scenario = ShiftScenario(service, people=3)
    headers = scenario.organiser_headers()
    for limit, status in ((2, 409), (3, 200)):
        monkeypatch.setattr(on_site, "MAX_WHOLE_ROSTER", limit)
        response = service.request("GET", f"/shifts/{scenario.shift_id}/sheet", by=headers)
        assert response.status_code == status


def test_a_position_far_down_the_waitlist_is_exact(service):
    shift_id = shift_id_of(service.publish_activity(shifts=[shift_fields(service, places=1)]))
    first, second, last = service.put_volunteers(3)
    for volunteer_id in (first, second):
        service.sign_up(shift_id, volunteer_id)
    pile_up(service.store.sign_ups.rows, {"volunteer_id": second}, 1_001, other_person)
    service.clock.advance(seconds=1)
    assert service.sign_up(shift_id, last).json["position"] == 1_003


def test_a_regular_has_all_her_shifts_in_her_calendar(service):
    regular = service.put_volunteer()
    service.sign_up(shift_id_of(service.publish_activity()), regular)
    pile_up(service.store.sign_ups.rows, {}, 500, other_shift)
    calendar = Calendar.from_ical(feed(service, feed_path(service, regular)).body)
    assert len(calendar.walk("VEVENT")) == 501


def test_a_partial_hand_over_says_how_many_activities_remain(service, monkeypatch):
    monkeypatch.setattr(in_charge, "MAX_AT_ONCE", 2)
    leaver = service.put_volunteer()
    service.put_volunteer(number="V000777")
    for _ in range(3):
        service.publish_activity(person_in_charge_id=leaver)
    page = organiser_browser(service).get(f"/organise/in-charge/{leaver}")
    for notice in ("还有1项未移交", "活动已移交"):
        form = next(form for form in page.forms.values() if "person_in_charge_id" in form.fields)
        form["person_in_charge_id"] = "V000777"
        page = form.submit().follow()
        assert notice in main_text(page)
    assert not service.store.activities.rows.count_documents({"person_in_charge_id": leaver})
