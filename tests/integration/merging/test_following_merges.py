"""Hours, time credits, sign-ups and statistics follow a merge and its undo.

A coordinator merges a duplicate profile (``old``) into the surviving one (``new``) with
``system.merge(old, new)``, and separates them again with ``system.undo(old)``.

``system`` (conftest.py) runs all five services in one process. Events move only on ``deliver()``;
``publish()`` returns the undelivered ones, so that a test can delay them. ``register(n)`` returns
the ids of new volunteers. ``serve((volunteer, 0, 2))`` holds a shift that the volunteer attends
from hour 0 to hour 2. ``call(service, route, caller)`` acts as a coordinator by default.

``minutes(*people)`` lists each person's credited minutes, and ``wallets`` their spendable time
credits. Hours earn time credits after a period of public notice, which ``end_notices()`` ends.
``certify`` issues a certificate, whose state "stands" means valid. ``verify()`` lists
inconsistencies between the services.

A walk-in is known only by a name on the attendance sheet; her hours are held, uncredited, until she
is identified. A back-entry claims hours after the event and needs approval.
"""

import io
from hashlib import sha256

import pytest

from services.activities.core.closing.operations.closing import end_activities
from services.activities.on_site.offline_roll_call.domain.taps import Tap
from services.activities.on_site.offline_roll_call.operations.download import prepare_roster
from services.activities.on_site.offline_roll_call.operations.sync import Batch, sync_taps
from services.hours.benefits.certificates.store.certificates import record_merged_origins
from services.hours.benefits.recognition.domain import is_counted
from services.hours.core.ledger.operations import posting
from services.hours.core.profile_merges.operations import moves as merges_operations
from services.hours.core.time_credits.views import wallet_statement
from services.hours.store.format import STEPS
from services.hours.store.inventory import INVENTORY as HOURS_INVENTORY
from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from shared.privacy.download import collect
from shared.security.auth import Grant, Identity
from tests.integration.activities.courses.builders import FIRST_AID_TERMS, LEARNER_ROLE
from tests.integration.activities.samples import shift_fields
from tests.integration.volunteers.conftest import PASSWORD
from tests.support.migrations import check_migration

PDF = b"%PDF-1.4\n1 0 obj<<>>endobj\ntrailer<<>>\n%%EOF\n"


def correct(system, attendance_id, **body):
    """Correct an attendance as the organiser."""
    route = f"POST /attendances/{attendance_id}/correct"
    system.call("activities", route, "organiser", reason="核对签到表", **body)


def first_attendance(system, shift_id, person):
    return system.sign_up(shift_id, person)["intervals"][0]["attendance_id"]


def counted(system, what, *people):
    """Return each person's number of statistics rows of the kind ``what``."""
    lines = system.db.registers["lines"]
    return [lines.count_documents({"what": what, "who": person}) for person in people]


def test_overlap_counts_once_and_certificates_survive_a_merge_and_its_undo(system):
    old, new = system.register(2)
    system.serve((old, 0, 1))
    shift = system.serve((old, 0, 2), (new, 1, 4))
    system.call("hours", "POST /honours", volunteer_id=old, title="优秀志愿者", date="2026-05-03")
    system.deliver()
    system.end_notices()
    earlier = [system.certify(old), system.certify(new)]
    journals = list(system.db.hours["journals"].find({"volunteer_id": {"$in": [old, new]}}))

    system.merge(old, new)
    assert any("has not moved" in finding for finding in system.verify())
    system.deliver()
    system.end_notices()
    assert system.minutes(old, new) == system.wallets(old, new) == [0, 300]
    assert system.sign_up(shift, old) is None
    assert [row["credited"] for row in system.sign_up(shift, new)["intervals"]] == [120, 120]
    assert counted(system, "presence", old, new) == [0, 2]
    assert counted(system, "honour", old, new) == [0, 1]
    assert len(system.call("hours", "GET /certificates", new)["items"]) == 2
    combined = system.certify(new)
    assert system.states(*earlier, combined) == ["stands"] * 3
    kinds = system.db.notifications["messages"].distinct("kind", {"volunteer_id": new})
    assert "profiles_merged" in kinds
    assert "hours_corrected" not in kinds
    assert system.verify() == []

    system.serve((new, 0, 1))
    system.undo(old)
    system.deliver()
    system.end_notices()
    assert system.minutes(old, new) == system.wallets(old, new) == [180, 240]
    assert [len(system.sign_up(shift, key)["intervals"]) for key in (old, new)] == [1, 1]
    assert system.db.hours["honours"].count_documents({"volunteer_id": old}) == 1
    assert counted(system, "honour", old, new) == [1, 0]
    assert system.states(*earlier, combined) == ["stands", "stands", "superseded"]
    assert [system.db.hours["journals"].find_one(row["_id"]) for row in journals] == journals


