"""Every route and page of every confidential type, for everyone who may not read a case.

Each request is sent before and after the case exists, and must get the same response.

A desk is an organisation's team for confidential cases. "member" is on the desk that holds the
case. Its supervisor (the desk above, or else the administrator) is the exception: she may see
progress, but no text or phone number. A sender returns (status, redirect location, body).
"""

import re
import sys
from dataclasses import replace
from functools import cache
from urllib.parse import quote

import pytest

from services.registers.casework.rights_desk.cases.policy import DeskPolicy
from services.registers.core.figures.views.confidential_types import REGISTERED
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from services.registers.workspace.search.cases import NUMBERED
from shared.cases import SYSTEM, CaseRepository, CaseType, schemas
from shared.ids import id_from, new_id
from shared.pages import cookies
from shared.security.tokens import sign
from shared.web import revocation_cache
from tests.integration.registers import desks
from tests.integration.registers.desks import CITY, COUNTY, OTHER_TOWN, TOWN, VILLAGE
from tests.support.case_inputs import PHONE, TEXT, api_body, form_values
from tests.support.contexts import make_context
from tests.support.samples import quick_first

CASE_ID, CSRF = id_from("case"), "c" * 32
TODAY = ("GET", "/api/v1/today/registers", None)
_VARYING = re.compile(r'name="command" value="[^"]*"')


def outsiders(database, case_type):
    """Return, by description, the people who may not read the content of the town's case."""
    people = {
        "signed out": None,
        "volunteer": desks.add_person(database, "volunteer", TOWN),
        "organiser": desks.add_person(database, "organiser", TOWN, "organiser"),
        "coordinator below": desks.add_member(database, "below", VILLAGE),
        "administrator": desks.add_person(database, "administrator", CITY, "administrator"),
        "provisional": replace(desks.add_member(database, "reset", TOWN), provisional=True),
        "suspended": desks.add_member(database, "suspended", TOWN),
    }
    database.people.update_one({"name": "suspended"}, {"$set": {"status": "suspended"}})
    if isinstance(case_type.policy, DeskPolicy):
        people |= {
            "coordinator": desks.add_person(database, "coordinator", TOWN, "coordinator"),
            "another desk": desks.add_member(database, "neighbour", OTHER_TOWN),
            "desk above": desks.add_member(database, "above", COUNTY),
            "excluded": desks.add_member(database, "accused", TOWN),
        }
    return people


def body_for(case_type, rule, now):
    """Return input that passes validation, so that the request reaches the access check."""
    segment, ids = rule.rpartition("/")[2], {"person": id_from("accused"), "organisation": TOWN}
    if segment == "search":
        return {"index": "number", "text": f"{now.year}-0001"}
    if segment == "reveal":
        return {"field": case_type.masked_fields[0].name}
    fields = {
        **dict.fromkeys(("<string:key>", "change"), case_type.editable_fields),
        **dict.fromkeys(("corrections", "<int:sequence>"), (schemas.CORRECTION,)),
        "retention": schemas.RETENTION_INPUTS,
        **{transition.name: transition.inputs for transition in case_type.transitions},
    }
    return api_body(fields.get(segment, [schemas.REASON]), now, ids)


def requests_of(app, entry, now):
    """Yield every request under the type's URLs, except those that create a case."""
    for rule in app.url_map.iter_rules():
        if not f"{rule.rule}/".startswith((f"{entry.url}/", f"{entry.api}/")):
            continue
        url = re.sub("<[^>]*>", CASE_ID, rule.rule.replace("<int:sequence>", "1"))
        for method in sorted(rule.methods - {"HEAD", "OPTIONS"}):
            if method == "GET":
                yield method, url, None
            elif url not in (entry.api, f"{entry.url}/new"):
                yield (
                    method,
                    url,
                    body_for(entry.case_type, "/search" if url == entry.url else rule.rule, now),
                )


def searches_for(case_type, now):
    """Return the office searches for the first case: by text, by phone, and twice by number."""
    number = f"{case_type.number_prefix}{now.year}-0001"
    urls = [f"/api/v1/search/registers?word={quote(word)}" for word in (TEXT[:20], PHONE, number)]
    return [("GET", url, None) for url in (*urls, f"/api/v1/search/registers?word={quote(number)}")]


def store_case(case_type, context):
    """Store a case of the town without its hooks, which would need other records."""

    def place(change):
        change.move_to(TOWN)
        change.record["excluded_people"] = [{"person_id": id_from("accused")}]
        change.record["advisers"] = [{"id": id_from("volunteer"), "until": "2020-01-01"}]

    bare = replace(case_type, on_create=place, on_save=None, deadlines=())
    fields = [field for field in case_type.input_fields if field.kind != "case"]
    body = api_body(fields, context.clock(), {"person": id_from("accused"), "organisation": TOWN})
    values = schemas.input_schema("sample", fields).load(body)
    CaseRepository(bare, context).create(values, by=SYSTEM, case_id=CASE_ID)


