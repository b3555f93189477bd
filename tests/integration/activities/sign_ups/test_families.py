"""A guardian and their children get, wait for and lose their places together.

A family is [guardian, child, child]: three volunteer ids. ``publish`` creates a shift with that
many places, ``join`` signs the family up as the guardian, and ``act`` posts an action on one
person's sign-up, as that person unless ``by`` is given. The sweep is the job that fills free places
from waitlists. In a merge, a duplicate volunteer record is replaced by the ``survivor``.
"""

import pytest

from services.activities.core.sign_ups.operations.waitlist import sweep_waitlists
from tests.integration.activities.browsers import form_posting_to, main_text, organiser_browser
from tests.integration.activities.samples import (
    make_family,
    problem_type,
    shift_and_role_ids,
    shift_fields,
    shift_id_of,
)
from tests.integration.activities.scenario import in_parallel
from tests.support.pages import open_browser


def publish(service, places=3, **fields):
    return service.publish_activity(shifts=[shift_fields(service, places=places)], **fields)


def as_guardian(service, family):
    return service.bearer(family[0], child_ids=family[1:])


def join(service, activity, family, by=None):
    path = f"/api/v1/shifts/{shift_id_of(activity)}/sign-ups"
    client = service.client.application.test_client()
    return client.post(
        path, json={"child_ids": family[1:]}, headers=by or as_guardian(service, family)
    )


def act(service, activity, person, action, by=None, body=None):
    row = service.store.sign_ups.get_for_shift(shift_id_of(activity), person)
    return service.request("POST", f"/sign-ups/{row['_id']}/{action}", body or {}, by=by or person)


def status(service, activity, family, shift=0):
    """Return the one status that all members share, after checking the counter."""
    shift_id, role_id = shift_and_role_ids(activity, shift)
    rows = {r["volunteer_id"]: r["status"] for r in service.sign_ups() if r["shift_id"] == shift_id}
    counter = service.store.places.get(f"{shift_id}:{role_id}")
    assert counter["taken"] == [*rows.values()].count("accepted") <= counter["places"]
    assert counter["waiting"] == [*rows.values()].count("waitlisted")
    [shared] = {rows.get(person) for person in family}
    return shared


def test_a_family_waits_until_all_fit(service):
    activity, family, singles = publish(service), make_family(service), service.put_volunteers(2)
    service.sign_up(shift_id_of(activity), singles[0])
    join(service, activity, family)
    assert service.sign_up(shift_id_of(activity), singles[1]).json["status"] == "accepted"
    for person in singles:
        assert status(service, activity, family) == "waitlisted"
        act(service, activity, person, "withdraw")
    assert status(service, activity, family) == "accepted"


def test_a_child_with_a_clash_keeps_the_family_waiting(service):
    activity, family, single = publish(service), make_family(service), service.put_volunteer()
    service.sign_up(shift_id_of(activity), single)
    join(service, activity, family)
    service.sign_up(shift_id_of(publish(service)), family[2])
    act(service, activity, single, "withdraw")
    assert status(service, activity, family) == "waitlisted"


def test_racing_families_are_never_split(service, monkeypatch):
    activity = publish(service, 7)
    families = [make_family(service, f"周{number}") for number in range(4)]
    transaction = service.store.transaction  # without the lock, as in separate processes
    monkeypatch.setattr(service.store, "transaction", lambda work, **_: transaction(work))
    in_parallel(lambda number: join(service, activity, families[number]), 4)
    statuses = [status(service, activity, family) for family in families]
    assert sorted(statuses) == ["accepted"] * 2 + ["waitlisted"] * 2
    leaving = families[statuses.index("accepted")]
    in_parallel(lambda number: act(service, activity, leaving[number], "withdraw"), 3)
    statuses = [status(service, activity, family) for family in families]
    assert sorted(statuses) == ["accepted", "accepted", "waitlisted", "withdrawn"]


def test_a_refusal_writes_nothing(service):
    family, activity = make_family(service), publish(service, minimum_age=16)
    assert "宝不能参加" in str(join(service, activity, family).json)
    assert problem_type(join(service, publish(service, 2), family)) == "family-too-large"
    stranger = service.put_volunteer()
    assert (
        problem_type(join(service, activity, family, service.bearer(stranger))) == "not-your-child"
    )
    for wrong_ages in ([family[0], stranger], family[1:]):
        assert problem_type(join(service, activity, wrong_ages)) == "not-your-child"
    assert status(service, activity, family) is None
    assert service.store.people.get(family[0])["busy"] == []


