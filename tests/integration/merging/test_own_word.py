"""After a merge, the minutes for which only the volunteer vouches are held, and the others stay.

``her`` is a coordinator of the town, and ``second`` her other profile. ``system`` is described in
test_following_merges.py. Its "organiser" and "coordinator" are her colleagues.
"""

from datetime import datetime, timedelta

import pytest

from deploy.admin.refill import handlers_needing_replay
from shared.health import bus_store
from tests.integration.volunteers.claimants import add_listed

REASON = "已对照签到表核对"
VENUE = {"latitude": 38.0428, "longitude": 114.5149}


class Shift:
    """A shift that has just begun, in which ``second`` has a place."""

    def __init__(self, system, hours=1, *, is_in_charge=False, **fields):
        self.system = system
        self.her, self.second = system.register(2)
        grant = {"volunteer_id": self.her, "role": "coordinator", "organisation_id": system.town}
        system.call("volunteers", "POST /grants", "administrator", **grant)
        system.clock.advance(days=1)
        system.deliver()
        if is_in_charge:
            fields["person_in_charge_id"] = self.her
        self.id = system.shift(hours, **fields)
        self.start = datetime.fromisoformat(system.activity["shifts"][0]["start"])
        system.call("activities", f"POST /shifts/{self.id}/sign-ups", self.second)
        system.clock.advance(hours=1)

    def at(self, hours):
        return (self.start + timedelta(hours=hours)).isoformat()

    def show_code(self, presenter):
        return self.system.call("activities", f"GET /shifts/{self.id}/code", presenter)

    def scan(self, route, presenter, form="token"):
        code = self.show_code(presenter)
        proofs = {
            "token": {"token": code["url"]},
            "digits": {"shift_id": self.id, "digits": code["digits"]},
        }
        result = self.system.call("activities", f"POST /{route}", self.second, **proofs[form])
        self.attendance_id = result["attendance_id"]

    def serve(self, presenter, form="token", hours=1):
        self.scan("check-ins", presenter, form)
        self.system.clock.advance(hours=hours)
        self.scan("check-outs", presenter, form)
        self.system.clock.advance(hours=5)
        self.system.deliver()

    def correct(self, submitter, approver, *, end=1, **line):
        """Correct the past shift, and approve that. Its last events are left undelivered."""
        body = self._build_correction(end, line)
        batch = self.system.call("activities", "POST /attendances/corrections", submitter, **body)
        self._approve(batch, approver)
        return batch["batch_id"]

    def preview_gain(self, *, end, **line):
        """Return the minutes that she gains by the preview of a correction."""
        body = self._build_correction(end, line)
        route = "POST /attendances/corrections/preview"
        return self.system.call("activities", route, "organiser", **body)["differences"][self.her]

    def undo_correction(self, batch_id, approver):
        route = f"POST /attendances/corrections/{batch_id}/undo"
        self._approve(self.system.call("activities", route, "organiser"), approver)
        self.system.deliver()

    def _build_correction(self, end, line):
        return {
            "shifts": [{"shift_id": self.id, "end": self.at(end)}],
            "lines": [{"attendance_id": self.attendance_id, **line}] if line else [],
            "reason": REASON,
        }

    def _approve(self, batch, approver):
        self.system.deliver()
        route = f"/back-entries/batches/{batch['batch_id']}"
        proof = self.system.call("hours", f"GET {route}", approver)["proof_sha256"]
        self.system.call("hours", f"POST {route}/approve", approver, proof_sha256=proof)

    def revise(self, by, **body):
        route = f"POST /attendances/{self.attendance_id}/correct"
        self.system.call("activities", route, by, reason=REASON, **body)
        self.system.deliver()

    def request_correction(self, end):
        """Ask for another leaving time as ``second``. Return the route that decides it."""
        [entry] = self.system.call("hours", "GET /hours/me/statement", self.second)["items"]
        request = self.system.call(
            "hours",
            "POST /corrections",
            self.second,
            journal_id=entry["journal_id"],
            check_in_at=self.at(0),
            check_out_at=self.at(end),
            text=REASON,
        )
        route = f"POST /corrections/{request['correction_id']}"
        self.system.call("hours", f"{route}/check", "organiser", finding=REASON)
        return f"{route}/decide"

    def change_activity(self, action, by="coordinator", **body):
        route = f"POST /activities/{self.system.activity['activity_id']}/{action}"
        self.system.call("activities", route, by, **body)
        self.system.deliver()

    def merge(self, seed=None):
        self._administer("merge", seed, into=self.her, documents_checked=True, phone_checked=True)

    def undo_merge(self, seed=None):
        self._administer("unmerge", seed)

    def _administer(self, action, seed, **body):
        """Act as the administrator, since only she may change a coordinator's account."""
        self.system.clock.advance(seconds=2)
        route = f"POST /volunteers/{self.second}/{action}"
        self.system.call("volunteers", route, "administrator", reason="当面核对", **body)
        self.system.deliver(seed)

    def read_minutes(self):
        """Return the minutes that are credited to both profiles together, and those held."""
        profiles = (self.her, self.second)
        held = self.system.contexts["hours"].store.held_attendances
        return sum(self.system.minutes(*profiles)), held.minutes(*profiles)

    def is_to_review(self):
        tasks = self.system.call("hours", "GET /today/hours")["items"]
        return any(self.attendance_id in task["href"] for task in tasks)


