"""Merging an organisation hands its members, teams and children to a successor, reversibly.

``service`` is the volunteers service (see conftest.py). Its accounts include "root" (administrator
of the whole city 试点市), "organiser" (of the town 东一镇) and "volunteer" (in the town 东一镇).
The third argument of ``call`` is the account that sends the request. The city 试点市 has the
counties 东区 and 西区. 东区 contains the town 东一镇 with its village 东一村; 西区 contains the
town 西一镇.
"""

from dataclasses import replace
from itertools import count, permutations

import pytest

from deploy.verify.organisations import check_members_handed_over, check_moves_followed
from deploy.verify.readers import Databases
from services.volunteers.membership.reorganisation import operations
from services.volunteers.membership.reorganisation.operations import (
    follow_moves,
    merge_organisation,
)
from services.volunteers.store import Store
from shared.ids import id_from
from shared.messaging.outcomes import Done, Poison
from tests.integration.volunteers.browsing import browser_as
from tests.support.database_commands import record_commands
from tests.support.migrations import CutOff


def merge(service, name, successor, revision=1):
    """Merge the organisation ``name`` into ``successor``, or undo its merger if that is None.

    A higher ``revision`` is a later decision. Returns the event handler's outcome: ``Done``, or
    ``Poison`` for an event that cannot be applied.
    """
    data = {
        "organisation_id": service.organisation_id(name),
        "successor_id": successor and service.organisation_id(successor),
    }
    outcome = merge_organisation({**data, "revision": revision}, context=service.context)
    follow_moves(context=service.context)
    return outcome


def snapshot(service):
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
    return [list(service.store.database[name].find({}, fields)) for name in collections]


def test_merger_moves_members_teams_and_villages_and_its_undo_restores_them(service):
    east, west = service.organisation_id("东一镇"), service.organisation_id("西一镇")
    namesake = {"name": "东一村", "level": "village", "parent_id": west}
    service.call("POST", "/organisations", "root", json=namesake)
    for key in (east, west):
        service.call("POST", "/teams", "root", json={"name": "巾帼队", "organisation_id": key})
    before = snapshot(service)
    assert merge(service, "东一镇", "西一镇") == Done()
    assert service.person("volunteer")["organisation_id"] == west
    assert [grant["organisation_id"] for grant in service.person("organiser")["grants"]] == [east]
    teams = service.store.database["teams"].distinct("name", {"organisation_id": west})
    assert teams == ["巾帼队", "巾帼队（东一镇）"]
    village = service.store.organisations.get(service.organisation_id("东一村"))
    assert (village["parent_id"], village["name"]) == (west, "东一村（东一镇）")
    published = service.events("organisations", _id=east)[-1]["data"]
    assert (published["status"], published["successor_id"]) == ("closed", west)
    assert published["former_parents"] == [
        {"last_year": 2025, "parent_id": service.organisation_id("东区")}
    ]
    reopened = service.call("PATCH", f"/organisations/{east}", "root", json={"status": "active"})
    assert reopened.json["type"].endswith("organisation-merged")
    merge(service, "东一镇", None, 2)
    merge(service, "东一镇", "西一镇")  # redelivered
    assert snapshot(service) == before


@pytest.mark.parametrize("order", [*permutations(("东一镇", "西一镇", "东区"))])
def test_a_chain_of_mergers_is_revoked_in_any_order(service, order):
    before = snapshot(service)
    for name, successor in (("东一镇", "西一镇"), ("西一镇", "西区"), ("东区", "西区")):
        merge(service, name, successor)
    assert service.person("volunteer")["organisation_id"] == service.organisation_id("西区")
    for name in order:
        merge(service, name, None, 2)
    assert snapshot(service) == before


def test_interrupted_merger_resumes_when_its_event_is_delivered_again(service, monkeypatch):
    databases = Databases(*[service.store.database] * 5)
    change, calls = service.store.people.change_many, count()

    def die_on_the_second_person(*args, **options):
        if next(calls):
            raise CutOff
        return change(*args, **options)

    with monkeypatch.context() as patch:
        patch.setattr(service.store.people, "change_many", die_on_the_second_person)
        patch.setattr(operations, "_PEOPLE_AT_ONCE", 1)
        with pytest.raises(CutOff):
            merge(service, "东一镇", "西一镇")
    assert check_members_handed_over(databases)
    assert merge(service, "东一镇", "西一镇") == Done()
    assert check_members_handed_over(databases) == check_moves_followed(databases) == []


def test_someone_who_moved_on_is_not_handed_back(service):
    merge(service, "东一镇", "西一镇")
    move = {"organisation_id": service.organisation_id("西区")}
    service.call("PATCH", f"/volunteers/{service.person('volunteer')['_id']}", "root", json=move)
    merge(service, "东一镇", None, 2)
    assert service.person("volunteer")["organisation_id"] == service.organisation_id("西区")


def test_a_successor_that_was_closed_meanwhile_gets_nothing(service):
    service.call(
        "PATCH",
        f"/organisations/{service.organisation_id('西一镇')}",
        "root",
        json={"status": "closed"},
    )
    before = snapshot(service)
    assert isinstance(merge(service, "东一镇", "西一镇"), Poison)
    assert snapshot(service) == before


@pytest.mark.parametrize("all_years", [False, True])
def test_moved_village_keeps_its_former_parent_for_past_years_unless_all_years_is_set(
    service, all_years
):
    key, move = (
        service.organisation_id("东一村"),
        {"parent_id": service.organisation_id("西一镇"), "all_years": all_years},
    )
    assert service.call("PATCH", f"/organisations/{key}", "root", json=move).status_code == 200
    history = service.events("organisations", _id=key)[-1]["data"]["former_parents"]
    assert history == (
        [] if all_years else [{"last_year": 2025, "parent_id": service.organisation_id("东一镇")}]
    )


def test_saved_search_follows_a_merger_within_the_callers_reach(service):
    query = f"organisation_id={service.organisation_id('东一镇')}"
    service.call("POST", f"/volunteers/searches?{query}", "root", json={"name": "东一"})

    def search(caller):
        [saved] = service.call("GET", "/volunteers/searches", "root").json["items"]
        rows = service.call("GET", "/volunteers", caller, query_string=saved["query"]).json["items"]
        return {row["volunteer_id"] for row in rows}

    members = search("coordinator")
    merge(service, "东一镇", "西一镇")
    assert set() == search("coordinator") < members <= search("root")
    assert "东一镇已并入西一镇" in browser_as(service, "root").get(f"/office/people?{query}")
    merge(service, "东一镇", None, 2)
    assert search("root") == members


def test_more_members_cost_no_more_commands(service, mongo_uri):
    database = service.store.database
    member = service.person("volunteer")

    def count_commands(revision):
        data = {
            "organisation_id": service.organisation_id("东一镇"),
            "successor_id": service.organisation_id("西一镇"),
            "revision": revision,
        }
        with record_commands(mongo_uri, database.name) as (recorded, commands):
            context = replace(service.context, store=Store(recorded, service.settings))
            assert merge_organisation(data, context=context) == Done()
        merge(service, "东一镇", None, revision + 1)
        return len(commands.names)

    few = count_commands(1)
    keys = [id_from("member", str(number)) for number in range(20)]
    for key in keys:
        own = {"_id": key, "number": key, "identity": member["identity"] | {"indexes": [key]}}
        database["people"].insert_one(member | own | {"phone": None, "outbox": []})
    assert count_commands(3) <= few
    for key in keys:
        homes = [row["data"]["organisation_id"] for row in service.events("people", _id=key)]
        assert homes == [service.organisation_id(name) for name in ("西一镇", "东一镇")]
