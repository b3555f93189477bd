"""The duty sheet shows confirmed names, and nothing that should not leave the office."""

from io import BytesIO
from typing import Any

import pytest
from PIL import Image

from services.activities.staffing.duties.views import sheet_picture
from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.duties.office import DECEMBER, DUTY, DutyOffice
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import ORGANISER, OTHER, PATHS


def open_sheet(office: DutyOffice, month: str = DECEMBER) -> Any:
    return organiser_browser(office.service, "zh").get(f"/office{office.path}/sheet?month={month}")


def rows_of(page: Any) -> dict[str, str]:
    rows = page.html.select(".sheet-paper:not(.wall-sheet) tbody tr")
    return {row.th.text.split()[0]: " ".join(row.td.text.split()) for row in rows}


def picture_of(office: DutyOffice) -> bytes:
    response = office.call("GET", f"/months/{DECEMBER}/sheet.png")
    assert (response.mimetype, response.headers["Cache-Control"]) == ("image/png", "no-store")
    return bytes(response.data)


def test_the_sheet_has_the_confirmed_adults_but_no_address_draft_or_leave(
    service: ActivitiesService,
) -> None:
    office = DutyOffice(service)
    first, second = (service.put_volunteer(name="李芳", number=f"V00012{n}") for n in (1, 2))
    minor = service.put_volunteer(name="孙小雨", birth_date="2010-01-01")
    for day, person in ((2, first), (2, minor), (4, second)):
        office.assign(day, person)
    office.act("confirm", {})
    confirmed = picture_of(office)
    office.assign(7, first)
    office.ok("POST", "/leave", {"volunteer_id": second, "first_day": "2026-12-04"})
    page = organiser_browser(service, "zh").get(office.url).click("值班表", href="duties/.*/sheet")
    rows = rows_of(page)
    assert [rows[day] for day in ("2日", "4日", "7日")] == [
        "李芳(121)、志愿者",
        "李芳(122) 缺1人",
        "缺2人",
    ]
    assert DUTY["address"] not in page.text
    assert "还有未确认的调整" in page.text
    assert page.goto(page.html.select_one("main img")["src"]).body == confirmed
    assert Image.open(BytesIO(confirmed)).width == 900


def test_a_name_stays_off_in_later_months_and_after_she_leaves_the_duty(
    service: ActivitiesService,
) -> None:
    office, person = DutyOffice(service), service.put_volunteer(name="陈丽华")
    office.assign(2, person, "weekly")
    office.act("confirm", {})
    office.shifts("2027-01")  # creates its days
    office.act("confirm", {}, "2027-01")
    named = picture_of(office)
    [form] = {form for form in open_sheet(office).forms.values() if "is_named" in form.fields}
    form["volunteer_id"] = person
    assert rows_of(form.submit().follow())["2日"] == "志愿者 缺1人"
    assert picture_of(office) != named
    office.ok("DELETE", f"/people/{person}")
    rows = rows_of(open_sheet(office, "2027-01"))
    assert (rows["1日"], rows["6日"]) == ("元旦，不值班", "志愿者 缺1人")
    office.name_again(person)
    assert picture_of(office) == named


def test_only_the_dutys_organisers_get_the_sheet_and_it_is_logged(
    service: ActivitiesService,
) -> None:
    office = DutyOffice(service)
    path = f"{office.path}/months/{DECEMBER}"
    body = {"volunteer_id": service.put_volunteer(), "is_named": False}
    for in_charge in (ORGANISER, service.organiser_headers(PATHS[OTHER])):
        assert service.request("GET", f"{path}/sheet.png", by=in_charge).status_code == 403
        assert service.request("POST", f"{path}/sheet-names", body, by=in_charge).status_code == 403
    assert service.store.access_log.collection.count_documents({}) == 0
    picture_of(office)
    assert service.store.access_log.collection.count_documents({}) == 1
    assert office.call("POST", f"/months/{DECEMBER}/sheet-names", body).status_code == 404


def test_in_wechat_the_button_opens_the_picture_itself(service: ActivitiesService) -> None:
    page = open_sheet(DutyOffice(service))
    assert page.html.select_one("a[download]")
    wechat = {"User-Agent": "Mozilla/5.0 (Linux; Android 14) Mobile MicroMessenger/8.0.50"}

    button = page.test_app.get(page.request.url, headers=wechat).html.select_one("a[href*='.png']")

    assert not button.has_attr("download")
    assert page.test_app.get(button["href"], headers=wechat).content_type == "image/png"


def test_a_month_too_long_for_a_picture_can_still_be_printed(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sheet_picture, "MAX_LINES", 12)
    office = DutyOffice(service, title="儿童之家值班")
    page = open_sheet(office)
    assert (len(rows_of(page)), page.html.select("main img")) == (13, [])
    assert "请改用打印" in page.text
    assert office.call("GET", f"/months/{DECEMBER}/sheet.png").status_code == 409
