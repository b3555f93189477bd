"""Only a shift's staff can open the check of a pair, and only for somebody who is on the shift."""

from tests.integration.activities.samples import problem_type, shift_and_role_ids, shift_fields


def open_check(service, shift_id, volunteer_id, by=None):
    path = f"/shifts/{shift_id}/pairs/{volunteer_id}/check"
    return service.request("POST", path, by=by or service.organiser_headers())


def test_either_side_of_a_pair_can_be_checked_while_it_has_a_place(service):
    shift_id, _ = shift_and_role_ids(
        service.publish_activity(shifts=[shift_fields(service, places=3)])
    )
    account, absent_account, stranger = service.put_volunteers(3)
    absent_record = service.put_volunteer(claimant_ids=[account])
    record = service.put_volunteer(claimant_ids=[absent_account])
    rows = [service.sign_up(shift_id, key).json for key in (account, record, stranger)]
    listed = service.request("GET", f"/shifts/{shift_id}/pairs", by=service.organiser_headers())
    assert listed.json["volunteer_ids"] == sorted([account, record])
    service.request("POST", f"/sign-ups/{rows[1]['sign_up_id']}/withdraw", by=record)
    service.publish_events()
    for key in (stranger, absent_record, absent_account, record):
        assert problem_type(open_check(service, shift_id, key)) == "nothing-to-check"
    assert open_check(service, shift_id, account, by=stranger).status_code == 403
    assert open_check(service, shift_id, account).status_code == 204
    assert [event["data"]["volunteer_id"] for event in service.publish_events()] == [account]
    service.clock.advance(days=11)
    assert problem_type(open_check(service, shift_id, account)) == "nothing-to-check"