def test_an_undo_hides_a_certificate_with_the_other_womans_hours(system, make_database):
    old, new = system.register(2)
    system.serve((old, 0, 1), (new, 2, 3))
    system.deliver()
    own = system.certify(new)["number"]
    system.merge(old, new)
    system.deliver()
    combined = system.certify(new)
    system.undo(old)
    system.deliver()

    listed = system.call("hours", "GET /certificates", new)["items"]
    assert [row["number"] for row in listed] == [own]
    download = str(collect("hours", system.db.hours, HOURS_INVENTORY, [new]))
    assert own in download
    assert combined["code"].replace(" ", "") not in download
    route = f"GET /certificates/{combined['number']}/check?c={combined['code']}"
    result = system.call("hours", route)
    assert (result["state"], result["certificate"]) == ("superseded", None)

    # Release 0.3 did not record whose hours a certificate lists.
    before = {
        name: system.db.hours[name].find({"volunteer_id": new}, {"merged_origins": 0}).to_list()
        for name in ("certificates", "journals")
    }
    [step] = (step for step in STEPS if step.work is record_merged_origins)
    after = check_migration(make_database("migrated"), step, before)["certificates"]
    origins = {row["_id"]: row["merged_origins"] for row in after}
    assert origins == {own: [], combined["number"]: [old]}


def test_a_walk_in_gets_held_hours_by_merging_and_they_are_held_again_after_an_undo(system):
    [registered] = system.register(1)
    shift = system.serve(("孙桂花 女 62岁", 0, 2), (registered, 1, 3))
    system.deliver()
    certificate = system.certify(registered)
    walk_in = system.db.activities["sign_ups"].find_one({"shift_id": shift, "identified": False})[
        "volunteer_id"
    ]
    held = system.contexts["hours"].store.held_attendances
    for _ in range(2):
        system.merge(walk_in, registered)
        system.deliver()
        system.end_notices()
        assert (
            system.minutes(walk_in, registered) == system.wallets(walk_in, registered) == [0, 180]
        )
        assert held.minutes(walk_in) == 0
        system.undo(walk_in)
        system.deliver()
        system.end_notices()
        assert (
            system.minutes(walk_in, registered) == system.wallets(walk_in, registered) == [0, 120]
        )
        assert system.states(certificate) == ["stands"]
        assert held.minutes(walk_in) == 120


def test_late_attendance_and_corrections_reach_the_survivor(system):
    old, new = system.register(2)
    attendance = first_attendance(system, system.serve((old, 0, 2)), old)
    system.deliver()
    system.end_notices()
    certificate = system.certify(old)
    system.serve((old, 0, 1))
    late, system.queue = system.publish(), []
    system.merge(old, new)
    system.deliver()
    system.queue += late
    system.deliver()
    assert system.minutes(old, new) == [0, 180]
    correct(system, attendance, void=True)
    system.deliver()
    system.end_notices()
    assert system.minutes(old, new) == system.wallets(old, new) == [0, 60]
    assert system.states(certificate) == ["superseded"]


@pytest.mark.parametrize("seed", [1])
@pytest.mark.slow
def test_chained_merges_give_the_same_hours_in_any_event_order_and_on_replay(system, seed):
    people = first, second, third = system.register(3)
    shift = system.serve((first, 0, 2), (second, 1, 3), (third, 2, 3))
    attendance = first_attendance(system, shift, first)
    system.merge(second, first)
    system.undo(second)
    system.merge(first, second)
    system.merge(second, third)
    system.deliver(seed)
    assert system.minutes(*people) == [0, 0, 180]
    correct(system, attendance, check_out_at=system.from_now(seconds=-8).isoformat())
    system.undo(second)
    system.enqueue(system.history)
    system.deliver(seed)
    system.end_notices()
    assert system.minutes(*people) == system.wallets(*people) == [0, 240, 60]
    system.undo(first)
    system.deliver(seed)
    system.end_notices()
    assert system.minutes(*people) == system.wallets(*people) == [240, 120, 60]
    assert [len(system.sign_up(shift, key)["intervals"]) for key in people] == [1, 1, 1]