@pytest.mark.parametrize("form", ["token", "digits"])
def test_hours_scanned_from_her_own_screen_are_held_until_the_merge_is_undone(system, form):
    shift = Shift(system)
    shift.serve(shift.her, form)
    assert shift.read_minutes() == (60, 0)
    shift.merge()
    assert shift.read_minutes() == (0, 60)
    assert shift.is_to_review()
    shift.undo_merge()
    assert shift.read_minutes() == (60, 0)


@pytest.mark.parametrize(("is_her_screen", "expected"), [(True, (0, 60)), (False, (60, 0))])
def test_of_two_presenters_the_one_whose_screen_was_scanned_vouches(
    system, is_her_screen, expected
):
    shift = Shift(system)
    shift.show_code("organiser")
    shift.show_code(shift.her)
    shift.serve(shift.her if is_her_screen else "organiser")
    shift.merge()
    assert shift.read_minutes() == expected


def test_showing_the_code_later_does_not_make_her_the_witness_of_typed_digits(system):
    shift = Shift(system)
    shift.scan("check-ins", "organiser", "digits")
    system.clock.advance(hours=1)
    shift.show_code(shift.her)
    shift.scan("check-outs", "organiser")
    shift.merge()
    assert shift.read_minutes() == (60, 0)


def test_merge_before_the_check_out_holds_an_arrival_by_her_own_code(system):
    shift = Shift(system)
    shift.scan("check-ins", shift.her)
    shift.merge()
    system.clock.advance(hours=1)
    ending = f"POST /activities/{system.activity['activity_id']}/end"
    system.call("activities", ending, "organiser")
    system.deliver()
    assert shift.read_minutes() == (0, 60)


@pytest.mark.parametrize("seed", [None, 1, 2, 3])
def test_of_a_correction_that_she_approved_only_the_added_hours_are_held(system, seed):
    shift = Shift(system)
    shift.serve("organiser")
    shift.correct("organiser", shift.her, end=4, check_out_at=shift.at(4))
    if seed is None:  # otherwise the merge and the approval arrive in any order
        system.deliver()
        assert shift.read_minutes() == (240, 0)
    shift.merge(seed)
    assert shift.read_minutes() == (60, 180)
    assert shift.is_to_review()
    assert system.verify() == []
    shift.undo_merge(seed)
    assert shift.read_minutes() == (240, 0)
    assert not shift.is_to_review()


@pytest.mark.parametrize(("decision", "minutes"), [("confirm", 240), ("cut", 60), ("void", 0)])
def test_a_colleague_decides_the_added_hours(system, decision, minutes):
    shift = Shift(system)
    shift.serve("organiser")
    shift.correct("organiser", shift.her, end=4, check_out_at=shift.at(4))
    system.deliver()
    certificate = system.certify(shift.second)
    shift.merge()
    assert system.states(certificate) != ["stands"]
    body = {"check_out_at": shift.at(1)} if decision == "cut" else {decision: True}
    shift.revise("organiser", **body)
    assert shift.read_minutes() == (minutes, 0)
    assert not shift.is_to_review()


