"""An import's approval follows what was decided or merged while it waited.

Shen has all the files, except where Li is merged into her. ``state`` gives her hours served and the
hours in her wallet.
"""

import re
from itertools import permutations

import pytest

from deploy.health import earlier_imports
from services.hours.core.earlier_hours import operations as posting
from services.volunteers.imports.earlier_hours.operations import approval_conditions, crediting
from tests.integration.imports import import_hours_helpers as earlier
from tests.integration.imports.import_hours_helpers import HEADINGS, LI, SHEN, browse
from tests.integration.imports.lists import TOWN
from tests.integration.imports.time_bank_helpers import SUMMARY, answered, approve, faults, wallets

hours_database = earlier.hours_database
service = earlier.service
services = earlier.services
OLD = f"{SUMMARY}{SHEN},100,30,70"
NEW = f"{SUMMARY}{SHEN},120,40,80"
SAME_BALANCE = f"{SUMMARY}{SHEN},110,40,70"
_MONTH = "姓名,手机号,上月结余,本月存入,本月支取,本月结余"
FEBRUARY = f"2025年2月月结表\n{_MONTH}\n{SHEN},10,4,2,12"
MARCH = f"2025年3月月结表\n{_MONTH}\n{SHEN},12,3,4,11"
YEAR = f"{HEADINGS}{SHEN},2024,,9"
DAYS = f"{HEADINGS}{SHEN},2024-03-05,,4\n{SHEN},2024-06-01,,5"
BROUGHT_FORWARD = f"姓名,手机号,上年结转,2025年1月,2025年2月\n{SHEN},9,1,2"


def upload(services, table, choice="continue"):
    answers = {"later balances": choice, "other balances": choice}
    job = answered(services, table, answers)
    if choice == "separate" and job["questions"]:  # another bank's hours are other hours
        job = answered(services, table, answers | {job["questions"][0]["key"]: "different"})
    assert job["state"] == "done", job["questions"]
    return job


def state(services):
    return services.balances()[0] / 60, wallets(services)[0][0]


def refusal(services, job):
    response = services.decide(job)
    assert response.status_code == 409, response.json
    return response.json["type"].rpartition("/")[2]


def merge_li(services, action="merge"):
    """Merge Li into Shen, or undo that. The hours service keeps their balances apart."""
    shen, li = (person["_id"] for person in services.people[:2])
    body = {"reason": "当面核对"}
    if action == "merge":
        body |= {"into": shen, "documents_checked": True, "phone_checked": True}
    path = f"/api/v1/volunteers/{li}/{action}"
    administrator = services.people[2]["_id"]
    grant = {"role": "administrator", "organisation_id": TOWN, "organisation_path": f"/{TOWN}/"}
    people = services.imports.store.people
    people.change_silently(people.get(administrator), {"grants": [grant]})
    headers = services.bearer(administrator, [("administrator", f"/{TOWN}/")])
    response = services.imports.client.post(path, json=body, headers=headers)
    assert response.status_code < 300, response.json


@pytest.mark.parametrize("steps", [["reject"], ["approve", "reverse"], []])
@pytest.mark.parametrize(
    ("later", "expected"), [(NEW, (120, 80)), (SAME_BALANCE, (110, 70))], ids=["120", "110"]
)
def test_a_later_summary_counts_whole_without_the_earlier_one(services, steps, later, expected):
    old = upload(services, OLD)
    new = upload(services, later)
    for action in steps:
        services.apply(old, action)
    [warning] = services.imports.get(f"{new['id']}/approval").json["unmet_conditions"]
    assert f"{expected[0]} 小时" in str(warning) or f"{expected[0]} h" in str(warning)
    services.apply(new)
    assert (state(services), faults(services)) == (expected, set())
    assert upload(services, later)["accepted"] == 0


@pytest.mark.parametrize("order", list(permutations(range(3))))
def test_three_summaries_add_up_to_the_latest_in_any_order(services, order):
    jobs = [upload(services, table) for table in (OLD, SAME_BALANCE, NEW)]
    for position in order:
        services.apply(jobs[position])
    assert (state(services), faults(services), findings(services)) == ((120, 80), set(), [])


