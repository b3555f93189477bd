"""A guardian and their children get, wait for and lose their places together."""

import pytest

from services.activities.sign_ups.operations.waitlist import sweep_waitlists
from tests.integration.activities.browsers import form_to, organiser, words
from tests.integration.activities.samples import ids, make_family, problem, shift_fields
from tests.integration.activities.scenario import at_once
from tests.pages import open_browser


def publish(office, places=3, **fields):
    return office.published(shifts=[shift_fields(office, places=places)], **fields)


def as_guardian(office, family):
    return office.bearer(family[0], child_ids=family[1:])


def join(office, activity, family, by=None):
    path = f"/api/v1/shifts/{ids(activity)[0]}/sign-ups"
    client = office.client.application.test_client()
    return client.post(
        path, json={"child_ids": family[1:]}, headers=by or as_guardian(office, family)
    )


def act(office, activity, person, action, by=None, body=None):
    row = office.store.sign_ups.get_for_shift(ids(activity)[0], person)
    return office.ask("POST", f"/sign-ups/{row['_id']}/{action}", body or {}, by=by or person)


def status(office, activity, family, shift=0):
    """Return the one status that all members share, after checking the counter."""
    shift_id, role_id = ids(activity, shift)
    rows = {r["volunteer_id"]: r["status"] for r in office.rows() if r["shift_id"] == shift_id}
    counter = office.store.places.get(f"{shift_id}:{role_id}")
    assert counter["taken"] == [*rows.values()].count("accepted") <= counter["places"]
    assert counter["waiting"] == [*rows.values()].count("waitlisted")
    [shared] = {rows.get(person) for person in family}
    return shared


def test_a_family_waits_until_all_fit(office):
    activity, family, singles = publish(office), make_family(office), office.volunteers(2)
    office.sign_up(ids(activity)[0], singles[0])
    join(office, activity, family)
    assert office.sign_up(ids(activity)[0], singles[1]).json["status"] == "accepted"
    for person in singles:
        assert status(office, activity, family) == "waitlisted"
        act(office, activity, person, "withdraw")
    assert status(office, activity, family) == "accepted"


def test_a_child_with_a_clash_keeps_the_family_waiting(office):
    activity, family, single = publish(office), make_family(office), office.volunteer()
    office.sign_up(ids(activity)[0], single)
    join(office, activity, family)
    office.sign_up(ids(publish(office))[0], family[2])
    act(office, activity, single, "withdraw")
    assert status(office, activity, family) == "waitlisted"


def test_racing_families_are_never_split(office, monkeypatch):
    activity = publish(office, 7)
    families = [make_family(office, f"周{number}") for number in range(4)]
    transaction = office.store.transaction  # without the lock, as in separate processes
    monkeypatch.setattr(office.store, "transaction", lambda work, **_: transaction(work))
    at_once(lambda number: join(office, activity, families[number]), 4)
    statuses = [status(office, activity, family) for family in families]
    assert sorted(statuses) == ["accepted"] * 2 + ["waitlisted"] * 2
    leaving = families[statuses.index("accepted")]
    at_once(lambda number: act(office, activity, leaving[number], "withdraw"), 3)
    statuses = [status(office, activity, family) for family in families]
    assert sorted(statuses) == ["accepted", "accepted", "waitlisted", "withdrawn"]


def test_a_refusal_writes_nothing(office):
    family, activity = make_family(office), publish(office, minimum_age=16)
    assert "宝不能参加" in str(join(office, activity, family).json)
    assert problem(join(office, publish(office, 2), family)) == "family-too-large"
    stranger = office.volunteer()
    assert problem(join(office, activity, family, office.bearer(stranger))) == "not-your-child"
    for wrong_ages in ([family[0], stranger], family[1:]):
        assert problem(join(office, activity, wrong_ages)) == "not-your-child"
    assert status(office, activity, family) is None
    assert office.store.people.get(family[0])["busy"] == []