def hold_three_of_four_hours(system):
    shift = Shift(system)
    shift.serve("organiser")
    shift.correct("organiser", shift.her, end=4, check_out_at=shift.at(4))
    system.deliver()
    shift.merge()
    assert shift.read_minutes() == (60, 180)
    return shift


@pytest.mark.parametrize(
    ("end", "line", "gain", "held"),
    [
        pytest.param(4, {"is_absent": True}, -60, 0, id="she did not come"),
        pytest.param(3, {}, 0, 120, id="only held minutes are cut"),
    ],
)
def test_a_preview_starts_from_the_part_that_is_credited(system, end, line, gain, held):
    shift = hold_three_of_four_hours(system)
    assert shift.preview_gain(end=end, **line) == gain
    shift.correct("organiser", "coordinator", end=end, **line)
    system.deliver()
    assert shift.read_minutes() == (60 + gain, held)
    shift.undo_merge()
    assert shift.read_minutes() == (60 + gain + held, 0)


def test_a_preview_promises_no_minutes_that_stay_held(system):
    shift = Shift(system)
    shift.serve(shift.her)
    shift.merge()
    assert shift.preview_gain(end=0.5) == 0
    shift.correct("organiser", "coordinator", end=0.5)
    system.deliver()
    assert shift.read_minutes() == (0, 30)
    shift.undo_merge()
    assert shift.read_minutes() == (30, 0)


def test_a_preview_of_a_later_arrival_shortens_only_the_credited_part(system):
    shift = hold_three_of_four_hours(system)
    assert shift.preview_gain(end=4, check_in_at=shift.at(0.5)) == -30
    shift.correct("organiser", "coordinator", end=4, check_in_at=shift.at(0.5))
    system.deliver()
    assert shift.read_minutes() == (30, 180)
    shift.undo_merge()
    assert shift.read_minutes() == (210, 0)


def test_undoing_a_removal_brings_back_the_part_that_a_colleague_vouched_for(system):
    shift = hold_three_of_four_hours(system)
    batch_id = shift.correct("organiser", "coordinator", end=4, is_absent=True)
    system.deliver()
    assert shift.read_minutes() == (0, 0)
    shift.undo_correction(batch_id, "coordinator")
    assert shift.read_minutes() == (60, 180)
    assert system.verify() == []
    shift.undo_merge()
    assert shift.read_minutes() == (240, 0)


def test_no_earlier_testimony_counts_if_she_approved_the_restoration(system):
    shift = Shift(system)
    shift.serve("organiser")
    shift.correct("organiser", "coordinator", end=4, check_out_at=shift.at(4))
    system.deliver()
    shift.revise("organiser", void=True)
    shift.correct("organiser", shift.her, end=4, is_absent=False)
    system.deliver()
    shift.merge()
    assert shift.read_minutes() == (0, 240)
    shift.undo_merge()
    assert shift.read_minutes() == (240, 0)


def test_a_correction_that_she_submitted_and_a_colleague_approved_stays(system):
    shift = Shift(system)
    shift.serve("organiser")
    shift.correct(shift.her, "coordinator", end=4, check_out_at=shift.at(4))
    shift.merge()
    assert shift.read_minutes() == (240, 0)


def test_minutes_that_count_only_because_she_lengthened_the_shift_are_held(system):
    shift = Shift(system)
    shift.serve("organiser", hours=1.5)
    shift.correct("organiser", shift.her, end=2)
    system.deliver()
    assert shift.read_minutes() == (90, 0)
    shift.merge()
    assert shift.read_minutes() == (60, 30)


def test_a_check_in_whose_restoration_she_approved_is_held(system):
    shift = Shift(system)
    shift.serve("organiser")
    shift.revise("organiser", void=True)
    shift.correct("organiser", shift.her, is_absent=False)
    system.deliver()
    assert shift.read_minutes() == (60, 0)
    shift.merge()
    assert shift.read_minutes() == (0, 60)


def test_hours_that_she_only_shortened_stay(system):
    shift = Shift(system)
    shift.serve("organiser")
    shift.revise(shift.her, check_out_at=shift.at(0.5))
    shift.merge()
    assert shift.read_minutes() == (30, 0)


