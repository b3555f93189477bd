"""Moving, merging or closing an organisation opens no confidential record early.

``federation`` (federation.py) has a county with two towns, and two villages in ``town``. The city's
administrator reorganises. ``head`` is a county coordinator, and sits on the county's desk.
"""

from datetime import timedelta
from functools import partial

import pytest

from services.registers.casework.rights_desk.cases.upkeep import maintain_desks
from services.volunteers.membership.records_holds.domain import SecondPersonNeeded
from services.volunteers.membership.records_holds.operations import confirm_hold, end_expired_holds
from services.volunteers.membership.records_holds.views import list_holds
from tests.integration.registers.federation import federation, newest_only
from tests.integration.registers.rights_desk.office import office

pytestmark = pytest.mark.slow

__all__ = ["federation", "office"]


class Records:
    """An organisation's coordinator, who sits on its desk, with a family and a help request."""

    def __init__(self, federation, organisation_id):
        self._federation = federation
        self.keeper = federation.add_member(desk_id=organisation_id)
        values = {"name": "李秀兰", "types": ["illness"], "consent": "self"}
        created = federation.post(
            self.keeper, "families", organisation_id=organisation_id, **values
        )
        self.family = f"families/{created['family_id']}"
        self.request = federation.request(self.keeper, organisation_id=organisation_id)

    def access(self, person_id):
        """Return whether the person reads the family, and her access to the request."""
        self._federation.deliver()
        office = self._federation.office
        maintain_desks(context=office.context)
        user = self._federation.user(person_id)
        return office.access(user, self.family) == "content", office.access(user, self.request)


READS_BOTH = (True, "content")
READS_NEITHER = (False, None)
DESK_ABOVE = (False, "metadata")


def change(federation, organisation_id, **body):
    federation.change("PATCH", f"/organisations/{organisation_id}", body)


def wait(federation, **period):
    federation.volunteers_app.clock.now += timedelta(**period)
    federation.tick()
    end_expired_holds(context=federation.volunteers_app.context)
    federation.renew_token()


def holds(federation, person_id):
    return list_holds(federation.user(person_id), context=federation.volunteers_app.context)


def confirm(federation, person_id, hold):
    context = federation.volunteers_app.context
    confirm_hold(hold["hold_id"], actor=federation.user(person_id), context=context)


def test_a_town_merged_into_the_county_opens_after_the_waiting_period(federation):
    records = Records(federation, federation.town)
    federation.merge_organisation(federation.town, federation.county)
    wait(federation, days=6, hours=23)
    assert records.access(federation.head) == DESK_ABOVE
    assert records.access(records.keeper) == READS_BOTH
    federation.post(records.keeper, f"{records.request}/accept")
    wait(federation, hours=1)
    assert records.access(federation.head) == READS_BOTH


def test_a_second_person_opens_the_records_to_the_successor_at_once(federation):
    records = Records(federation, federation.village)
    successor = federation.add_coordinator(office_id=federation.other_village)
    federation.merge_organisation(federation.village, federation.other_village)
    assert records.access(successor) == READS_NEITHER
    [hold] = holds(federation, successor)
    assert not hold["can_confirm"]
    assert federation.user(records.keeper).name in hold["confirmers"]
    browser = federation.office.browser(federation.user(successor))
    for page in ("/desk/families", f"/desk/{records.family}", "/desk/requests", "/desk/incidents"):
        assert "/office/organisations/holds" in browser.get(page).text
    for _ in range(2):  # a retry changes nothing
        confirm(federation, records.keeper, hold)
    assert records.access(successor) == (True, None)
    assert holds(federation, successor) == []


def test_adding_a_namesake_does_not_show_whom_the_merged_village_lists(federation):
    Records(federation, federation.village)
    successor = federation.add_coordinator(office_id=federation.other_village)
    federation.merge_organisation(federation.village, federation.other_village)
    values = {"name": "李秀兰", "types": ["illness"], "consent": "self"}
    family = federation.post(
        successor, "families", organisation_id=federation.other_village, **values
    )
    assert federation.reads(successor, f"families/{family['family_id']}")
    duplicates = partial(federation.office.ok, federation.user(successor), "families/duplicates")
    assert duplicates()["items"] == []
    confirm(federation, federation.head, *holds(federation, federation.head))
    federation.deliver()
    assert [pair["family_id"] for pair in duplicates()["items"]] == [family["family_id"]]


def test_neither_the_administrator_nor_her_new_appointee_confirms(federation):
    records = Records(federation, federation.town)
    federation.merge_organisation(federation.town, federation.county)
    [hold] = holds(federation, federation.head)
    administrator = federation.volunteers_app.person("root")["_id"]
    for person_id in (administrator, federation.add_coordinator()):
        with pytest.raises(SecondPersonNeeded):
            confirm(federation, person_id, hold)
    assert records.access(federation.head) == DESK_ABOVE


@pytest.mark.parametrize("removes_first", [True, False])
def test_closing_a_town_and_removing_its_coordinator_opens_no_family(federation, removes_first):
    records = Records(federation, federation.village)
    if removes_first:
        federation.revoke(records.keeper, federation.village)
    change(federation, federation.town, status="closed")
    federation.revoke(records.keeper, federation.village)
    assert not records.access(federation.head)[0]
    wait(federation, days=7)
    assert records.access(federation.head)[0]


