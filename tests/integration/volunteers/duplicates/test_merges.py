"""Suggesting, merging and separating volunteer records.

A merge closes a duplicate record and moves its teams and qualifications to the survivor. ``merge``
and ``undo`` act as the coordinator. A document is an identity document. ``factory.team(*members)``
creates a team and returns its id.

``service`` is the volunteers service (see conftest.py). Its accounts include "administrator" (of
the county 东区), "coordinator" (of the county 东区), "organiser" (张敏, of the town 东一镇),
"volunteer" (王小芳, in the town 东一镇) and "stranger" (赵倩, a volunteer in another county). The
third argument of ``call`` is the account that sends the request.
"""

from concurrent.futures import ThreadPoolExecutor

from services.volunteers.store.migrations import trace_inheritance
from shared.contracts.volunteers import SignInChanged
from shared.ids import new_id
from shared.storage.format import Migration
from tests.integration.volunteers.access_matrix import Factory
from tests.integration.volunteers.duplicates.merges_helpers import merge, undo, walk_in
from tests.support.migrations import check_migration
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD


def problem(response):
    """Return the response's problem type, such as "not-merged"."""
    return response.json["type"].rpartition("/")[2]


def suggested(service):
    """Return the suggested merges as (duplicate's id, reasons)."""
    pairs, cursor = [], ""
    while cursor is not None:
        query = {"limit": 1, **({"cursor": cursor} if cursor else {})}
        page = service.call("GET", "/volunteers/duplicates", "coordinator", query_string=query).json
        pairs += [(row["duplicate"]["volunteer_id"], row["reasons"]) for row in page["items"]]
        cursor = page["next_cursor"]
    return pairs


def test_suggestions_need_more_than_a_name_or_a_phone(service):
    person = service.person("volunteer")
    namesake = walk_in(service, "王小芳")
    misspelt = walk_in(service, "王晓芳", phone=person["phone"], birth_date="2001-07-01")
    walk_in(service, "王小芳", birth_date="1940-07-01")
    walk_in(service, "李大山", phone=person["phone"])
    walk_in(service, "赵倩", organisation_id=service.organisation_id("西一镇"))
    service.register(name="张敏", birth_date="1981-03-04")
    assert suggested(service) == [
        (misspelt, ["pinyin", "phone", "no_document"]),
        (namesake, ["name", "no_document"]),
    ]
    service.call(
        "POST",
        f"/volunteers/{namesake}/not-duplicate",
        "coordinator",
        json={"other_id": person["_id"]},
    )
    merge(service, misspelt, person["_id"])
    assert suggested(service) == []


def test_refused_merges_write_nothing(service):
    first, second, suspended = (Factory(service).new_volunteer() for _ in range(3))
    service.call("POST", f"/volunteers/{suspended}/suspend", "coordinator", json={"reason": "核查"})
    refusals = [
        (first, first, "same-profile"),
        (first, service.person("coordinator")["_id"], "own-merge"),
        (service.person("coordinator")["_id"], first, "own-merge"),
        (service.person("organiser")["_id"], first, "merge-has-roles"),
        (first, service.person("administrator")["_id"], "ranks-above"),
        (first, service.person("stranger")["_id"], "out-of-scope"),
        (first, walk_in(service, "王小芳"), "merge-loses-document"),
        (suspended, first, "merge-inactive"),
        (first, new_id(), "unknown-volunteer"),
    ]
    before = list(service.store.people.collection.find())
    for duplicate, survivor, expected in refusals:
        assert problem(merge(service, duplicate, survivor)) == expected
    assert problem(merge(service, first, second, documents_checked=False)) == "documents-differ"
    assert problem(undo(service, first)) == "not-merged"
    assert list(service.store.people.collection.find()) == before


