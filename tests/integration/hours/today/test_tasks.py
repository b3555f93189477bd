"""The hours queues as tasks: on Today, as JSON and in the To review list.

``office_site.open(who, grants)`` returns a signed-in browser, by default of APPROVER (陈书记), a
county coordinator. ``credit_attendance(check_in, check_out)`` credits 王秀英 with an attendance on
3 May 2026. ``file_with_proof()`` files a back-entry for her. FILER and CHECKER are staff of the
town. ``at(time, days)`` counts days from 3 May 2026.
"""

from services.hours.oversight.anomalies.domain.detectors import Thresholds
from services.hours.oversight.anomalies.operations import detect
from tests.integration.hours.corrections.requests import check, decide, request_correction
from tests.integration.hours.office_api import CHECKER, FILER, SHIFT
from tests.integration.hours.office_site import (
    COORDINATORS,
    ORGANISERS,
    SECOND,
    OfficeSite,
    find_form,
    submit,
)
from tests.unit.hours.attendances import at


def list_tasks(site: OfficeSite, by=None):
    return site.request("GET", "today/hours", by=by or site.approver).json["items"]


def titles(page):
    return [title.text for title in page.html.select("#tasks .item-title")]


def fill_four_queues(site: OfficeSite) -> str:
    """File a back-entry, a long day, a correction and an objection. Return the objection's id."""
    site.file_with_proof()
    site.credit_attendance("06:00", "20:00", shift=("06:00", "20:00"), name="long")
    request_correction(site, shift_id=SHIFT)
    body = {"journal_id": site.credit_attendance(name="other", day=-1), "reason": "当天没有看到她"}
    objection = site.request("POST", "objections", body, by=site.headers_for(CHECKER))
    return objection.json["objection_id"]


def test_each_task_names_its_volunteer_and_opens_its_record(office_site: OfficeSite) -> None:
    fill_four_queues(office_site)
    decisions = [task for task in list_tasks(office_site) if task["is_decision"]]
    kinds = sorted(task["kind"] for task in decisions)
    assert kinds == ["back_entry", "correction", "extra_hours", "objection"]
    for task in decisions:
        assert "王秀英" in task["title"]
        assert office_site.open().get(task["href"]).status_int == 200


def test_an_organiser_gets_only_her_own_tasks_and_no_names_of_others(office_site) -> None:
    fill_four_queues(office_site)
    tasks = list_tasks(office_site, office_site.headers_for(FILER, *ORGANISERS))
    assert sorted(task["kind"] for task in tasks) == ["close_activity", "correction"]
    page = office_site.open(FILER, ORGANISERS).get("/office/hours")
    assert page.text.count("Waiting for a colleague") == 2  # the back-entry and the objection
    assert sum("王秀英" in title for title in titles(page)) == 1
    page.mustcontain(no=["/office/approvals", "/office/objections/"])


def test_the_first_activities_to_close_are_listed_and_the_rest_counted(office_site) -> None:
    rows = office_site.service.context.store.database["activities"]
    [activity] = rows.find()
    for numbers, rest in ((range(1, 13), (3, False)), (range(13, 250), (190, True))):
        rows.insert_many(
            activity | {"_id": f"{n:024}", "end": at("12:00", -7 * n)} for n in numbers
        )
        *listed, last = (row for row in list_tasks(office_site) if row["kind"] == "close_activity")
        assert {int(task["subject_id"]) for task in listed} == {*numbers[-10:]}
        assert (last["more"], last["is_capped"]) == rest


def test_chips_filter_the_review_list_and_lead_to_the_queues_history(office_site) -> None:
    fill_four_queues(office_site)
    page = office_site.open().get("/office/hours")
    assert len(titles(page)) == 5  # with the activity to close
    corrections = page.click(href="kind=correction")
    assert titles(corrections) == ["王秀英 asks for a correction"]
    assert corrections.html.select_one(".box-footer a")["href"] == "/office/corrections"


