"""A minute counts once, whether it was recorded or imported, and in whichever order.

All service is Shen's, on 3 May 2026.
"""

from itertools import permutations

import pytest

from services.hours.core.ledger.domain import imported_days
from services.hours.oversight.anomalies.cases import decide_finding
from services.hours.oversight.anomalies.domain.detectors import Thresholds
from services.hours.oversight.anomalies.operations import detect
from services.hours.oversight.public_notices.operations import open_new_notices
from services.hours.reporting.statements.views import list_imported
from shared.contracts.hours import HoursCredited
from shared.contracts.hours_imports import EarlierHoursReversed
from shared.security.auth import Grant, Identity
from tests.integration.hours.merges import set_merged
from tests.integration.imports import import_hours_helpers as earlier
from tests.integration.imports.import_hours_helpers import HEADINGS, LI, SHEN, browse
from tests.integration.imports.lists import TOWN
from tests.integration.imports.time_bank_helpers import SUMMARY, answered, approve, faults, wallets
from tests.unit.hours.attendances import at, attendance

hours_database = earlier.hours_database
service = earlier.service
shared_app, app = earlier.shared_app, earlier.app
services = earlier.services
TIMED = "姓名,手机号,服务日期,活动名称,开始时间,结束时间\n"
NOVEMBER = f"{HEADINGS}{SHEN},2025-11-05,敬老,3\n{LI},2025-11-05,敬老,1"
FULL = f"{NOVEMBER}\n{SHEN},2025-12-05,敬老,2"
CADRE = Identity("9" * 24, "V9", (Grant("coordinator", f"/{TOWN}/"),))


@pytest.fixture(autouse=True)
def _after_the_day(clock):
    clock.now = max(clock.now, at("12:00", 1))


def record(services, start="09:00", end="11:00", **more):
    where = {"organisation_id": TOWN, "organisation_path": f"/{TOWN}/"}
    shen = services.people[0]["_id"]
    services.hours.credit(attendance(start, end, (start, end), volunteer_id=shen, **where, **more))


def timed(start, end, title="清扫", person=SHEN):
    return f"{TIMED}{person},2026-05-03,{title},{start},{end}"


def credit(services, table):
    job = services.upload(table)
    services.apply(job)
    return job


def shen(services):
    assert faults(services) == set()
    return services.balances()[0]


@pytest.mark.parametrize("order", list(permutations(range(3))))
def test_the_union_counts_in_any_order_and_after_each_reversal(services, order):
    jobs = {}
    steps = (
        lambda: record(services),
        lambda: jobs.update(long=credit(services, timed("10:00", "13:00"))),
        lambda: jobs.update(short=credit(services, timed("12:00", "14:00", "探访"))),
    )
    for position in order:
        steps[position]()
    assert shen(services) == 300
    record(services, revision=2, void=True, reason="记错了")
    assert shen(services) == 240
    services.apply(jobs["long"], "reverse")
    assert shen(services) == 120


@pytest.mark.parametrize(
    ("headings", "cells", "expected"),
    [
        ("服务日期,开始时间,结束时间,服务时长", "2026-05-03,9:00,12:00,3", 180),
        ("服务日期,服务时间,服务时长", "2026-05-03,上午9点至11点,2", 120),
        ("服务日期,服务时间", '2026-05-03,"10:00-11:00，14:00-15:00"', 180),
        ("开始时间,结束时间", "2026-05-03 10:00,2026-05-03 12:00", 180),
        ("服务日期,服务时长", "2026-05-03 9:00-11:00,2", 120),
        ("服务日期,开始时间,结束时间", "2026-05-02,22:00,次日10:00", 780),
    ],
)
def test_times_are_read_however_the_file_gives_them(services, headings, cells, expected):
    record(services)
    credit(services, f"姓名,手机号,{headings}\n{SHEN},{cells}")
    assert shen(services) == expected