def test_an_interrupted_merge_is_finished_by_redelivery(system, monkeypatch):
    old, new = system.register(2)
    for _ in range(3):
        system.serve((old, 0, 1))
    system.deliver()
    system.merge(old, new)
    post, calls = posting.post_journals, []

    def die_in_second_batch(*args, **kwargs):
        calls.append(post(*args, **kwargs))
        if len(calls) == 2:
            raise SystemExit

    monkeypatch.setattr(merges_operations, "BATCH_SIZE", 1)
    monkeypatch.setattr(merges_operations, "post_journals", die_in_second_batch)
    unacknowledged = list(system.publish())
    with pytest.raises(SystemExit):
        system.deliver()
    assert system.minutes(old, new) == [120, 60]
    system.queue += unacknowledged
    system.deliver()
    assert system.minutes(old, new) == [0, 180]


def test_merge_frees_one_of_two_places_on_a_shift_and_the_survivor_can_check_out(system):
    old, new, waiting = system.register(3)
    shift = system.shift(places=2)
    for person in (old, new, waiting):
        system.call("activities", f"POST /shifts/{shift}/sign-ups", person)
    system.merge(old, new)
    system.deliver()
    assert system.sign_up(shift, waiting)["status"] == "accepted"
    system.undo(old)
    system.deliver()
    statuses = [system.sign_up(shift, key)["status"] for key in (old, new, waiting)]
    assert statuses == ["waitlisted", "accepted", "accepted"]
    assert "sign_up_waitlisted" in system.db.notifications["messages"].distinct(
        "kind", {"volunteer_id": old}
    )
    system.call(
        "activities", f"POST /sign-ups/{system.sign_up(shift, waiting)['_id']}/withdraw", waiting
    )
    assert system.sign_up(shift, old)["status"] == "accepted"
    system.clock.advance(hours=1)
    roll_call = f"POST /shifts/{shift}/roll-call"
    system.call(
        "activities", roll_call, rows=[{"volunteer_id": key, "action": "in"} for key in (old, new)]
    )
    system.clock.advance(hours=1)
    system.merge(old, new)
    system.deliver()
    system.clock.advance(hours=1)
    system.call("activities", roll_call, rows=[{"volunteer_id": new, "action": "out"}])
    system.deliver()
    assert system.minutes(old, new) == [0, 120]


def test_answers_messages_and_saved_searches_return_after_an_undo(system):
    old, new = system.register(2)
    shift, contact = system.shift(), {"name": "王芳", "phone": "+8613712345678"}
    for person in (old, new):
        system.call("activities", f"POST /shifts/{shift}/sign-ups", person)
        answers = [{"question_id": "q1", "question": "尺码", "answer": person}]
        responses = {"answers": answers, "emergency_contact": contact}
        system.db.activities["sign_ups"].update_one({"volunteer_id": person}, {"$set": responses})
    searches, messages = system.db.volunteers["saved_searches"], system.db.notifications["messages"]
    searches.insert_one({"_id": shift, "owner": old, "name": "急救员"})
    system.deliver()
    message_id = messages.find_one({"volunteer_id": old})["_id"]

    def owners():
        system.deliver()
        return {searches.find_one(shift)["owner"], messages.find_one(message_id)["volunteer_id"]}

    system.merge(old, new)
    assert owners() == {new}
    system.undo(old)
    assert owners() == {old}
    assert [system.sign_up(shift, key)["answers"][0]["answer"] for key in (old, new)] == [old, new]
    assert system.sign_up(shift, old)["emergency_contact"] == contact


def test_survivor_no_longer_reads_about_the_duplicates_service_after_an_undo(system):
    old, new = system.register(2)
    shift = system.serve((old, 0, 2))
    system.deliver()
    attendance = first_attendance(system, shift, old)
    system.merge(old, new)
    system.deliver()
    correct(system, attendance, check_out_at=system.from_now(hours=-1).isoformat())
    system.deliver()
    messages = system.db.notifications["messages"]
    correction = messages.find_one({"volunteer_id": new, "kind": "hours_corrected"})["_id"]
    assert system.call("hours", "GET /hours/me/statement", new)["items"]
    system.undo(old)
    system.deliver()
    assert messages.find_one(correction)["volunteer_id"] == old
    assert system.call("hours", "GET /hours/me/statement", new)["items"] == []
    assert collect("hours", system.db.hours, HOURS_INVENTORY, [new]) == []