def test_a_task_becomes_overdue_after_ten_working_days(office_site: OfficeSite) -> None:
    """1 to 5 May are holidays."""
    office_site.file_with_proof()
    office_site.service.clock.now = at("23:00", 15)
    page = office_site.open().get("/office/hours?kind=back_entry")
    assert page.html.select_one("#tasks .badge").text == "Today"
    assert not titles(office_site.open().get("/office/hours?kind=overdue"))
    office_site.service.clock.now = at("18:00", 17)
    page = office_site.open().get("/office/hours?kind=overdue")
    page.mustcontain(
        "Back-entry for 王秀英", "2 days late", "past the legal deadline", no="days overdue"
    )
    assert len(titles(page)) == 2


def test_a_back_entry_submitted_late_is_not_overdue_for_a_week(office_site: OfficeSite) -> None:
    office_site.service.clock.now = at("18:00", 17)
    office_site.file_with_proof()
    page = office_site.open().get("/office/hours?kind=back_entry")
    page.mustcontain("after the legal deadline", no="days late")
    office_site.service.clock.now = at("18:00", 24)
    office_site.open().get("/office/hours?kind=back_entry").mustcontain("9 days late")


def test_an_open_anomaly_is_a_task(office_site: OfficeSite) -> None:
    for day in range(2):
        office_site.credit_attendance(
            "21:00", "25:00", shift=("21:00", "25:00"), day=day, name=f"n{day}"
        )
    office_site.service.clock.now = at("26:00", 1)
    detect(context=office_site.service.context, limits=Thresholds())
    [task] = [task for task in list_tasks(office_site) if task["kind"] == "anomaly"]
    assert task["title"] == "Anomaly: Hours at night"
    assert office_site.open().get(task["href"]).status_int == 200


def test_the_second_reviewer_learns_who_decided_first(office_site: OfficeSite) -> None:
    site = office_site
    objection_id = fill_four_queues(site)
    ids = {task["kind"]: task["subject_id"] for task in list_tasks(site)}
    assert check(site, ids["correction"]).status_code == 200
    second = site.headers_for(SECOND, *COORDINATORS)
    decisions = {
        f"back-entries/{ids['back_entry']}/decline": {},
        f"objections/{objection_id}/decide": {"verdict": "dismissed"},
    }
    refusals = []
    for path, body in decisions.items():
        first = site.request("POST", path, {**body, "reason": "已核实"}, by=site.approver)
        assert first.status_code == 200, first.json
        refusals.append(site.request("POST", path, {**body, "reason": "再核实"}, by=second))
    assert decide(site, ids["correction"], "decline").status_code == 200
    refusals.append(decide(site, ids["correction"], by=second))
    for refusal, outcome in zip(refusals, ("Rejected", "Dismissed", "Rejected"), strict=True):
        assert refusal.status_code == 409
        assert f"Decided by 陈书记 on 3 May 2026, 18:00: {outcome}." in refusal.json["detail"]


def test_a_stale_objection_form_names_the_colleague_who_decided(office_site) -> None:
    href = f"/office/objections/{fill_four_queues(office_site)}"
    first, second = (
        find_form(browser.get(href), "verdict", "reason")
        for browser in (office_site.open(), office_site.open(SECOND))
    )
    submit(first, verdict="dismissed", reason="已核实")
    refused = submit(second, verdict="upheld", reason="不属实")
    assert "Decided by 陈书记 on 3 May 2026, 18:00: Dismissed." in refused.text


def test_a_page_opened_before_a_rejection_cannot_approve_the_long_day(office_site) -> None:
    office_site.credit_attendance("06:00", "20:00", shift=("06:00", "20:00"), name="long")
    [href] = [task["href"] for task in list_tasks(office_site) if task["kind"] == "extra_hours"]
    first, second = (
        find_form(browser.get(href), "decision", "reason")
        for browser in (office_site.open(), office_site.open(SECOND))
    )
    submit(first, decision="decline", reason="不属实")
    refused = submit(second, decision="approve", reason="属实")
    assert "Decided by 陈书记 on 3 May 2026, 18:00: Rejected." in refused.text