def test_the_organiser_decides_on_the_whole_family(service):
    activity, by = publish(service, 4, mode="organiser_chooses"), service.organiser_headers()
    first, second = make_family(service), make_family(service, "吴芳")
    for family in (first, second):
        join(service, activity, family)
    act(service, activity, first[1], "accept", by)
    assert problem_type(act(service, activity, second[0], "accept", by)) == "shift-full"
    assert [status(service, activity, f) for f in (first, second)] == ["accepted", "applied"]
    for action, expected in (("decline", "declined"), ("accept", "accepted")):
        act(service, activity, first[2], action, by)
        assert status(service, activity, first) == expected


def test_a_family_is_moved_together(service):
    shifts = [shift_fields(service, hours, places=n) for hours, n in ((49, 3), (60, 2), (70, 3))]
    activity, family = service.publish_activity(shifts=shifts), make_family(service)
    join(service, activity, family)
    for shift, expected in ((1, None), (2, "accepted")):
        body = {"shift_id": shift_id_of(activity, shift)}
        act(service, activity, family[1], "move", service.organiser_headers(), body)
        assert status(service, activity, family, shift) == expected
    assert status(service, activity, family) == "withdrawn"


def test_family_stays_withdrawn_after_a_childs_suspension_is_lifted(service):
    activity, family = publish(service), make_family(service)
    join(service, activity, family)
    service.put_volunteer(family[1], status="suspended", reason="违规", revision=2)
    service.put_volunteer(family[1], revision=3)
    assert status(service, activity, family) == "withdrawn"
    assert "违规" not in str(service.publish_events())


@pytest.mark.parametrize(("guardian", "expected"), [("active", "accepted"), ("left", "cancelled")])
def test_undoing_a_cancellation_restores_all_or_none(service, guardian, expected):
    activity, family = publish(service), make_family(service)
    join(service, activity, family)
    service.post_action(activity, "cancel", {"reason": "台风"})
    service.publish_and_consume()
    service.put_volunteer(family[0], status=guardian, revision=2)
    assert service.post_action(activity, "take-back").status_code == 200
    service.publish_and_consume()
    assert status(service, activity, family) == expected


def test_guardian_signs_up_and_withdraws_the_family_on_the_pages(service):
    activity, family = publish(service), make_family(service)
    token = as_guardian(service, family)["Authorization"].removeprefix("Bearer ")
    page = open_browser(service.client.application, token, "zh").get(
        f"/activities/{activity['activity_id']}"
    )
    form = page.click("带孩子报名").forms["sign-up"]
    form["child_ids"] = family[1:]
    page = form.submit().follow()
    assert "二宝" in main_text(page)
    roster = organiser_browser(service).get(f"/organise/{activity['activity_id']}?tab=people")
    assert main_text(roster).count("监护人：周秀兰") == 3
    form_posting_to(page, "/withdraw").submit()
    assert status(service, activity, family) == "withdrawn"
    for person in family[:2]:  # signing up alone ends the link
        service.sign_up(shift_id_of(activity), person)
    act(service, activity, family[1], "withdraw")
    assert status(service, activity, family[:1]) == "accepted"


def test_waitlist_job_stops_considering_a_family_once_the_shift_starts(service):
    activity = publish(service)
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    join(service, activity, make_family(service))
    for hours, expected in ((0, 1), (50, 0)):
        service.clock.advance(hours=hours)
        sweep_waitlists(context=service.context)
        assert len(service.store.places.list_promotable()) == expected


@pytest.mark.parametrize("undo", [False, True])
def test_a_family_survives_a_merge_of_its_guardian(service, undo):
    activity, family = publish(service, 4, mode="organiser_chooses"), make_family(service)
    survivor = service.put_volunteer()
    service.sign_up(shift_id_of(activity), survivor)
    join(service, activity, family)
    service.publish_events()
    merge = {"merged_into": survivor, "merge_chain": [survivor], "merge_targets": [survivor]}
    service.put_volunteer(family[0], status="left", revision=2, **merge)
    if undo:
        service.put_volunteer(
            family[0], revision=3, **merge | {"merged_into": None, "merge_chain": []}
        )
    act(service, activity, family[1], "accept", service.organiser_headers())
    assert status(service, activity, family if undo else family[1:]) == "accepted"
    assert status(service, activity, [survivor]) == ("applied" if undo else "accepted")
