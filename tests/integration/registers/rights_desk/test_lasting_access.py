"""Access that was denied stays denied when people and organisations change.

``federation`` (federation.py) changes people and organisations in the volunteers service;
``deliver(order)`` passes the events on to the registers service. ``head`` leads the county's desk,
its team for confidential cases. A seat is a person's membership of a desk. ``add_member(home,
desk)`` appoints a person, ``request()`` records a help request as the head, and ``reads(person,
case)`` says whether the person can open it. A request can exclude people, or everyone who lives or
has a role in an organisation. ``card()`` makes an identity card number.

Excluding an organisation bars everyone tied to it, or to one below it, at any time since the
request was recorded. A seat needs a coordinator role that covers the desk, and ends for good
when that role is lost.
"""

import pytest

from tests.integration.registers.federation import (
    federation,
    newest_only,
    reversed_twice,
)
from tests.integration.registers.rights_desk.lasting_access_helpers import excluding, invite
from tests.integration.registers.rights_desk.office import office
from tests.support.samples import quick_first
from tests.unit.volunteers.samples import card

pytestmark = pytest.mark.slow

__all__ = ["federation", "office"]


def test_a_member_who_moves_away_stays_excluded_but_reads_later_cases(federation):
    member = federation.add_member(federation.village)
    earlier = federation.request(**excluding(federation.town))
    federation.edit(member, organisation_id=federation.county)
    later = federation.request(**excluding(federation.town))
    assert [federation.reads(member, case) for case in (earlier, later)] == [False, True]
    desk = federation.office.context.store.desks.tree().by_id[federation.county]
    stored = federation.office.database.help_requests.find_one({"_id": earlier.partition("/")[2]})
    assert desk.eligible_ids(stored) == [federation.head]


@pytest.mark.parametrize("order", quick_first(1, [newest_only, reversed_twice]))
@pytest.mark.parametrize("tie", ["home", "role"])
def test_a_member_who_joins_and_leaves_again_is_excluded(federation, tie, order):
    member = federation.add_member()
    case = federation.request(**excluding(federation.village))
    assert federation.reads(member, case)
    if tie == "home":
        federation.edit(member, organisation_id=federation.village)
        federation.edit(member, organisation_id=federation.county)
    else:
        federation.grant(member, federation.village, "organiser")
        federation.revoke(member, federation.village, "organiser")
    federation.deliver(order)
    assert not federation.reads(member, case)


def test_a_member_who_leaves_the_excluded_villages_desk_stays_excluded(federation):
    member = federation.add_member()
    seat = federation.appoint(member, federation.village)
    case = federation.request(**excluding(federation.village))
    federation.post(member, f"{seat}/end")
    assert not federation.reads(member, case)


@pytest.mark.parametrize("change", ["move", "close"])
def test_a_villages_people_stay_excluded_when_it_leaves_the_town(federation, change):
    resident, organiser = federation.add_member(federation.village), federation.add_member()
    federation.grant(organiser, federation.village, "organiser")
    case = federation.request(**excluding(federation.town))
    body = {"move": {"parent_id": federation.other_town}, "close": {"status": "closed"}}[change]
    federation.change("PATCH", f"/organisations/{federation.village}", body)
    federation.deliver(reversed_twice)
    assert not any(federation.reads(member, case) for member in (resident, organiser))


def test_a_merged_villages_exclusion_covers_its_successor_and_outlasts_an_undo(federation):
    members = [federation.add_member(key) for key in (federation.village, federation.other_village)]
    case = federation.request(**excluding(federation.village))
    assert [federation.reads(member, case) for member in members] == [False, True]
    for revision, successor_id in enumerate((federation.other_village, None), 1):
        federation.merge_organisation(federation.village, successor_id, revision)
        federation.deliver(reversed_twice)
        assert not any(federation.reads(member, case) for member in members)
    assert federation.reads(members[1], federation.request(**excluding(federation.village)))