def test_equal_rows_are_told_apart_by_their_times(services):
    credit(services, timed("09:00", "11:00"))
    credit(services, timed("14:00", "16:00"))
    assert shen(services) == 240
    assert services.upload(timed("14:00", "16:00"))["accepted"] == 0
    assert services.upload(f"{HEADINGS}{SHEN},2026-05-03,清扫,2")["accepted"] == 0


@pytest.mark.parametrize(
    ("start", "end", "totals"),
    [("09:00", "11:00", (120, 1)), ("09:00", "12:00", (180, 1)), ("10:45", "13:00", (240, 2))],
)
def test_a_row_that_mostly_repeats_an_attendance_is_no_further_one(services, start, end, totals):
    def count():
        account = services.hours.store.accounts.find_for_volunteer(services.people[0]["_id"])
        return shen(services), account["attendances"]

    record(services)
    credit(services, timed(start, end))
    assert count() == totals
    record(services, revision=2, void=True, reason="记错了")
    assert count()[1] == 1


def test_a_recount_is_not_announced_as_a_loss_and_a_gain(services):
    credit(services, timed("09:00", "12:00"))
    earlier_ids = {event["id"] for event in services.hours.events()}
    record(services)
    events = [event for event in services.hours.events() if event["id"] not in earlier_ids]
    told = [event["type"] for event in events if "summarised" not in event["data"]]
    assert told == [HoursCredited.type]


def test_time_credits_follow_a_recount(services):
    approve(services, services.upload(timed("09:00", "12:00")), time_credits=True)
    for changes, hours in (({}, 1), ({"revision": 2, "void": True, "reason": "记错了"}, 3)):
        record(services, **changes)
        open_new_notices(context=services.hours.context)
        assert (wallets(services)[0][0], faults(services)) == (hours, set())


def test_a_merge_and_its_undo_recount_the_rows(services):
    record(services)
    credit(services, timed("10:00", "12:00", person=LI))
    kept, duplicate = (person["_id"] for person in services.people[:2])
    set_merged(services.hours, duplicate, kept, path=f"/{TOWN}/")
    assert (services.balances(), faults(services)) == ([180, 0], set())
    set_merged(services.hours, duplicate, kept, path=f"/{TOWN}/", is_merged=False)
    assert (services.balances(), faults(services)) == ([120, 120], set())


def test_verify_finds_a_row_that_counts_beside_an_attendance(services):
    credit(services, timed("09:00", "11:00"))
    record_unnoticed(services)
    assert (services.balances()[0], services.faults()) == (240, {"I2"})


# Rows without times


@pytest.mark.parametrize(
    ("answer", "hours", "expected"), [("same", 2, 120), ("same", 3, 180), ("other", 2, 240)]
)
def test_a_row_for_a_recorded_day_is_asked_about_and_outlasts_that_record(
    services, answer, hours, expected
):
    record(services)
    replicate_attendances(services)
    table = f"{HEADINGS}{SHEN},2026-05-03,清扫,{hours}\n{LI},2026-05-03,清扫,1"
    [question] = services.upload(table)["questions"]

    services.apply(answered(services, table, {question["key"]: answer}))

    assert (shen(services), scan(services)) == (expected, [])
    record(services, revision=2, void=True, reason="记错了")
    assert shen(services) == hours * 60


def scan(services):
    context = services.hours.context
    context.store.findings.record_scan("", context.clock())
    detect(context=context, limits=Thresholds())
    return list(services.hours.database["findings"].find({"status": "open"}))


def decide(services, finding, decision):
    values = {"reason": "已核对"}
    decide_finding(finding["_id"], decision, values, by=CADRE, context=services.hours.context)


def replicate_attendances(services):
    """Tell the volunteers service of the attendances, as the ledger's events would."""
    states = [
        {"_id": row["attendance_id"], "journal_id": row["_id"], "volunteer_id": row["volunteer_id"]}
        | {"day": "2026-05-03", "minutes": max(0, row["lines"][0]["minutes"]), "imported": False}
        for row in services.hours.journals()
        if "attendance_id" in row
    ]
    services.imports.store.service_records.save_credits(states, None)


