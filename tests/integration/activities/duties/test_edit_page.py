"""The Edit duty page asks from when, says whom an edit would affect, and asks first."""

from typing import Any

import pytest

from services.activities.core.sign_ups.store import access_log
from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.duties.office import JANUARY, DutyOffice, local_span
from tests.integration.activities.harness import ActivitiesService

TWO_SHIFTS = [{"start": "09:00", "end": "11:30"}, {"start": "14:00", "end": "16:00"}]
NO_AFTERNOON = {"times.1.start": "", "times.1.end": ""}
LATER_START = {"starts_on": "2026-12-10"}


def edit(
    duty: DutyOffice, values: dict[str, Any], language: str = "en", query: str = "", **options: Any
) -> Any:
    page = organiser_browser(duty.service, language).get(f"/office{duty.path}/edit{query}")
    form = page.forms["duty"]
    for name, value in values.items():
        form[name] = value
    return form.submit(**options)


def question(page: Any) -> str:
    return " ".join(page.html.select_one("#question").text.split())


def accept(page: Any) -> Any:
    return page.forms["duty"].submit("fingerprint")


def stored(service: ActivitiesService) -> list[list[Any]]:
    names = ("duties", "duty_entries", "duty_locks", "activities", "sign_ups", "places")
    return [list(service.store.database[name].find()) for name in names]


def confirm_wednesdays(duty: DutyOffice) -> str:
    """Confirm 李梅 for 2, 9, 16, 23 and 30 December, and return her id."""
    mei = duty.service.put_volunteer(name="李梅")
    for day in (2, 9, 16, 23, 30):
        duty.assign(day, mei)
    duty.act("confirm", {})
    duty.messages()
    return mei


def test_a_later_first_day_is_saved_only_after_the_question(service: ActivitiesService) -> None:
    duty = DutyOffice(service)
    mei = confirm_wednesdays(duty)
    duty.assign(4, service.put_volunteer(name="王芳"))
    before = stored(service)

    page = edit(duty, LATER_START | {"risks": "注意防滑。"}, "zh")

    assert "取消已排的班和报名2人次" in question(page)
    assert "尚未确认的1人次" in question(page)
    assert "涉及3天 12月2日、12月4日、12月9日" in question(page)
    assert "涉及2人 李梅（2次）、王芳" in question(page)
    assert stored(service) == before

    assert accept(page).status_code == 303
    assert duty.ok("GET", "").items() >= {("starts_on", "2026-12-10"), ("risks", "注意防滑。")}
    assert [len(message["removed"]) for message in duty.messages()] == [2]
    assert duty.days_of(mei, "confirmed") == [16, 23, 30]


@pytest.mark.parametrize(
    ("values", "count", "days"),
    [
        ({"ends_on": "2026-12-20"}, 2, "2 days 23 Dec, 30 Dec"),
        ({"weekdays": ["mon", "fri"]}, 5, "5 days 2 Dec, 9 Dec, 16 Dec, 23 Dec, 30 Dec"),
        (NO_AFTERNOON, 5, "5 days 2 Dec"),
    ],
    ids=["earlier last day", "fewer weekdays", "removed shift"],
)
def test_the_question_counts_what_saving_cancels(
    service: ActivitiesService, values: dict[str, Any], count: int, days: str
) -> None:
    duty = DutyOffice(service, times=TWO_SHIFTS)
    confirm_wednesdays(duty)  # on each day's last shift

    page = edit(duty, values)

    assert f"{count} sign-ups will be cancelled" in question(page)
    assert days in question(page)
    assert "Who 李梅" in question(page)
    accept(page)
    duty.messages()
    assert [row["status"] for row in service.sign_ups()].count("cancelled") == count


def test_stopping_on_holidays_asks_about_their_drafts(service: ActivitiesService) -> None:
    duty = DutyOffice(service, on_holidays=True)
    new_year = duty.shifts(JANUARY)[1]["shift_id"]
    seat = {"shift_id": new_year, "volunteer_id": service.put_volunteer()}
    duty.act("assignments", seat, JANUARY)

    text = question(edit(duty, {"on_holidays": False}))

    assert "1 unconfirmed change will be lost. 1 day 1 Jan" in text
    assert "Nobody is notified" in text