def test_a_late_message_and_a_gift_for_the_duplicate_reach_the_survivor(system):
    old, new, giver = system.register(3)
    system.serve((giver, 0, 1))
    system.deliver()
    system.end_notices()
    number = system.volunteers.store.people.get(old)["number"]
    system.call("hours", "POST /currency/transfers", giver, number=number, minutes=10)
    delayed, system.queue = system.publish(), []
    system.merge(old, new)
    system.deliver()
    system.queue += delayed
    system.deliver()
    assert system.db.notifications["messages"].count_documents({"volunteer_id": old}) == 0
    system.call("hours", "POST /currency/transfers", giver, number=number, minutes=20)
    assert system.wallets(old, new) == [0, 30]


def test_organiser_gains_no_hours_by_merging_with_a_profile_whose_hours_she_recorded(system):
    [invented], organiser = system.register(1), system.volunteers.person("organiser")["_id"]
    system.serve((invented, 0, 2))
    system.deliver()
    system.end_notices()
    system.merge(invented, organiser)
    system.deliver()
    assert system.minutes(invented, organiser) == system.wallets(invented, organiser) == [0, 0]
    system.undo(invented)
    system.deliver()
    assert system.minutes(invented, organiser) == [120, 0]


def test_approved_extra_hours_and_a_pending_back_entry_move_to_the_survivor(system):
    old, new, other = system.register(3)
    system.serve((old, 0, 10), length=10)
    shift = system.serve((other, 0, 1))
    system.deliver()
    day = system.db.hours["approvals"].find_one({"volunteer_id": old})["date"]
    system.call("hours", f"POST /approvals/{old}/{day}", decision="approve", reason="防汛值守")
    times = {
        "check_in_at": system.from_now(hours=-2).isoformat(),
        "check_out_at": system.from_now(hours=-1).isoformat(),
    }
    entry = system.call(
        "hours",
        "POST /back-entries",
        "organiser",
        shift_id=shift,
        volunteer_id=old,
        reason="手机没电",
        **times,
    )
    path = f"/back-entries/{entry['back_entry_id']}"
    proof = {"file": (io.BytesIO(PDF), "proof.pdf")}
    system.clients["hours"].post(
        f"/api/v1{path}/proof", data=proof, headers=system.headers("organiser")
    )
    system.merge(old, new)
    system.deliver()
    system.call("hours", f"POST {path}/approve", proof_sha256=sha256(PDF).hexdigest())
    system.deliver()
    assert system.minutes(old, new) == [0, 660]
    assert [bool(system.sign_up(shift, key)) for key in (old, new)] == [False, True]
    system.undo(old)
    system.deliver()
    assert system.minutes(old, new) == [660, 0]
    assert [bool(system.sign_up(shift, key)) for key in (old, new)] == [True, False]


def test_course_pass_moves_to_the_survivor_and_the_learner_counts_once(system):
    old, new = system.register(2)
    lesson = shift_fields(system, 25, 4, roles=[LEARNER_ROLE | {"places": 5}])
    system.serve((old, 0, 4), (new, 0, 0.5), shifts=[lesson], course=FIRST_AID_TERMS)
    system.clock.advance(days=2)
    end_activities(context=system.contexts["activities"])
    system.deliver()
    trainings = system.contexts["hours"].store.trainings
    system.merge(old, new)
    system.deliver()
    assert [trainings.count_valid(key) for key in (old, new)] == [0, 1]
    assert [row["minutes"] for row in trainings.of_volunteers([new]) if is_counted(row)] == [240]
    assert counted(system, "learner", old, new) == [0, 1]
    assert [
        len(system.volunteers.store.people.get(key).get("earned", [])) for key in (old, new)
    ] == [
        0,
        1,
    ]
    system.undo(old)
    system.deliver()
    assert [trainings.count_valid(key) for key in (old, new)] == [1, 0]
    assert counted(system, "learner", old, new) == [1, 1]


