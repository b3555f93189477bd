"""A merger hands members, teams and sub-organisations to the successor, and can be undone."""

from itertools import permutations

import pytest

from services.volunteers.reorganisation.operations import follow_moves, merge_organisation
from shared.messaging.outcomes import Done, Poison


def merge(house, name, successor, revision=1):
    data = {"organisation_id": house.org(name), "successor_id": successor and house.org(successor)}
    outcome = merge_organisation({**data, "revision": revision}, context=house.context)
    follow_moves(context=house.context)
    return outcome


def snapshot(house):
    fields = [
        "name",
        "status",
        "path",
        "parent_id",
        "organisation_id",
        "organisation_path",
        "grants",
    ]
    collections = ("organisations", "people", "teams")
    return [list(house.store.database[name].find({}, fields)) for name in collections]


def test_everything_is_handed_over_and_back(house):
    east, west = house.org("东一镇"), house.org("西一镇")
    namesake = {"name": "东一村", "level": "village", "parent_id": west}
    house.call("POST", "/organisations", "root", json=namesake)
    for key in (east, west):
        house.call("POST", "/teams", "root", json={"name": "巾帼队", "organisation_id": key})
    before = snapshot(house)
    assert merge(house, "东一镇", "西一镇") == Done()
    assert house.who("volunteer")["organisation_id"] == west
    assert [grant["organisation_id"] for grant in house.who("organiser")["grants"]] == [east]
    teams = house.store.database["teams"].distinct("name", {"organisation_id": west})
    assert teams == ["巾帼队", "巾帼队（东一镇）"]
    village = house.store.organisations.get(house.org("东一村"))
    assert (village["parent_id"], village["name"]) == (west, "东一村（东一镇）")
    published = house.events("organisations", _id=east)[-1]["data"]
    assert (published["status"], published["successor_id"]) == ("closed", west)
    assert published["former_parents"] == [{"last_year": 2025, "parent_id": house.org("东区")}]
    reopened = house.call("PATCH", f"/organisations/{east}", "root", json={"status": "active"})
    assert reopened.json["type"].endswith("organisation-merged")
    merge(house, "东一镇", None, 2)
    merge(house, "东一镇", "西一镇")  # redelivered
    assert snapshot(house) == before


@pytest.mark.parametrize("order", [*permutations(("东一镇", "西一镇", "东区"))])
def test_a_chain_of_mergers_is_revoked_in_any_order(house, order):
    before = snapshot(house)
    for name, successor in (("东一镇", "西一镇"), ("西一镇", "西区"), ("东区", "西区")):
        merge(house, name, successor)
    assert house.who("volunteer")["organisation_id"] == house.org("西区")
    for name in order:
        merge(house, name, None, 2)
    assert snapshot(house) == before


def test_someone_who_moved_on_is_not_handed_back(house):
    merge(house, "东一镇", "西一镇")
    move = {"organisation_id": house.org("西区")}
    house.call("PATCH", f"/volunteers/{house.who('volunteer')['_id']}", "root", json=move)
    merge(house, "东一镇", None, 2)
    assert house.who("volunteer")["organisation_id"] == house.org("西区")


def test_a_successor_that_was_closed_meanwhile_gets_nothing(house):
    house.call("PATCH", f"/organisations/{house.org('西一镇')}", "root", json={"status": "closed"})
    before = snapshot(house)
    assert isinstance(merge(house, "东一镇", "西一镇"), Poison)
    assert snapshot(house) == before


@pytest.mark.parametrize("all_years", [False, True])
def test_a_move_leaves_earlier_years_unless_it_corrects_a_mistake(house, all_years):
    key, move = house.org("东一村"), {"parent_id": house.org("西一镇"), "all_years": all_years}
    assert house.call("PATCH", f"/organisations/{key}", "root", json=move).status_code == 200
    history = house.events("organisations", _id=key)[-1]["data"]["former_parents"]
    assert history == ([] if all_years else [{"last_year": 2025, "parent_id": house.org("东一镇")}])
