"""A merge keeps everything from both sign-ups, and its undo gives each woman only her own.

``old`` is the duplicate profile and ``kept`` the one it is merged into. The form asks for an
illness and an emergency contact; ``responses("None", "Fang")`` is a request body with both.
"""

import pytest

from services.activities.core.sign_ups.operations.emergency_contacts import delete_expired_contacts
from services.activities.store.inventory import INVENTORY
from shared.ids import id_from
from tests.integration.activities.samples import ORGANISER, event_names, shift_id_of
from tests.integration.activities.sign_ups.shift_story import EIGHT_YEARS_OLD, ShiftStory
from tests.support.database_commands import list_commands

pytestmark = pytest.mark.usefixtures("webhook_copy")

ILLNESS = id_from("question", "Illness")


@pytest.fixture
def story(service):
    return with_form(service, ShiftStory(service, places=2))


def with_form(service, story):
    form = {"questions": [{"text": "Illness"}], "emergency_contact": "optional"}
    service.request("PUT", f"{story.path}/sign-up-form", form, by=ORGANISER)
    return story


def responses(illness, contact):
    contact = {"name": contact, "phone": "13900001111"}
    return {"answers": {ILLNESS: illness}, "emergency_contact": contact}


def edit(story, person, illness, contact):
    path = f"/sign-ups/{story.row(person)['_id']}/answers"
    response = story.service.request("PUT", path, responses(illness, contact), by=person)
    assert response.status_code == 200, response.json


def erase(service, person):
    """Run the steps of an erasure that reach other people's sign-ups, twice as after a crash."""
    for step in INVENTORY.erasure_steps * 2:
        step(service.store.database, [person])


def stored(story, person, shift=0):
    """Return which of the tests' illnesses and contacts are anywhere in the person's sign-up."""
    row = str(story.row(person, shift))
    return {word for word in ("Asthma", "Epilepsy", "Fang", "Qiao") if word in row}


def test_person_in_charge_has_both_profiles_answers_and_contacts_until_they_expire(service, story):
    old, kept = service.put_volunteers(2)
    story.join(old, **responses("Asthma", "Fang"))
    story.join(kept, **responses("Epilepsy", "Qiao"))
    story.merge(old, kept)
    rows = service.request("GET", f"{story.path}/emergency-contacts", by=ORGANISER).json["items"]
    assert [row["emergency_contact"]["name"] for row in rows] == ["Qiao", "Fang"]
    export = f"/rosters/export?format=csv&shift_id={story.shift_id}"
    assert "Epilepsy / Asthma" in service.request("GET", export, by=ORGANISER).text
    service.clock.advance(days=10)
    delete_expired_contacts(context=service.context)
    assert stored(story, kept) == {"Asthma", "Epilepsy"}


@pytest.mark.parametrize("shift", [0, 1], ids=["same shift", "moved by the organiser"])
def test_undo_gives_each_woman_only_what_she_typed(service, story, shift):
    old, kept = service.put_volunteers(2)
    story.join(old, **responses("Asthma", "Fang"))
    story.merge(old, kept)
    edit(story, kept, "Epilepsy", "Fang")
    if shift:
        story.act(kept, "move", ORGANISER, shift_id=shift_id_of(story.activity, shift))
    story.undo(old, kept)
    assert story.statuses(old, kept, shift=shift) == ["accepted", "withdrawn"]
    for number in {0, shift}:
        assert stored(story, old, number) == {"Asthma", "Fang"}
        assert stored(story, kept, number) == {"Epilepsy"}
    assert shift == 0 or story.statuses(old) == ["withdrawn"]


def test_cancelled_place_stays_cancelled_through_a_chain_and_returns_with_the_undo(service, story):
    old, kept, last = service.put_volunteers(3)
    story.join(old)
    story.merge(old, kept)
    story.act(kept, "withdraw")
    story.merge(old, kept, last)
    story.merge(kept, last)
    assert story.statuses(old, kept, last) == [None, None, "withdrawn"]
    story.undo(kept, last)
    story.merge(old, kept, targets=[kept, last])
    assert story.statuses(old, kept) == [None, "withdrawn"]
    story.undo(old, kept, last)
    assert story.statuses(old, kept) == ["accepted", "withdrawn"]
    events = [event for event in service.publish_events() if event["data"]["volunteer_id"] == old]
    assert event_names(events) == ["sign_up_accepted"]