@pytest.mark.parametrize("is_uploaded_first", [False, True])
def test_a_summary_continues_one_that_was_approved_without_balances(services, is_uploaded_first):
    old = upload(services, OLD)
    new = upload(services, NEW) if is_uploaded_first else None
    approve(services, old, without_balances=True)
    approve(services, new or upload(services, NEW), without_balances=True)
    assert state(services) == (120, 0)
    services.apply(upload(services, NEW))
    assert (state(services), wallets(services)[0]) == ((120, 80), (80, 40))


def test_another_banks_summary_that_is_approved_first_does_not_replace_a_waiting_one(services):
    first = upload(services, OLD)
    services.apply(upload(services, NEW, "separate"))
    services.apply(first)
    assert (state(services), findings(services)) == ((220, 150), [])


def test_a_month_waits_for_the_one_whose_balance_it_continues(services):
    february = upload(services, FEBRUARY)
    march = upload(services, MARCH)
    assert refusal(services, march) == "compared-import-waits"
    approver = browse(services.imports.client.application, services.coordinator())
    page = approver.get(f"/office/people/import-hours/records/{march['id']}")
    assert "请先审核那次导入" in page.text
    assert "通过并计入" not in page.text
    assert re.search(rf"志愿汇 · {february['file_name']} · [\d-]+ \d\d:\d\d", page.text)
    assert page.click("查看那次导入").request.path.endswith(february["id"])
    assert services.decide(february).status_code == 202
    services.apply(march)  # before the worker has credited February
    assert state(services) == (17, 11)


@pytest.mark.parametrize(
    ("first", "second", "steps", "expected"),
    [
        (FEBRUARY, MARCH, ["upload second", "reject"], (15, 11)),
        (FEBRUARY, MARCH, ["approve", "upload second", "reverse"], (15, 11)),
        (DAYS, f"{DAYS}\n{SHEN},2024-07-01,,2", ["approve", "upload second", "reverse"], (11, 0)),
        (YEAR, BROUGHT_FORWARD, ["approve", "upload second", "reverse"], (12, 0)),
    ],
    ids=["month rejected", "month reversed", "equal rows", "brought forward"],
)
def test_a_file_that_left_out_hours_which_are_gone_is_uploaded_again(
    services, first, second, steps, expected
):
    earlier_job = upload(services, first)
    for step in steps:
        if step == "upload second":
            job = upload(services, second)
        else:
            services.apply(earlier_job, step)
    assert refusal(services, job) == "compared-import-gone"
    services.apply(job, "reject")
    services.apply(upload(services, second))
    assert state(services) == expected


@pytest.mark.parametrize("action", ["approve", "reject"])
def test_files_that_only_share_rows_are_decided_in_any_order(services, action):
    first = upload(services, DAYS)
    second = upload(services, f"{DAYS}\n{SHEN},2024-07-01,,2")
    services.apply(first, action)
    services.apply(second)
    assert state(services) == (11, 0)


@pytest.mark.parametrize(
    ("approved", "waiting"),
    [(YEAR, DAYS), (DAYS, YEAR), (YEAR, BROUGHT_FORWARD), (BROUGHT_FORWARD, YEAR)],
    ids=["days", "year", "brought forward", "year before"],
)
def test_a_total_and_its_details_that_wait_together_do_not_both_count(services, approved, waiting):
    first = upload(services, approved)
    second = upload(services, waiting)
    services.apply(first)
    assert refusal(services, second) == "rows-may-count-twice"


def test_an_approval_stops_if_a_reversal_overtakes_it(services):
    february = upload(services, FEBRUARY)
    services.apply(february)
    march = upload(services, MARCH)
    assert services.decide(march).status_code == 202
    services.apply(february, "reverse")
    assert services.imports.get(f"{march['id']}/approval").json["status"] == "pending"
    assert (state(services), refusal(services, march)) == ((0, 0), "compared-import-gone")


def test_a_summary_is_not_added_to_one_that_a_merge_has_brought(services):
    services.apply(upload(services, OLD.replace(SHEN, LI)))
    new = upload(services, NEW)
    merge_li(services)
    assert refusal(services, new) == "rows-may-count-twice"
    services.apply(new, "reject")
    assert services.apply(upload(services, NEW))["credited_minutes"] == 20 * 60