@pytest.mark.parametrize(("is_in_charge", "expected"), [(True, (0, 60)), (False, (60, 0))])
def test_a_check_in_by_location_rests_on_the_person_in_charge(system, is_in_charge, expected):
    by_location = {"places": 100, "point": VENUE, "check_in": {"location": True, "radius": 200}}
    shift = Shift(system, is_in_charge=is_in_charge, **by_location)
    system.call("activities", "POST /check-ins", shift.second, shift_id=shift.id, **VENUE)
    system.clock.advance(hours=1)
    system.call("activities", "POST /check-outs", shift.second, shift_id=shift.id, **VENUE)
    system.deliver()
    assert shift.read_minutes() == (60, 0)
    shift.merge()
    assert shift.read_minutes() == expected


def test_hours_are_held_only_while_a_chain_of_merges_reaches_their_witness(system):
    shift = Shift(system)
    shift.serve(shift.her)
    [third] = system.register(1)
    system.merge(shift.second, third)
    system.deliver()
    assert system.minutes(third) == [60]
    shift.second = third
    shift.merge()
    assert system.minutes(shift.her, third) == [0, 0]
    assert shift.is_to_review()
    shift.undo_merge()
    assert system.minutes(shift.her, third) == [0, 60]
    assert not shift.is_to_review()


def test_hours_that_she_recorded_for_a_listed_record_are_held_once_she_claims_it(system):
    record = add_listed(system.volunteers, "沈月琴", "13905750188", born="1970")
    her = system.volunteers.register(name="沈月琴", phone="13905750188").json["volunteer_id"]
    grant = {"volunteer_id": her, "role": "organiser", "organisation_id": system.town}
    system.call("volunteers", "POST /grants", "administrator", **grant)
    system.clock.advance(days=1)
    system.deliver()
    shift_id = system.shift(1)
    for action in ("in", "out"):
        system.clock.advance(hours=1)
        row = {"action": action, "volunteer_id": record, "walk_in": action == "in"}
        system.call("activities", f"POST /shifts/{shift_id}/roll-call", her, rows=[row])
    system.deliver()
    assert system.minutes(her, record) == [0, 60]
    [claim] = system.call("volunteers", "GET /volunteers/claims")["items"]
    accept = f"POST /volunteers/claims/{claim['claim_id']}/accept"
    system.call("volunteers", accept, "administrator", documents_checked=True)
    system.deliver()
    assert system.minutes(her, record) == [0, 0]
    assert system.contexts["hours"].store.held_attendances.minutes(her, record) == 60


@pytest.mark.parametrize("release", ["confirmation", "undone merge"])
def test_held_hours_wait_again_once_their_voided_activity_is_restored(system, release):
    shift = Shift(system)
    shift.serve(shift.her)
    shift.merge()
    shift.change_activity("void", reason=REASON)
    assert shift.read_minutes() == (0, 0)
    shift.change_activity("restore", reason=REASON)
    assert shift.read_minutes() == (0, 60)
    assert shift.is_to_review()
    if release == "confirmation":
        shift.revise("organiser", confirm=True)
    else:
        shift.undo_merge()
    assert shift.read_minutes() == (60, 0)


def test_held_hours_return_if_the_merge_was_undone_while_their_activity_was_voided(system):
    shift = Shift(system)
    shift.serve(shift.her)
    shift.merge()
    shift.change_activity("void", reason=REASON)
    shift.undo_merge()
    assert shift.read_minutes() == (0, 0)
    shift.change_activity("restore", reason=REASON)
    assert shift.read_minutes() == (60, 0)


def test_held_hours_follow_a_shortened_shift(system):
    shift = Shift(system)
    shift.serve(shift.her)
    shift.merge()
    shift.correct("organiser", "coordinator", end=0.5)
    system.deliver()
    assert shift.read_minutes() == (0, 30)
    shift.undo_merge()
    assert shift.read_minutes() == (30, 0)


def test_held_hours_follow_an_ending_that_is_undone(system):
    shift = Shift(system, hours=2)
    shift.scan("check-ins", shift.her)
    system.clock.advance(hours=1)
    shift.change_activity("end", "organiser")
    shift.merge()
    assert shift.read_minutes() == (0, 60)
    shift.change_activity("end/undo", "organiser")
    assert shift.read_minutes() == (0, 0)
    system.clock.advance(hours=1)
    shift.change_activity("end", "organiser")
    assert shift.read_minutes() == (0, 120)


