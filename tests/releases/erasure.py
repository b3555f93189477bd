"""Download and erase a volunteer in an installation, then search everywhere for them."""

import json
from datetime import UTC, datetime
from importlib import import_module

from deploy.verify.verifier import Evidence
from shared.contracts.catalogue import SERVICES, SUBSCRIPTIONS
from shared.contracts.envelope import decode_body
from shared.health.bus_store import set_aside
from shared.messaging import dead_letters
from shared.messaging.connection import connection_to
from shared.storage import outbox

DEAD_HANDLER = "hours.keep_volunteer"
ANSWER = "对花粉过敏"


def check_download_and_erasure(old, while_erasing=lambda _volunteer_id: None):
    databases, amqp_uri = old.databases, old.amqp_uri
    person, token = sign_in_with_certificate(old)
    phone, volunteer_id = person["phone"].removeprefix("+86"), person["_id"]
    past_events = events_about(old, volunteer_id)
    state = past_events[DEAD_HANDLER][0]
    dead_letters.publish_dead_letters(
        connection_to(amqp_uri), DEAD_HANDLER, [(json.dumps(state), f"ValueError: {phone}")]
    )
    letter = {"handler": DEAD_HANDLER, "key": "cut", "body": json.dumps(state)[:-9]}
    set_aside(databases.hours, letter, datetime.now(UTC))
    databases.activities["activities"].update_one({}, {"$set": {"contact": f"电话{phone}"}})
    answers = [{"question_id": "q1", "question": "健康状况", "answer": ANSWER}]
    databases.activities["sign_ups"].update_one(
        {"volunteer_id": volunteer_id}, {"$set": {"answers": answers}}
    )

    old.call("POST", "volunteers/me/data", token)
    old.wait_for(lambda: old.call("GET", "volunteers/me/data", token)["sections"], "the download")
    sections = old.call("GET", "volunteers/me/data", token)["sections"]
    assert {section["name"].partition(".")[0] for section in sections} == set(SERVICES)
    content = json.dumps(sections, ensure_ascii=False)
    phones = databases.volunteers["people"].distinct("phone")
    assert [number for number in phones if number and number in content] == [person["phone"]]
    assert ANSWER in content
    assert "argon2" not in content
    # The queue monitor reads a new dead letter too, which hides it for a moment.
    planted = {"volunteers.outbox_history", "activities.sign_ups", DEAD_HANDLER}
    old.wait_for(lambda: planted < search(old, phone), f"the phone number in {planted}")

    evidence = Evidence(poison={DEAD_HANDLER: [state["id"]]})
    duplicate_phone = merge_a_record_into(old, person)
    assert_consistent(old, evidence)
    before = figures(old)
    path, staff = f"volunteers/{volunteer_id}/erasure", old.token("administrator")
    old.call("POST", path, staff, number=person["number"], received="in_person")
    while_erasing(volunteer_id)
    old.wait_for(lambda: old.call("GET", path, staff)["completed_at"], "the erasure")
    for handler, events in past_events.items():  # as they were before the erasure
        dead_letters.send(connection_to(amqp_uri), handler, events)
    assert_consistent(old, evidence)

    assert not (places := search(old, phone, phone[::-1], duplicate_phone, ANSWER)), places
    assert search(old, f"'{person['name']}'", f'"{person["name"]}"') == {"hours.certificates"}
    assert figures(old) == before
    assert person["name"] in old.get(f"/office/people/{volunteer_id}/delete", "administrator").text
    for service in SERVICES:
        declared = import_module(f"services.{service}.store.inventory").INVENTORY.collections
        undeclared = set(databases.of(service).list_collection_names()) - declared
        assert not undeclared, (service, undeclared)
    remove_dead_letter(databases.hours, amqp_uri, state["id"])
    assert_consistent(old, Evidence())


def remove_dead_letter(database, amqp_uri: str, event_id: str) -> None:
    """Remove the dead letter that the check planted, which a later check would report."""
    with dead_letters.open_dead_letters(
        database, amqp_uri, DEAD_HANDLER, dead_letters.MAX_READ
    ) as entries:
        for letter, message in entries:
            if any(event.get("id") == event_id for event in letter.events):
                message.ack()


def assert_consistent(old, evidence):
    assert not (findings := old.list_findings(evidence)), findings


def merge_a_record_into(old, person):
    """Merge another volunteer with hours into the person, and return that volunteer's phone."""
    excluded = [
        person["_id"],
        old.volunteer_id,
        *old.databases.volunteers["teams"].distinct("leader_ids"),
    ]
    served = old.databases.hours["journals"].distinct("volunteer_id")
    duplicate = old.databases.volunteers["people"].find_one(
        {"_id": {"$in": served, "$nin": excluded}, "grants": []}
    )
    body = {
        "into": person["_id"],
        "reason": "重复注册",
        "documents_checked": True,
        "phone_checked": True,
    }
    old.call("POST", f"volunteers/{duplicate['_id']}/merge", old.token("administrator"), **body)
    return duplicate["phone"].removeprefix("+86")


def sign_in_with_certificate(old):
    """Give a certificate holder without namesakes a known password, and sign in."""
    people = old.databases.volunteers["people"]
    holders = old.databases.hours["certificates"].distinct("volunteer_id")
    candidates = people.find({"_id": {"$in": holders, "$ne": old.volunteer_id}, "grants": []})
    person = next(row for row in candidates if people.count_documents({"name": row["name"]}) == 1)
    return person, sign_in_as(old, person)


def sign_in_as(old, person):
    """Give a person the first volunteer's password, and return an access token."""
    people = old.databases.volunteers["people"]
    known = people.find_one({"_id": old.volunteer_id}, {"password_hash": 1, "_id": 0})
    people.update_one({"_id": person["_id"]}, {"$set": known})
    password = next(account.password for account in old.people if account.role == "volunteer")
    session = old.call("POST", "sessions", phone=person["phone"], password=password)
    return session["access_token"]


def events_about(old, volunteer_id):
    """Return the published events about the volunteer, by the handler that consumes them."""
    types = [contract.type for contracts in SUBSCRIPTIONS.values() for contract in contracts]
    by_handler = {}
    for service in SERVICES:
        for event in outbox.history(old.databases.of(service), types):
            if event["data"].get("volunteer_id") == volunteer_id:
                for handler, contracts in SUBSCRIPTIONS.items():
                    if event["type"] in {contract.type for contract in contracts}:
                        by_handler.setdefault(handler, []).append(event)
    return by_handler


def figures(old):
    """Return the ledger, the certificates and the totals behind the statistics."""
    hours, registers = old.databases.hours, old.databases.registers
    collections = (
        hours["journals"],
        hours["certificates"],
        registers["months"],
        registers["service_histories"],
        registers["series"],
    )
    return [
        list(rows.find({"kind": {"$ne": "page"}}, {"outbox": 0}).sort("_id"))
        for rows in collections
    ]


def search(old, *needles):
    """Return the collections and dead-letter queues that contain one of the texts."""
    texts = {}
    for service in SERVICES:
        database = old.databases.of(service)
        for name in database.list_collection_names():
            rows = list(database[name].find())
            if name == outbox.HISTORY:
                rows = [decode_body(row["body"]) for row in rows]
            texts[f"{service}.{name}"] = repr(rows)
    for handler in dead_letters.count_all(old.databases.of, old.amqp_uri):
        database = old.databases.of(handler.partition(".")[0])
        texts[handler] = repr(dead_letters.read(database, old.amqp_uri, handler))
    return {place for place, text in texts.items() if any(needle in text for needle in needles)}
