"""Whoever can staff a desk learns that it needs a member, and nothing that she must not know.

In ``office``, ``head`` (Zhao) and ``deputy`` form the county's desk, and ``town`` (Sun) the town's.
The city, whose ``administrator`` is Zhou, has no desk. A request of today is due on 27 November.
"""

from datetime import timedelta
from functools import partial

import pytest

from services.registers.casework.rights_desk.cases.help_requests.receipts import Receipts
from services.registers.casework.rights_desk.cases.upkeep import (
    maintain_desks,
    report_account_changes,
)
from services.registers.casework.rights_desk.cases.vacancies import announce_vacancies
from tests.integration.registers.desks import CITY, COUNTY, OTHER_TOWN, TOWN, add_member, add_person
from tests.integration.registers.rights_desk.office import REASON, STORY, office
from tests.support.database_commands import count_examined

__all__ = ["office"]

WAITING = ("waiting_until", "2026-11-27")
EMPTY = ("empty", None)


def messages(office, user):
    """Run the desks' job twice, and return the state and day of all the user's messages."""
    for _ in range(2):
        maintain_desks(context=office.context)
    return [(data["state"], data.get("last_day")) for data in office.messages(user, "desk_vacated")]


def tasks(office, user):
    items = office.ok(user, "today/registers")["items"]
    return [task for task in items if task["kind"] == "desk_vacancy"]


def titles(office, user):
    return [task["title"] for task in tasks(office, user)]


def set_seats(office, organisation_id, status):
    seats = {"organisation_id": organisation_id}
    office.database.desk_members.update_many(seats, {"$set": {"status": status}})


def change(office, collection, key, **values):
    office.database[collection].update_one({"_id": key}, {"$set": values})


@pytest.mark.parametrize(
    "profile",
    [
        {"roles": []},
        {"status": "suspended"},
        {"status": "left", "closed": "deceased"},
        {"status": "left", "merged_into": "another"},
    ],
    ids=["role removed", "suspended", "died", "merged"],
)
def test_everyone_above_a_lone_member_is_told_once_when_she_goes(office, profile):
    office.database.desk_members.delete_many({"organisation_id": COUNTY})
    neighbour = add_person(office.database, "Neighbour", OTHER_TOWN, "coordinator")
    organiser = add_person(office.database, "Organiser", TOWN, "organiser")
    for _ in range(2):
        office.record(office.town)
    assert (messages(office, office.head), tasks(office, office.head)) == ([], [])
    change(office, "people", office.town.volunteer_id, **profile)
    for user in (office.head, office.deputy, office.administrator):
        assert messages(office, user) == [WAITING]
        [task] = tasks(office, user)
        assert (task["title"], task["urgency"]) == ("Requests wait at the desk of Town 2", "urgent")
        assert task["due"].startswith("2026-11-27")
        assert "27 Nov" in task["detail"]
    for user in (neighbour, organiser, office.town):
        assert messages(office, user) == []
    assert tasks(office, neighbour) == []


def test_a_desk_that_inherits_the_requests_leaves_no_vacancy(office):
    office.record(office.town)
    set_seats(office, TOWN, "ended")
    assert (tasks(office, office.head), messages(office, office.head)) == ([], [])


def test_the_task_leads_to_the_appointment_and_ends_with_it(office):
    office.record(office.head)
    set_seats(office, COUNTY, "ended")
    assert messages(office, office.administrator) == [WAITING]
    [task] = tasks(office, office.administrator)
    page = office.browser(office.administrator).get(task["href"])
    assert "Appoint a member for County 1 or a level above it" in page.text
    assert STORY not in page.text
    seat = office.propose(office.administrator, office.head, COUNTY)
    office.ok(office.deputy, f"{seat}/confirm", {})
    assert tasks(office, office.administrator) == []
    assert messages(office, office.administrator) == [WAITING]
    # She recorded the request herself, so only her return can have sent this.
    assert len(office.messages(office.head, "work_arrived")) == 1
    office.ok(office.head, f"{seat}/end", {})
    assert messages(office, office.administrator) == [WAITING, WAITING]


