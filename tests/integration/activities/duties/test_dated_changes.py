"""A change of a duty has a date, leaves a day's own values, and can be taken back."""

from datetime import datetime, timedelta

import pytest

from services.activities.staffing.duties.domain.days_off import MAX_CLOSURES
from services.activities.staffing.duties.operations.following import follow_calendar
from shared.contracts.activity_fields import WITHHELD_ADDRESS
from shared.contracts.hours_people import CalendarChanged
from shared.replicas.office_calendar import PUBLISHED
from shared.time import public_holidays
from tests.integration.activities.browsers import browser_for, main_text, organiser_browser
from tests.integration.activities.duties.office import (
    DECEMBER,
    JANUARY,
    DutyOffice,
    local_span,
    times,
)
from tests.integration.activities.kiosks.builders import VENUE
from tests.integration.activities.samples import COUNTY, PATHS, problem_type

WEDNESDAYS = [2, 9, 16, 23, 30]
CLOSURE = {"first_day": "2026-12-07", "last_day": "2026-12-20", "reason": "场地装修"}


@pytest.fixture
def duty(service):
    return DutyOffice(service, weekdays=["wed"])


@pytest.fixture
def mei(duty):
    """A woman who is confirmed for every Wednesday of December."""
    return duty.staff(2)


def local_times(duty, month=DECEMBER):
    return {day: local_span(row) for day, row in duty.shifts(month).items()}


def edit_day(duty, day, *, days_later=0, places=None, **fields):
    path = f"/activities/{duty.shifts()[day]['activity_id']}"
    activity = duty.service.request("GET", path, by=duty.service.organiser_headers()).json
    [shift] = activity["shifts"]
    [role] = shift["roles"]
    edited = {
        name: (datetime.fromisoformat(shift[name]) + timedelta(days=days_later)).isoformat()
        for name in ("start", "end")
    }
    edited["shift_id"] = shift["shift_id"]
    edited["roles"] = [{"role_id": role["role_id"], "name": role["name"], "places": places or 2}]
    response = duty.service.edit_activity(activity, shifts=[edited], **fields)
    assert response.status_code == 200, response.json
    duty.service.publish_and_consume()


def test_earlier_days_stay_and_later_months_get_the_settings_of_their_days(duty, mei):
    before = duty.shifts()
    duty.ok("PATCH", "", {"times": times("14:00-16:00"), "from_day": "2027-02-10"})
    assert (duty.shifts(), duty.messages()) == (before, [])

    duty.ok("PATCH", "", {"places": 1, "from_day": "2026-12-16"})

    assert [row["places"] for row in duty.shifts().values()] == [2, 2, 1, 1, 1]
    assert set(local_times(duty, JANUARY).values()) == {"09:00-11:30"}
    assert local_times(duty, "2027-02")[3] == "09:00-11:30"
    assert local_times(duty, "2027-02")[24] == "14:00-16:00"
    assert duty.days_of(mei, "drafted", "2027-03") == [3, 10, 17, 24, 31]
    periods = duty.ok("GET", "")["earlier"]
    assert [period["last_day"] for period in periods] == ["2026-12-15", "2027-02-09"]


@pytest.mark.parametrize(
    ("day", "problem"), [("2026-11-20", "change-day-invalid"), ("2027-01-01", "change-after-end")]
)
def test_a_change_needs_a_day_on_which_it_can_apply(service, day, problem):
    duty = DutyOffice(service, weekdays=["wed"], ends_on="2026-12-31")
    assert problem_type(duty.call("PATCH", "", {"places": 1, "from_day": day})) == problem


def test_an_edit_leaves_the_later_changes_to_other_shifts_and_weekdays(service):
    duty = DutyOffice(service, weekdays=["mon", "wed"], times=times("09:00-11:30", "14:00-16:00"))
    later = {"times": times("08:30-11:00", "14:00-16:00"), "weekdays": ["mon", "wed", "sat"]}
    duty.ok("PATCH", "", later | {"from_day": "2027-02-01"})

    duty.ok("PATCH", "", {"times": times("09:00-11:30", "14:00-17:00"), "weekdays": ["wed"]})

    assert [local_span(row) for row in duty.rows()[:2]] == ["09:00-11:30", "14:00-17:00"]
    march = duty.rows("2027-03")
    assert [local_span(row) for row in march[:2]] == ["08:30-11:00", "14:00-17:00"]
    assert [row["start"][8:10] for row in march[:6:2]] == ["03", "06", "10"]


