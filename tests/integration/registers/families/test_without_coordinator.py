"""Visits that fall due where no coordinator is left are a task for the coordinators above.

``village`` (village.py) acts as ``director``, the village's only coordinator. ``county`` is a
coordinator above her, and ``neighbour`` coordinates another town.
"""

from tests.integration.registers.desks import TOWN, VILLAGE, add_person


def list_tasks(village, user):
    items = village.get("today/registers", user)["items"]
    return [task for task in items if task["kind"] == "families_without_coordinator"]


def leave_an_overdue_family(village):
    village.add_family("乙", seen_before="2026-09-01", every_days=1)
    village.add_family("甲", seen_before="2026-09-01", every_days=180)
    assert list_tasks(village, village.county) == []
    director = {"_id": village.director.volunteer_id}
    village.database.people.update_one(director, {"$set": {"status": "left"}})


def test_the_levels_above_get_a_count_until_a_coordinator_is_appointed(village):
    leave_an_overdue_family(village)
    [task] = list_tasks(village, village.county)
    assert task["title"] == "1 户待走访家庭没有妇联干部负责"
    assert task["urgency"] == "overdue"
    assert "乙" not in str(task)
    assert list_tasks(village, village.neighbour) == []
    add_person(village.database, "Successor", VILLAGE, "coordinator")
    assert list_tasks(village, village.county) == []


def test_a_closed_village_needs_a_coordinator_only_until_its_town_has_one(village):
    leave_an_overdue_family(village)
    village.database.organisations.update_one({"_id": VILLAGE}, {"$set": {"status": "closed"}})
    village.database.people.update_many({"roles.organisation_id": TOWN}, {"$set": {"roles": []}})
    assert len(list_tasks(village, village.county)) == 1
    add_person(village.database, "Successor", TOWN, "coordinator")
    assert list_tasks(village, village.county) == []
