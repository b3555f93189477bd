"""Scans of a volunteer with two three-hour shifts. Times are minutes from the first's start."""

from datetime import timedelta

import pytest

from services.activities.core.attendance.operations.after_shift import (
    close_forgotten_check_ins,
    mark_no_shows,
)
from services.activities.core.attendance.store.attendance import Attendance
from services.activities.core.sign_ups.domain.roster_rows import roster_flags
from shared.ids import id_from
from tests.integration.activities.browsers import (
    browser_for,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.crashes import Killed, crash_after
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.kiosks.builders import KioskScenario
from tests.integration.activities.samples import shift_fields, shift_id_of
from tests.integration.activities.scenario import in_parallel

MINUTE = timedelta(minutes=1)


class Day(KioskScenario):
    """She has just checked in to the first shift."""

    def __init__(self, service: ActivitiesService, starts: tuple[int, ...] = (0, 180)) -> None:
        super().__init__(service, shifts=[shift_fields(service, 49 + at / 60, 3) for at in starts])
        self.start, self.her = service.clock.now, self.people[0]
        self.shift_ids = [shift["shift_id"] for shift in self.activity["shifts"]]
        self.enter()

    def wait(self, minute: float) -> None:
        self.service.clock.now = self.start + minute * MINUTE
        close_forgotten_check_ins(context=self.service.context)
        mark_no_shows(context=self.service.context)

    def send(self, choice: str = "", **headers: str):
        body = {"token": self.token, "code": self.kiosk_code} | (
            {"choice": choice} if choice else {}
        )
        return self.service.request("POST", "/kiosks/scans", body, **headers)

    def rows(self) -> list[dict]:
        return [self.service.get_sign_up(id_from(key, self.her)) for key in self.shift_ids]

    def times(self) -> str:
        """Describe her attendance, such as "0-90 126-180 | 180-"."""

        def describe(row: dict) -> str:
            spans = [(past["check_in_at"], past["check_out_at"]) for past in row["intervals"]]
            spans += [(row["open"]["at"], None)] if row["open"] else []
            return " ".join(
                "-".join(str((at - self.start) // MINUTE) if at else "" for at in span)
                for span in spans
            )

        return " | ".join(map(describe, self.rows())).strip()


STORIES = {  # the second shift's start; scans, each with any answer; the attendance
    "break": (180, "90 126", "0-90 126- |"),
    "back only for the next": (180, "90 170:next", "0-90 | 170-"),
    "back just before the next": (180, "90 170 180:continue 360", "0-90 170-180 | 180-180 180-360"),
    "early handover": (180, "170:continue 360", "0-170 170-180 | 180-360"),
    "late handover": (180, "190:continue 190.5", "0-190 | 180-"),
    "forgot, then arrives": (225, "225", "0-180 | 225-"),
    "overtime": (225, "210:out", "0-180 |"),
    "double scan before lunch": (225, "180 180.5", "0-180 |"),
    "no scan at the boundary": (180, "365:stayed_out", "0-180 | 180-365"),
    "remembers later": (180, "220:stayed 221", "0-180 | 180-"),
}


@pytest.mark.parametrize("story", STORIES)
def test_scan_means_what_she_came_to_do(service: ActivitiesService, story: str) -> None:
    second, steps, expected = STORIES[story]
    day = Day(service, (0, second))
    for minute, _, choice in (step.partition(":") for step in steps.split()):
        day.wait(float(minute))
        response = day.send()
        assert response.status_code == 200, response.json
        if choice:
            assert choice in [offered["choice"] for offered in response.json["choices"]]
            for _ in range(2 if choice != "out" else 1):  # a double tap
                assert day.send(choice).json["choices"] == []
    assert day.times() == expected
    assert ("stayed_on" in day.rows()[1]["marks"]) == ("stayed" in steps)
    assert "continue" not in steps or day.rows()[0]["marks"] == ["kiosk"]


@pytest.mark.parametrize(("stays", "expected"), [(False, "170-170"), (True, "180-180 180-360")])
def test_late_return_earns_the_next_shift_only_if_she_is_seen_again(service, stays, expected):
    day = Day(service)
    for minute in (90, 170):
        day.wait(minute)
        day.send()
    assert day.send("in").status_code == 200
    if stays:
        day.wait(180)
        body = {"token": day.code(day.shift_ids[1])["url"], "choice": "continue"}
        assert service.request("POST", "/check-ins", body, by=day.her).status_code < 300
    day.wait(500)
    assert day.times() == f"0-90 170-180 | {expected}"


def test_unanswered_question_credits_nothing_and_expires(service: ActivitiesService) -> None:
    day = Day(service)
    day.wait(300)
    assert day.send().json["question"]
    day.wait(303)
    assert (day.send("stayed_out").status_code, day.send("all").status_code) == (409, 422)
    day.wait(500)
    assert day.times() == "0-180 | 300-300"


@pytest.mark.parametrize(("minute", "answer"), [(178, "1"), (300, "1"), (361, "1"), (361, "2")])
def test_open_question_is_no_success_and_shows_on_the_roster(
    service: ActivitiesService, minute: int, answer: str
) -> None:
    day, tablet = Day(service), browser_for(service, language="en")
    tablet.set_cookie("kiosk", day.token)
    day.wait(minute)
    form = tablet.get("/kiosk").forms["kiosk"]
    form["code"] = day.kiosk_code
    page = form.submit().follow()
    assert page.html.select(".notice.alert-warning")
    assert ("No, I missed the later shift" in page.text) == (minute == 361)
    assert "scan_unanswered" in roster_flags(day.rows()[1])
    assert page.forms["answers"].submit("code", value=answer).follow().html.select(".alert-success")
    assert "scan_unanswered" not in day.rows()[1]["marks"]


@pytest.mark.parametrize("minute", [358, 361])
def test_all_along_is_the_first_answer_and_the_closing_page_names_who_gave_none(service, minute):
    day = Day(service)
    day.wait(minute)
    assert day.send().json["choices"][0]["choice"] == "stayed_out"
    page = organiser_browser(service).get(f"/organise/{day.activity['activity_id']}/close")
    assert day.rows()[1]["name"] in page.html.select_one("#unanswered").text


def test_staying_on_by_phone_gives_one_attendance_per_shift(service: ActivitiesService) -> None:
    day = Day(service, (0, 180, 360))
    for shift, minute in enumerate((178, 350)):
        day.wait(minute)
        body = {"token": day.code(day.shift_ids[shift])["url"], "choice": "continue"}
        assert service.request("POST", "/check-ins", body, by=day.her).status_code < 300
    day.wait(540)
    day.send()
    assert day.times() == "0-180 | 180-360 | 360-540"
    assert all("forgotten_check_out" not in row["marks"] for row in day.rows())


def test_her_word_does_not_replace_a_back_entry(service: ActivitiesService) -> None:
    day = Day(service, (0, 180, 360))
    day.wait(540)
    assert day.send("stayed_out").json["notice"]
    assert day.times() == "0-180 |  | 360-540"


def test_answer_is_recorded_whole_and_once(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    day = Day(service)
    day.wait(300)
    day.send()
    crash_after(monkeypatch, Attendance, "write", 1)
    with pytest.raises(Killed):
        day.send("stayed_out")
    assert day.times() == "0-180 | 300-"
    assert {r.json["action"] for r in in_parallel(lambda _: day.send("stayed_out"), 3)} == {"out"}
    assert day.times() == "0-180 | 180-300"


def test_retry_is_not_taken_for_a_second_scan(service: ActivitiesService) -> None:
    day, key = Day(service), {"Idempotency-Key": "noon"}
    day.wait(180)
    first = day.send(**key).json
    day.wait(181)
    assert (day.send(**key).json, day.times()) == (first, "0-180 |")


def test_scan_after_an_early_ending_starts_no_other_shift(service: ActivitiesService) -> None:
    day = Day(service)
    day.wait(135)
    service.request("POST", f"/activities/{day.activity_id}/end", {}, by=day.organiser_headers())
    day.wait(140)
    assert (day.send().json["action"], day.times()) == ("out", "0-135 |")


def test_kiosk_does_not_show_when_she_will_be_back(service: ActivitiesService) -> None:
    day = Day(service, (0, 420))
    day.wait(180)
    assert day.send().json["choices"] == []
    day.wait(185)
    refusal = day.send()
    assert refusal.json["type"].endswith("/too-early")
    assert "16:00" not in refusal.text


def test_forgotten_check_out_ends_when_she_checks_in_elsewhere(service: ActivitiesService) -> None:
    day = Day(service, (0,))
    other = service.publish_activity(address="河西村", shifts=[shift_fields(service, 3)])
    day.shift_ids.append(shift_id_of(other))
    service.sign_up(day.shift_ids[1], day.her)
    day.wait(150)
    form = form_posting_to(browser_for(service, day.her).get("/c"), "/c/out")
    form["digits"] = day.code(day.shift_ids[1])["digits"]
    form_posting_to(form.submit().follow(), "/in").submit()
    day.wait(250)
    assert day.times() == "0-150 | 150-"


def test_tablet_takes_an_answer_by_scanner_keypad_or_button(service: ActivitiesService) -> None:
    day, tablet = Day(service, (0, 180, 360)), browser_for(service, language="en")
    tablet.set_cookie("kiosk", day.token)

    def enter(text: str, page=None):
        form = (page or tablet.get("/kiosk")).forms["kiosk"]
        form["code"] = text
        return form.submit().follow()

    day.wait(180)
    page = enter(day.kiosk_code, enter(day.kiosk_code))
    assert day.times() == "0-180 |  |", "a scanner that fires twice gives no answer"
    assert "Are you staying on?" in main_text(page)
    assert day.kiosk_code not in page.text
    assert day.activity["title"] not in page.text
    assert "staying" not in main_text(tablet.get("/kiosk"))
    day.advance(seconds=5)
    enter(day.kiosk_code, page)
    day.wait(500)
    page = enter(day.kiosk_code)
    day.advance(seconds=61)
    assert "no longer available" in main_text(enter("1", page))
    enter(day.kiosk_code).forms["answers"].submit("code", value="1")
    assert day.times() == "0-180 | 180-360 | 360-500"


def test_shift_code_is_read_by_the_same_rule(service: ActivitiesService) -> None:
    day = Day(service, (0, 180, 360))
    for minute, shift, way in ((180, 1, "/in"), (545, 2, "/out")):
        day.wait(minute)
        form = form_posting_to(browser_for(service, day.her).get("/c"), "/c/out")
        form["digits"] = day.code(day.shift_ids[shift])["digits"]
        page = form.submit().follow()
        next(form for form in page.forms.values() if form.action.endswith(way)).submit().follow()
    assert day.times() == "0-180 | 180-360 | 360-545"


def test_choice_does_not_get_round_the_rules_for_codes(service: ActivitiesService) -> None:
    day = Day(service)
    day.wait(180)
    body = {"token": day.code()["url"], "choice": "continue"}
    assert service.request("POST", "/check-outs", body, by=day.her).status_code == 409
    service.store.attendance.flag_code_presenter(day.rows()[1]["_id"])
    assert service.request("POST", "/check-ins", body, by=day.her).status_code == 403
    assert day.times() == "0- |"