def test_a_days_own_date_address_and_places_outlast_later_edits(duty):
    edit_day(duty, 2, days_later=1)
    edit_day(duty, 9, address="河边礼堂")
    edit_day(duty, 16, places=3)

    duty.ok("PATCH", "", {"times": times("09:00-11:00"), "address": "河边礼堂", "places": 3})
    duty.ok("PATCH", "", {"address": "新楼", "places": 1})

    assert local_times(duty) == dict.fromkeys([3, 9, 16, 23, 30], "09:00-11:00")
    assert [row["places"] for row in duty.shifts().values()] == [1, 1, 3, 1, 1]
    assert [day for day, row in duty.shifts().items() if row["address"] != "新楼"] == [9]

    duty.ok("PATCH", "", {"weekdays": ["thu"]})
    assert [row["start"][8:10] for row in duty.rows()] == ["03", "10", "17", "24", "31"]


def test_a_last_day_that_was_moved_beyond_the_end_is_held_while_its_usual_date_is(service):
    duty = DutyOffice(service, weekdays=["wed"], ends_on="2026-12-16")
    edit_day(duty, 16, days_later=1)

    duty.ok("PATCH", "", {"title": "图书室值班"})
    assert list(duty.shifts()) == [2, 9, 17]
    duty.ok("PATCH", "", {"ends_on": "2026-12-10"})
    assert list(duty.shifts()) == [2, 9]
    duty.ok("PATCH", "", {"ends_on": "2026-12-16"})
    assert list(duty.shifts()) == [2, 9, 17]


def test_people_stay_on_the_shift_that_is_most_like_theirs(service):
    both = times("08:00-12:00", "12:00-17:00")
    duty = DutyOffice(service, weekdays=["wed"], times=both, ends_on="2026-12-02")
    people = [service.put_volunteer(), service.put_volunteer()]
    for row, person in zip(duty.rows(), people, strict=True):
        duty.act("assignments", {"shift_id": row["shift_id"], "volunteer_id": person})
    duty.act("confirm", {})

    def seated():
        duty.messages()
        return [[seat["volunteer_id"] for seat in row["people"]] for row in duty.rows()]

    duty.ok("PATCH", "", {"times": times("11:30-17:00")})
    assert seated() == [people[1:]]
    duty.ok("PATCH", "", {"times": both})
    assert seated() == [people[:1], people[1:]]


def test_fewer_places_take_effect_once_somebody_leaves(duty, mei):
    lan = duty.staff(2)
    duty.ok("PATCH", "", {"places": 1})
    assert duty.days_of(lan, "confirmed") == WEDNESDAYS
    assert main_text(organiser_browser(duty.service).get(duty.url)).count("多排了1人") == 5

    duty.act("removals", duty.seat(2, lan, onwards=True))

    assert {row["missing"] for row in duty.act("confirm", {})["shifts"]} == {0}


def test_a_message_names_each_days_own_address(duty):
    edit_day(duty, 9, address="河边礼堂")
    one_day, two_days = duty.service.put_volunteer(), duty.service.put_volunteer()
    for day, person in ((9, one_day), (2, two_days), (9, two_days)):
        duty.assign(day, person)
    duty.act("confirm", {})

    messages = {message["volunteer_id"]: message for message in duty.messages()}

    assert messages[one_day]["address"] == "河边礼堂"
    assert [row["address"] for row in messages[two_days]["added"]] == ["东风村妇女之家", "河边礼堂"]


@pytest.mark.parametrize("is_delivered", [True, False], ids=["later", "at once"])
def test_a_closure_is_one_action_and_reopening_restores_it(duty, mei, is_delivered):
    duty.assign(9, duty.service.put_volunteer())
    before = duty.shifts()

    preview = duty.ok("POST", "/closures/preview", CLOSURE)
    assert duty.shifts() == before
    closure = duty.ok("POST", "/closures", CLOSURE | {"fingerprint": preview["fingerprint"]})

    assert preview["days"] == ["2026-12-09", "2026-12-16"]
    counts = ("cancelled", "drafts_lost", "planned_minutes", "notified", "people_count")
    assert [preview[name] for name in counts] == [2, 1, 300, 1, 2]
    assert list(duty.shifts()) == [2, 23, 30]
    if is_delivered:
        [message] = duty.messages()
        assert (len(message["removed"]), message["reason"]) == (2, "场地装修")

    path = f"/closures/{closure['closure_id']}"
    assert duty.ok("POST", f"{path}/reopen/preview")["restored"] == 2
    duty.ok("DELETE", path)

    assert duty.shifts() == before
    assert len(duty.messages()[-1]["added"]) == 2
    assert duty.shifts() == before


