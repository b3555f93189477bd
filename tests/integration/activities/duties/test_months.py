"""Drafting and confirming a month."""

from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest

from services.activities.staffing.duties.operations.notices import Notices
from tests.integration.activities.commands import series
from tests.integration.activities.crashes import Killed, crash_after
from tests.integration.activities.duties.office import DECEMBER, JANUARY, DutyOffice
from tests.integration.activities.samples import problem_type, shift_id_of


@pytest.fixture
def duty(service):
    return DutyOffice(service)


def test_a_draft_reaches_nobody_until_each_person_gets_one_message(service, duty):
    mei, lan = service.put_volunteers(2)
    duty.assign(2, mei, "weekly")
    duty.assign(4, lan, "fortnightly")
    duty.assign(7, lan)
    assert (service.sign_ups(), duty.messages()) == ([], [])

    assert not duty.act("confirm", {})["has_draft"]

    assert {row["volunteer_id"]: len(row["added"]) for row in duty.messages()} == {mei: 5, lan: 3}
    assert duty.days_of(lan, "confirmed") == [4, 7, 18]
    assert duty.days_of(lan, "drafted", JANUARY) == [15, 29]
    duty.act("confirm", {})
    assert duty.messages() == []


def test_removal_from_one_day_or_onwards(service, duty):
    mei = service.put_volunteer()
    duty.assign(2, mei, "weekly")
    duty.act("confirm", {})
    duty.messages()

    duty.act("removals", duty.seat(23, mei, onwards=True))
    duty.act("discard")
    assert (duty.days_of(mei, "removing"), len(duty.days_of(mei, "drafted", JANUARY))) == ([], 4)
    duty.act("removals", duty.seat(9, mei))
    duty.act("removals", duty.seat(23, mei, onwards=True))
    duty.act("confirm", {})

    [message] = duty.messages()
    ended = {row["_id"] for row in service.sign_ups() if row["status"] == "withdrawn"}
    assert ({row["sign_up_id"] for row in message["removed"]}, len(ended)) == (ended, 3)
    assert duty.days_of(mei, "confirmed") == [2, 16]
    assert duty.days_of(mei, "drafted") == duty.days_of(mei, "drafted", JANUARY) == []


def test_a_declined_standing_shift_is_not_drafted_again(service, duty):
    mei = service.put_volunteer()
    duty.assign(2, mei, "weekly")
    duty.act("confirm", {})
    sign_up_id = duty.shifts()[9]["people"][0]["sign_up_id"]
    assert service.request("POST", f"/sign-ups/{sign_up_id}/withdraw", by=mei).status_code == 200

    duty.act("fill")

    assert (duty.shifts()[9]["people"], duty.shifts()[9]["gap"]) == ([], "unavailable")


def test_leave_drafts_removals_and_refuses_assignments(service, duty):
    mei = service.put_volunteer()
    duty.assign(2, mei, "weekly")
    duty.act("confirm", {})
    period = {"first_day": "2026-12-08", "last_day": "2026-12-16"}

    leave = duty.ok("POST", "/leave", {"volunteer_id": mei, **period})

    assert duty.days_of(mei, "removing") == [9, 16]
    refused = duty.call("POST", f"/months/{DECEMBER}/assignments", duty.seat(11, mei))
    assert problem_type(refused) == "on-leave"
    duty.ok("DELETE", f"/leave/{leave['leave_id']}")
    assert duty.days_of(mei, "removing") == []


def test_filling_is_fair_keeps_standing_assignments_and_explains_gaps(service, duty):
    people = service.put_volunteers(5)
    duty.ok("POST", "/people", {"volunteer_ids": people})
    duty.ok("PATCH", "", {"monthly_limit": 5})
    duty.assign(2, people[0], "weekly")

    shifts = duty.act("fill")["shifts"]

    counts = Counter(seat["volunteer_id"] for shift in shifts for seat in shift["people"])
    assert counts == dict.fromkeys(people, 5)
    assert duty.days_of(people[0], "drafted") == [2, 9, 16, 23, 30]
    assert [shift["gap"] for shift in shifts if shift["missing"]] == ["at_limit"]


