"""The office search for people, teams and organisations. See ACCOUNTS in ../conftest.py."""

from dataclasses import replace
from functools import partial

import pytest

from services.volunteers.core.records.store.spelling import name_search_fields
from services.volunteers.store import Store
from services.volunteers.store.format import STEPS
from services.volunteers.store.migrations import index_pinyin_with_names
from services.volunteers.workspace.search.views import find
from shared.office.search import Query
from shared.security.auth import Grant, Identity
from tests.support.database_commands import count_examined, record_commands
from tests.support.migrations import check_migration


def search(service, word, role="coordinator"):
    """Return the titles of the hits by kind."""
    response = service.call("GET", "/search/volunteers", role, query_string={"word": word})
    assert "1390000" not in response.text, "no phone number"
    return {
        group["kind"]: [hit["title"] for hit in group["hits"]] for group in response.json["items"]
    }


@pytest.mark.parametrize(
    "word",
    [
        "小芳",
        "王 小芳",
        "ＷＡＮＧ xiao",
        "wxf",
        "xiaofang",
        "Xiao Fang",
        "0004",
        "+86 139 0000 0004",
    ],
)
def test_a_coordinator_finds_a_volunteer_as_she_types_it(shared_service, word):
    assert search(shared_service, word) == {"people": ["王小芳"]}


def test_nobody_finds_records_outside_their_scope(shared_service):
    assert search(shared_service, "一镇") == {"organisations": ["东一镇"]}
    assert search(shared_service, "赵倩") == {}
    assert search(shared_service, "小芳", "organiser") == {}
    assert search(shared_service, ".*") == {}


def test_a_qualification_finds_its_holder_and_the_access_is_logged(service):
    person = service.person("volunteer")
    service.call(
        "PATCH", f"/volunteers/{person['_id']}", "root", json={"qualifications": ["急救员"]}
    )
    [group] = service.call("GET", "/search/volunteers?word=急救", "coordinator").json["items"]
    assert group["hits"][0]["detail"] == "东一镇 · 急救员"
    entries, _ = service.store.accesses.list_page("about", person["_id"], None, 1)
    assert entries[0]["by"] == service.person("coordinator")["_id"]


def test_more_hits_need_no_more_database_commands(service, mongo_uri):
    user = Identity("0" * 24, "1", (Grant("coordinator", "/"),))
    with record_commands(mongo_uri, service.store.database.name) as (database, commands):
        context = replace(service.context, store=Store(database, service.settings))
        counts = []
        for word, hits in (("0004", 1), ("z", 3)):
            commands.names.clear()
            with service.app.test_request_context():
                groups = find(Query(word), user, context=context)
            assert sum(len(group["hits"]) for group in groups) == hits
            counts.append(len(commands.names))
    assert counts[0] == counts[1] <= 6


def test_a_search_reads_nobody_of_another_county(service):
    people, person = service.store.people.collection, service.person("volunteer")
    user = Identity("0" * 24, "1", (Grant("coordinator", person["organisation_path"]),))
    abilities = {"skills": ["急救"], "earned": [{"name": "急救员", "until": None}]}
    people.update_one({"_id": person["_id"]}, {"$set": abilities})
    elsewhere = person | abilities | {"organisation_path": "/far/", "ancestors": ["far"]}
    copies = [
        elsewhere
        | {"_id": key, "number": key, "identity": {"indexes": [key]}, "outbox": []}
        | ({"merged_into": "1"} if key.endswith("0") else {"merged_ids": ["0"]})
        for key in map(str, range(200))
    ]

    def work():
        with service.app.test_request_context():
            search = partial(find, user=user, context=service.context)
            words = ("王", "wang", "0004", "急救", "没有")
            return [count_examined(people.database, partial(search, Query(w))) for w in words]

    alone = work()
    people.insert_many(copies)
    for before, after in zip(alone, work(), strict=True):
        assert after.documents <= before.documents
        assert after.keys <= before.keys + 10  # each index scan sees where its range ends


def test_the_migration_adds_the_pinyin_to_the_pieces_of_earlier_names(make_database):
    person, erased = {"_id": "1", "name": "单芳", **name_search_fields("单芳")}, {"_id": "2"}
    before = {"people": [person | {"name_pieces": ["单芳", "芳"]}, erased]}
    [step] = [step for step in STEPS if step.work is index_pinyin_with_names]
    assert check_migration(make_database("volunteers"), step, before)["people"] == [person, erased]


def test_a_surname_in_pinyin_does_not_find_given_names(shared_service):
    assert search(shared_service, "xiao") == {}


@pytest.mark.parametrize("role", ["root", "coordinator"])
def test_more_matches_are_not_read_and_merged_ones_take_no_place(service, role):
    people, person, examined = service.store.people.collection, service.person("volunteer"), []
    for first in (1000, 2000):
        people.insert_many(
            person
            | {"_id": key, "number": key, "identity": {"indexes": [key]}, "outbox": []}
            | {"name": f"王{key}", "sort_name": key, "skills": ["急救"]}
            | {"earned": [{"name": name, "until": None} for name in ("电工", "社工")]}
            | ({"merged_into": "1"} if key < "1008" else {})
            for key in map(str, range(first, first + 250))
        )
        for word in ("王", "0004", "急救"):
            assert search(service, word, role)["people"][:2] == ["王1008", "王1009"]
        searches = (partial(search, service, word, role) for word in ("王", "wang", "急救"))
        examined.append([count_examined(people.database, work).documents for work in searches])
    assert examined[0] == examined[1]


def test_a_word_that_matches_nothing_reads_no_document(service):
    user = Identity("0" * 24, "1", (Grant("coordinator", "/"),))
    with service.app.test_request_context():
        work = partial(find, Query("鼹鼠"), user, context=service.context)
        assert count_examined(service.store.database, work).documents == 0