def cache_directory(store):
    """Query people, organisations and desks once. They stay the same, yet cause most queries."""

    def cache_by_items(query):
        cached = cache(query)
        return lambda items: cached(tuple(items)).copy()

    for owner, name in ((store.desks, "tree"), (store.desks, "person"), (store.replicas, "person")):
        setattr(owner, name, cache(getattr(owner, name)))
    for name in ("within", "with_predecessors", "organisations", "teams"):
        setattr(store.replicas, name, cache_by_items(getattr(store.replicas, name)))


def sender(app, token):
    """Return ``send(method, url, body)`` for the holder of the token, for the API and pages."""
    client = app.test_client(use_cookies=False)
    cookie = f"{cookies.CSRF}={CSRF}" + (f"; {cookies.SESSION}={token}" if token else "")

    def send(method, url, body):
        headers = {"X-Request-Id": "role-matrix"}
        if url.startswith("/api/"):
            headers |= {"Authorization": f"Bearer {token}"} if token else {}
            response = client.open(url, method=method, json=body, headers=headers)
        else:
            form = {**form_values(body or {}), "csrf": CSRF, "command": new_id()}
            data = None if body is None else form
            response = client.open(
                url, method=method, data=data, headers=headers | {"Cookie": cookie}
            )
        text = response.text if response.mimetype.endswith(("json", "html")) else ""
        return response.status_code, response.location, _VARYING.sub("", text)

    return send


_SIMPLEST_FIRST = sorted(REGISTERED, key=lambda name: len(REGISTERED[name].case_type.transitions))


@pytest.mark.parametrize("name", quick_first(2, _SIMPLEST_FIRST))
def test_an_unreadable_case_looks_missing(name, store, shared_app, clock, token_keys, monkeypatch):
    entry, database = REGISTERED[name], store.database
    context = make_context(Store(database, desks.KEYS), clock, RegistersSettings())
    app, case_type = shared_app.on(context.store, clock), entry.case_type
    desks.add_organisations(database)
    people = {"member": desks.add_member(database, "member", TOWN)} | outsiders(database, case_type)
    cache_directory(context.store)
    senders = {
        role: sender(app, user and sign(user, token_keys[0], at=clock.now, minutes=60))
        for role, user in people.items()
    }
    member, requests = senders.pop("member"), list(requests_of(app, entry, clock.now))
    supervisor = "desk above" if "desk above" in senders else "administrator"
    sees_progress = senders.pop(supervisor)
    assert member("GET", f"{entry.api}/{CASE_ID}", None)[0] == 404
    monkeypatch.setattr(revocation_cache, "RELOAD_SECONDS", 3600.0)  # no token is revoked here
    missing = {role: [send(*request) for request in requests] for role, send in senders.items()}
    searches, searchers = searches_for(case_type, clock.now), {**senders, supervisor: sees_progress}
    no_tasks = {role: send(*TODAY) for role, send in senders.items()}
    no_hits = {role: [send(*search) for search in searches] for role, send in searchers.items()}
    store_case(case_type, context)
    database[case_type.collection].update_one({}, {"$set": {"next_due": clock.now}})
    stored = database[case_type.collection].find_one()

    for role, send in senders.items():
        for request, expected in zip(requests, missing[role], strict=True):
            assert send(*request) == expected, (role, request)
            assert expected[0] < 500, (role, request)
    for (method, url, body), (status, *_) in zip(
        requests, missing["coordinator below"], strict=True
    ):
        assert status == 404 or not url.startswith(f"{entry.api}/{CASE_ID}"), (method, url)
        if not url.endswith(("/request-access", "/recuse")):
            status, _, text = sees_progress(method, url, body)
            is_echo = body and not url.startswith("/api/")
            assert status < 500, (method, url)
            assert is_echo or not re.search(f"{TEXT[:3]}|[*]{PHONE[-4:]}|{PHONE}", text), url
    for role, send in searchers.items():
        assert [send(*search) for search in searches] == no_hits[role], role
        assert all(status < 500 for status, *_ in no_hits[role]), role
    assert {role: send(*TODAY) for role, send in senders.items()} == no_tasks
    assert CASE_ID not in sees_progress(*TODAY)[2]
    status, _, tasks = member(*TODAY)
    assert status == 200
    assert not re.search(f"{TEXT[:3]}|{PHONE[-4:]}", tasks.replace(CASE_ID, ""))
    results = [member(*search)[2] for search in searches]
    assert [CASE_ID in result for result in results] == [False, False, True, True]
    assert not re.search(f"{TEXT[:3]}|{PHONE[-4:]}", "".join(results).replace(CASE_ID, ""))
    assert database[case_type.collection].find_one() == stored
    assert not database.case_accesses.find_one()
    assert '"access":"content"' in member("GET", f"{entry.api}/{CASE_ID}", None)[2]
    hold = {"decision": "hold", "reason": TEXT}
    assert member("POST", f"{entry.url}/{CASE_ID}/retention", hold)[0] == 303


def declared_types():
    return [
        value
        for name, module in list(sys.modules.items())
        if name.startswith("services.")
        for value in vars(module).values()
        if type(value) is CaseType
    ]


def test_every_confidential_type_is_registered():
    assert {kind.name for kind in declared_types() if kind.confidential} == REGISTERED.keys()


def test_the_search_knows_every_numbered_type():
    numbered = {kind.name for kind in declared_types() if kind.number_prefix}
    assert numbered == {link.case_type.name for link in NUMBERED}