def test_an_undone_merge_gives_back_what_was_left_out_for_it(services):
    services.apply(upload(services, OLD.replace(SHEN, LI)))
    services.apply(upload(services, DAYS.replace(SHEN, LI)))
    merge_li(services)
    summary = upload(services, NEW)
    days = upload(services, f"{DAYS}\n{SHEN},2024-07-01,,2")
    merge_li(services, "unmerge")
    assert refusal(services, days) == "compared-profiles-separated"
    services.apply(summary)
    assert state(services) == (120, 80)


# The pages


def read_page(services, path):
    """Return a page's text as a second coordinator sees it, without tags or spaces."""
    approver = browse(services.imports.client.application, services.coordinator())
    return re.sub(r"<[^>]*>|\s", "", approver.get(path).text)


@pytest.mark.parametrize(
    ("later", "action", "hours", "credits_added"),
    [(NEW, "reject", 120, 80), (SAME_BALANCE, "reject", 110, 70), (NEW, "approve", 20, 10)],
    ids=["rejected", "same balance", "approved"],
)
def test_the_page_states_what_the_approval_credits(services, later, action, hours, credits_added):
    old = upload(services, OLD)
    new = upload(services, later)
    services.apply(old, action)
    path = f"/office/people/import-hours/records/{new['id']}"
    before = read_page(services, path)
    assert f"将计入服务时长{hours}小时" in before
    assert f"余额共{credits_added}小时" in before
    assert services.apply(new)["credited_minutes"] == hours * 60
    for page in (before, read_page(services, path)):
        assert f"人数1时长{hours}小时" in page
        assert re.search(f"(?<!已)转入时间币{credits_added}小时", page)
        assert f"沈桂香1{hours}小时" in page
    listed = read_page(services, "/office/people/import-hours/records")
    assert f"志愿汇1{hours}小时" in listed


def test_the_page_leaves_out_rows_that_another_import_has_credited(services):
    first = upload(services, DAYS)
    second = upload(services, f"{DAYS}\n{SHEN},2024-07-01,,2")
    services.apply(first)
    path = f"/office/people/import-hours/records/{second['id']}?lang=en"
    assert "Approvingnowcredits2hofservice" in read_page(services, path)


def test_the_pages_of_a_rejected_import_say_that_nothing_counts(services):
    job = upload(services, OLD)
    services.apply(job, "reject")
    assert "已驳回，时长没有计入" in read_page(
        services, f"/volunteers/parts/earlier-hours/{job['id']}"
    )
    for path in ("/volunteers/parts/earlier-hours", "/office/people/import-hours/records"):
        assert "上传时的合计" in read_page(services, f"{path}/{job['id']}")


def test_an_uploads_own_page_shows_its_current_totals(services):
    first = upload(services, DAYS)
    second = upload(services, f"{DAYS}\n{SHEN},2024-07-01,,2")
    services.apply(first)
    assert "合计时长" not in read_page(services, f"/office/people/import-hours/{second['id']}")
    assert "时长2小时" in read_page(services, f"/volunteers/parts/earlier-hours/{second['id']}")


# Data as release 0.6 stored it


def forget_new_fields(services):
    database = services.imports.store.database
    database["hour_imports"].update_many({}, {"$unset": {"depends_on": ""}})
    fields = dict.fromkeys(("total", "uncarried", "compared_with"), "")
    database["earlier_hours"].update_many({}, {"$unset": fields})


@pytest.fixture
def approve_as_in_0_6(services, monkeypatch):
    """Return a function that credits an import's rows as they were at its upload."""

    def approve_unchecked(job):
        forget_new_fields(services)
        with monkeypatch.context() as patch:
            for module in (approval_conditions, crediting):
                patch.setattr(module, "find_unmet_dependency", lambda *_, **__: None)
                patch.setattr(module, "may_count_twice", lambda *_: False)
            services.apply(job)
        forget_new_fields(services)

    return approve_unchecked


def findings(services):
    databases = {"volunteers": services.imports.store.database, "hours": services.hours.database}
    return [result.text for result in earlier_imports.examine(databases.__getitem__)]