def test_filling_again_replans_its_proposals_and_nothing_else(service):
    duty, (mei, lan, *others) = DutyOffice(service, places=1), service.put_volunteers(6)
    duty.assign(2, mei)
    duty.act("confirm", {})
    duty.assign(4, lan, "fortnightly")
    duty.assign(7, lan)
    duty.act("fill")
    kept = duty.days_of(mei, "drafted")[0]
    duty.assign(kept, mei)
    duty.ok("POST", "/people", {"volunteer_ids": others})

    duty.act("fill")

    assert (duty.days_of(mei, "confirmed"), duty.days_of(mei, "drafted")) == ([2], [kept])
    assert duty.days_of(lan, "drafted") == [4, 7, 18]
    assert [len(duty.days_of(key, "drafted")) for key in others] == [2] * 4


def test_copying_follows_the_weekdays_of_the_month_before(service, duty):
    mei = service.put_volunteer()
    for day in (2, 14, 30):
        duty.assign(day, mei)

    duty.act("copy", month=JANUARY)

    assert duty.days_of(mei, "drafted", JANUARY) == [6, 11]


def test_confirmation_checks_the_draft_again(service, duty):
    mei, lan, *others = service.put_volunteers(4)
    duty.assign(2, mei)
    duty.assign(4, lan)
    seen = duty.ok("GET", f"/months/{DECEMBER}")["version"]
    for other in others:
        assert service.sign_up(duty.shifts()[2]["shift_id"], other).status_code == 201
    service.publish_events()

    refused = duty.call("POST", f"/months/{DECEMBER}/confirm", {"version": seen})
    assert (problem_type(refused), duty.messages()) == ("draft-changed", [])
    duty.act("confirm", {})

    assert [row["volunteer_id"] for row in duty.messages()] == [lan]
    assert duty.shifts()[2]["people"][-1]["problem"]


def test_two_editors_lose_no_change_and_overfill_no_shift(service, duty):
    people = service.put_volunteers(6)
    seats = [duty.seat(day, key) for day, key in zip((2, 2, 2, 4, 7, 9), people, strict=True)]
    app, headers = service.client.application, service.organiser_headers()

    def assign(seat):
        url = f"/api/v1{duty.path}/months/{DECEMBER}/assignments"
        return app.test_client().post(url, json=seat, headers=headers).status_code

    with ThreadPoolExecutor(3) as pool:
        assert sorted(pool.map(assign, seats)) == [200] * 5 + [409]
    assert [len(duty.shifts()[day]["people"]) for day in (2, 4, 7, 9)] == [2, 1, 1, 1]


def test_a_restart_during_confirmation_sends_no_message_twice(service, duty, monkeypatch):
    mei, lan = service.put_volunteers(2)
    duty.assign(2, mei, "weekly")
    duty.assign(2, lan)
    crash_after(monkeypatch, Notices, "publish", 1)

    with pytest.raises(Killed):
        duty.act("confirm", {})
    assert (service.sign_ups(), duty.messages()) == ([], [])
    duty.act("confirm", {})
    duty.act("confirm", {})

    assert sorted(row["volunteer_id"] for row in duty.messages()) == sorted([mei, lan])


def test_somebody_who_died_leaves_the_draft_and_gets_no_message(service, duty):
    mei = service.put_volunteer()
    duty.assign(2, mei, "weekly")
    duty.assign(4, mei)

    service.put_volunteer(mei, status="left", closed="deceased", revision=2)
    duty.act("confirm", {})

    assert (duty.days_of(mei, "drafted"), duty.messages()) == ([], [])
    assert duty.ok("GET", "/people")["items"] == []


def test_a_weekly_series_is_edited_as_a_month(service):
    first, mei, by = series(service), service.put_volunteer(), service.organiser_headers()
    path = f"/schedule/duties/{first['activity_id']}/months/2026-11"
    seat = {"shift_id": shift_id_of(first), "volunteer_id": mei, "repeat": "weekly"}

    assert service.request("POST", f"{path}/assignments", seat, by=by).status_code == 200
    assert service.request("POST", f"{path}/confirm", {}, by=by).status_code == 200

    assert [row["status"] for row in service.sign_ups()] == ["accepted"] * 2


def test_a_clash_is_drafted_as_a_problem_and_never_confirmed(service, duty):
    other, mei = DutyOffice(service, title="另一项值班"), service.put_volunteer()
    other.assign(2, mei)
    other.act("confirm", {})

    duty.assign(2, mei, "weekly")
    duty.act("confirm", {})

    assert duty.shifts()[2]["people"][0]["problem"] == "此人这个时间已有安排。"
    assert duty.days_of(mei, "confirmed") == [9, 16, 23, 30]
