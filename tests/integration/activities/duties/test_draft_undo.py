"""Leave that is called off and a discarded draft restore what they took, also in 0.5's data."""

import pytest

from services.activities.store.duty_migration import record_causes
from tests.integration.activities.duties.office import JANUARY, DutyOffice, times


@pytest.fixture
def duty(service):
    duty = DutyOffice(service, weekdays=["wed"], places=1)
    duty.shifts(JANUARY)  # opening a month creates its days
    return duty


def record_leave(duty, volunteer_id, first_day, last_day):
    body = {"volunteer_id": volunteer_id, "first_day": first_day, "last_day": last_day}
    return f"/leave/{duty.ok('POST', '/leave', body)['leave_id']}"


def state(duty):
    return duty.shifts(), duty.shifts(JANUARY), duty.ok("GET", "/people")


@pytest.mark.parametrize("repeat", ["weekly", "once"])
def test_leave_that_is_called_off_gives_back_the_shifts_that_nobody_covers(duty, repeat):
    mei, lan = duty.service.put_volunteer(), duty.service.put_volunteer()
    for day in (9,) if repeat == "weekly" else (9, 16, 23):
        duty.assign(day, mei, repeat)
    duty.act("confirm", {})
    leave = record_leave(duty, mei, "2026-12-09", "2026-12-23")
    duty.assign(16, lan)
    duty.act("confirm", {})

    duty.ok("DELETE", leave)

    assert duty.days_of(mei, "drafted") == [9, 23]
    duty.act("removals", duty.seat(23, mei))
    duty.act("confirm", {})
    duty.act("discard")
    assert duty.days_of(mei, "drafted") == []
    assert 9 in duty.days_of(mei, "confirmed")


def test_leave_covers_the_night_that_ends_in_it(service):
    duty = DutyOffice(service, weekdays=["wed"], times=times("22:00-06:00"))
    mei = service.put_volunteer()
    duty.ok("POST", "/people", {"volunteer_ids": [mei]})
    record_leave(duty, mei, "2026-12-03", "2026-12-09")

    duty.act("fill")

    assert duty.days_of(mei, "drafted") == [16, 23, 30]


def test_discarding_leaves_no_trace_in_any_month(duty):
    mei = duty.staff(2)
    duty.act("confirm", {}, JANUARY)
    before = state(duty)
    duty.act("removals", duty.seat(16, mei, onwards=True))
    duty.assign(23, duty.service.put_volunteer(), "weekly")
    assert duty.days_of(mei, "removing", JANUARY) == [6, 13, 20, 27]
    assert duty.act("discard/preview")["drafts_lost"] == 3 + 2 + 4 + 4

    duty.act("discard")

    assert state(duty) == before


def test_discarding_keeps_the_end_that_a_standing_assignment_had(duty):
    mei = duty.staff(2)
    seat = {"shift_id": duty.shifts(JANUARY)[20]["shift_id"], "volunteer_id": mei, "onwards": True}
    duty.act("removals", seat, JANUARY)
    duty.act("confirm", {}, JANUARY)
    duty.act("removals", duty.seat(16, mei, onwards=True))

    duty.act("discard")

    assert duty.days_of(mei, "confirmed", JANUARY) == [6, 13]
    assert duty.days_of(mei, "drafted", JANUARY) == []


def test_drafts_and_leave_of_release_0_5_can_be_undone_after_the_migration(duty):
    mei = duty.staff(2)
    duty.act("confirm", {}, JANUARY)
    leave = record_leave(duty, mei, "2026-12-09", "2026-12-09")
    duty.act("confirm", {})
    duty.act("removals", duty.seat(16, mei, onwards=True))
    drafted = state(duty)
    database = duty.service.store.database
    old_stop = {
        "$set": {"last_day": "2026-12-15", "stopped_in": "2026-12"},
        "$unset": {"stops": ""},
    }
    database["duty_entries"].update_many({"kind": "standing"}, old_stop)
    database["duty_entries"].update_many({}, {"$unset": {"drafted_in": ""}})
    database["sign_ups"].update_many({}, {"$unset": {"ended.cause": ""}})

    for _ in range(2):
        record_causes(database, print)

    assert state(duty) == drafted
    duty.act("discard")
    duty.ok("DELETE", leave)
    assert duty.days_of(mei, "confirmed", JANUARY) == [6, 13, 20, 27]
    assert duty.days_of(mei, "drafted") == [9]


def test_a_merge_keeps_a_members_weekdays_and_limit_until_they_are_edited(service, duty):
    kept, duplicate = service.put_volunteer(), service.put_volunteer()
    duty.ok("POST", "/people", {"volunteer_ids": [kept, duplicate]})
    duty.ok("PATCH", f"/people/{kept}", {"weekdays": ["wed"]})
    duty.ok("PATCH", f"/people/{duplicate}", {"monthly_limit": 1})
    merged = {"merged_into": kept, "merge_chain": [kept], "merge_targets": [kept]}
    service.put_volunteer(kept, revision=2, merged_ids=[duplicate])
    service.put_volunteer(duplicate, revision=2, status="left", **merged)

    def settings(volunteer_id):
        member = duty.ok("GET", f"/people/{volunteer_id}")
        return member["weekdays"], member["monthly_limit"]

    assert settings(kept) == (["wed"], 1)
    duty.ok("PATCH", f"/people/{kept}", {"monthly_limit": None})
    assert settings(kept) == (["wed"], None)
    service.put_volunteer(duplicate, revision=3, merge_chain=[], merge_targets=[kept])
    assert settings(duplicate) == ([], 1)


@pytest.fixture
def family_on_duty(service):
    """Return a duty, and a mother and her teenager who signed up together for 9 December."""
    duty = DutyOffice(service, weekdays=["wed"], places=2)
    mother = service.put_volunteer()
    teenager = service.put_volunteer(birth_date="2011-03-01", guardian_ids=[mother])
    duty.ok("POST", "/people", {"volunteer_ids": [mother, teenager]})
    path = f"/shifts/{duty.shifts()[9]['shift_id']}/sign-ups"
    by = service.bearer(mother, child_ids=[teenager])
    response = service.request("POST", path, {"child_ids": [teenager]}, by=by)
    assert response.status_code < 300, response.json
    return duty, [mother, teenager]


@pytest.mark.parametrize("on_leave", [0, 1], ids=["mother", "teenager"])
def test_leave_that_is_called_off_gives_back_the_familys_places_too(family_on_duty, on_leave):
    duty, family = family_on_duty
    leave = record_leave(duty, family[on_leave], "2026-12-09", "2026-12-09")
    duty.act("confirm", {})
    assert duty.shifts()[9]["people"] == []

    duty.ok("DELETE", leave)
    duty.act("confirm", {})

    assert [duty.days_of(key, "confirmed") for key in family] == [[9], [9]]


@pytest.mark.parametrize("obstacle", ["her own leave", "no place"])
def test_a_relative_who_cannot_come_back_is_not_drafted(family_on_duty, obstacle):
    duty, (mother, teenager) = family_on_duty
    leave = record_leave(duty, mother, "2026-12-09", "2026-12-09")
    duty.act("confirm", {})
    if obstacle == "no place":
        duty.assign(9, duty.service.put_volunteer())
    else:
        record_leave(duty, teenager, "2026-12-09", "2026-12-09")

    duty.ok("DELETE", leave)

    assert [duty.days_of(key, "drafted") for key in (mother, teenager)] == [[9], []]
