"""Joining at the door while still checked in to another shift.

Both shifts run from 10:00 to 12:00. She checked in to the first at 10:00, and it is 10:30.
"""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any

import pytest

from shared.ids import id_from
from shared.storage.mongo import Document
from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_fields, shift_id_of
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.usefixtures("webhook_copy")


@dataclass
class TwoShifts:
    first: ShiftScenario
    second: Document

    def code(self) -> Document:
        return self.first.code(shift_id_of(self.second))

    def scan(self) -> Any:
        browser = browser_for(self.first.service, self.first.people[0])
        return browser.get(self.code()["url"].removeprefix("http://kindhours.test"))

    def second_row(self) -> Document:
        sign_up_id = id_from(shift_id_of(self.second), self.first.people[0])
        return self.first.service.get_sign_up(sign_up_id)


@pytest.fixture
def shifts(service: ActivitiesService) -> TwoShifts:
    second = service.publish_activity(title="河边巡查", shifts=[shift_fields(service, 49, 2)])
    first = ShiftScenario(service, people=1, title="整理图书")
    first.check_in(first.people[0])
    first.advance(minutes=30)
    return TwoShifts(first, second)


def test_one_tap_ends_the_first_attendance_where_the_second_begins(shifts: TwoShifts) -> None:
    first = shifts.first
    scanned_at = first.service.clock.now
    offer = shifts.scan()
    other_tab = shifts.scan()
    assert "您在“整理图书”还没有签退" in main_text(offer)
    assert not offer.html.select("[data-after-registration]")
    assert first.row()["open"]
    first.advance(minutes=5)
    for page in (offer, offer, other_tab):
        assert "您已签到" in main_text(page.form.submit().follow())
    [interval] = first.row()["intervals"]
    assert (interval["check_out_at"], interval["checked_out_by"]) == (scanned_at, "system")
    assert "forgotten_check_out" in first.row()["marks"]
    assert shifts.second_row()["open"]["at"] == scanned_at
    assert len(first.attendance_events()) == 1


def test_refused_joining_leaves_her_checked_in(shifts: TwoShifts) -> None:
    shifts.first.service.store.activities.annotate(
        {"_id": shifts.second["activity_id"]}, {"$set": {"agreements": ["注意安全。"]}}
    )
    before = shifts.first.row()
    page = shifts.scan().form.submit(expect_errors=True)
    assert page.status_code >= 400
    assert "还没有签退" in main_text(page)
    assert shifts.first.row() == before


def test_older_scan_does_not_end_a_later_check_in(shifts: TwoShifts) -> None:
    first = shifts.first
    offer = shifts.scan()
    first.check_out(first.people[0])
    first.advance(minutes=5)
    first.check_in(first.people[0])
    assert "重叠" in main_text(offer.form.submit(status=409))
    assert first.row()["open"]


def test_api_checks_her_out_only_on_request_also_for_a_wait(shifts: TwoShifts) -> None:
    first = shifts.first

    def join(**more: bool) -> Any:
        body = {"digits": shifts.code()["digits"], **more}
        return first.service.request("POST", "/check-ins/join", body, by=first.people[0]).json

    assert join()["type"].endswith("times-overlap")
    waiting = join(check_out_elsewhere=True)
    assert waiting["state"] == "waiting"
    [interval] = first.row()["intervals"]
    assert interval["check_out_at"] - interval["check_in_at"] == timedelta(minutes=30)
    path = f"/sign-ups/{waiting['sign_up_id']}/accept"
    assert first.service.request("POST", path, by=first.organiser_headers()).status_code == 200
    assert shifts.second_row()["open"]["at"] == interval["check_out_at"]
