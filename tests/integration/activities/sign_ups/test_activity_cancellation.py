"""The effect of cancelling an activity or a shift on its sign-ups."""

from datetime import datetime, timedelta

import pytest

from shared.storage.mongo import Document
from tests.integration.activities.crashes import Killed, cut_off
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids, kinds, problem, shift_fields
from tests.integration.activities.scenario import Site


def test_cancellation_frees_all_volunteers_and_gives_the_reason(office: Office, many: Document) -> None:
    answer = office.step(many, "cancel", {"reason": "台风"})
    assert (answer.json["status"], answer.json["reason"]) == ("cancelled", "台风")
    told = [e for e in office.hear() if e["type"].endswith("sign_up_cancelled")]
    assert len({e["data"]["volunteer_id"] for e in told}) == len(told) == 10
    assert {e["data"]["reason"] for e in told} == {"台风"}
    assert {row["status"] for row in office.rows()} == {"cancelled"}
    assert {len(p["busy"]) for p in office.store.people.rows.find()} == {0}
    counter = office.store.places.list_for_activities([many["activity_id"]])[0]
    assert (counter["taken"], counter["waiting"]) == (0, 0)


@pytest.mark.parametrize("after", [1, 2, 3])
@pytest.mark.parametrize("moment", ["remove_busy_times", "save_many"])
def test_cancellation_resumes_after_a_crash(
    office: Office, many: Document, monkeypatch: pytest.MonkeyPatch, after: int, moment: str
) -> None:
    office.step(many, "cancel", {"reason": "台风"})
    events = office.publish_events()
    owner = (
        type(office.store.people) if moment == "remove_busy_times" else type(office.store.sign_ups)
    )
    with monkeypatch.context() as dying:
        cut_off(dying, owner, moment, after)
        with pytest.raises(Killed):
            office.hand_over(events)
    office.hand_over(events)
    office.hand_over(events)
    told = office.publish_events()
    assert kinds(told) == ["sign_up_cancelled"] * 10
    assert len({e["subject"] for e in told}) == 10
    assert {len(p["busy"]) for p in office.store.people.rows.find()} == {0}


@pytest.mark.parametrize("what", ["activity", "shift"])
@pytest.mark.parametrize(("come", "cancel", "counted"), [(-20, -10, 10), (0, 60, 60)])
def test_checked_in_volunteer_is_credited_until_the_cancellation(
    office: Office, what: str, come: int, cancel: int, counted: int
) -> None:
    """Before the start, and in a storm an hour later."""
    site = Site(office, people=3, length=4, shifts=None)
    start, (there, left, late) = office.clock.now, site.people
    site.later(minutes=come)
    site.come(there)
    site.come(left)
    site.go(left)
    office.clock.now = start + timedelta(minutes=cancel)
    path = f"/activities/{site.activity_id}" if what == "activity" else f"/shifts/{site.shift_id}"
    answer = office.ask("POST", f"{path}/cancel", {"reason": "停电"}, by=office.organiser())
    assert answer.json["status"] == "cancelled"
    events = office.publish_events()
    office.clock.advance(minutes=5)  # the worker was slow
    office.hand_over([one for one in events if one["type"].endswith("_cancelled")])
    told = office.publish_events()
    cancelled = {
        e["data"]["volunteer_id"]: e["data"]
        for e in told
        if "reason" in e["data"] and e["type"].endswith("sign_up_cancelled")
    }
    assert set(cancelled) == {there, left, late}
    [presence] = [e["data"] for e in told if e["type"].endswith("attendance_recorded")]
    came, gone = (datetime.fromisoformat(presence[n]) for n in ("check_in_at", "check_out_at"))
    assert (presence["volunteer_id"], gone - came) == (there, timedelta(minutes=counted))
    assert (presence["checked_out_by"], presence["reason"]) == ("system", "停电")
    assert cancelled[there]["left_at"] == presence["check_out_at"]
    assert "left_at" not in cancelled[late]
    other = office.published(shifts=[shift_fields(office, 0.1, 2)])
    assert office.sign_up(ids(other)[0], there).json["status"] == "accepted", "she is free again"


def test_check_out_after_cancellation_returns_the_automatic_check_out(
    office: Office,
) -> None:
    site = Site(office, people=2)
    site.come(site.people[0])
    site.later(minutes=20)
    token = {"token": site.code()["url"]}
    office.step(site.activity, "cancel", {"reason": "停电"})
    office.hear()
    site.later(seconds=20)
    out = office.ask("POST", "/check-outs", token, by=site.people[0])
    assert (out.status_code, out.json["checked_out_by"]) == (200, "system")
    assert problem(office.ask("POST", "/check-ins", token, by=site.people[0])) == "shift-cancelled"


def test_cancellation_spares_a_finished_shift(office: Office) -> None:
    site = Site(
        office, people=2, shifts=[shift_fields(office, 49, 2, 2), shift_fields(office, 73, 2, 2)]
    )
    site.come(site.people[0])
    site.later(hours=2)
    site.go(site.people[0])
    site.later(minutes=10)
    office.publish_events()
    office.ask(
        "POST", f"/activities/{site.activity_id}/cancel", {"reason": "停电"}, by=office.organiser()
    )
    assert kinds(office.hear()) == ["activity_cancelled", *["sign_up_cancelled"] * 2]
    assert [site.row(at)["status"] for at in (0, 1)] == ["accepted"] * 2


def test_cancelling_one_shift_leaves_the_others(office: Office) -> None:
    activity = office.published(shifts=[shift_fields(office, 49, 2), shift_fields(office, 73, 2)])
    person = office.volunteer()
    rows = [office.sign_up(ids(activity, n)[0], person).json["sign_up_id"] for n in (0, 1)]
    office.publish_events()
    path = f"/shifts/{ids(activity)[0]}/cancel"
    answer = office.ask("POST", path, {"reason": "停电"}, by=office.organiser())
    assert [s["cancelled"] for s in answer.json["shifts"]] == ["停电", None]
    assert answer.json["starts_at"] == activity["shifts"][1]["start"]
    assert kinds(office.hear()) == ["activity_changed", "sign_up_cancelled"]
    assert [office.row(r)["status"] for r in rows] == ["cancelled", "accepted"]
    assert office.sign_up(ids(activity)[0], office.volunteer()).status_code == 409
    last = office.ask(
        "POST", f"/shifts/{ids(activity, 1)[0]}/cancel", {"reason": "停电"}, by=office.organiser()
    )
    assert last.json["status"] == "cancelled"