@pytest.mark.parametrize("repeat", ["once", "weekly"])
def test_fewer_places_lose_no_draft(service: ActivitiesService, repeat: str) -> None:
    duty = DutyOffice(service)
    confirm_wednesdays(duty)
    fang = service.put_volunteer(name="王芳")
    duty.assign(2, fang, repeat)
    drafted = duty.days_of(fang, "drafted")

    assert edit(duty, {"places": "1"}).status_code == 303
    assert edit(duty, {"places": "2"}).status_code == 303
    assert duty.days_of(fang, "drafted") == drafted != []


@pytest.mark.parametrize(
    "values",
    [{"weekdays": ["wed"]}, {"places": "1"}, {"risks": "注意防滑。"}],
    ids=["empty days", "spare places", "risks"],
)
def test_an_edit_that_affects_nobody_is_saved_at_once(
    service: ActivitiesService, values: dict[str, Any]
) -> None:
    duty = DutyOffice(service)
    mei = confirm_wednesdays(duty)

    assert edit(duty, values).status_code == 303
    assert len(duty.days_of(mei, "confirmed")) == 5


def test_a_sign_up_since_the_question_is_asked_about_again(service: ActivitiesService) -> None:
    duty = DutyOffice(service)
    confirm_wednesdays(duty)
    page = edit(duty, LATER_START)
    path = f"/shifts/{duty.shifts()[7]['shift_id']}/sign-ups"
    service.request("POST", path, {}, by=service.put_volunteer(name="王芳"))
    before = stored(service)

    page = accept(page)

    assert "have changed. Check them again. Effect 3 sign-ups" in question(page)
    assert "王芳" in question(page)
    assert stored(service) == before
    assert accept(page).status_code == 303


def test_accepting_does_not_cover_a_further_edit(service: ActivitiesService) -> None:
    duty = DutyOffice(service)
    confirm_wednesdays(duty)
    page = edit(duty, LATER_START)
    page.forms["duty"]["starts_on"] = "2026-12-20"

    assert "3 sign-ups" in question(accept(page))


def test_the_enter_key_does_not_accept_the_loss(service: ActivitiesService) -> None:
    """A browser submits a form on Enter with its first button."""
    duty = DutyOffice(service)
    confirm_wednesdays(duty)
    page = edit(duty, LATER_START)

    assert not page.html.select_one("#duty [type=submit]").has_attr("name")
    assert "2 sign-ups" in question(page.forms["duty"].submit())


def test_the_question_is_logged_as_a_read_of_its_people(service: ActivitiesService) -> None:
    duty = DutyOffice(service)
    confirm_wednesdays(duty)

    edit(duty, LATER_START)

    entry = service.store.database[access_log.COLLECTION].find_one({"filter.from": "2026-12-02"})
    assert (entry["filter"]["to"], entry["rows"]) == ("2026-12-09", 1)


def test_new_times_from_next_month_leave_this_month_and_return_to_it(
    service: ActivitiesService,
) -> None:
    duty = DutyOffice(service, weekdays=["wed"])
    duty.staff(2)
    november = duty.rows("2026-11")
    values = {"times.0.start": "14:00", "times.0.end": "16:00", "applies": "2026-12-01"}

    page = edit(duty, values, query="?month=2026-11")
    assert "5 sign-ups will get another time" in question(page)
    saved = accept(page)

    assert saved.location.endswith("?month=2026-11")
    assert "From 1 Dec: Wed 14:00–16:00" in saved.follow().text
    assert duty.rows("2026-11") == november
    assert edit(duty, {"places": "1", "applies": "today"}).status_code == 303
    assert {(local_span(row), row["places"]) for row in duty.rows()} == {("14:00-16:00", 1)}


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"applies": "today", "from_day": "2026-12-09"}, "differs from your choice above"),
        ({"applies": "other"}, "Enter the first day"),
        ({"applies": "other", "from_day": "2026-11-01"}, "today or later"),
    ],
)
def test_an_unclear_day_is_refused(
    service: ActivitiesService, values: dict[str, str], message: str
) -> None:
    duty = DutyOffice(service, weekdays=["wed"])

    page = edit(duty, values | {"places": "1"}, status=422)

    assert message in page.html.select_one("#trouble").text
    assert duty.ok("GET", "")["places"] == 2


def test_a_duty_that_starts_later_opens_on_its_first_month(service: ActivitiesService) -> None:
    duty = DutyOffice(service, starts_on="2027-01-04")
    browser = organiser_browser(service, "en")

    response = browser.get(f"/office{duty.path}")

    assert response.location.endswith(f"{duty.path}?month={JANUARY}")
    assert "December 2026" in browser.get(duty.url).text