def test_a_town_that_absorbs_an_excluded_village_keeps_its_own_readers(federation):
    members = [federation.add_member(key) for key in (federation.village, federation.town)]
    case = federation.request(**excluding(federation.village))
    federation.merge_organisation(federation.village, federation.town)
    federation.deliver()
    assert [federation.reads(member, case) for member in members] == [False, True]


@pytest.mark.parametrize("by", quick_first(1, ["id", "name", "organisation"]))
@pytest.mark.parametrize("change", ["rename", "merge", "undone merge", "new account"])
def test_an_excluded_person_who_is_appointed_later_reads_nothing(federation, by, change):
    number = card()
    person = federation.register(federation.village, name="郑大勇", number=number)
    exclusion = {
        "id": {"excluded_people": [{"person_id": person}]},
        "name": {"keep_from": "她丈夫郑大勇"},
        "organisation": excluding(federation.village),
    }[by]
    case, unrelated = federation.request(**exclusion), federation.request()
    if change == "rename":
        federation.edit(person, name="郑勇", organisation_id=federation.county)
    elif change == "new account":
        federation.delete(person)
        person = federation.register(name="郑勇", number=number)
    else:
        duplicate, person = person, federation.register(name="郑勇")
        federation.merge(duplicate, person)
        if change == "undone merge":
            federation.undo_merge(duplicate)
    federation.grant(person, federation.county)
    federation.deliver(reversed_twice)
    federation.appoint(person)
    assert [federation.reads(person, key) for key in (case, unrelated)] == [False, True]


@pytest.mark.parametrize("order", quick_first(1, [list, newest_only, reversed_twice]))
@pytest.mark.parametrize("loss", ["revocation", "suspension"])
def test_regaining_a_lost_role_does_not_restore_the_desk_seat(federation, loss, order):
    member, case = federation.add_member(), federation.request()
    if loss == "revocation":
        federation.revoke(member, federation.county)
        federation.grant(member, federation.county)
    else:
        federation.suspend_and_reinstate(member)
    federation.deliver(order)
    federation.deliver()
    assert not federation.reads(member, case)
    notices = federation.messages(federation.head, "desk_changed")
    assert [row["number"] for row in notices if row["change"] == "end"] == [
        federation.user(member).number
    ]
    federation.appoint(member)
    federation.deliver()
    assert federation.reads(member, case)


def test_a_seat_lasts_while_any_role_covers_the_desk(federation):
    member = federation.add_member(federation.town, federation.town)
    case = federation.request(member)
    federation.grant(member, federation.county)
    federation.revoke(member, federation.town)
    federation.deliver()
    assert federation.office.access(federation.user(member), case) == "content"
    federation.revoke(member, federation.county)
    federation.grant(member, federation.town)
    federation.deliver()
    assert [federation.reads(key, case) for key in (member, federation.head)] == [False, True]


def test_a_seat_ends_when_its_village_moves_out_of_the_members_town(federation):
    member = federation.add_coordinator(office_id=federation.town)
    seat = federation.appoint(member, federation.village)
    for parent_id in (federation.other_town, federation.town):
        federation.change("PATCH", f"/organisations/{federation.village}", {"parent_id": parent_id})
        federation.deliver()
    assert federation.office.ok(federation.user(federation.head), seat)["status"] == "ended"


def test_invitations_end_with_a_suspension_and_with_the_seat(federation):
    lawyer, member, case = federation.register(), federation.add_member(), federation.request()
    for adviser_id in (lawyer, member):
        invite(federation, case, adviser_id)
    assert federation.reads(lawyer, case)
    federation.suspend_and_reinstate(lawyer)
    federation.revoke(member, federation.county)
    federation.deliver(reversed_twice)
    assert not any(federation.reads(key, case) for key in (lawyer, member))
    assert federation.office.database.help_requests.find_one()["advisers"] == []
    invite(federation, case, lawyer)
    assert federation.reads(lawyer, case)