def upload_as(services, rows, answer):
    """Upload rows with this answer about the recorded service. No earlier file has them."""
    replicate_attendances(services)
    answers = {}
    job = services.upload(HEADINGS + rows)
    while keys := {question["key"] for question in job["questions"]} - answers.keys():
        answers |= {key: answer if key.startswith("recorded") else "different" for key in keys}
        job = answered(services, HEADINGS + rows, answers)
    return job


def credit_as_same(services, rows):
    job = upload_as(services, rows, "same")
    services.apply(job)
    return job


@pytest.mark.parametrize("is_recorded_before_approval", [False, True])
@pytest.mark.parametrize(("decision", "expected"), [("decline", 180), ("dismiss", 300)])
def test_doubtful_minutes_are_held_until_the_office_decides(
    services, decision, expected, is_recorded_before_approval
):
    job = services.upload(f"{HEADINGS}{SHEN},2026-05-03,清扫,3\n{SHEN},2026-05-02,清扫,0.5")
    steps = [lambda: services.apply(job), lambda: record(services)]
    for step in reversed(steps) if is_recorded_before_approval else steps:
        step()
    [finding] = scan(services)
    assert (finding["facts"]["held"], shen(services) - 30) == (120, 180)

    decide(services, finding, decision)

    assert (shen(services) - 30, scan(services)) == (expected, [])
    record(services, "09:00", "10:00", revision=2, reason="记错了")
    assert (shen(services) - 30, scan(services)) == (max(180, expected - 60), [])
    record(services, revision=3, void=True, reason="记错了")
    assert shen(services) == 210


@pytest.mark.parametrize(("source", "expected"), [("import", 120), ("attendance", 90)])
def test_reversing_one_source_ends_the_hold_and_its_question(services, source, expected):
    job = credit(services, f"{HEADINGS}{SHEN},2026-05-03,清扫,1.5")
    record(services)
    assert (shen(services), len(scan(services))) == (120, 1)
    if source == "import":
        services.apply(job, "reverse")
    else:
        record(services, revision=2, void=True, reason="记错了")
    assert (shen(services), scan(services)) == (expected, [])


def test_a_hold_is_listed_without_waiting_for_the_night_and_shown_to_her(services):
    context = services.hours.context
    credit(services, f"{HEADINGS}{SHEN},2026-05-03,清扫,3")
    detect(context=context, limits=Thresholds())
    record(services)
    open_new_notices(context=context)
    assert detect(context=context, limits=Thresholds()) == 1
    latest = list_imported(services.people[0]["_id"], context.store)[0]
    assert (latest["minutes"], latest["held_minutes"], latest["overlap_minutes"]) == (60, 120, 0)


@pytest.mark.parametrize(("decision", "hours"), [("decline", 1), ("dismiss", 3)])
def test_time_credits_follow_a_hold_and_its_decision(services, decision, hours):
    approve(services, services.upload(f"{HEADINGS}{SHEN},2026-05-03,清扫,3"), time_credits=True)
    record(services)
    open_new_notices(context=services.hours.context)
    assert wallets(services)[0][0] == 1
    decide(services, scan(services)[0], decision)
    open_new_notices(context=services.hours.context)
    assert (wallets(services)[0][0], faults(services)) == (hours, set())


def test_a_merge_holds_a_row_beside_the_other_profiles_service_and_its_undo_frees_it(services):
    record(services)
    credit(services, f"{HEADINGS}{LI},2026-05-03,清扫,3")
    kept, duplicate = (person["_id"] for person in services.people[:2])
    set_merged(services.hours, duplicate, kept, path=f"/{TOWN}/")
    assert (services.balances(), faults(services), len(scan(services))) == ([180, 0], set(), 1)
    set_merged(services.hours, duplicate, kept, path=f"/{TOWN}/", is_merged=False)
    assert (services.balances(), faults(services), scan(services)) == ([120, 180], set(), [])


