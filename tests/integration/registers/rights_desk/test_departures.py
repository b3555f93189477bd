"""Losing a staff role suspends a person's pairings and invitations until somebody confirms them.

``federation`` joins the real volunteers service to the registers service. Its ``head`` coordinates
the county and leads its desk.
"""

from datetime import UTC, datetime, timedelta

import pytest

from services.registers.jobs import jobs
from services.registers.store.migrations import suspend_departed_staff
from shared.ids import new_id
from shared.storage.format import Migration
from shared.storage.outbox import unpack_events
from tests.integration.registers.federation import federation, newest_only, reversed_twice
from tests.integration.registers.rights_desk.lasting_access_helpers import invite
from tests.integration.registers.rights_desk.office import office
from tests.integration.registers.rights_desk.powers_helpers import replicated_powers
from tests.support.migrations import check_migration

__all__ = ["federation", "office"]


def pair(federation, **helper):
    """Pair a helper with a new family of the county, and return the paths of both records."""
    values = {"name": new_id(), "types": ["illness"], "consent": "self"}
    family = federation.post(
        federation.head, "families", organisation_id=federation.county, **values
    )
    pairing = federation.post(federation.head, "pairings", family_id=family["family_id"], **helper)
    return f"families/{family['family_id']}", f"pairings/{pairing['pairing_id']}"


def leave(federation, person_id, office_id=None, role="coordinator", order=list):
    federation.revoke(person_id, office_id or federation.county, role)
    federation.deliver(order)


def tasks(federation, kind, person_id=None):
    user = federation.user(person_id or federation.head)
    items = federation.office.ok(user, "today/registers")["items"]
    return [task for task in items if task["kind"] == kind]


@pytest.mark.parametrize("role", ["organiser", "coordinator", "administrator"])
def test_pairing_waits_for_a_coordinator_once_its_visitor_has_lost_her_role(federation, role):
    cadre = federation.register()
    federation.grant(cadre, federation.county, role)
    family, pairing = pair(federation, volunteer_id=cadre)
    leave(federation, cadre, role=role, order=reversed_twice)
    assert not any(federation.reads(cadre, record) for record in (family, pairing))
    assert len(tasks(federation, "suspended_pairing")) == 1
    federation.post(federation.head, f"{pairing}/confirm_visitor", volunteer_id=cadre)
    federation.edit(cadre, organisation_id=federation.town)  # repeats the loss in its event
    federation.deliver()
    assert federation.reads(cadre, family)
    assert not tasks(federation, "suspended_pairing")


def test_each_departure_needs_its_own_confirmation(federation):
    cadre = federation.add_coordinator()
    family, pairing = pair(federation, volunteer_id=cadre)
    leave(federation, cadre)
    federation.post(federation.head, f"{pairing}/confirm_visitor", volunteer_id=cadre)
    federation.grant(cadre, federation.county)
    leave(federation, cadre, order=newest_only)
    assert not federation.reads(cadre, family)


def test_pairing_made_after_the_departure_or_while_she_keeps_her_job_stays(federation):
    former, serving = federation.add_coordinator(), federation.add_coordinator()
    federation.grant(serving, federation.county, "administrator")
    leave(federation, former)
    families = {key: pair(federation, volunteer_id=key)[0] for key in (former, serving)}
    leave(federation, serving)
    federation.edit(former, organisation_id=federation.town)
    federation.deliver()
    assert all(federation.reads(key, family) for key, family in families.items())


def test_what_she_had_before_the_role_goes_on(federation):
    volunteer, case = federation.register(), federation.request()
    family, _ = pair(federation, volunteer_id=volunteer)
    invite(federation, case, volunteer)
    federation.grant(volunteer, federation.town, "organiser")
    leave(federation, volunteer, federation.town, "organiser")
    assert all(federation.reads(volunteer, record) for record in (family, case))
    assert not tasks(federation, "suspended_pairing")


def test_my_pairings_is_true_while_one_of_two_is_confirmed(federation):
    cadre = federation.add_coordinator()
    pairings = [pair(federation, volunteer_id=cadre)[1] for _ in range(2)]
    leave(federation, cadre)
    browser = federation.office.browser(federation.user(cadre))
    for pairing in pairings:
        browser.get("/pairings").mustcontain("At least one pairing", no="no pairings")
        federation.post(federation.head, f"{pairing}/confirm_visitor", volunteer_id=cadre)
    browser.get("/pairings").mustcontain(no="At least one pairing")


def test_older_pairing_that_she_took_over_in_the_job_is_suspended(federation):
    family, pairing = pair(federation, volunteer_id=federation.register())
    cadre, head = federation.add_coordinator(), federation.user(federation.head)
    federation.deliver()
    response = federation.office.call(head, pairing, {"volunteer_id": cadre}, "PUT")
    assert response.status_code == 200, response.text
    leave(federation, cadre)
    assert not federation.reads(cadre, family)


def test_pairing_from_before_a_promotion_is_suspended_when_she_leaves(federation):
    cadre = federation.add_coordinator(office_id=federation.town)
    family, _ = pair(federation, volunteer_id=cadre)
    federation.grant(cadre, federation.county)
    leave(federation, cadre, federation.town)
    assert federation.reads(cadre, family)
    leave(federation, cadre)
    assert not federation.reads(cadre, family)