def test_an_undo_removes_only_what_that_duplicate_brought(service):
    factory, people = Factory(service), service.store.people
    first, second, survivor = (factory.new_volunteer() for _ in range(3))
    own, shared, single = (
        factory.team(first, survivor),
        factory.team(first, second),
        factory.team(first),
    )
    for key, until in ((first, "2030-01-01"), (survivor, "2028-01-01")):
        body = {
            "qualifications": ["急救"],
            "qualification_expiry": [{"name": "急救", "until": until}],
        }
        people.change_silently(people.get(key), body)

    def holdings(key):
        """Return the person's (team ids, qualification's expiry date)."""
        return people.get(key)["team_ids"], people.get(key)["qualification_expiry"][0]["until"]

    merge(service, first, survivor)
    people.change_silently(people.get(second), {"accepts_messages": False})
    merge(service, second, survivor)
    assert people.get(survivor)["accepts_messages"] is False
    assert holdings(survivor) == ([own, shared, single], "2030-01-01")
    undo(service, first)
    assert holdings(survivor) == ([own, shared], "2028-01-01")
    assert holdings(first) == ([own, shared, single], "2030-01-01")
    undo(service, second)
    assert holdings(survivor) == ([own], "2028-01-01")
    assert people.get(survivor)["accepts_messages"] is True


def edit(service, volunteer_id, **fields):
    response = service.call("PATCH", f"/volunteers/{volunteer_id}", "coordinator", json=fields)
    assert response.status_code == 200, response.json


def test_an_undo_keeps_what_the_survivor_chose_while_merged(service):
    factory = Factory(service)
    duplicate, survivor = factory.new_volunteer(), factory.new_volunteer()
    led, _ = factory.team(duplicate), factory.team(duplicate)
    opt_outs = {"accepts_messages": False, "accepts_invitations": False}
    edit(service, duplicate, skills=["手语", "急救"], **opt_outs)
    merge(service, duplicate, survivor)
    edit(service, survivor, skills=["急救"], accepts_messages=False)
    edit(service, survivor, skills=["急救", "手语"])
    service.call("PATCH", f"/teams/{led}", "coordinator", json={"leader_ids": [survivor]})
    undo(service, duplicate)
    person = service.store.people.get(survivor)
    assert (person["skills"], person["team_ids"]) == (["手语"], [led])
    assert (person["accepts_messages"], person["accepts_invitations"]) == (False, True)


def test_an_opt_out_passes_along_a_chain_of_merges_and_back(service):
    first, second, third = people = [Factory(service).new_volunteer() for _ in range(3)]

    def accept_messages():
        return [service.store.people.get(key).get("accepts_messages", True) for key in people]

    edit(service, first, accepts_messages=False)
    merge(service, first, second)
    merge(service, second, third)
    assert accept_messages() == [False, False, False]
    undo(service, second)
    assert accept_messages() == [False, False, True]
    undo(service, first)
    assert accept_messages() == [False, True, True]


def test_upgrade_traces_inherited_entries_and_lifts_an_opt_out_left_by_an_undo(service):
    """Release 0.3 copied opt-outs without a trace, and did not record who brought a skill."""
    people, factory = service.store.people, Factory(service)
    duplicate, survivor, separated, unwilling = (factory.new_volunteer() for _ in range(4))
    edit(service, duplicate, accepts_invitations=False, skills=["手语"])
    edit(service, unwilling, accepts_invitations=False)
    for key in (separated, unwilling):
        merge(service, duplicate, key)
        if key == separated:
            people.collection.update_one(
                {"_id": key}, {"$pull": {"inherited": {"field": "opt_out"}}}
            )
        undo(service, duplicate)
    merge(service, duplicate, survivor)
    untraced = [{"field": "skills", "value": "手语", "own_until": None}]
    people.collection.update_one({"_id": survivor}, {"$set": {"inherited": untraced}})

    scratch = service.store.database.client[f"{service.store.database.name}_old"]
    step = Migration(5, "trace", trace_inheritance)
    after = check_migration(scratch, step, {"people": people.collection.find().to_list()})
    scratch.client.drop_database(scratch.name)
    for person in after["people"]:
        people.collection.replace_one({"_id": person["_id"]}, person)

    states = (event["data"] for event in service.events(_id=separated))
    assert max(states, key=lambda state: state.get("revision", 0))["accepts_invitations"] is True
    assert people.get(survivor)["accepts_invitations"] is False
    undo(service, duplicate)
    accepting = [people.get(key)["accepts_invitations"] for key in (survivor, separated, unwilling)]
    assert (accepting, people.get(survivor)["skills"]) == ([True, True, False], [])


