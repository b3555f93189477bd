"""The office search for people, teams and organisations. See ACCOUNTS in ../conftest.py."""

from dataclasses import replace

import pytest

from services.volunteers.search.views import find
from services.volunteers.store import Store
from shared.office.search import Query
from shared.security.auth import Grant, Identity
from tests.database_commands import record_commands


def search(service, word, role="coordinator"):
    """Return the titles of the hits by kind."""
    response = service.call("GET", "/search/volunteers", role, query_string={"word": word})
    assert "1390000" not in response.text, "no phone number"
    return {
        group["kind"]: [hit["title"] for hit in group["hits"]] for group in response.json["items"]
    }


@pytest.mark.parametrize(
    "word", ["小芳", "王 小芳", "ＷＡＮＧ xiao", "wxf", "0004", "+86 139 0000 0004"]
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
