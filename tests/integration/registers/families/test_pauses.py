"""A pause of visits follows a person across accounts, and is hidden from excluded members.

A pause bars an accused volunteer from visiting families. Desk members who are excluded from the
case with the allegation, such as his ``sister``, must not see the pause either.

``federation`` (federation.py) changes people and organisations in the volunteers service;
``deliver(order)`` passes the events on to the registers service. ``head`` leads the county's desk,
its team for confidential cases. ``reads(person, case)`` says whether the person can open the case,
and ``card()`` makes an identity card number.
"""

from dataclasses import replace

import bson
import pytest

from services.registers.casework.families.cases.pauses import maintain_pauses
from services.volunteers.core.accounts.operations.key_renewal import renew_identity_keys
from services.volunteers.store import Store
from tests.integration.registers.families.pauses_helpers import can_visit, pause, report
from tests.integration.registers.federation import federation
from tests.integration.registers.rights_desk.office import REASON, office
from tests.support.samples import quick_first
from tests.support.shared_apps import find_everywhere
from tests.unit.volunteers.samples import card

__all__ = ["federation", "office"]
NAME, PHONE = "郑大勇", "13900001234"


def returns(federation, person_id=None):
    """Count the notices to a member (by default the head) that a paused person is back."""
    return len(federation.messages(person_id or federation.head, "paused_volunteer_returned"))


@pytest.mark.parametrize(
    "link",
    quick_first(
        2, ["named incident", "his name", "no name", "later exclusion", "later case", "own list"]
    ),
)
def test_an_excluded_member_can_neither_read_nor_lift_the_pause(federation, link):
    sister, accused = federation.add_member(), federation.register(name=NAME)
    excluded = {"excluded_people": [{"person_id": sister}]}
    what = f"{NAME}触摸儿童" if link in ("his name", "later case") else "走访人触摸儿童"
    if link == "later exclusion":
        incident, case = report(federation, what), pause(federation, accused)
        assert federation.reads(sister, case)
        federation.post(
            federation.head, f"incidents/{incident}/exclude", person_id=sister, **REASON
        )
    elif link == "later case":
        case = pause(federation, accused)
        federation.request(story=what, **excluded)
    elif link == "own list":
        case = pause(federation, accused, **excluded)
    else:
        incident = report(federation, what, **excluded)
        named = {"incident_id": incident} if link == "named incident" else {}
        case = pause(federation, accused, **named)
    office, user = federation.office, federation.user(sister)
    for path, body in (("", None), ("/history", None), ("/lift", REASON)):
        assert office.refusal(user, case + path, body) == "no-such-case"
    assert office.ok(user, "visit-pauses")["items"] == []
    federation.suspend_and_reinstate(accused)
    assert not can_visit(federation, accused)
    assert (returns(federation), returns(federation, sister)) == (1, 0)
    federation.post(federation.head, f"{case}/lift", **REASON)
    assert can_visit(federation, accused)


def test_a_member_excluded_from_an_unrelated_case_reads_the_pause(federation):
    member, accused = federation.add_member(), federation.register(name=NAME)
    federation.request(excluded_people=[{"person_id": member}])
    report(federation, f"{NAME}触摸儿童")
    assert federation.reads(member, pause(federation, accused))


def test_an_excluded_member_can_neither_link_nor_detect_the_case(federation):
    sister, accused = federation.add_member(), federation.register(name=NAME)
    incident = report(federation, f"{NAME}触摸儿童", excluded_people=[{"person_id": sister}])
    body = {"volunteer_id": accused, "organisation_id": federation.county, "incident_id": incident}
    refusal = federation.office.refusal(federation.user(sister), "visit-pauses", body | REASON)
    assert refusal == "unknown-linked-case"
    assert federation.reads(sister, pause(federation, accused, sister))