def test_those_who_can_confirm_the_first_member_are_led_to_the_proposal(office):
    office.record(office.head)
    set_seats(office, COUNTY, "ended")
    seat = office.propose(office.deputy, office.head, COUNTY)
    [task] = tasks(office, office.administrator)
    assert task["href"] == f"/desk/members/{seat.rpartition('/')[2]}"
    assert "Confirm member" in office.browser(office.administrator).get(task["href"]).text
    [message] = office.messages(office.administrator, "desk_changed")
    assert message["case_url"] == task["href"]
    office.ok(office.administrator, f"{seat}/reject", {})
    assert [task["href"] for task in tasks(office, office.administrator)] == ["/desk/members"]


def test_a_coordinator_who_is_appointed_later_is_told_too(office):
    office.record(office.head)
    set_seats(office, COUNTY, "ended")
    messages(office, office.head)
    newcomer = add_person(office.database, "Newcomer", COUNTY, "coordinator")
    assert messages(office, newcomer) == messages(office, office.head) == [WAITING]


def test_each_deadline_that_comes_at_an_empty_desk_is_announced_once(office, clock):
    office.record(office.head)
    clock.advance(days=3)
    office.record(office.head)
    set_seats(office, COUNTY, "ended")
    due = ("due", "2026-11-27")
    for days, expected in ((56, []), (1, [due]), (1, [due]), (2, [due, due]), (9, [due, due])):
        clock.advance(days=days)
        assert messages(office, office.administrator) == [WAITING, *expected]


def test_a_danger_added_online_at_an_empty_desk_is_announced_as_due_today(office):
    receipts = Receipts(office.context, "network")
    receipt = receipts.submit({"story": STORY})
    set_seats(office, COUNTY, "ended")
    messages(office, office.administrator)
    receipts.add(receipt, {"text": "He is back", "dangers": ["violence"]})
    assert messages(office, office.administrator) == [WAITING, ("due", "2026-09-28")]


def test_an_incident_counts_like_a_request(office):
    office.ok(office.head, "incidents", {"what": STORY})
    set_seats(office, COUNTY, "ended")
    assert messages(office, office.administrator) == [("waiting_until", "2026-09-29")]


def test_an_empty_desk_without_open_requests_is_announced_as_empty(office):
    office.ok(office.head, f"{office.record(office.head)}/void", REASON)
    set_seats(office, COUNTY, "ended")
    assert messages(office, office.administrator) == [EMPTY]
    assert titles(office, office.administrator) == ["The desk of County 1 has no member"]


@pytest.mark.parametrize("way", ["by id", "by organisation", "by name"])
def test_an_excluded_coordinator_learns_only_that_the_desk_is_empty(office, clock, way):
    excluded = add_person(office.database, "Ma Jun", CITY, "coordinator")
    change(office, "people", excluded.volunteer_id, organisation_id=OTHER_TOWN)
    exclusions = {
        "by id": {"excluded_people": [{"person_id": excluded.volunteer_id}]},
        "by organisation": {"excluded_organisations": [{"organisation_id": OTHER_TOWN}]},
        "by name": {"keep_from": "My husband Ma Jun"},
    }
    office.record(office.head, **exclusions[way])
    set_seats(office, COUNTY, "ended")
    assert messages(office, office.administrator) == [WAITING]
    clock.advance(days=61)
    assert messages(office, excluded) == [EMPTY]
    [task] = tasks(office, excluded)
    assert (task["title"], task["due"]) == ("The desk of County 1 has no member", None)
    assert "nobody can read wait" not in office.browser(excluded).get(task["href"]).text


def test_the_first_due_day_ignores_the_requests_that_exclude_the_reader(office):
    earlier = (office.context.today - timedelta(days=10)).isoformat()
    office.record(office.head, received_on=earlier, keep_from="Zhou")
    office.record(office.head)
    set_seats(office, COUNTY, "ended")
    assert messages(office, office.administrator) == [WAITING]
    assert messages(office, office.head) == [("waiting_until", "2026-11-17")]


