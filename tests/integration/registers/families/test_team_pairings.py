"""A whole team's pairing opens a family only to members whom its coordinators approved.

``federation`` joins the real volunteers service to the registers service. Its ``head`` coordinates
the county, where the family is recorded.
"""

from typing import NamedTuple

import pytest

from services.registers.store.migrations import confirm_present_members
from shared.ids import new_id
from shared.storage.format import Migration
from tests.integration.registers.families.village import TEAM
from tests.integration.registers.federation import federation, reversed_twice
from tests.integration.registers.rights_desk.office import office
from tests.integration.registers.rights_desk.powers_helpers import replicated_powers
from tests.support.migrations import check_migration

__all__ = ["federation", "office"]


class Paired(NamedTuple):
    team: str
    member: str
    family: str
    pairing: str


@pytest.fixture
def paired(federation):
    member, body = federation.register(), {"name": new_id(), "organisation_id": federation.county}
    team_id = federation.change("POST", "/teams", body)["team_id"]
    federation.change("PUT", f"/teams/{team_id}/members/{member}")
    family = {"name": "李秀兰", "types": ["illness"], "consent": "self"}
    family["organisation_id"] = federation.county
    family_id = federation.post(federation.head, "families", **family)["family_id"]
    pairing = federation.post(federation.head, "pairings", family_id=family_id, team_id=team_id)
    paths = (f"families/{family_id}", f"pairings/{pairing['pairing_id']}")
    return Paired(f"/teams/{team_id}", member, *paths)


def list_waiting(federation):
    federation.deliver(reversed_twice)
    tasks = federation.office.ok(federation.user(federation.head), "today/registers")["items"]
    tasks = [task for task in tasks if task["kind"] == "pairing_member"]
    return [task["actions"][0]["values"]["volunteer_id"] for task in tasks]


@pytest.mark.parametrize("way", ["added", "made leader", "merged"])
def test_later_member_reads_the_family_only_once_confirmed(federation, paired, way):
    spare, power = federation.register(), ("pairing", federation.county)
    assert list_waiting(federation) == []
    assert federation.reads(paired.member, paired.family)
    if way == "added":
        federation.change("PUT", f"{paired.team}/members/{spare}")
    elif way == "made leader":
        federation.change("PATCH", paired.team, {"leader_ids": [spare]})
    else:
        federation.merge(paired.member, spare)
    federation.deliver()
    assert not federation.reads(spare, paired.family)
    assert not federation.reads(spare, paired.pairing)
    assert list_waiting(federation) == [spare]
    assert power not in replicated_powers(federation, spare)

    federation.post(federation.head, f"{paired.pairing}/confirm_member", volunteer_id=spare)
    assert federation.reads(spare, paired.family)
    assert list_waiting(federation) == []
    assert power in replicated_powers(federation, spare)


def test_undone_merge_restores_the_member_and_ends_the_other_confirmation(federation, paired):
    kept = federation.register()
    federation.merge(paired.member, kept)
    federation.post(federation.head, f"{paired.pairing}/confirm_member", volunteer_id=kept)
    federation.undo_merge(paired.member)
    federation.deliver()
    federation.change("PUT", f"{paired.team}/members/{kept}")
    assert list_waiting(federation) == [kept]
    assert federation.reads(paired.member, paired.family)
    assert not federation.reads(kept, paired.family)


@pytest.mark.parametrize("way", ["leaves", "is erased"])
def test_confirmation_ends_with_the_membership(federation, paired, way):
    if way == "leaves":
        federation.change("DELETE", f"{paired.team}/members/{paired.member}")
    else:
        federation.delete(paired.member)
    assert list_waiting(federation) == []
    pairing = federation.office.database.pairings.find_one()
    assert (pairing["status"], pairing["confirmed_ids"]) == ("open", [])


def pair_team(village):
    family_id = village.add_family()
    pairing_id = village.post("pairings", family_id=family_id, team_id=TEAM)["pairing_id"]
    return f"families/{family_id}", f"pairings/{pairing_id}"