def test_a_summary_that_waited_during_the_upgrade_is_not_credited_short(services):
    old = upload(services, OLD)
    new = upload(services, NEW)
    forget_new_fields(services)
    latest = upload(services, f"{SUMMARY}{SHEN},130,40,90")
    assert {refusal(services, job) for job in (new, latest)} == {"compared-import-waits"}
    services.apply(old, "reject")
    assert refusal(services, new) == "compared-import-gone"


def test_summaries_that_waited_during_the_upgrade_are_approved_in_their_order(services):
    jobs = [upload(services, table) for table in (OLD, NEW)]
    forget_new_fields(services)
    for job in jobs:
        services.apply(job)
    assert (state(services), findings(services)) == ((120, 80), [])


@pytest.mark.parametrize(
    ("first", "second", "missing", "expected"),
    [
        (OLD, NEW, 100, (120, 80)),
        (f"{SUMMARY}{SHEN},60,0,60", NEW, 60, (120, 80)),
        (FEBRUARY, MARCH, 12, (15, 11)),
    ],
    ids=["summary", "half of a summary", "month"],
)
def test_doctor_lists_an_import_that_another_upload_completes(
    services, approve_as_in_0_6, first, second, missing, expected
):
    rejected = upload(services, first)
    job = upload(services, second)
    services.apply(rejected, "reject")
    approve_as_in_0_6(job)
    assert state(services) == (expected[0] - missing, expected[1])
    [finding] = findings(services)
    assert job["id"] in finding
    assert f"missing: {missing} h; too many: 0 h). Upload the same file again" in finding
    as_on_the_page = services.upload(second, dry_run=True)
    assert [question for question in as_on_the_page["questions"] if question["count"]] == []
    services.apply(services.upload(second))
    assert (state(services), findings(services), faults(services)) == (expected, [], set())


def test_doctor_lists_summaries_that_a_merge_made_count_twice(services, approve_as_in_0_6):
    tables = (OLD.replace(SHEN, LI), NEW)
    jobs = [upload(services, table) for table in tables]
    approve_as_in_0_6(jobs[0])
    merge_li(services)
    approve_as_in_0_6(jobs[1])
    assert sum(services.balances()) == 220 * 60
    [finding] = findings(services)
    assert all(job["id"] in finding for job in jobs)
    assert "too many: 100 h). Undo each of these imports" in finding
    for job in jobs:
        services.apply(job, "reverse")
    for table in (OLD, NEW):
        services.apply(upload(services, table))
    assert (state(services), services.balances()[1], findings(services)) == ((120, 80), 0, [])


def test_doctor_lists_a_summary_whose_account_was_not_stored(services, approve_as_in_0_6):
    """Release 0.6 stored no account if its balance equalled that of a waiting one."""
    old = upload(services, OLD)
    job = upload(services, SAME_BALANCE)
    services.apply(old, "reject")
    services.imports.store.database["earlier_hours"].update_many({}, {"$unset": {"bank": ""}})
    approve_as_in_0_6(job)
    assert state(services) == (10, 0)
    [finding] = findings(services)
    assert "missing: 100 h; too many: 0 h). Undo each" in finding
    services.apply(job, "reverse")
    services.apply(upload(services, SAME_BALANCE))
    assert (state(services), findings(services)) == ((110, 70), [])


def test_doctor_lists_a_line_that_counts_as_two_attendances(services, monkeypatch):
    table = f"姓名,手机号,服务日期,信用时数,荣誉时数\n{SHEN},2019-03-05,2,1\n{LI},2019-03-05,,1"
    job = upload(services, table)
    with monkeypatch.context() as patch:  # as before release 0.6
        patch.setattr(posting, "find_supplementary_keys", lambda _: set())
        services.apply(job)

    def count_attendances():
        key = f"volunteer:{services.people[0]['_id']}"
        return services.hours.database["accounts"].find_one(key)["attendances"]

    [finding] = findings(services)
    assert f"{job['id']}: lines with both" in finding
    assert ("(lines: 1)" in finding, count_attendances()) == (True, 2)
    services.apply(job, "reverse")
    services.apply(upload(services, table))
    assert (count_attendances(), services.balances(), findings(services)) == (1, [180, 60], [])