def test_a_longer_shift_is_approved_only_while_its_activity_stands(system):
    shift = Shift(system)
    system.clock.advance(hours=6)
    longer = [{"shift_id": shift.id, "end": shift.at(4)}]
    batch = system.call("activities", "POST /attendances/corrections", "organiser", shifts=longer)
    shift.change_activity("void", reason=REASON)
    route = f"/back-entries/batches/{batch['batch_id']}"
    proof = {"proof_sha256": system.call("hours", f"GET {route}")["proof_sha256"]}
    refused = system.clients["hours"].post(
        f"/api/v1{route}/approve", json=proof, headers=system.headers("coordinator")
    )
    assert refused.status_code == 409
    shift.change_activity("restore", reason=REASON)
    assert system.call("hours", f"POST {route}/approve", **proof)["status"] == "approved"


@pytest.mark.parametrize("is_merged_first", [True, False])
def test_attendance_is_held_if_she_restores_an_activity_that_a_colleague_voided(
    system, is_merged_first
):
    shift = Shift(system)
    shift.serve("organiser")
    if is_merged_first:
        shift.merge()
    shift.change_activity("void", reason=REASON)
    shift.change_activity("restore", shift.her, reason=REASON)
    if not is_merged_first:
        assert shift.read_minutes() == (60, 0)
        shift.merge()
    assert shift.read_minutes() == (0, 60)
    assert shift.is_to_review()
    shift.revise("organiser", confirm=True)
    assert shift.read_minutes() == (60, 0)


@pytest.mark.parametrize("is_first_voiding_delivered", [True, False])
@pytest.mark.parametrize("is_repeated", [True, False])
def test_a_restorer_is_a_witness_however_late_the_events_arrive(
    system, is_first_voiding_delivered, is_repeated
):
    shift = Shift(system)
    shift.serve("organiser")
    shift.merge()
    route = f"POST /activities/{system.activity['activity_id']}"
    system.call("activities", f"{route}/void", "coordinator", reason=REASON)
    if is_first_voiding_delivered:
        system.deliver()
    system.call("activities", f"{route}/restore", shift.her, reason=REASON)
    if is_repeated:  # undoing her own voiding does not release the hours
        system.call("activities", f"{route}/void", shift.her, reason=REASON)
        system.call("activities", f"{route}/restore", shift.her, reason=REASON)
    system.deliver()
    assert shift.read_minutes() == (0, 60)
    assert system.verify() == []


@pytest.mark.parametrize(("is_her_voiding", "expected"), [(True, (60, 0)), (False, (0, 60))])
def test_her_own_attendance_returns_only_if_she_undoes_her_own_voiding(
    system, is_her_voiding, expected
):
    shift = Shift(system)
    shift.merge()
    shift.second = shift.her  # she takes the place herself, under the kept profile
    shift.serve("organiser")
    shift.change_activity("void", shift.her if is_her_voiding else "coordinator", reason=REASON)
    shift.change_activity("restore", shift.her, reason=REASON)
    held = system.contexts["hours"].store.held_attendances
    assert (*system.minutes(shift.her), held.minutes(shift.her)) == expected


def test_an_office_of_one_restores_her_hours_with_a_predecessors_voided_activity(system):
    shift = Shift(system)
    shift.serve("organiser")
    shift.merge()
    shift.change_activity("void", reason=REASON)
    people = system.db.activities["people"]
    others = {"_id": {"$ne": shift.her}}
    people.update_many(others, {"$rename": {"roles": "roles_before"}})
    try:
        shift.change_activity("restore", shift.her, reason=REASON)
    finally:  # the other tests share these people
        people.update_many(others, {"$rename": {"roles_before": "roles"}})
    assert shift.read_minutes() == (60, 0)


@pytest.mark.parametrize(("restorer", "expected"), [("her", (0, 240)), ("colleague", (60, 180))])
def test_a_restorer_joins_the_witnesses_of_a_partly_held_attendance(system, restorer, expected):
    shift = Shift(system)
    shift.serve("organiser")
    shift.correct("organiser", shift.her, end=4, check_out_at=shift.at(4))
    shift.merge()
    shift.change_activity("void", "administrator", reason=REASON)
    by = shift.her if restorer == "her" else "coordinator"
    shift.change_activity("restore", by, reason=REASON)
    assert shift.read_minutes() == expected