def test_a_pause_moves_up_when_its_whole_desk_is_excluded(federation):
    member = federation.add_member(federation.town, federation.town)
    accused, incident = federation.register(), report(federation, "走访人触摸儿童", member)
    case = pause(federation, accused, member, federation.town, incident_id=incident)
    assert not federation.reads(federation.head, case)
    federation.post(member, f"incidents/{incident}/recuse", **REASON)
    for _ in range(2):
        maintain_pauses(context=federation.office.context)
    assert [federation.reads(key, case) for key in (member, federation.head)] == [False, True]
    assert len(federation.messages(federation.head, "pause_moved_up")) == 1


@pytest.mark.parametrize(
    "route",
    quick_first(
        1, ["same number", "same name and phone", "number corrected later", "number replaced"]
    ),
)
def test_a_pause_follows_the_person_to_a_new_account(federation, route):
    number = card()
    old = federation.register(name=NAME, phone=PHONE, number=number)
    case = pause(federation, old)
    if route == "number replaced":
        federation.edit(old, identity={"kind": "resident_card", "number": card()})
    else:
        federation.delete(old)
    if route == "same name and phone":
        new = federation.register(name=NAME, phone=PHONE)
    elif route == "number corrected later":
        new = federation.register()
        assert can_visit(federation, new)
        federation.edit(new, identity={"kind": "resident_card", "number": number})
    else:
        new = federation.register(number=f"{number[:6]} {number[6:].lower()}")
    assert not can_visit(federation, new)
    assert can_visit(federation, federation.register(name=NAME))
    assert returns(federation) == 1
    page = federation.office.browser(federation.user(federation.head)).get(f"/desk/{case}")
    assert "still paused" in page
    hashes = federation.volunteers_app.store.people.get(old)["former_identities"]
    elsewhere = b"".join(map(bson.encode, find_everywhere(federation.office.database)))
    elsewhere += str(federation.volunteers_app.events()).encode()
    assert not any(secret.encode() in elsewhere for secret in (number, *hashes))
    federation.post(federation.head, f"{case}/lift", **REASON)
    assert can_visit(federation, new)


def test_a_pause_of_a_deleted_account_reaches_the_persons_third_account(federation):
    number = card()
    first = federation.register(number=number)
    federation.delete(first)
    federation.delete(federation.register(number=number, name=NAME, phone=PHONE))
    third = federation.register(name=NAME, phone=PHONE)
    case = pause(federation, first)
    assert not can_visit(federation, third)
    federation.grant(third, federation.county)
    federation.appoint(third)
    assert not federation.reads(third, case)


@pytest.mark.parametrize("ordered", ["before", "during"])
def test_undoing_a_merge_frees_the_survivor_only_if_the_pause_predates_it(federation, ordered):
    duplicate, survivor = federation.register(), federation.register()
    if ordered == "before":
        pause(federation, duplicate)
    federation.merge(duplicate, survivor)
    if ordered == "during":
        pause(federation, survivor)
    assert not can_visit(federation, survivor)
    federation.undo_merge(duplicate)
    assert not can_visit(federation, duplicate)
    assert can_visit(federation, survivor) == (ordered == "before")


def test_the_hashes_of_a_deleted_account_survive_key_rotation(federation):
    number, volunteers_app = card(), federation.volunteers_app
    old = federation.register(number=number)
    federation.delete(old)
    successor = volunteers_app.store.people.get(federation.register(number=number))
    del successor["former_account_ids"]
    identity, index = {2: b"c" * 32}, {2: b"d" * 32}
    both = replace(
        volunteers_app.settings,
        identity_keys={**volunteers_app.settings.identity_keys, **identity},
        blind_index_keys={**volunteers_app.settings.blind_index_keys, **index},
    )
    copy = volunteers_app.store.database.client[f"{volunteers_app.store.database.name}_copy"]
    try:
        for name in ("people", "data_keys"):
            copy[name].insert_many(volunteers_app.store.database[name].find())
        renew_identity_keys(store=Store(copy, both))
        store = Store(
            copy, replace(volunteers_app.settings, identity_keys=identity, blind_index_keys=index)
        )
        successor["identity"] = store.people.get(successor["_id"])["identity"]
        [linked] = store.former_identities.with_former_accounts([successor])
    finally:
        copy.client.drop_database(copy.name)
    assert linked["former_account_ids"] == [old]