@pytest.mark.parametrize("order", [1, -1], ids=["absorbed first", "absorbed last"])
def test_chain_is_merged_and_separated_in_one_change_each(service, story, order):
    old, kept, last = service.put_volunteers(3)
    for person in (last, old, kept):
        story.join(person)
    story.merge(old, kept)

    def deliver(*chain):
        """Deliver the two profiles' events, and return who is notified."""
        events = []
        states = [(old, [kept, *chain], [kept, last], []), (kept, [*chain], [last], [old])]
        for person, into, targets, absorbed in states[::order]:
            story.change(
                person,
                status="left" if into else "active",
                merged_into=into[-1] if into else None,
                merge_chain=into,
                merge_targets=targets,
                merged_ids=absorbed,
            )
            events += service.publish_events()
        return sorted(event["data"]["volunteer_id"] for event in events)

    deliver()
    on_merging = deliver(last)
    assert story.statuses(old, kept, last) == [None, None, "accepted"]
    assert (on_merging, deliver()) == ([], sorted([kept, last]))
    assert story.statuses(old, kept, last) == [None, "accepted", "accepted"]


def test_two_merges_that_are_applied_together_send_one_message(service, story):
    old, kept, last, other = service.put_volunteers(4)
    for person in (last, other, old, kept):
        story.join(person)
    service.publish_events()
    for person, chain in ((old, [kept, last]), (kept, [last])):
        state = {
            "status": "left",
            "merged_into": last,
            "merge_chain": chain,
            "merge_targets": chain,
        }
        service.store.database["people"].update_one({"_id": person}, {"$set": state})
    story.change(last, merged_into=None, merge_chain=[], merge_targets=[], merged_ids=[old, kept])
    assert event_names(service.publish_events()) == ["sign_up_accepted"]


def test_a_decision_names_the_places_owner_but_a_suspension_does_not(service, story):
    """The undo moves messages to ``merged_from``, who must not read why another was suspended."""
    old, kept = service.put_volunteers(2)
    story.join(old)
    story.merge(old, kept)
    service.publish_events()
    story.act(kept, "move", ORGANISER, shift_id=shift_id_of(story.activity, 1))
    service.put_volunteer(kept, revision=100, status="suspended")
    events = service.publish_events()
    assert event_names(events) == ["sign_up_rescheduled", "sign_up_withdrawn"]
    assert [event["data"].get("merged_from") for event in events] == [old, None]


def test_undo_returns_no_place_that_the_kept_woman_cancelled_and_waitlists_if_full(service, story):
    old, kept, *others = service.put_volunteers(4)
    story.join(old)
    story.join(others[0])
    story.join(kept)
    story.merge(old, kept)
    story.act(kept, "withdraw")
    story.join(others[1])
    story.undo(old, kept)
    assert story.statuses(old, kept) == ["waitlisted", "withdrawn"]


def test_kept_woman_who_signs_up_again_keeps_her_own_sign_up_after_the_undo(service, story):
    old, kept = service.put_volunteers(2)
    story.join(old, **responses("Asthma", "Fang"))
    story.merge(old, kept)
    story.act(kept, "withdraw")
    story.join(kept, **responses("Epilepsy", "Qiao"))
    story.undo(old, kept)
    assert story.statuses(old, kept) == ["accepted", "accepted"]
    assert [stored(story, old), stored(story, kept)] == [{"Asthma", "Fang"}, {"Epilepsy", "Qiao"}]


@pytest.mark.parametrize(("step", "expected"), [("cancel", "withdrawn"), ("undo", "waitlisted")])
def test_child_follows_a_mother_who_got_her_place_through_a_merge(service, story, step, expected):
    old, (mother, child) = service.put_volunteer(), story.family()
    story.admit(old)
    story.join(mother, child)
    story.merge(old, mother)
    assert story.statuses(mother, child) == ["accepted", "accepted"]
    if step == "cancel":
        story.act(mother, "withdraw")
    else:
        story.undo(old, mother)
    assert story.statuses(mother, child) == [expected, expected]


def test_undo_restores_a_family_without_the_other_womans_answers(service, story):
    kept, (mother, child) = service.put_volunteer(), story.family()
    story.join(mother, child, **responses("Asthma", "Fang"))
    story.merge(mother, kept)
    edit(story, kept, "Epilepsy", "Qiao")
    assert stored(story, child) == {"Asthma", "Fang"}
    story.act(kept, "withdraw")
    story.undo(mother, kept)
    assert story.statuses(mother, child) == ["accepted", "accepted"]
    assert stored(story, child) == {"Asthma", "Fang"}
    assert story.row(child)["guardian_id"] == mother


def test_erasing_a_mother_removes_her_responses_from_her_childs_merged_sign_up(service, story):
    kept, (mother, child) = service.put_volunteer(birth_date="2012-06-01"), story.family()
    story.join(mother, child, **responses("Asthma", "Fang"))
    story.merge(child, kept)
    erase(service, mother)
    assert stored(story, kept) == set()