def test_undoing_an_ending_keeps_the_restorer_as_a_witness(system):
    shift = Shift(system, hours=2)
    shift.scan("check-ins", "organiser")
    system.clock.advance(hours=1)
    shift.scan("check-outs", "organiser")
    sign_up_id = system.sign_up(shift.id, shift.second)["_id"]
    times = {"sign_up_id": sign_up_id, "check_in_at": shift.at(0), "check_out_at": shift.at(0.5)}
    shift.change_activity("end", "organiser", times=[times])
    shift.merge()
    shift.change_activity("void", reason=REASON)
    shift.change_activity("restore", shift.her, reason=REASON)
    assert shift.read_minutes() == (0, 30)
    shift.change_activity("end/undo", "organiser")
    assert shift.read_minutes() == (0, 60)


@pytest.mark.parametrize("is_her_code", [True, False])
def test_a_check_in_that_she_corrected_returns_to_its_profile(system, is_her_code):
    shift = Shift(system)
    shift.serve(shift.her if is_her_code else "organiser")
    shift.merge()
    shift.correct(shift.her, "coordinator", end=0.5)
    system.deliver()
    assert system.minutes(shift.her, shift.second) == [30, 0]
    shift.undo_merge()
    assert system.minutes(shift.her, shift.second) == [0, 30]
    assert system.verify() == []


def test_a_corrected_check_in_that_was_never_credited_returns_to_its_profile(system):
    shift = Shift(system)
    shift.scan("check-ins", shift.her)
    shift.merge()
    system.clock.advance(hours=1)
    shift.change_activity("end", "organiser")
    system.clock.advance(hours=5)
    shift.correct(shift.her, "coordinator", end=0.5)
    system.deliver()
    shift.undo_merge()
    assert system.minutes(shift.her, shift.second) == [0, 30]


def test_a_request_about_a_held_check_in_corrects_it_and_adds_no_second_record(system):
    shift = Shift(system, hours=3)
    shift.serve(shift.her)
    decide = shift.request_correction(end=3)
    shift.merge()
    system.call("hours", decide, decision="accept", reason=REASON)
    system.deliver()
    assert shift.read_minutes() == (0, 180)  # only she vouches for the arrival
    shift.undo_merge()
    assert system.minutes(shift.her, shift.second) == [0, 180]
    assert system.verify() == []


def test_an_upgrade_marks_the_holds_that_release_0_7_made(system):
    shift = Shift(system)
    shift.serve(shift.her)
    shift.merge()
    as_in_0_7 = {"$unset": {"intervals.$[].is_withheld": ""}}
    system.db.activities["sign_ups"].update_many({"shift_id": shift.id}, as_in_0_7)
    handler = "activities.keep_credit"
    # The handler has run before, so only the missing mark asks for a replay.
    snapshot = {"queues": [{"handler": handler}]}
    bus_store.save_snapshot(system.db.activities, snapshot, system.clock.now)

    def needs_replay():
        return handler in handlers_needing_replay(system.db.of)

    assert needs_replay()
    system.enqueue(system.history)
    system.queue = [(name, events) for name, events in system.queue if name == handler]
    system.deliver()
    assert not needs_replay()
    shift.change_activity("void", reason=REASON)
    shift.change_activity("restore", reason=REASON)
    assert shift.read_minutes() == (0, 60)


@pytest.mark.parametrize("is_waiter_kept", [True, False])
def test_a_wait_at_the_door_counts_once_she_is_merged_with_a_place(system, is_waiter_kept):
    shift = Shift(system)
    waiter_id = shift.her
    if not is_waiter_kept:
        [waiter_id] = system.register(1)
        system.deliver()
        shift.her = shift.second
        shift.second = waiter_id
    for is_leaving in (False, True):
        body = {"digits": shift.show_code("organiser")["digits"], "leaving": is_leaving}
        system.call("activities", "POST /check-ins/join", waiter_id, **body)
        system.clock.advance(minutes=30)
    system.deliver()
    assert shift.read_minutes() == (0, 0)

    shift.merge()
    assert shift.read_minutes() == (30, 0)
    shift.undo_merge()
    assert sum(system.minutes(waiter_id)) == 30
    assert shift.read_minutes() == (30, 0)