def record_unnoticed(services, *times, **more):
    """Record an attendance without recounting the imported rows, as release 0.8 did."""
    accounts = services.hours.database["accounts"]
    names = {name: f"hidden_{name}" for name in ("timed_imports", "imported_minutes")}
    accounts.update_many({}, {"$rename": names})
    record(services, *times, **more)
    accounts.update_many({}, {"$rename": {hidden: name for name, hidden in names.items()}})


@pytest.mark.parametrize(("decision", "expected"), [("decline", 180), ("dismiss", 300)])
def test_hours_that_an_earlier_release_credited_change_only_by_a_decision(
    services, decision, expected
):
    credit(services, f"{HEADINGS}{SHEN},2026-05-03,清扫,3")
    record_unnoticed(services)
    [finding] = scan(services)
    assert (finding["facts"]["held"], shen(services)) == (0, 300)
    decide(services, finding, decision)
    assert (shen(services), scan(services)) == (expected, [])
    reversals = [row for row in services.hours.journals() if row["kind"] == "import_reversal"]
    keeps_certificates = ["merged_ids" in row for row in reversals]
    assert keeps_certificates == [decision == "dismiss"]


def test_the_same_service_follows_a_correction_that_replaces_its_attendance(services):
    record(services)
    credit_as_same(services, f"{SHEN},2026-05-03,清扫,4")
    [first] = (row for row in services.hours.journals() if row["kind"] == "credit")
    record(services, revision=2, void=True, reason="记错了")
    record(services, "08:00", "11:00", name="successor", shift_id=first["shift_id"])
    assert (shen(services), scan(services)) == (240, [])


@pytest.mark.parametrize("is_recorded_before_approval", [False, True])
@pytest.mark.parametrize(
    ("answer", "hours", "held", "decision", "expected"),
    [
        ("other", 2, 120, "decline", 240),
        ("other", 2, 120, "dismiss", 360),
        ("same", 3, 60, "decline", 240),
        ("same", 3, 60, "dismiss", 300),
    ],
)
def test_an_answer_does_not_cover_service_that_is_recorded_later(
    services, answer, hours, held, decision, expected, is_recorded_before_approval
):
    record(services)
    job = upload_as(services, f"{SHEN},2026-05-03,敬老,{hours}", answer)
    steps = [lambda: services.apply(job), lambda: record(services, "14:00", "16:00", name="later")]
    for step in reversed(steps) if is_recorded_before_approval else steps:
        step()
    [finding] = scan(services)
    latest = list_imported(services.people[0]["_id"], services.hours.store)[0]
    assert (shen(services), finding["facts"]["held"], latest["held_minutes"]) == (240, held, held)

    decide(services, finding, decision)

    assert (shen(services), scan(services)) == (expected, [])


def test_a_decision_covers_only_the_service_that_its_anomaly_lists(services):
    credit(services, f"{HEADINGS}{SHEN},2026-05-03,敬老,2")
    record(services)
    [finding] = scan(services)
    record(services, "14:00", "16:00", name="later")
    decide(services, finding, "dismiss")
    assert (shen(services), len(scan(services))) == (240, 1)


def test_a_row_is_asked_about_again_only_while_some_of_it_counts(services):
    record(services)
    credit_as_same(services, f"{SHEN},2026-05-03,清扫,2")
    record(services, "14:00", "16:00", name="later")
    assert (shen(services), scan(services)) == (240, [])
    record(services, revision=2, void=True, reason="记错了")
    assert (shen(services), len(scan(services))) == (120, 1)


def open_office(services, app):
    return browse(app, services.coordinator(CADRE.volunteer_id))


def test_to_review_offers_no_answer_that_hides_what_it_does(services, app):
    credit(services, f"{HEADINGS}{SHEN},2026-05-03,清扫,2")
    record(services)
    scan(services)
    page = open_office(services, app).get("/office/hours?lang=en")
    assert "may repeat" in page.text
    assert not page.html.select("[name=form][value=dismiss]")