def test_the_organiser_decides_on_the_whole_family(office):
    activity, by = publish(office, 4, mode="organiser_chooses"), office.organiser()
    first, second = make_family(office), make_family(office, "吴芳")
    for family in (first, second):
        join(office, activity, family)
    act(office, activity, first[1], "accept", by)
    assert problem(act(office, activity, second[0], "accept", by)) == "shift-full"
    assert [status(office, activity, f) for f in (first, second)] == ["accepted", "applied"]
    for action, expected in (("decline", "declined"), ("accept", "accepted")):
        act(office, activity, first[2], action, by)
        assert status(office, activity, first) == expected


def test_a_family_is_moved_together(office):
    shifts = [shift_fields(office, hours, places=n) for hours, n in ((49, 3), (60, 2), (70, 3))]
    activity, family = office.published(shifts=shifts), make_family(office)
    join(office, activity, family)
    for shift, expected in ((1, None), (2, "accepted")):
        body = {"shift_id": ids(activity, shift)[0]}
        act(office, activity, family[1], "move", office.organiser(), body)
        assert status(office, activity, family, shift) == expected
    assert status(office, activity, family) == "withdrawn"


def test_lifting_a_suspension_restores_nobody_alone(office):
    activity, family = publish(office), make_family(office)
    join(office, activity, family)
    office.volunteer(family[1], status="suspended", reason="违规", revision=2)
    office.volunteer(family[1], revision=3)
    assert status(office, activity, family) == "withdrawn"
    assert "违规" not in str(office.publish_events())


@pytest.mark.parametrize(("guardian", "expected"), [("active", "accepted"), ("left", "cancelled")])
def test_undoing_a_cancellation_restores_all_or_none(office, guardian, expected):
    activity, family = publish(office), make_family(office)
    join(office, activity, family)
    office.step(activity, "cancel", {"reason": "台风"})
    office.hear()
    office.volunteer(family[0], status=guardian, revision=2)
    assert office.step(activity, "take-back").status_code == 200
    office.hear()
    assert status(office, activity, family) == expected


def test_guardian_signs_up_and_withdraws_the_family_on_the_pages(office):
    activity, family = publish(office), make_family(office)
    token = as_guardian(office, family)["Authorization"].removeprefix("Bearer ")
    page = open_browser(office.client.application, token, "zh").get(
        f"/activities/{activity['activity_id']}"
    )
    form = page.click("带孩子报名").forms["sign-up"]
    form["child_ids"] = family[1:]
    page = form.submit().follow()
    assert "二宝" in words(page)
    roster = organiser(office).get(f"/organise/{activity['activity_id']}")
    assert words(roster).count("监护人：周秀兰") == 3
    form_to(page, "/withdraw").submit()
    assert status(office, activity, family) == "withdrawn"
    for person in family[:2]:  # signing up alone ends the link
        office.sign_up(ids(activity)[0], person)
    act(office, activity, family[1], "withdraw")
    assert status(office, activity, family[:1]) == "accepted"


def test_the_sweep_forgets_a_waiting_family_once_the_shift_starts(office):
    activity = publish(office)
    office.sign_up(ids(activity)[0], office.volunteer())
    join(office, activity, make_family(office))
    for hours, expected in ((0, 1), (50, 0)):
        office.clock.advance(hours=hours)
        sweep_waitlists(context=office.context)
        assert len(office.store.places.list_promotable()) == expected


@pytest.mark.parametrize("undo", [False, True])
def test_a_family_survives_a_merge_of_its_guardian(office, undo):
    activity, family = publish(office, 4, mode="organiser_chooses"), make_family(office)
    survivor = office.volunteer()
    office.sign_up(ids(activity)[0], survivor)
    join(office, activity, family)
    office.publish_events()
    merge = {"merged_into": survivor, "merge_chain": [survivor], "merge_targets": [survivor]}
    office.volunteer(family[0], status="left", revision=2, **merge)
    if undo:
        office.volunteer(family[0], revision=3, **merge | {"merged_into": None, "merge_chain": []})
    act(office, activity, family[1], "accept", office.organiser())
    assert status(office, activity, family if undo else family[1:]) == "accepted"
    assert status(office, activity, [survivor]) == ("applied" if undo else "accepted")