def test_an_outdated_preview_saves_nothing(duty, mei):
    fingerprint = duty.ok("POST", "/end/preview")["fingerprint"]
    duty.service.sign_up(duty.shifts()[9]["shift_id"], duty.service.put_volunteer())

    refused = duty.call("POST", f"/end?fingerprint={fingerprint}")

    assert problem_type(refused) == "impact-not-confirmed"
    assert list(duty.shifts()) == WEDNESDAYS


def test_a_day_that_comes_back_has_followed_the_edits_made_meanwhile(duty, mei):
    closure = duty.ok("POST", "/closures", CLOSURE)
    duty.messages()
    duty.ok("PATCH", "", {"times": times("14:00-16:00")})
    assert len(duty.messages()[0]["changed"]) == 3

    duty.ok("DELETE", f"/closures/{closure['closure_id']}")

    assert set(local_times(duty).values()) == {"14:00-16:00"}
    assert {row["start"].hour for row in duty.service.sign_ups()} == {6}  # in UTC


def test_a_duty_that_was_ended_by_mistake_comes_back_with_its_people(duty, mei):
    duty.ok("POST", "/end")
    duty.messages()
    duty.ok("PATCH", "", {"ends_on": None})
    assert duty.days_of(mei, "confirmed") == WEDNESDAYS


def test_an_entered_holiday_cancels_its_day_until_it_is_deleted(service, duty, mei):
    administrator = browser_for(
        service, service.put_volunteer(), [("administrator", PATHS[COUNTY])]
    )
    preview = administrator.get("/activities/parts/calendar-change?day=2026-12-09&working=no")
    assert "取消已排的班和报名1人次" in preview.text

    for revision, overrides, days in (
        (1, {"2026-12-09": False}, [2, 16, 23, 30]),
        (2, {}, WEDNESDAYS),
    ):
        state = {"calendar_id": PUBLISHED, "revision": revision}
        service.deliver(CalendarChanged, state | {"overrides": overrides})

        assert len(duty.messages()) == 1
        assert duty.days_of(mei, "confirmed") == days
        deletion = administrator.get("/activities/parts/calendar-change?day=2026-12-09")
        assert ("将通知本人" in deletion.text) == bool(overrides)


def test_a_schedule_that_arrives_late_changes_the_months_that_exist(service, duty, monkeypatch):
    free, worked, years = public_holidays._official_schedule()
    url = duty.url.replace(DECEMBER, "2027-02")
    with monkeypatch.context() as patch:
        patch.setattr(public_holidays, "_official_schedule", lambda: (free, worked, years - {2027}))
        enter_overrides(service, 1)
        without = list(duty.shifts("2027-02"))
        assert "尚无2027年的放假安排" in main_text(organiser_browser(service).get(url))
    enter_overrides(service, 2, follow=False)

    follow_calendar(context=service.context)

    assert set(without) - set(duty.shifts("2027-02")) == {10}
    assert "放假安排" not in main_text(organiser_browser(service).get(url))


def enter_overrides(service, revision, *, follow=True):
    """Change the replica, which makes the service read the schedule again."""
    state = {"calendar_id": PUBLISHED, "revision": revision, "overrides": {}}
    service.store.calendar.replica.keep([state])
    if follow:
        follow_calendar(context=service.context)


def test_a_venue_that_becomes_a_shelter_is_erased_from_earlier_settings(service):
    service.put_case(VENUE, "place", address="村委会二楼")
    duty = DutyOffice(service, weekdays=["wed"], place_id=VENUE, address="")
    duty.ok("PATCH", "", {"place_id": None, "address": "新楼", "from_day": "2027-01-01"})
    assert "村委会二楼" in str(duty.ok("GET", ""))

    service.put_case(VENUE, "place", address=WITHHELD_ADDRESS, revision=2)

    assert "村委会二楼" not in str(service.store.duties.get(duty.id))


def test_closures_that_are_over_do_not_count_towards_the_limit(service, duty):
    past = {"first_day": "2025-01-06", "last_day": "2025-01-06", "reason": ""}
    closures = [past | {"closure_id": f"{number:024}"} for number in range(MAX_CLOSURES)]
    service.store.database["duties"].update_one({"_id": duty.id}, {"$set": {"closures": closures}})

    assert duty.call("POST", "/closures", CLOSURE).status_code == 201