def statuses(village, pairing):
    return {row["name"]: row["status"] for row in village.get(f"{pairing}/members")["items"]}


def test_waiting_member_gets_an_explanation_and_the_coordinator_a_button(village):
    family, pairing = pair_team(village)
    member, pairing_id = village.add_volunteer("周敏"), pairing.partition("/")[2]
    village.replicate(member, organisation_path="/elsewhere/")
    page = village.browser(member).get("/pairings")
    page.mustcontain("爱心妈妈队", "确认", no=["李秀兰", pairing_id, "没有结对"])
    assert village.refusal("visits/start", member, pairing_id=pairing_id) == "member-not-confirmed"

    assert "爱心妈妈队" in str(village.get("today/registers")["items"])
    page = village.browser().get(f"/desk/{pairing}")
    [form] = [form for form in page.forms.values() if form.action.endswith("/confirm_member")]
    form.submit().follow().mustcontain("周敏", "· 已确认", "该队员可在“我的结对”中看到")
    assert village.can_open(family, member)
    village.browser(member).get("/pairings").mustcontain("李秀兰", "开始走访")


def test_only_the_familys_coordinators_decide_and_only_on_members(village):
    teammate = village.add_volunteer("甲")
    _, pairing = pair_team(village)
    spare = village.add_volunteer("乙")
    body = {"volunteer_id": spare.volunteer_id}
    for by in (spare, teammate, village.county, village.neighbour):
        assert village.call("POST", f"{pairing}/confirm_member", by, json=body).status_code > 400
        assert village.call("GET", f"{pairing}/members", by).status_code in (403, 404)
    outsider = village.county.volunteer_id
    assert village.refusal(f"{pairing}/confirm_member", volunteer_id=outsider) == "not-in-team"
    assert statuses(village, pairing) == {"甲": "confirmed", "乙": "waiting"}


def test_declining_ends_the_task_or_the_access_and_can_be_reversed(village):
    first = village.add_volunteer("甲")
    family, pairing = pair_team(village)
    later = village.add_volunteer("乙")
    for member in (first, later):
        village.post(f"{pairing}/decline_member", volunteer_id=member.volunteer_id)
        assert not village.can_open(family, member)
    assert "pairing_member" not in {row["kind"] for row in village.get("today/registers")["items"]}
    village.post(f"{pairing}/confirm_member", volunteer_id=later.volunteer_id)
    assert statuses(village, pairing) == {"甲": "declined", "乙": "confirmed"}


def test_only_an_edit_that_returns_to_the_whole_team_approves_its_members(village):
    first = village.add_volunteer("甲")
    family, pairing = pair_team(village)
    later = village.add_volunteer("乙")
    for change, expected in (
        ({"every_days": 14}, [True, False]),
        ({"visitors": [{"volunteer_id": later.volunteer_id}]}, [False, True]),
        ({"visitors": []}, [True, True]),
    ):
        assert village.call("PUT", pairing, json=change).status_code == 200
        assert [village.can_open(family, by) for by in (first, later)] == expected


def test_migration_confirms_the_present_members_of_whole_team_pairings(make_database):
    whole = {"_id": "a", "status": "open", "family_id": "f", "team_id": "t", "visitors": []}
    others = [
        whole | {"_id": "b", "visitors": [{"volunteer_id": "mei"}]},
        whole | {"_id": "c", "family_id": None},
        whole | {"_id": "d", "team_id": None, "volunteer_id": "mei"},
        whole | {"_id": "e", "status": "ended"},
    ]
    people = [{"_id": "mei", "team_ids": ["t"]}, {"_id": "lan", "team_ids": ["u"]}]
    before = {"pairings": [whole, *others], "people": people}
    after = check_migration(make_database("old"), Migration(7, "", confirm_present_members), before)
    assert after["pairings"] == [whole | {"confirmed_ids": ["mei"]}, *others]
