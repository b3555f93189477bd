"""A desk's tasks on Today, and two members who take the same step.

In ``office``, ``head`` (Zhao) and ``deputy`` form the county's desk, and ``town`` the town's.
"""

from functools import partial

from tests.integration.registers.rights_desk.office import STORY, office
from tests.support.database_commands import count_queries

__all__ = ["office"]


def list_tasks(office, user):
    return office.ok(user, "today/registers")["items"]


def test_a_new_request_is_urgent_and_is_listed_by_number_without_a_logged_read(office):
    office.record(office.head)
    reads = office.database.case_accesses.count_documents({})
    [task] = list_tasks(office, office.deputy)
    assert (task["title"], task["urgency"]) == ("Help request 求2026-0001", "urgent")
    assert STORY not in str(task)
    assert office.database.case_accesses.count_documents({}) == reads
    assert list_tasks(office, office.town) == []


def test_the_desk_above_gets_only_a_count_of_overdue_cases(office, clock):
    office.record(office.town)
    assert list_tasks(office, office.head) == []
    clock.advance(days=61)
    [line] = list_tasks(office, office.head)
    assert (line["title"], line["subject_id"]) == ("Help requests overdue at other desks: 1", "")


def test_the_second_member_to_accept_a_request_learns_who_was_first(office):
    case = office.accepted(office.head)
    refusal = office.call(office.deputy, f"{case}/accept", {})
    assert (refusal.status_code, refusal.json["type"]) == (409, "/problems/step-taken")
    assert "Decided by Zhao on 28 Sep 2026, 10:00: " in refusal.json["detail"]
    assert "Zhao" not in office.call(office.town, f"{case}/accept", {}).text


def test_more_cases_cost_no_more_queries(office):
    load = partial(list_tasks, office, office.head)
    office.record(office.head)
    few = count_queries(office.database, load)
    for _ in range(4):
        office.record(office.head)
    assert count_queries(office.database, load) <= few <= 52