def test_coordinator_finds_the_survivor_by_the_duplicates_number_name_or_phone(service):
    survivor, people = service.person("volunteer")["_id"], service.store.people
    duplicate = people.get(walk_in(service, "孙桂花", phone="+8613700004321"))
    merge(service, duplicate["_id"], survivor)
    for query in ({"number": duplicate["number"]}, {"q": "桂花"}, {"phone_tail": "4321"}):
        page = service.call("GET", "/volunteers", "coordinator", query_string=query).json
        assert ([row["volunteer_id"] for row in page["items"]], page["total"]) == ([survivor], 1)
    for text in ("孙桂花", f"孙桂花 {duplicate['number']}", "王小芳 13700004321"):
        match, _ = people.match_text(text, ["/"], service.context.today, field="q")
        assert match["_id"] == survivor


def test_a_merged_record_is_closed_and_its_number_finds_the_survivor(service):
    first, second, third = (Factory(service).new_volunteer() for _ in range(3))
    person = service.store.people.get(first)
    merge(service, first, second)
    merge(service, second, third)
    credentials = {"phone": person["phone"], "password": PASSWORD}
    assert service.call("POST", "/sessions", json=credentials).status_code == 401
    assert (
        problem(service.call("POST", f"/volunteers/{first}/return", "coordinator", json={}))
        == "already-merged"
    )
    for text in (person["number"], f"王小芳 {person['number']}"):
        match, _ = service.store.people.match_text(text, ["/"], service.context.today, field="q")
        assert match["_id"] == third
    assert problem(undo(service, first)) == "later-merge-first"
    assert [undo(service, key).status_code for key in (second, first)] == [200, 200]
    assert service.call("POST", "/sessions", json=credentials).status_code == 201


def test_merge_alerts_the_duplicates_own_phone_unless_it_is_the_kept_one(service):
    survivor = service.person("volunteer")
    phones = "+8613900139077", survivor["phone"], None
    alerted = []
    for phone in phones:
        duplicate = walk_in(service, "王小芳", phone=phone)
        assert merge(service, duplicate, survivor["_id"]).status_code == 200
        stored = service.store.database["people"].find_one({"_id": duplicate})
        alerted.append([phones[0] in str(entry) for entry in stored["outbox"] if _is_alert(entry)])
    assert alerted == [[True], [], []]


def _is_alert(entry):
    return SignInChanged.type in str(entry)


def test_unchecked_phone_stops_only_a_merge_of_different_phones(service):
    survivor = service.person("volunteer")
    other = walk_in(service, "王小芳", phone="+8613900139077")
    refused = merge(service, other, survivor["_id"], phone_checked=False)
    assert problem(refused) == "phone-not-checked"
    unstated = {"into": survivor["_id"], "reason": "同一人"}
    refused = service.call("POST", f"/volunteers/{other}/merge", "coordinator", json=unstated)
    assert problem(refused) == "phone-not-checked"
    same = walk_in(service, "王小芳", phone=survivor["phone"])
    assert merge(service, same, survivor["_id"], phone_checked=False).status_code == 200


def test_only_one_of_two_opposite_merges_succeeds(service):
    first, second = Factory(service).new_volunteer(), Factory(service).new_volunteer()
    requests = [(first, second, "coordinator"), (second, first, "administrator")]
    for *_, caller in requests:
        service.signed_in(caller)
    with ThreadPoolExecutor(2) as pool:
        responses = list(pool.map(lambda request: merge(service, *request), requests))
    assert sorted(response.status_code for response in responses) == [200, 409]


def test_compare_merge_and_undo_in_the_pages(service):
    duplicate = service.store.people.get(walk_in(service, "王小芳"))
    token = service.signed_in("coordinator")["Authorization"].split()[1]
    browser = open_browser(service.app, token, "en")

    def submit(page, action):
        [form] = {form for form in page.forms.values() if form.action.endswith(action)}
        form["reason"] = "checked in person"
        if action == "/merge":
            assert "Ask the volunteer whether it is hers" in form.submit(status=422).text
            assert not service.store.people.get(duplicate["_id"]).get("merged_into")
            form["phone_checked"] = True
        return form.submit().follow()

    search = browser.get(f"/office/people/{duplicate['_id']}/merge", {"q": "王小芳"}, status="*")
    assert service.person("volunteer")["number"] in search.text
    page = browser.get("/office/people/duplicates").click("Compare")
    assert "Select “Keep the other profile instead”" in page.click("Keep the other profile").text
    page = submit(page, "/merge").click("History").click(duplicate["number"])
    assert "This profile was merged" in page.text
    assert "Separated from" in submit(page, "/unmerge").click("History").text
