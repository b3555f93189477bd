"""A month that nobody has arranged opens already drafted, and no proposal places a minor."""

import pytest

from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.duties.office import JANUARY, DutyOffice


@pytest.fixture
def duty(service):
    """Return a duty on Wednesdays, in whose December 李梅 has the 2nd and 王兰 the 9th."""
    office = DutyOffice(service, weekdays=["wed"], places=1)
    office.staff(2, "once", name="李梅")
    office.staff(9, "once", name="王兰")
    return office


def open_january(duty, query=""):
    return organiser_browser(duty.service).get(f"/office{duty.path}?month={JANUARY}{query}")


def confirmation_form(page):
    return next(form for form in page.forms.values() if "确认并通知" in form.text)


def list_seats(duty):
    shifts = duty.shifts(JANUARY).items()
    return [(day, seat["name"], seat["state"]) for day, row in shifts for seat in row["people"]]


def test_the_offer_is_not_stored_until_it_is_confirmed_and_then_leads_to_both_sheets(duty):
    page = open_january(duty)
    assert "空位另补排了2人次" in main_text(page)
    shown = [seat.span.text for seat in page.html.select(".seat.drafted")]
    assert shown[:2] == ["李梅", "王兰"]
    assert list_seats(duty) == []

    form = confirmation_form(page)
    sheets = form.submit().follow()

    confirmed = list_seats(duty)
    assert [(name, state) for _, name, state in confirmed] == [(n, "confirmed") for n in shown]
    assert sheets.html.select_one("img.shared-picture")
    assert "李梅" in sheets.html.select_one(".wall-sheet").text
    assert len(duty.messages()) == 2
    assert form.submit().status_code == 303  # a double tap
    assert (list_seats(duty), duty.messages()) == (confirmed, [])
    assert not duty.service.store.duty_entries.rows.count_documents({"kind": "addition"})


def test_selecting_a_name_keeps_the_offer_as_a_draft_and_opens_its_editor(duty):
    page = open_january(duty).forms["offer"].submit("place", index=0).follow()
    assert "李梅" in page.html.select_one("#editor").text
    assert [state for *_, state in list_seats(duty)] == ["drafted"] * 4
    assert not open_january(duty).html.select("#offered")


def test_an_offer_that_has_changed_is_refused_and_shown_again(duty):
    form = confirmation_form(open_january(duty))
    duty.ok("POST", "/people", {"volunteer_ids": [duty.service.put_volunteer(name="张菊")]})
    page = form.submit(status=409)
    assert "张菊" in page.html.select_one(".duty-month").text
    assert list_seats(duty) == []


def test_the_offer_can_be_declined_and_is_not_made_for_an_arranged_month(duty):
    assert not open_january(duty, "&blank=1").html.select(".seat.drafted")
    seat = {"shift_id": duty.shifts(JANUARY)[6]["shift_id"]}
    duty.act("assignments", seat | {"volunteer_id": duty.service.put_volunteer()}, JANUARY)
    duty.act("confirm", {}, JANUARY)
    assert not open_january(duty).html.select("#offered")


@pytest.mark.parametrize("birth_date", ["2012-06-01", "2009"])
def test_nobody_who_may_be_under_18_is_copied_or_filled_in(duty, birth_date):
    duty.staff(16, "once", name="孙小雨", birth_date=birth_date)
    assert "没有成年人" in main_text(organiser_browser(duty.service).get(duty.url))

    page = open_january(duty).html
    assert "孙小雨" not in page.select_one(".duty-month").text
    assert "孙小雨（12月16日）：未成年" in page.select_one("#left-out").text
    for action in ("copy", "fill"):
        duty.act(action, month=JANUARY)
        assert {name for _, name, _ in list_seats(duty)} == {"李梅", "王兰"}
