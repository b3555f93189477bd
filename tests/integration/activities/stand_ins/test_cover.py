"""The last message of the person in charge about a role stays true.

``reported`` runs the job on two workers, and returns the changes reported to ``recipient``.
"""

import pytest

from services.activities.core.sign_ups.operations.cover import report_cover
from tests.integration.activities.samples import ORGANISER, shift_fields, shift_id_of
from tests.integration.activities.scenario import in_parallel
from tests.integration.activities.stand_ins.stand_ins_helpers import Shift


def reported(service, recipient=ORGANISER):
    events = service.publish_and_consume()
    in_parallel(lambda _: report_cover(context=service.context), 2)
    rows = [row["data"] for row in events + service.publish_events() if "change" in row["data"]]
    assert {row["volunteer_id"] for row in rows} <= {recipient}
    return [row["change"] for row in rows]


def withdraw(service, sign_up):
    path = f"/sign-ups/{sign_up['sign_up_id']}/withdraw"
    assert service.request("POST", path, {}, by=sign_up["volunteer_id"]).status_code == 200


@pytest.mark.parametrize("is_early", [False, True])
def test_stand_in_who_drops_out_is_reported_and_so_is_her_replacement(service, is_early):
    shift = Shift(service, is_early=is_early)
    shift.offer()
    taken = shift.take(service.put_volunteer()).json
    assert reported(service) == ["offered", "taken"]
    withdraw(service, taken)
    assert reported(service) == ["vacant"]
    service.sign_up(shift.id, service.put_volunteer())
    assert reported(service) == ["filled"]
    service.clock.advance(days=3)
    assert (reported(service), service.store.places.list_watched()) == ([], [])


@pytest.mark.parametrize(
    ("options", "state", "changes"),
    [
        ({}, {"status": "left", "closed": "deceased"}, ["vacant"]),
        ({"waiting": 1}, {"status": "suspended"}, []),
        ({"is_early": True}, {"status": "suspended"}, []),
    ],
)
def test_only_a_late_loss_that_nobody_fills_is_reported(service, options, state, changes):
    shift = Shift(service, **options)
    service.put_volunteer(shift.giver, revision=2, **state)
    assert reported(service) == changes


def test_merge_and_move_leave_vacancies_and_a_cancellation_does_not(service):
    roles = [{"name": "引导", "places": 2}, {"name": "打扫", "places": 2}]
    shifts = [shift_fields(service) | {"roles": roles}]
    activity = service.publish_activity(shifts=shifts, withdrawal_minutes=3 * 1440)
    guide, cleaner = (role["role_id"] for role in activity["shifts"][0]["roles"])
    kept, duplicate = people = service.put_volunteers(2)
    row, _ = (service.sign_up(shift_id_of(activity), key, guide).json for key in people)
    assert reported(service) == []
    merge = {"merged_into": kept, "merge_chain": [kept], "merge_targets": [kept]}
    service.put_volunteer(duplicate, revision=2, status="left", **merge)
    assert reported(service) == ["vacant"]
    path = f"/sign-ups/{row['sign_up_id']}/move"
    service.request("POST", path, {"role_id": cleaner}, by=service.organiser_headers())
    assert reported(service) == ["vacant"]
    for action, body in (("cancel", {"reason": "台风"}), ("take-back", None)):
        service.post_action(activity, action, body)
        assert reported(service) == []


def test_lost_applicant_and_lapsed_offer_are_reported(service):
    shift = Shift(service, mode="organiser_chooses")
    shift.offer()
    withdraw(service, shift.take(service.put_volunteer()).json)
    assert reported(service) == ["offered", "applied", "offered"]
    service.edit_activity(shift.activity, address="文化礼堂")
    assert reported(service) == ["offer_ended"]


def test_new_person_in_charge_learns_what_is_still_open(service):
    shift, successor = Shift(service, places=2), service.put_volunteer()
    shift.offer()
    withdraw(service, service.sign_up(shift.id, service.put_volunteer()).json)
    assert reported(service) == ["offered", "vacant"]
    service.edit_activity(shift.activity, person_in_charge_id=successor)
    assert reported(service, successor) == ["offered", "vacant"]