@pytest.mark.parametrize("is_answered_at_upload", [False, True])
def test_an_answer_can_be_changed_and_changed_back(services, app, is_answered_at_upload):
    row = f"{SHEN},2026-05-03,清扫,2"
    if is_answered_at_upload:
        record(services)
        services.apply(upload_as(services, row, "other"))
    else:
        credit(services, HEADINGS + row)
        record(services)
        decide(services, scan(services)[0], "dismiss")
    browser = open_office(services, app)
    for label, expected in (("The same service: count it once", 120), ("count both", 240)):
        assert scan(services) == []
        [finding] = services.hours.database["findings"].find()
        page = browser.get(f"/office/findings/{finding['_id']}?lang=en")
        [form] = (form for form in page.forms.values() if label in form.html.get_text())
        form.submit()
        assert shen(services) == expected
    reversals = [row for row in services.hours.journals() if row["kind"] == "import_reversal"]
    assert ["merged_ids" in row for row in reversals[-2:]] == [False, True]  # keeps certificates


@pytest.mark.parametrize(
    ("table", "claim"),
    [
        (timed("09:00", "12:00"), "credits at most 3 h"),
        (f"{HEADINGS}{SHEN},2026-05-03,清扫,3", "credits at most 3 h"),
        (f"{HEADINGS}{SHEN},2026-05-02,清扫,3", "credits 3 h"),
    ],
)
def test_the_approval_promises_no_minutes_that_other_service_may_have(services, table, claim):
    job = services.upload(table)
    record(services)
    replicate_attendances(services)
    browser = browse(services.imports.client.application, services.coordinator())
    assert claim in browser.get(f"/office/people/import-hours/records/{job['id']}?lang=en").text


def test_two_files_of_one_title_outlast_the_attendances_that_they_repeat(services):
    shifts = {"morning": ("09:00", "11:00"), "afternoon": ("14:00", "17:00")}
    for name, times in shifts.items():
        record(services, *times, name=name)
    for hours in (2, 3):
        credit_as_same(services, f"{SHEN},2026-05-03,清扫,{hours}")
    for name, times in shifts.items():
        assert shen(services) == 300
        record(services, *times, name=name, revision=2, void=True, reason="记错了")
    assert shen(services) == 300


def test_two_files_that_repeat_one_attendance_are_one_service(services):
    record(services)
    first = credit_as_same(services, f"{SHEN},2026-05-03,清扫,3")
    credit_as_same(services, f"{SHEN},2026-05-03,河堤清扫,2.5")
    assert shen(services) == 180
    record(services, revision=2, void=True, reason="记错了")
    assert shen(services) == 180
    services.apply(first, "reverse")
    assert shen(services) == 150


def test_verify_finds_a_second_file_that_counts_beside_the_same_service(services, monkeypatch):
    record(services)
    credit_as_same(services, f"{SHEN},2026-05-03,清扫,2")
    monkeypatch.setattr(imported_days, "_are_one_service", lambda *_: False)
    credit_as_same(services, f"{SHEN},2026-05-03,河堤清扫,2")
    assert (services.balances()[0], services.faults()) == (240, {"I2"})


@pytest.mark.parametrize("route", ["one file", "two files", "imported first"])
@pytest.mark.parametrize(("hours", "expected"), [(2, 240), (3, 360)])
def test_two_rows_that_repeat_two_attendances_outlast_them(services, route, hours, expected):
    shifts = {"morning": ("09:00", "11:00"), "afternoon": ("14:00", "16:00")}
    rows = [f"{SHEN},2026-05-03,{title},{hours}" for title in ("清扫", "探访")]
    files = rows if route == "two files" else ["\n".join(rows)]
    if route == "imported first":
        credit(services, HEADINGS + files.pop())
    for name, times in shifts.items():
        record(services, *times, name=name)
    for finding in scan(services):
        decide(services, finding, "decline")
    for text in files:
        credit_as_same(services, text)
    assert shen(services) == expected

    for name, times in shifts.items():
        record(services, *times, name=name, revision=2, void=True, reason="记错了")
        assert shen(services) == expected