def test_a_family_and_a_roster_saved_offline_follow_the_guardian(system):
    old, new = system.register(2)
    person, context = system.volunteers.store.people.get(old), system.contexts["activities"]
    guardian = {
        "name": person["name"],
        "phone": person["phone"],
        "relation": "mother",
        "accompanies": True,
    }
    child = system.volunteers.register(birth_date="2012-03-04", guardian=guardian).json[
        "volunteer_id"
    ]
    system.call("volunteers", f"POST /volunteers/{child}/guardians", guardian_id=old)
    system.deliver()
    shift = system.shift()
    system.call("activities", f"POST /shifts/{shift}/sign-ups", old, child_ids=[child])
    system.call("activities", f"POST /shifts/{shift}/sign-ups", new)
    organiser = Identity(
        system.volunteers.person("organiser")["_id"], "", (Grant("organiser", "/"),), "zh"
    )
    roster, saved_at = prepare_roster(shift, organiser, context=context), system.from_now()
    key = system.sign_up(shift, old)["_id"]
    taps = [
        Tap("1", "in", system.from_now(hours=1), key),
        Tap("2", "out", system.from_now(hours=2), key),
    ]
    system.merge(old, new)
    system.deliver()
    assert [system.sign_up(shift, key)["guardian_id"] for key in (new, child)] == [new, new]
    system.clock.advance(hours=3)
    sync_taps(
        Batch(shift, roster["prepared"], saved_at, system.from_now(), taps, organiser),
        context=context,
    )
    system.deliver()
    assert system.minutes(old, new) == [0, 60]
    system.undo(old)
    system.deliver()
    guardians = [system.sign_up(shift, key).get("guardian_id") for key in (old, new, child)]
    assert guardians == [old, None, old]


def test_young_child_loses_her_place_when_the_link_to_her_mother_is_removed(system):
    [mother], born = system.register(1), f"{system.clock.now.year - 8}-01-01"
    guardian = {"name": "王芳", "phone": "13712345678", "relation": "mother", "accompanies": True}
    child = system.volunteers.register(birth_date=born, guardian=guardian).json["volunteer_id"]
    system.call("volunteers", f"POST /volunteers/{child}/guardians", guardian_id=mother)
    system.deliver()
    shift = system.shift()
    system.call("activities", f"POST /shifts/{shift}/sign-ups", mother, child_ids=[child])
    system.call("volunteers", f"DELETE /volunteers/{child}/guardians/{mother}")
    system.deliver()
    statuses = [system.sign_up(shift, key)["status"] for key in (mother, child)]
    assert statuses == ["accepted", "withdrawn"]


def test_spending_freezes_reversals_and_objections_outlast_a_merge(system):
    old, new = system.register(2)
    system.serve((old, 0, 2))
    system.deliver()
    system.end_notices()
    system.call("hours", "POST /currency/donations", old, minutes=50)
    system.call("hours", f"POST /hours/volunteers/{old}/freeze", reason="核查中")
    invalid, disputed = (first_attendance(system, system.serve((old, 0, 1)), old) for _ in range(2))
    system.deliver()
    system.call("hours", f"POST /journals/{invalid}-000/reverse", reason="没有来")
    objection = system.call(
        "hours", "POST /objections", "volunteer", journal_id=f"{disputed}-000", reason="没有见到"
    )
    system.merge(old, new)
    system.deliver()
    system.end_notices()
    assert (system.minutes(new), system.wallets(old, new)) == ([180], [70, 0])
    assert system.certify(new)["minutes"] == 120
    system.call(
        "hours",
        f"POST /objections/{objection['objection_id']}/decide",
        verdict="upheld",
        reason="属实",
    )
    system.call("hours", f"POST /hours/volunteers/{old}/unfreeze", "administrator", reason="已查清")
    merges_operations.move_leftovers(context=system.contexts["hours"])
    assert (system.minutes(new), system.wallets(old, new)) == ([120], [0, 70])
    system.call("volunteers", f"POST /volunteers/{new}/vouch", "administrator")
    system.deliver()
    system.call("hours", "POST /currency/donations", new, minutes=70)
    system.undo(old)
    system.deliver()
    assert system.wallets(old, new) == [70, -70]


