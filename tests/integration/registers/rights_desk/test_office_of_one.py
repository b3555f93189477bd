"""A sole administrator seats herself on a rights desk, unless any level has a coordinator."""

from tests.integration.registers.desks import CITY
from tests.integration.registers.rights_desk import office as desk_office

office = desk_office.office
ALONE = {"alone_reason": "本单位只有我一人"}


def test_she_takes_a_seat_only_when_no_coordinator_below_could(office):
    her = office.administrator
    body = {"volunteer_id": her.volunteer_id, "organisation_id": CITY, **ALONE}
    assert office.refusal(her, "desk-members", body) == "self-appointment"
    office.database.people.update_many({"_id": {"$ne": her.volunteer_id}}, {"$set": {"roles": []}})
    confirm = f"desk-members/{office.ok(her, 'desk-members', body)['desk_member_id']}/confirm"
    assert office.call(her, confirm, {}).status_code == 403
    assert office.ok(her, confirm, ALONE)["status"] == "active"
    assert len(office.ok(her, "sole-decisions/registers")["items"]) == 2


def test_she_takes_charge_from_the_request_form_with_one_reason(office):
    her = office.administrator
    office.database.desk_members.delete_many({})
    browser = office.browser(her)
    offer = browser.get("/desk/members/new?own=1")
    assert offer.location == "/desk/members/new"  # she still has colleagues
    office.database.people.update_many({"_id": {"$ne": her.volunteer_id}}, {"$set": {"roles": []}})
    browser.get("/desk/members").mustcontain("/desk/members/new?own=1")
    form = browser.get("/desk/requests/new").click(href="own=1").forms["own-seat"]
    form["alone_reason"] = "?"
    form.submit(status=422)
    assert office.database.desk_members.count_documents({}) == 0
    form["alone_reason"] = ALONE["alone_reason"]
    form.submit(status=303)
    assert form.submit(status=303).follow().html.select("[name=story]")
    assert [seat["status"] for seat in office.database.desk_members.find()] == ["active"]
    assert len(office.ok(her, "sole-decisions/registers")["items"]) == 2


def test_a_coordinator_with_colleagues_is_not_offered_her_own_seat(office):
    office.database.desk_members.delete_many({})
    browser = office.browser(office.administrator)
    for url in ("/desk/members", "/desk/requests/new", "/desk/incidents/new"):
        assert "own=1" not in browser.get(url).text
