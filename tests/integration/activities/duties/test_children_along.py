"""A child who comes along takes no place and has no profile."""

from tests.integration.activities.browsers import browser_for, main_text, organiser_browser
from tests.integration.activities.duties.office import DutyOffice
from tests.integration.activities.samples import problem_type, shift_id_of


def test_a_grandmother_brings_a_child_to_a_full_shift_that_she_has(service):
    duty = DutyOffice(service, weekdays=["wed"], places=1)
    grandmother = duty.staff(2, "once")
    shift = duty.shifts()[2]
    people = service.store.database["people"].count_documents({})
    page = browser_for(service, grandmother).get(f"/my/shifts/{shift['people'][0]['sign_up_id']}")

    [form] = [row for row in page.forms.values() if row.action.endswith("/children-along")][:1]
    form.submit("count", status=303)

    office = organiser_browser(service, "en")
    assert "+1 child" in main_text(office.get(f"/onsite/{shift['shift_id']}"))
    assert "+1 child" in main_text(office.get(duty.url))
    assert "+1 child" in main_text(office.get(f"/organise/{shift['activity_id']}?tab=people"))
    assert len(service.sign_ups()) == 1
    assert service.store.database["people"].count_documents({}) == people
    forms = office.get(f"/onsite/{shift['shift_id']}").forms.values()
    removed = next(row for row in forms if "/children/" in row.action).submit().follow()
    assert "+1 child" not in main_text(removed)
    offers = browser_for(service, grandmother).get(f"/activities/{duty.shifts()[9]['activity_id']}")
    assert "child=1" not in offers.text


def test_only_she_or_her_organiser_notes_it_and_a_new_sign_up_starts_without(service):
    shift_id = shift_id_of(service.publish_activity())
    mei = service.put_volunteer()
    path = f"/sign-ups/{service.sign_up(shift_id, mei).json['sign_up_id']}"

    def note(count, by):
        return service.request("POST", f"{path}/children-along", {"count": count}, by=by)

    assert note(1, service.put_volunteer()).status_code == 404
    assert note(6, mei).status_code == 422
    assert note(2, service.organiser_headers()).json["children_along"] == 2
    service.request("POST", f"{path}/withdraw", {}, by=mei)
    assert problem_type(note(1, mei)) == "not-live"
    assert service.sign_up(shift_id, mei).json["children_along"] == 0


def test_a_risk_of_injury_needs_the_organisers_word(service):
    activity = service.publish_activity(bodily_risk=True, insurance="已投保")
    mei = service.put_volunteer()
    sign_up_id = service.sign_up(shift_id_of(activity), mei).json["sign_up_id"]
    path = f"/sign-ups/{sign_up_id}/children-along"

    assert (
        problem_type(service.request("POST", path, {"count": 1}, by=mei)) == "no-place-for-children"
    )
    assert (
        service.request("POST", path, {"count": 1}, by=service.organiser_headers()).status_code
        == 200
    )
