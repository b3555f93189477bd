"""Sending, reading, reminding and answering: who may, what is refused, and what a retry does."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from webtest import Upload

from shared.ids import id_from
from tests.integration.registers.notices_and_returns.notices_helpers import FILE


def test_sender_sees_who_has_read_a_notice_and_reminds_the_others_once(county):
    notice = county.send(audience="village")
    assert county.tasks("Hill") == ["Read: Half-year figures"]
    county.browser("Hill").get(f"/desk/{county.return_of('Hill')}")
    county.browser("County").get(f"/desk/{county.return_of('Lake')}")
    assert county.tasks("Hill") == []
    page = county.browser("County").get(f"/desk/{notice}")
    page.mustcontain("Read by Hill coordinator", "No coordinator", "1 of 4")

    for _ in range(2):
        county.ok("County", f"{notice}/remind", {})
    assert county.messages("Lake") == ["office_notice_sent", "office_notice_repeated"]
    assert county.messages("Hill") == ["office_notice_sent"]


def test_late_answer_is_kept_and_marked_until_the_due_day_is_extended(county, clock):
    notice = county.send(indicators=["job_posts"], due="2026-09-28")
    clock.advance(days=1)
    assert county.answer("East", job_posts=0)["is_late"]
    assert county.tasks("County") == ["1 of 2 missing: Half-year figures"]
    tally = county.ok("County", f"{notice}/extend", {"due": "2026-10-01"})
    assert not any(row["is_late"] for row in tally["returns"])
    assert county.messages("West")[-1] == "office_notice_extended"


def test_mistakes_in_a_number_name_their_cause_and_write_nothing(county):
    county.send(indicators=["job_posts"])
    for typed, cause in (
        ("", "0 if there were none"),
        (None, "0 if there were none"),
        ("3千多", "not one exact number"),
        ("5元", "not one exact number"),
        ("-3", "negative"),
        (2.5, "whole number"),
        ("2万亿", "cannot be above"),
    ):
        body = {"figures": {"job_posts": typed}}
        response = county.call("East", f"{county.return_of('East')}/answer", body)
        assert response.status_code == 422
        assert cause in response.text
    assert county.ok("East", county.return_of("East"))["versions"] == []


def test_impossible_notices_are_refused_and_leave_nothing(county):
    for problem, sender, values in (
        ("due-day-passed", "County", {"due": "2026-09-27"}),
        ("recipient-not-below", "East", {"to": ["Lake"]}),
        ("no-recipients", "Hill", {}),
        ("recipients-unclear", "County", {"to": ["East"], "audience": "village"}),
        ("out-of-scope", "East", {"organisation_id": county.ids["County"]}),
        ("indicator-not-usable", "County", {"indicators": ["unknown"]}),
        ("period-missing", "County", {"indicators": ["loans"], "last": None}),
        ("period-spans-years", "County", {"indicators": ["loans"], "first": "2025-07-01"}),
        ("report-asked-with-more", "County", {"report": {"year": 2026}, "needs_file": True}),
        ("file-not-accepted", "County", {"files": [FILE, {**FILE, "name": "a.exe"}]}),
    ):
        assert county.refusal(sender, "office-notices", county.notice_body(**values)) == problem
    assert county.database.office_notices.count_documents({}) == 0
    county.send()
    later = {"audience": "children", "due": "2026-10-10"}
    assert (
        county.refusal("East", f"{county.return_of('East')}/pass-on", later) == "due-day-too-late"
    )


def test_attachments_travel_down_and_files_come_up(county):
    county.send(files=[FILE], needs_file=True)
    county.pass_on("East")
    hill = county.return_of("Hill")
    [attached] = county.ok("Hill", hill)["notice"]["attachments"]
    assert county.ok("Hill", f"{hill}/attachments/{attached['attachment_id']}") == b"instructions"
    assert county.call("Hill", f"{hill}/answer", {}).status_code == 422
    [file] = county.ok("Hill", f"{hill}/answer", {"files": [FILE]})["versions"][0]["files"]
    assert county.ok("East", f"{hill}/attachments/{file['attachment_id']}") == b"instructions"


def test_only_sender_and_recipient_reach_a_notice(county):
    notice = county.send(indicators=["job_posts"], files=[FILE])
    east, attachment = county.return_of("East"), county.ok("County", notice)["attachments"][0]
    county.answer("East", job_posts=1)
    file, due = f"attachments/{attachment['attachment_id']}", {"due": "2026-10-09"}
    of_sender = {
        **{f"{notice}{page}": None for page in ("", "/summary.xlsx", "/rows.xlsx", f"/{file}")},
        f"{notice}/paper.docx": None,
        f"{notice}/remind": {},
        f"{notice}/withdraw": {},
        f"{notice}/extend": due,
        f"{east}/send-back": {"reason": "Check it"},
    }
    of_recipient = {f"{east}/answer": {}, f"{east}/pass-on": due | {"audience": "children"}}
    of_both = {east: None, f"{east}/paper.docx": None, f"{east}/{file}": None, f"{east}/read": {}}
    for name, routes in (
        ("West", of_sender | of_recipient | of_both),
        ("Hill", of_sender | of_recipient | of_both),
        ("East", of_sender),
        ("County", of_recipient),
    ):
        assert {county.call(name, *route).status_code for route in routes.items()} == {403}
    for route in (
        of_sender | of_recipient | of_both | {"returns": None, "office-notices": None}
    ).items():
        assert county.call("County", *route, role="organiser").status_code == 403
    assert county.ok("West", "office-notices")["items"] == []
    assert [row["organisation"] for row in county.ok("West", "returns")["items"]] == ["West"]


def test_of_two_simultaneous_answers_the_second_is_asked_to_look_again(county):
    county.send(indicators=["job_posts"])
    path = county.return_of("East")

    def answer(number):
        body = {"figures": {"job_posts": number}, "revision": 0}
        return county.call("East", f"{path}/answer", body).status_code

    with ThreadPoolExecutor() as pool:
        statuses = dict(zip(pool.map(answer, (1, 2)), (1, 2), strict=True))
    assert sorted(statuses) == [200, 409]
    assert county.figure("job_posts") == statuses[200]


def test_commands_retried_after_their_response_was_lost_write_once(county):
    def twice(name, path, body):
        county.ok(name, path, body, key=id_from(path))
        county.database.idempotency.delete_many({})
        return county.ok(name, path, body, key=id_from(path))

    body = county.notice_body(indicators=["job_posts"], files=[FILE])
    notice = "office-notices/" + twice("County", "office-notices", body)["notice_id"]
    east = county.return_of("East")
    twice("East", f"{east}/pass-on", {"audience": "children", "due": "2026-10-01"})
    twice("County", f"{notice}/remind", {})
    twice("County", f"{notice}/extend", {"due": "2026-10-20"})
    twice("East", f"{east}/answer", {"figures": {"job_posts": 1}, "revision": 0})
    assert len(twice("County", f"{east}/send-back", {"reason": "Too few"})["versions"]) == 1
    twice("County", f"{notice}/withdraw", {})
    assert county.database.office_notices.count_documents({}) == 2
    assert county.database["case_files.files"].count_documents({}) == 1
    assert len(county.messages("East")) == len({*county.messages("East")}) == 5


def test_receipts_follow_a_merged_reader_and_outlast_an_erased_one(county):
    notice, people = county.send(indicators=["job_posts"]), county.database.people
    county.answer("East", job_posts=1)
    county.answer("West", job_posts=2)
    people.insert_one({"_id": id_from("survivor"), "name": "Zheng Xiuying"})
    people.update_one({"name": "East coordinator"}, {"$set": {"merged_into": id_from("survivor")}})
    people.update_one({"name": "West coordinator"}, {"$set": {"name": "", "status": "left"}})
    page = county.browser("County").get(f"/desk/{notice}")
    page.mustcontain("Read by Zheng Xiuying", "Read, ", no=["West coordinator"])
    assert county.ok("County", notice)["totals"] == {"job_posts": 3}


def test_submitting_the_work_report_answers_a_notice_that_asks_for_it(county):
    county.ok("West", "reports/2026/send", {})
    notice = county.send(report={"year": 2026})
    assert county.states(notice) == {"East": "unread", "West": "answered"}
    county.ok("East", "reports/2026/send?half=1", {})
    assert county.states(notice)["East"] == "unread"
    county.ok("East", "reports/2026/send", {})
    county.ok("West", "reports/2026/take-back", {})
    assert county.states(notice) == {"East": "answered", "West": "unread"}


def test_assigned_plan_item_goes_down_as_a_notice_and_its_completion_comes_back(county):
    item = {"title": "Lectures", "year": 2026, "first_month": 1, "last_month": 11, "sessions": 4}
    task = county.ok("County", "tasks", item | {"organisation_id": county.ids["County"]})["task_id"]
    body = {"organisation_ids": [county.ids["East"]]}
    [copy] = county.ok("County", f"tasks/{task}/hand-down", body)["items"]
    assert county.tasks("East") == ["Assigned to you: Lectures"]
    east = county.return_of("East")
    progress = county.ok("East", f"{east}/answer", {"note": "Two are booked"})
    assert (progress["state"], progress["due"]) == ("in_progress", "2026-11-30")
    assert progress["versions"][0]["progress"][0]["wanted"] == 4

    county.ok("East", f"tasks/{copy['task_id']}/finish", {})
    assert county.ok("County", east)["state"] == "answered"
    county.ok("County", f"{east}/send-back", {"reason": "None was held"})
    assert county.ok("East", f"tasks/{copy['task_id']}")["status"] == "open"
    county.ok("County", f"tasks/{task}/drop", {})
    assert county.ok("East", east)["state"] == "withdrawn"


def test_assigned_item_shows_each_towns_state(county):
    item = {"title": "Lectures", "year": 2026, "first_month": 1, "last_month": 8}
    task = county.ok("County", "tasks", item | {"organisation_id": county.ids["County"]})["task_id"]
    body = {"organisation_ids": [county.ids["East"], county.ids["West"]]}
    east, west = county.ok("County", f"tasks/{task}/hand-down", body)["items"]

    def states():
        rows = county.ok("County", f"tasks/{task}/assignments")["items"]
        return [row["state"] for row in sorted(rows, key=lambda row: row["organisation"])]

    county.ok("East", f"{county.return_of('East')}/read", {})
    assert states() == ["in_progress", "unread"]
    county.ok("East", f"tasks/{east['task_id']}/finish", {})
    county.ok("West", f"tasks/{west['task_id']}/drop", {})
    assert states() == ["completed", "cancelled"]
    county.ok("County", f"{county.return_of('East')}/send-back", {"reason": "None was held"})
    county.ok("County", f"tasks/{task}/hand-down", {"organisation_ids": [county.ids["West"]]})
    assert states() == ["sent_back", "unread"]
    assert county.call("West", f"tasks/{task}/assignments").status_code == 403
    county.merge("East", "West")
    page = county.browser("County").get(f"/desk/tasks/{task}")
    rows = {" ".join(row.stripped_strings) for row in page.html.select("#assignments tbody tr")}
    assert rows == {"East Merged into West Sent back Late", "West Unread Late"}


def test_towns_assigned_one_at_a_time_share_the_target(county):
    item = {"title": "Courses", "year": 2026, "first_month": 1, "last_month": 11, "courses": 2}
    item |= {"learners": 200, "organisation_id": county.ids["County"]}
    task = county.ok("County", "tasks", item)["task_id"]
    browser, url = county.browser("County"), f"/desk/plan/items/{task}/hand-down"
    form = next(row for row in browser.get(url).forms.values() if "organisation_ids" in row.fields)
    form["organisation_ids"], form["shares.learners"] = [county.ids["East"]], "1.5"
    form.submit(status=422)
    form["shares.learners"] = "120人次"
    form.submit().follow()
    table = browser.get(f"/desk/tasks/{task}").html.find(id="assignments")
    assert table.select_one("td[data-label='People trained']").text == "0 / 120"
    browser.get(url).mustcontain("Target 200, assigned 120, 80 left", "already fully shared out")
    body = {"organisation_ids": [county.ids["West"]]}
    unknown = body | {"shares": {"sessions": 1}}
    assert county.refusal("County", f"tasks/{task}/hand-down", unknown) == "unknown-measure"
    county.ok("County", f"tasks/{task}/hand-down", body)
    shares = county.database.tasks.find({"above": task}).sort("at")
    assert [(row["courses"], row["learners"]) for row in shares] == [(2, 120), (None, 80)]


def test_assignees_see_their_targets_and_the_items_section_of_the_plan(county):
    def add(text, style):
        county.ok("County", "plans/2026/blocks", {"text": text, "style": style})

    add("Family education", "heading1")
    add("Visit every school.", "prose")
    add("Office budget", "heading1")
    heading = county.ok("County", "plans/2026/text")["blocks"][0]["block_id"]
    item = {"title": "Lectures", "year": 2026, "first_month": 1, "last_month": 11, "sessions": 4}
    task = county.ok("County", "tasks", item | {"organisation_id": county.ids["County"]})["task_id"]
    county.ok("County", f"plans/2026/blocks/{heading}/items", {"task_id": task})

    for sender, name in (("County", "East"), ("East", "Hill")):
        body = {"organisation_ids": [county.ids[name]]}
        task = county.ok(sender, f"tasks/{task}/hand-down", body)["items"][0]["task_id"]
        page = county.browser(name, "zh").get(f"/desk/{county.return_of(name)}")
        page.mustcontain("Visit every school.", "本单位目标", "4场")
        assert "Office budget" not in page


@pytest.mark.parametrize("name", ["County", "East"])
def test_search_finds_a_notice_once_for_its_sender_and_its_recipient(county, name):
    notice = county.send(to=["East", "Hill"])
    [group] = county.ok(name, "search/registers?word=half-year")["items"]
    own = notice if name == "County" else county.return_of("East")
    assert [hit["href"] for hit in group["hits"]] == [f"/desk/{own}"]


def test_coordinators_send_and_answer_through_the_forms_without_javascript(county):
    def form_with(page, field):
        return next(form for form in page.forms.values() if field in form.fields)

    form = form_with(county.browser("County").get("/desk/office-notices/new"), "title")
    typed = {"title": "Figures", "due": "2026-10-09", "first": "2026-01-01", "last": "2026-06-30"}
    typed |= {"columns.1.name": "Rooms", "columns.1.kind": "number", "has_many_rows": True}
    for name, value in (
        typed | {"indicators": ["loans"], "files": [Upload("a.txt", b"a")]}
    ).items():
        form[name] = value
    form.submit().follow().mustcontain("The notice has been sent", "a.txt")

    form = form_with(county.browser("East").get(f"/desk/{county.return_of('East')}"), "note")
    form["figures.loans"], form["rows.0.0"] = "五万多", "2"
    form = form_with(form.submit("add_rows"), "note")
    form["rows.5.0"] = "3"
    refused = form.submit(status=422)
    refused.mustcontain("is not one exact number")
    form = form_with(refused, "note")
    form["figures.loans"] = "5.25万元"
    form.submit().follow().mustcontain("The answer has been sent", "52,500")
    assert "1 of 2 answered" in county.browser("County").get("/desk/office-notices")
    assert "Answered" in county.browser("East").get("/desk/returns")


def test_notice_counts_a_recorded_answer_as_read_and_names_a_merger(county):
    notice = county.send(audience="village", indicators=["job_posts"])
    county.answer("Reed", by="County", job_posts=3)
    county.merge("Hill", "River")
    page = county.browser("County").get(f"/desk/{notice}")
    page.mustcontain("1 of 4", "Merged into River", no=["0 of 4"])


def test_the_page_for_passing_on_shows_the_original_notice(county):
    county.send(indicators=["job_posts"], text="Count the posts.")
    page = county.browser("East").get(f"/desk/{county.return_of('East')}/pass-on")
    page.mustcontain("Count the posts.", "Covering note")