def test_naming_another_visitor_ends_the_task(federation):
    cadre, successor = federation.add_coordinator(), federation.register()
    family, pairing = pair(federation, volunteer_id=cadre)
    leave(federation, cadre)
    head = federation.user(federation.head)
    for key, other in ((successor, cadre), (cadre, successor)):
        assert (
            federation.office.call(head, pairing, {"volunteer_id": key}, "PUT").status_code == 200
        )
        assert (federation.reads(key, family), federation.reads(other, family)) == (True, False)
        assert not tasks(federation, "suspended_pairing")


@pytest.mark.parametrize("is_named", [True, False])
def test_team_goes_on_without_its_departed_member(federation, is_named):
    cadre, teammate = federation.add_coordinator(), federation.register()
    body = {"name": new_id(), "organisation_id": federation.county}
    team_id = federation.change("POST", "/teams", body)["team_id"]
    for key in (cadre, teammate):
        federation.change("PUT", f"/teams/{team_id}/members/{key}")
    visitors = [{"volunteer_id": key} for key in (cadre, teammate) if is_named]
    family, pairing = pair(federation, team_id=team_id, visitors=visitors)
    leave(federation, cadre)
    assert [federation.reads(key, family) for key in (cadre, teammate)] == [False, True]
    assert tasks(federation, "suspended_pairing" if is_named else "pairing_member")
    step = "confirm_visitor" if is_named else "confirm_member"
    federation.post(federation.head, f"{pairing}/{step}", volunteer_id=cadre)
    assert federation.reads(cadre, family)


def test_pairing_of_her_merged_duplicate_is_suspended_too(federation):
    duplicate, cadre = federation.register(), federation.add_coordinator()
    family, pairing = pair(federation, volunteer_id=duplicate)
    federation.merge(duplicate, cadre)
    federation.post(federation.head, f"{pairing}/confirm_merged")
    leave(federation, cadre)
    assert not federation.reads(cadre, family)
    federation.undo_merge(duplicate)
    federation.deliver()
    assert federation.reads(duplicate, family)
    assert not tasks(federation, "suspended_pairing")


def test_desk_decides_whether_a_towns_former_cadre_still_advises(federation):
    cadre = federation.add_coordinator(office_id=federation.town)
    outsider, case = federation.add_coordinator(), federation.request()
    invite(federation, case, cadre)
    leave(federation, cadre, federation.town)
    assert not federation.reads(cadre, case)
    assert len(tasks(federation, "suspended_adviser")) == 1
    assert not tasks(federation, "suspended_adviser", outsider)
    federation.post(federation.head, f"{case}/confirm_adviser", adviser_id=cadre)
    assert federation.reads(cadre, case)
    assert not tasks(federation, "suspended_adviser")


def test_what_is_suspended_is_not_published_as_a_power(federation):
    work = next(job.work for job in jobs(federation.office.context) if job.name == "publish_powers")
    cadre = federation.add_coordinator(office_id=federation.town)
    invite(federation, federation.request(), cadre)
    _, pairing = pair(federation, volunteer_id=cadre)
    work()
    leave(federation, cadre, federation.town)
    work()
    assert federation.office.database.published_powers.find_one({"_id": cadre})["powers"] == []
    federation.post(federation.head, f"{pairing}/confirm_visitor", volunteer_id=cadre)
    assert replicated_powers(federation, cadre) == [("pairing", federation.county)]


def test_list_of_powers_does_not_wait_for_the_other_services(federation):
    member = federation.add_member()
    pair(federation, volunteer_id=member)
    assert {kind for kind, _ in replicated_powers(federation, member)} == {
        "role",
        "desk_seat",
        "pairing",
    }
    federation.revoke(member, federation.county)
    assert federation.change("GET", f"/grants/{member}/powers")["items"] == []


def test_upgrade_suspends_what_earlier_departures_left_open(make_database):
    left_at = datetime(2026, 6, 1, tzinfo=UTC)
    loss = {"organisation_id": "t", "remaining_ids": [], "at": left_at.isoformat()}
    earlier, later = left_at - timedelta(days=1), left_at + timedelta(days=1)
    record = {"organisation_id": "t", "organisation_path": "/t/", "status": "open", "at": earlier}
    before = {
        "organisations": [{"_id": "t", "path": "/t/"}],
        "people": [{"_id": "mei", "roles": [], "role_losses": [loss]}],
        "pairings": [
            {"_id": "a", **record, "volunteer_id": "mei"},
            {"_id": "b", **record, "volunteer_id": "mei", "at": later},
            {"_id": "c", **record, "confirmed_ids": ["lan", "mei"]},
        ],
        "help_requests": [
            {"_id": key, **record, "advisers": [{"id": "mei", "at": at, "until": "2027-05-01"}]}
            for key, at in (("a", earlier), ("b", later))
        ],
    }
    after = check_migration(make_database("old"), Migration(21, "", suspend_departed_staff), before)
    assert [row.get("suspended_ids") for row in after["pairings"]] == [["mei"], None, None]
    assert after["pairings"][2]["confirmed_ids"] == ["lan"]
    assert [row.get("suspended_ids") for row in after["help_requests"]] == [["mei"], None]


def test_the_visitor_is_told_when_her_pairing_is_confirmed(federation):
    cadre = federation.add_coordinator()
    _, pairing = pair(federation, volunteer_id=cadre)
    leave(federation, cadre)
    federation.post(federation.head, f"{pairing}/confirm_visitor", volunteer_id=cadre)
    stored = federation.office.database.pairings.find_one()
    told = [
        event["data"]
        for event in unpack_events(stored.get("outbox", ()))
        if event["type"] == "registers.pairing_confirmed"
    ]
    assert told == [{"volunteer_id": cadre, "number": stored["number"]}]