@pytest.mark.parametrize("is_added", [False, True], ids=["signed up", "added by the organiser"])
def test_erasing_a_mother_keeps_what_her_child_answered_separately(service, story, is_added):
    mother, child = story.family()
    story.join(mother, **responses("Asthma", "Fang"))
    if is_added:
        story.admit(child)
        edit(story, child, "Epilepsy", "Qiao")
    else:
        story.join(child, **responses("Epilepsy", "Qiao"))
    erase(service, mother)
    assert stored(story, child) == {"Epilepsy", "Qiao"}


@pytest.mark.parametrize("is_overwritten", [False, True])
def test_erasing_a_mother_keeps_only_the_answer_that_her_child_changed_last(
    service, story, is_overwritten
):
    mother, child = story.family()
    story.join(mother, child, **responses("None", "Fang"))
    edit(story, child, "Epilepsy", "Fang")
    if is_overwritten:
        edit(story, mother, "Asthma", "Fang")
    erase(service, mother)
    assert stored(story, child) == (set() if is_overwritten else {"Epilepsy"})


def test_erasing_a_mother_keeps_the_answers_of_her_childs_other_profile(service, story):
    kept, (mother, child) = service.put_volunteer(birth_date="2012-06-01"), story.family()
    story.join(mother, child, **responses("Asthma", "Fang"))
    story.join(kept, **responses("Epilepsy", "Qiao"))
    story.merge(child, kept)
    erase(service, mother)
    assert stored(story, kept) == {"Epilepsy", "Qiao"}


def test_editing_one_of_two_merged_answers_keeps_the_other_and_gives_it_to_no_child(service, story):
    old, (mother, child) = service.put_volunteer(), story.family()
    story.join(mother, child, **responses("None", "Qiao"))
    story.join(old, **responses("Asthma", "Fang"))
    story.merge(old, mother)
    edit(story, mother, "Epilepsy", "Qiao")
    assert [row["answer"] for row in story.row(mother)["answers"]] == ["Epilepsy", "Asthma"]
    story.undo(old, mother)
    assert stored(story, mother) == stored(story, child) == {"Epilepsy", "Qiao"}


@pytest.mark.parametrize("own", [responses("Asthma", "Fang"), {}], ids=["answered", "left blank"])
def test_mothers_edit_does_not_reach_a_child_who_signed_up_separately(story, own):
    mother, child = story.family()
    story.join(mother, **responses("Asthma", "Fang"))
    story.join(child, **own)
    edit(story, mother, "Epilepsy", "Qiao")
    assert story.row(child)["guardian_id"] == mother
    assert stored(story, child) == ({"Asthma", "Fang"} if own else set())


@pytest.mark.parametrize("has_answered", [False, True])
def test_mother_answers_for_a_child_whom_the_organiser_added_unless_she_has(story, has_answered):
    mother, child = story.family()
    story.join(mother)
    story.admit(child)
    if has_answered:
        edit(story, child, "Asthma", "Fang")
    edit(story, mother, "Epilepsy", "Qiao")
    assert stored(story, child) == ({"Asthma", "Fang"} if has_answered else {"Epilepsy", "Qiao"})


def test_fathers_edit_keeps_what_the_mother_answered_for_the_child(service):
    story = with_form(service, ShiftStory(service, places=3))
    mother, father = service.put_volunteers(2)
    child = service.put_volunteer(birth_date=EIGHT_YEARS_OLD, guardian_ids=[mother, father])
    story.join(mother, child, **responses("Asthma", "Fang"))
    story.join(father)
    story.change(child, birth_date=EIGHT_YEARS_OLD, guardian_ids=[father])
    edit(story, father, "Epilepsy", "Qiao")
    assert story.row(child)["guardian_id"] == father
    assert stored(story, child) == {"Asthma", "Fang"}


def test_moving_past_shifts_takes_as_many_commands_for_six_as_for_two(service):
    def count_commands(shifts):
        old, kept = service.put_volunteer(), service.put_volunteer()
        stories = []
        for number in range(shifts):
            stories.append(ShiftStory(service))
            for person in (old, kept) if number % 2 else (old,):
                assert stories[-1].join(person).status_code == 201
            service.clock.advance(days=3)

        merge = list_commands(service.store.database, lambda: stories[0].merge(old, kept))
        assert [story.row(kept)["status"] for story in stories] == ["accepted"] * shifts
        assert [story.row(old) for story in stories] == [None] * shifts
        undo = list_commands(service.store.database, lambda: stories[0].undo(old, kept))
        assert [story.row(old)["status"] for story in stories] == ["accepted"] * shifts
        assert [bool(story.row(kept)) for story in stories] == [False, True] * (shifts // 2)
        # The profiler lists each statement of a bulk update, which has the filter ``q``.
        return [sum("q" not in row for row in commands) for commands in (merge, undo)]

    assert count_commands(6) == count_commands(2)