# Reversing one of several files


@pytest.mark.parametrize("is_uploaded_first", [False, True])
def test_later_files_keep_their_rows(services, is_uploaded_first):
    november = services.upload(NOVEMBER)
    full = services.upload(FULL) if is_uploaded_first else None
    services.apply(november)
    full = full or services.upload(FULL)
    services.apply(full)
    latest = credit(services, f"{FULL}\n{SHEN},2026-01-05,敬老,1")
    path = f"{services.imports.path}/{november['id']}/reverse/preview"
    assert (
        services.imports.client.post(path, headers=services.coordinator()).json["reversed_minutes"]
        == 0
    )

    for job, expected in ((november, [360, 60]), (full, [360, 60]), (latest, [0, 0])):
        services.apply(job, "reverse")
        assert (services.balances(), faults(services)) == (expected, set())


def test_she_is_told_only_of_the_hours_that_she_loses(services):
    first = credit(services, f"{NOVEMBER}\n{SHEN},2025-10-05,敬老,0.5")
    credit(services, FULL)
    earlier_ids = {event["id"] for event in services.hours.events()}

    services.apply(first, "reverse")

    events = [event for event in services.hours.events() if event["id"] not in earlier_ids]
    told = [event for event in events if "summarised" not in event["data"]]
    assert [(event["type"], event["data"]["minutes"]) for event in told] == [
        (EarlierHoursReversed.type, 30)
    ]


def test_a_rejected_file_keeps_nothing(services):
    november = credit(services, NOVEMBER)
    services.apply(services.upload(FULL), "reject")
    services.apply(november, "reverse")
    assert services.balances() == [0, 0]


def test_the_approvers_own_row_passes_on_only_with_a_colleagues_approval(services):
    november = credit(services, NOVEMBER)
    full = services.upload(FULL)
    services.apply(full, by=services.people[1]["_id"])
    services.apply(november, "reverse")
    assert services.balances() == [300, 0]
    services.apply(full)
    assert (services.balances(), faults(services)) == ([300, 60], set())


def test_a_total_that_builds_on_an_import_holds_its_reversal_back(services):
    first = credit(services, f"{SUMMARY}{SHEN},100,30,70")
    later = answered(services, f"{SUMMARY}{SHEN},120,40,80", {"later balances": "continue"})
    services.apply(later)
    refusal = services.decide(first, "reverse").json
    assert refusal["type"].endswith("later-import-depends")
    services.apply(later, "reverse")
    services.apply(first, "reverse")
    assert shen(services) == 0


def test_the_imports_page_says_what_overlapped(services):
    job = credit(services, timed("09:00", "12:00"))
    state = {"_id": "a", "journal_id": "a-002", "day": "2026-05-03", "minutes": 60}
    state |= {"imported": True, "volunteer_id": services.people[0]["_id"]}
    state["overlap"] = {"import_id": job["id"], "minutes": 120}
    services.imports.store.service_records.save_credits([state], None)
    browser = browse(services.imports.client.application, services.coordinator())
    page = browser.get(f"/office/people/import-hours/records/{job['id']}?lang=en")
    text = " ".join(page.html.get_text().split())
    assert "Credited 1 h Not added: overlaps other service 2 h" in text


def test_dotted_days_under_a_heading_of_time_are_dates(services):
    rows = "".join(f"{SHEN},{day},2\n" for day in ("3.5", "5.31", "10.18"))
    credit(services, f"2025年志愿服务记录\n姓名,手机号,时间,服务时长（小时）\n{rows}")
    days = sorted(journal["date"] for journal in services.hours.journals())
    assert days == ["2025-03-05", "2025-05-31", "2025-10-18"]
