"""Seats, invitations and pairings are powers: published by kind, and not passed on by a merge.

``federation`` joins the real volunteers service to the registers service.
"""

from services.registers.jobs import jobs
from services.volunteers.core.accounts.operations.confirmation import vouch_for_password
from tests.integration.registers.federation import federation
from tests.integration.registers.rights_desk.lasting_access_helpers import invite
from tests.integration.registers.rights_desk.office import office
from tests.integration.registers.rights_desk.powers_helpers import replicated_powers
from tests.integration.volunteers.claimants import codes_sent_to, file_claim
from tests.support.weak_sessions import WEAK_SESSIONS, session_headers
from tests.unit.volunteers.samples import registration_body

__all__ = ["federation", "office"]


def task_kinds(federation, person_id):
    federation.deliver()
    tasks = federation.office.ok(federation.user(person_id), "today/registers")["items"]
    return {task["kind"] for task in tasks if task["kind"].startswith("merged_")}


def add_pairing(federation, helper):
    family = {"name": "李秀兰", "types": ["illness"], "consent": "self"}
    family = federation.post(
        federation.head, "families", organisation_id=federation.county, **family
    )
    values = {"family_id": family["family_id"], "volunteer_id": helper}
    pairing = federation.post(federation.head, "pairings", **values)
    return f"families/{family['family_id']}", f"pairings/{pairing['pairing_id']}"


def test_volunteers_service_learns_each_kind_while_it_is_in_force(federation, clock):
    helper, county = federation.register(), federation.county
    invite(federation, federation.request(), helper)
    _, pairing = add_pairing(federation, helper)
    assert ("desk_seat", county) in replicated_powers(federation, federation.head)
    assert replicated_powers(federation, helper) == [("adviser", None), ("pairing", county)]
    federation.post(federation.head, f"{pairing}/end")
    assert replicated_powers(federation, helper) == [("adviser", None)]
    clock.advance(days=400)
    assert replicated_powers(federation, helper) == []


def test_running_job_withdraws_an_ended_pairing_and_an_expired_invitation(federation, clock):
    work = next(job.work for job in jobs(federation.office.context) if job.name == "publish_powers")
    helper = federation.register()

    def publish():
        work()
        row = federation.office.database.published_powers.find_one({"_id": helper})
        return [power["kind"] for power in row["powers"]]

    work()
    invite(federation, federation.request(), helper)
    assert publish() == ["adviser"]
    _, pairing = add_pairing(federation, helper)
    assert publish() == ["adviser", "pairing"]
    federation.post(federation.head, f"{pairing}/end")
    assert publish() == ["adviser"]
    clock.advance(days=400)  # nothing is written when an invitation's last day passes
    assert publish() == []


def test_weak_session_is_told_how_to_open_a_family(federation, token_keys, clock):
    helper = federation.register()
    family, _ = add_pairing(federation, helper)
    client = federation.office.app.test_client()
    for problem, session in WEAK_SESSIONS.items():
        headers = session_headers(helper, token_keys, clock, **session)
        for path in (family, f"families/{'0' * 24}"):
            response = client.get(f"/api/v1/{path}", headers=headers)
            assert response.json.get("type") == f"/problems/{problem}"


def test_claim_that_overtakes_the_list_of_powers_opens_no_case(federation):
    volunteers, client = federation.volunteers_app, federation.office.app.test_client()
    body = registration_body(federation.county, phone="13712345678")
    entry = {name: value for name, value in body.items() if name != "password"}
    helper = federation.change("POST", "/volunteers/enter", entry)["volunteer_id"]
    case = federation.request()
    invite(federation, case, helper)
    family, _ = add_pairing(federation, helper)

    def read_both():
        federation.tick()
        headers = volunteers.sign_in(body["phone"])
        responses = [client.get(f"/api/v1/{path}", headers=headers) for path in (family, case)]
        return {response.json.get("type") or response.status_code for response in responses}

    claim = file_claim(volunteers, body)
    federation.change("PUT", f"{claim}/code", {"code": codes_sent_to(volunteers, helper)[-1]})
    assert read_both() == {"/problems/confirmation-needed"}
    witness = federation.add_coordinator()
    vouch_for_password(helper, actor=federation.user(witness), context=volunteers.context)
    assert read_both() == {200}


def test_kept_profile_uses_a_pairing_only_once_confirmed_and_until_the_undo(federation):
    helper, kept = federation.register(), federation.register()
    family, pairing = add_pairing(federation, helper)
    federation.merge(helper, kept)
    assert task_kinds(federation, federation.head) == {"merged_pairing"}
    assert not federation.reads(kept, family)
    federation.post(federation.head, f"{pairing}/confirm_merged")
    assert federation.reads(kept, family)
    assert task_kinds(federation, federation.head) == set()
    assert replicated_powers(federation, kept) == [("pairing", federation.county)]
    federation.undo_merge(helper)
    federation.deliver()
    assert (federation.reads(helper, family), federation.reads(kept, family)) == (True, False)
    assert replicated_powers(federation, kept) == []


def test_desk_is_asked_to_invite_the_kept_profile_of_a_merged_adviser(federation):
    lawyer, kept, case = federation.register(), federation.register(), federation.request()
    outsider = federation.add_coordinator()
    invite(federation, case, lawyer)
    federation.merge(lawyer, kept)
    assert task_kinds(federation, federation.head) == {"merged_adviser"}
    assert task_kinds(federation, outsider) == set()
    assert not federation.reads(kept, case)
    invite(federation, case, kept)
    assert task_kinds(federation, federation.head) == set()
    federation.undo_merge(lawyer)
    federation.deliver()
    assert federation.reads(lawyer, case)