@pytest.mark.slow
def test_imported_hours_move_to_the_survivor_and_a_row_imported_for_both_counts_once(system):
    old, new = system.register(2)
    first, second = (system.volunteers.store.people.get(key)["number"] for key in (old, new))
    rows = [
        "志愿者编号,服务日期,服务时长",
        f"{first},2019-03-05,3",
        f"{first},2019-04-05,2",
        f"{second},2019-03-05,3",
    ]
    form = {"organisation_id": system.town, "source": "2019年台账"}
    form["file"] = (io.BytesIO("\n".join(rows).encode()), "hours.csv")
    job = system.volunteers.call("POST", "/imports/hours", "administrator", data=form).json
    import_hours(context=system.volunteers.context)
    system.call("volunteers", f"POST /imports/hours/{job['id']}/approve", time_credits=True)
    import_hours(context=system.volunteers.context)
    system.deliver()
    period = {"from": "2019-01-01", "to": "2019-12-31"}
    [certificate] = system.call("hours", "POST /certificates", old, **period)["items"]
    system.merge(old, new)
    system.deliver()
    assert system.minutes(old, new) == system.wallets(old, new) == [0, 300]
    assert system.verify() == []
    system.undo(old)
    system.deliver()
    assert system.minutes(old, new) == system.wallets(old, new) == [300, 180]
    assert system.states(certificate) == ["stands"]
    system.call("volunteers", f"POST /imports/hours/{job['id']}/reverse", reason="表格有误")
    import_hours(context=system.volunteers.context)
    system.enqueue(system.history)
    system.deliver(seed=1)
    assert system.wallets(old, new) == [0, 0]
    statement = wallet_statement(
        f"volunteer:{old}", None, 20, context=system.contexts["hours"], language="en"
    )
    texts = [line["explanation"] for line in statement["items"]]
    assert "120 minutes earned for hours imported from “2019年台账”" in texts


def test_a_duplicate_is_not_counted_as_new_and_is_erased_with_the_survivor(system):
    old, new = system.register(2)
    system.serve((old, 0, 2), (new, 1, 3))
    people, hours = system.volunteers.store.people, system.contexts["hours"]
    phone, period = people.get(old)["phone"], ([system.town], hours.today.year)
    before = hours.store.memberships.count(*period)
    system.merge(old, new)
    system.deliver()
    assert hours.store.memberships.count(*period) == (before.registered - 1, before.new - 1)
    system.call(
        "volunteers",
        f"POST /volunteers/{new}/erasure",
        number=people.get(new)["number"],
        received="in_person",
    )
    system.deliver()
    assert system.minutes(old, new) == [0, 180]
    for name in system.contexts:
        assert system.db.of(name)["people"].count_documents({"phone": phone}) == 0
    response = system.volunteers.call(
        "POST", f"/volunteers/{old}/unmerge", "root", json={"reason": "有误"}
    )
    assert response.json["type"].endswith("merge-closed")


def test_deleting_an_account_keeps_its_phone_number_in_an_activitys_contact_text(system):
    [stranger] = system.register(1)
    phone = system.volunteers.store.people.get(stranger)["phone"]
    shift = system.shift(contact=f"电话{phone}")
    system.call("activities", f"POST /shifts/{shift}/sign-ups", stranger)
    system.call("volunteers", "POST /volunteers/me/erasure", stranger, password=PASSWORD)
    system.deliver()
    assert (
        phone
        in system.db.activities["activities"].find_one(system.activity["activity_id"])["contact"]
    )
    assert phone not in str(system.sign_up(shift, stranger))


def test_members_of_a_dissolved_team_are_ineligible_until_it_is_restored(system):
    members = early, late = system.register(2)
    team = system.call(
        "volunteers", "POST /teams", name="巡河队", organisation_id=system.town, leader_ids=members
    )["team_id"]
    system.deliver()
    shift = system.shift(team_ids=[team])
    system.call("activities", f"POST /shifts/{shift}/sign-ups", early)
    for status, unmet in (("dissolved", ["not_in_team"]), ("active", [])):
        system.call("volunteers", f"PATCH /teams/{team}", status=status)
        system.deliver()
        assert system.sign_up(shift, early)["unmet"] == unmet
        response = system.clients["activities"].post(
            f"/api/v1/shifts/{shift}/sign-ups", json={}, headers=system.headers(late)
        )
        assert response.json.get("type") == ("/problems/teams-only" if unmet else None)
