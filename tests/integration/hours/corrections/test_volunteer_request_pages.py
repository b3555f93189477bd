"""Pages on which a volunteer files and withdraws correction requests.

``site.open(who, grants)`` returns a signed-in browser, by default of VOLUNTEER without roles.
OTHER is another volunteer. ``site.credit_attendance(check_in, check_out)`` credits VOLUNTEER with
an attendance on 3 May 2026 and returns the ledger entry's id. ``#e-<field>`` selects a field's
error message.
"""

from typing import Any

from tests.integration.hours.access_matrix.callers import OTHER, PATH, TOWN
from tests.integration.hours.office_api import PNG
from tests.integration.hours.volunteer_site import VolunteerSite
from tests.unit.hours.attendances import at


def filled_form(site: VolunteerSite, **more: str) -> Any:
    """Return the filled-in request form for one of the volunteer's entries."""
    line = site.credit_attendance("10:00", "11:00")
    form = site.open().get(f"/my/corrections/new?journal_id={line}").forms[0]
    form["check_in_at"] = "2026-05-03T09:00"
    form["text"] = "九点就到了，排队到十点"
    for name, value in more.items():
        form[name] = value
    return form


def test_empty_list_links_to_the_statement(site: VolunteerSite) -> None:
    page = site.open().get("/my/corrections")
    assert "您没有提交过更正申请" in page.text
    assert page.html.select_one("a[href='/hours'].btn")


def test_form_is_prefilled_with_the_recorded_times(site: VolunteerSite) -> None:
    line = site.credit_attendance("10:00", "11:00")
    form = site.open().get(f"/my/corrections/new?journal_id={line}").forms[0]
    assert form["check_in_at"].value == "2026-05-03T10:00"
    assert form["check_out_at"].value == "2026-05-03T11:00"


def test_volunteer_files_a_request_with_a_proof(site: VolunteerSite) -> None:
    form = filled_form(site)
    form["file"] = ("名单.png", PNG, "image/png")
    page = form.submit().follow()
    assert "申请已提交" in page.text
    assert "待核查" in page.text
    assert "九点就到了" in page.text
    proof = page.click("下载证明")
    assert (proof.content_type, proof.body) == ("image/png", PNG)
    assert proof.headers["Content-Security-Policy"] == "default-src 'none'; sandbox"
    assert proof.headers["Cache-Control"] == "no-store"
    assert "敬老院陪伴" in site.open().get("/my/corrections").text


def test_invalid_file_saves_nothing_and_keeps_the_input(site: VolunteerSite) -> None:
    form = filled_form(site)
    form["file"] = ("page.html", b"<script>", "text/html")
    page = form.submit(status=422)
    assert page.forms[0]["text"].value.strip() == "九点就到了，排队到十点"
    assert page.html.select_one("#e-file")
    assert site.service.database["corrections"].count_documents({}) == 0


def test_errors_appear_beside_their_fields(site: VolunteerSite) -> None:
    page = filled_form(site, check_out_at="2026-05-03T08:00").submit(status=422)
    assert page.html.select_one("#e-check_out_at").text == "结束时间必须晚于开始时间。"
    assert page.forms[0]["check_in_at"].value == "2026-05-03T09:00"
    page = filled_form(site, text="").submit(status=422)
    assert page.html.select_one("#e-text").text == "必填，请填写。"


def test_double_submit_creates_one_request(site: VolunteerSite) -> None:
    form = filled_form(site)
    assert form.submit().location == form.submit().location
    assert site.service.database["corrections"].count_documents({}) == 1


def test_withdrawn_request_accepts_no_proof(site: VolunteerSite) -> None:
    page = filled_form(site).submit().follow()
    upload, withdraw = page.forms[0], page.forms[1]
    upload["file"] = ("a.png", PNG, "image/png")
    assert "下载证明" in upload.submit().follow().text
    assert "已撤回" in withdraw.submit().follow().text
    upload["file"] = ("a.pdf", b"%PDF-1.4", "application/pdf")
    assert "不能再更改" in upload.submit(status=409).text


def test_other_volunteers_cannot_read_or_withdraw_a_request(site: VolunteerSite) -> None:
    page = filled_form(site).submit().follow()
    path = page.request.path
    for end in ("", "/proof"):
        site.open(OTHER).get(path + end, status=403)
    other = site.open(OTHER)
    csrf_token = other.get("/my/corrections").html.select_one("meta[name=csrf]")["content"]
    response = other.post(f"{path}/withdraw", {"csrf": csrf_token}, status="*")
    assert response.status_int == 403
    other_line = site.service.journals()[0]["_id"]
    other.get(f"/my/corrections/new?journal_id={other_line}", status=404)
    site.open().get("/my/corrections/new", status=422)


def test_cross_site_form_is_refused(site: VolunteerSite) -> None:
    form = filled_form(site)
    assert form.submit(headers={"Origin": "https://evil.test"}, status=403)
    form["csrf"] = "guess"
    assert form.submit(status=403)
    assert site.service.database["corrections"].count_documents({}) == 0


def test_volunteer_without_an_entry_requests_hours_for_a_shift(site: VolunteerSite) -> None:
    shift = "5" * 24
    times = {"start": at("09:00"), "end": at("11:30")}
    site.service.database["activities"].insert_one(
        {"_id": "6" * 24, "title": "义诊", "kind": "health", "organisation_id": TOWN,
         "organisation_path": PATH, "person_in_charge_id": OTHER, "status": "closed",
         "address": "广场", "shifts": [{"shift_id": shift, **times}], **times, "revision": 1}
    )  # fmt: skip
    browser = site.open()
    form = browser.get(f"/my/corrections/new?shift_id={shift}").forms[0]
    assert form["check_in_at"].value == "2026-05-03T09:00"
    form["text"] = "去了，忘了签到"
    assert "义诊" in form.submit().follow().text
    browser.get(f"/my/corrections/new?shift_id={'4' * 24}", status=404)


def test_long_days_page_shows_hours_awaiting_approval(site: VolunteerSite) -> None:
    assert "您没有超过每日上限的时长" in site.open().get("/hours/long-days").text
    site.credit_attendance("08:00", "18:00", shift=("08:00", "18:00"))
    page = site.open().get("/hours").click("超限时长")
    assert "计入 8小时 · 未计入 2小时" in " ".join(page.html.select_one(".box-body").text.split())
    assert "待审核" in page.text
