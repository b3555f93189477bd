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