@pytest.mark.parametrize("way", ["move", "merge its town", "merge her town", "chain"])
def test_the_desk_of_another_town_does_not_come_above_a_village(federation, way):
    records = Records(federation, federation.village)
    outsider = federation.add_member(desk_id=federation.other_town)
    if way == "move":
        change(federation, federation.village, parent_id=federation.other_town)
    elif way == "merge its town":
        federation.merge_organisation(federation.town, federation.other_town)
    elif way == "merge her town":
        federation.merge_organisation(federation.other_town, federation.town)
    else:
        new_town = federation.add_organisation("town", federation.county)
        federation.merge_organisation(federation.village, new_town)
        federation.merge_organisation(new_town, federation.other_town)
    federation.deliver(newest_only)
    assert records.access(outsider) == READS_NEITHER
    assert records.access(records.keeper) == READS_BOTH


def test_a_desk_that_a_move_empties_does_not_pass_to_the_new_county(federation):
    member = federation.add_coordinator()
    federation.appoint(member, federation.town)
    request = federation.request(member, organisation_id=federation.town)
    city = federation.volunteers_app.organisation_id("试点市")
    county = federation.add_organisation("county", city)
    federation.grant(federation.clerk, county)
    outsider = federation.add_member(desk_id=county)
    change(federation, federation.town, parent_id=county)
    federation.deliver()
    maintain_desks(context=federation.office.context)
    readers = (member, outsider, federation.head)
    assert [federation.reads(person, request) for person in readers] == [False, False, True]


def test_a_revoked_merger_opens_nothing_later(federation):
    records = Records(federation, federation.village)
    outsider = federation.add_member(desk_id=federation.other_town)
    federation.merge_organisation(federation.town, federation.other_town)
    wait(federation, days=6)
    federation.merge_organisation(federation.town, None, revision=2)
    assert holds(federation, federation.head) == []
    wait(federation, days=2)
    assert records.access(outsider) == READS_NEITHER
    assert records.access(records.keeper) == READS_BOTH


def test_confirming_one_step_of_a_chain_does_not_confirm_the_next(federation):
    records = Records(federation, federation.village)
    federation.merge_organisation(federation.village, federation.other_village)
    [first] = holds(federation, records.keeper)
    federation.merge_organisation(federation.other_village, federation.county)
    confirm(federation, records.keeper, first)
    assert not records.access(federation.head)[0]


def test_a_merger_of_an_earlier_release_has_no_hold(federation):
    records = Records(federation, federation.town)
    federation.merge_organisation(federation.town, federation.county)
    federation.deliver()
    federation.office.database.organisations.update_many({}, {"$unset": {"hold": ""}})
    assert records.access(federation.head) == READS_BOTH


def vacancy_links(federation, person_id):
    """Return where the buttons lead of the person's tasks about requests that nobody can read."""
    federation.deliver()
    maintain_desks(context=federation.office.context)
    tasks = federation.office.ok(federation.user(person_id), "today/registers")["items"]
    urgent = [
        task for task in tasks if (task["kind"], task["urgency"]) == ("desk_vacancy", "urgent")
    ]
    return [action["href"] for task in urgent for action in task["actions"]]


def test_requests_that_wait_for_a_hand_over_lead_to_its_confirmation(federation):
    records = Records(federation, federation.town)
    colleague = federation.add_coordinator(office_id=federation.town)
    successor = federation.add_member(desk_id=federation.other_town)
    federation.revoke(federation.head, federation.county)
    federation.merge_organisation(federation.town, federation.other_town)
    federation.revoke(records.keeper, federation.town)
    # Only a desk that was above the town before the merger would read the request at once.
    assert vacancy_links(federation, federation.clerk) == ["/desk/members"]
    for person_id in (colleague, successor):
        assert vacancy_links(federation, person_id) == ["/office/organisations/holds"]
        assert federation.messages(person_id, "desk_vacated")[-1]["state"] == "waiting_until"
    page = federation.office.browser(federation.user(successor)).get("/desk/members")
    assert "Appoint a member for" not in page.text
    assert "/office/organisations/holds" in page.text
    confirm(federation, colleague, *holds(federation, colleague))
    assert vacancy_links(federation, successor) == []
    assert records.access(successor) == READS_BOTH


@pytest.mark.parametrize("way", ["merged", "closed"])
def test_whoever_took_over_a_village_is_told_when_it_is_taken_from_her(federation, way):
    heir = federation.add_coordinator(office_id=federation.town)
    if way == "merged":
        federation.merge_organisation(federation.village, federation.town)
    else:
        change(federation, federation.village, status="closed")
    wait(federation, days=7)
    federation.merge_organisation(federation.village, federation.other_town, revision=2)
    events = federation.volunteers_app.events("organisations")
    told = [row["data"]["volunteer_id"] for row in events if row["type"].endswith("reorganised")]
    assert told == [heir]


def test_whoever_keeps_a_village_after_its_merger_is_revoked_is_told_of_the_next(federation):
    heir = federation.add_coordinator(office_id=federation.town)
    federation.merge_organisation(federation.village, federation.town)
    wait(federation, days=7)
    federation.merge_organisation(federation.village, None, revision=2)
    federation.merge_organisation(federation.village, federation.other_town, revision=3)
    events = federation.volunteers_app.events("organisations")
    notices = [row["data"] for row in events if row["type"].endswith("reorganised")]
    told = [notice["change"] for notice in notices if notice["volunteer_id"] == heir]
    assert told == ["restored", "merged"]