def test_a_remaining_member_who_is_excluded_notices_nothing(office):
    """The town's desk is empty too, which must not give her a task that only the request causes."""
    office.record(office.town, keep_from="Zhao")
    set_seats(office, TOWN, "ended")
    change(office, "people", office.deputy.volunteer_id, status="suspended")
    assert messages(office, office.administrator) == messages(office, office.town) == [WAITING]
    assert (messages(office, office.head), tasks(office, office.head)) == ([], [])
    add_member(office.database, "Successor", COUNTY)
    assert tasks(office, office.administrator) == []


def test_the_requests_of_a_closed_town_ask_for_a_desk_above_it(office):
    office.database.desk_members.delete_many({"organisation_id": COUNTY})
    office.record(office.town)
    change(office, "organisations", TOWN, status="closed")
    assert (messages(office, office.head), messages(office, office.town)) == ([WAITING], [])
    assert "Appoint a member for County 1" in office.browser(office.head).get("/desk/members").text
    add_member(office.database, "Successor", COUNTY)
    assert tasks(office, office.head) == []


def test_an_appointment_does_not_show_who_was_told(office):
    office.record(office.head)
    set_seats(office, COUNTY, "ended")
    before = office.ok(office.head, "desk-members")
    assert messages(office, office.administrator) == [WAITING]
    assert office.ok(office.head, "desk-members") == before


def test_the_search_for_vacancies_reads_no_more_when_more_requests_are_in_hand(office):
    def count_documents(requests):
        for _ in range(requests):
            office.record(office.head)
        announce = partial(announce_vacancies, context=office.context)
        announce()  # fills the read cache
        return count_examined(office.database, announce).documents

    assert count_documents(3) == count_documents(20)


def test_a_change_to_the_only_readers_account_is_reported_to_those_who_can_replace_her(office):
    event = {"id": "reset", "data": {"volunteer_id": office.town.volunteer_id}}
    report_account_changes([event], context=office.context)
    assert office.messages(office.administrator, "desk_account_changed") == []
    set_seats(office, COUNTY, "ended")
    for _ in range(2):
        report_account_changes([event | {"id": "second reset"}], context=office.context)
    [notice] = office.messages(office.administrator, "desk_account_changed")
    assert notice["number"] == office.town.number
    assert office.messages(office.town, "desk_account_changed") == []


def test_the_only_coordinator_left_staffs_the_desk_from_the_task(office):
    case = office.record(office.town)
    alone = office.administrator
    office.database.people.update_many(
        {"_id": {"$ne": alone.volunteer_id}}, {"$set": {"roles": []}}
    )
    [task, *_] = tasks(office, alone)
    page = office.browser(alone).get(task["href"]).click("Staff it myself")
    form = next(form for form in page.forms.values() if "alone_reason" in form.fields)
    form["alone_reason"] = "The only cadre has left"
    form.submit(status=303)
    assert messages(office, alone) == []
    assert (tasks(office, alone), office.access(alone, case)) == ([], "content")
    assert len(office.messages(alone, "work_arrived")) == 1


def test_an_inherited_request_is_on_today_before_the_job_moves_it(office):
    def requests_on_today(user):
        items = office.ok(user, "today/registers")["items"]
        return [(task["href"], task["urgency"]) for task in items if task["kind"] == "help_request"]

    office.record(office.town)
    [task] = requests_on_today(office.town)
    assert requests_on_today(office.head) == []
    set_seats(office, TOWN, "ended")
    assert requests_on_today(office.head) == [task]
    assert requests_on_today(office.administrator) == []


def test_the_appointment_form_starts_with_the_desk_that_needs_a_member(office):
    def chosen(url="/desk/members/new"):
        page = office.browser(office.administrator).get(url)
        options = page.html.select("[name=organisation_id] option[selected]")
        return "".join(option["value"] for option in options)

    assert chosen() == ""
    office.record(office.head)
    set_seats(office, COUNTY, "ended")
    assert chosen() == COUNTY
    assert chosen(f"/desk/members/new?organisation_id={TOWN}") == TOWN
