"""An existing time bank, from its file to the wallets. See test_import_hours.py for the people.

``wallets(services)`` gives Shen's and Li's balance and spending, in hours.
"""

import pytest

from services.hours.core.profile_merges.operations.moves import follow_merges
from services.hours.core.time_credits.domain.journals import DONATE, build_time_credit_journal
from services.hours.core.time_credits.operations.posting import post_time_credits
from services.hours.core.time_credits.views import wallet_statement
from services.hours.oversight.anomalies.cases import decide_finding
from shared.security.auth import Grant, Identity
from tests.integration.hours.merges import set_merged
from tests.integration.imports import import_hours_helpers as earlier
from tests.integration.imports.import_hours_helpers import LI, SHEN, browse
from tests.integration.imports.lists import TOWN, counts
from tests.integration.imports.time_bank_helpers import (
    SUMMARY,
    answered,
    approve,
    faults,
    wallet_of,
    wallets,
)

hours_database = earlier.hours_database
service = earlier.service
services = earlier.services
TABLE = f"{SUMMARY}{SHEN},100,30,70\n{LI},5,5,0"


def test_the_balance_opens_the_wallet_and_a_reversal_takes_it_back_after_spending(services, clock):
    job = services.upload(TABLE)
    figures = {"served_minutes": 6_300, "spent_minutes": 2_100, "balance_minutes": 4_200}
    assert job["summary"]["bank"] == {"people": 2, "wallet_minutes": 4_200, **figures}
    approver = browse(services.imports.client.application, services.coordinator())
    page = approver.get(f"/office/people/import-hours/records/{job['id']}")
    assert "服务 105小时 · 已支出 35小时 · 余额 70小时" in page.text
    assert "同时发放时间币" not in page.text
    approve(services, job, time_credits=True)
    assert services.balances() == [6_000, 300]
    assert wallets(services) == [(70, 30), (0, 5)]
    assert counts(services.upload(TABLE)) == ("done", 0, 2, 0)

    context = services.hours.context
    shen = wallet_of(services.people[0])
    gift = build_time_credit_journal("donate:1", DONATE, {shen: -600, "pool:a": 600}, at=clock())
    context.store.transaction(
        lambda session: post_time_credits([gift], store=context.store, session=session, at=clock())
    )
    assert "随表导入的时间币70小时将收回" in approver.get(f"{page.request.path}/reverse").text
    assert counts(services.upload(page.click("下载全部明细").body))[:2] == ("done", 0)
    assert services.apply(job, "reverse")["carried_minutes"] == 0
    assert services.balances() == [0, 0]
    assert wallets(services) == [(-10, 10), (0, 0)]
    lines = wallet_statement(shen, None, 5, context=context, language="zh")["items"]
    assert {line["explanation"] for line in lines if line["kind"] != DONATE} == {
        "从“志愿汇”结转（存入 6000 分钟，已支出 1800 分钟）",
        "从“志愿汇”结转的余额已冲销：表格有误",
    }
    assert faults(services) == set()


def test_balances_that_were_left_out_or_doubtful_come_with_a_later_upload(services):
    wrong = f"{SUMMARY}{SHEN},100,30,60\n{LI},5,1,4"
    [question] = [q for q in services.upload(wrong)["questions"] if q["count"]]
    assert "应余 70 小时，表中却是 60 小时" in question["zh"]
    job = answered(services, wrong, {question["key"]: "leave"})
    assert [warning["kind"] for warning in job["summary"]["warnings"]] == ["figures_differ"]
    approve(services, job, without_balances=True)
    assert (services.balances(), wallets(services)) == ([6_000, 300], [(0, 0), (0, 0)])

    twins = [answered(services, wrong, {question["key"]: "stated"}) for _ in range(2)]
    for twin in twins:
        services.apply(twin)
    assert (services.balances(), wallets(services)) == ([6_000, 300], [(60, 30), (4, 1)])

    later = f"{SUMMARY}{SHEN},120,45,75"
    assert services.upload(later)["questions"][0]["key"] == "later balances"
    services.apply(answered(services, later, {"later balances": "continue"}))
    assert (services.balances()[0], wallets(services)[0]) == (7_200, (75, 45))
    assert faults(services) == set()


def test_months_continue_each_other_and_a_refused_line_holds_the_balance(services):
    headings = "姓名,手机号,上月结余,本月存入,本月支取,本月结余"
    months = ((2, "10,4,2,12"), (3, "12,3,5,10"))
    jobs = [
        services.upload(f"2025年{n}月月结表\n{headings}\n{SHEN},{cells}") for n, cells in months
    ]
    for job in jobs:
        services.apply(job)
    lines = ("2025-01-05,存入,4", "2025-01-06,支取,三两", "2025-01-07,支取,1")
    passbook = "姓名,手机号,日期,类型,时长\n" + "\n".join(f"{LI},{line}" for line in lines)
    services.apply(services.upload(passbook, accept_valid=True))
    assert (services.balances(), wallets(services)) == ([1_020, 240], [(10, 7), (0, 0)])
    services.apply(services.upload(passbook.replace("三两", "2")))
    assert (services.balances(), wallets(services)) == ([1_020, 240], [(10, 7), (1, 3)])


def test_nobody_opens_her_own_wallet_and_merged_profiles_have_one_balance(services):
    shen, li = (person["_id"] for person in services.people[:2])
    job = services.upload(f"姓名,手机号,余额\n{SHEN},70\n{LI},70")
    assert services.apply(job, by=shen)["status"] == "pending"
    assert wallets(services) == [(0, 0), (70, 0)]

    def merge(chain):
        people = services.hours.database["people"]
        state = {
            "merge_chain": chain,
            "merge_targets": [shen],
            "merged_into": next(iter(chain), None),
        }
        people.update_one({"_id": li}, {"$set": state})
        people.update_one({"_id": shen}, {"$set": {"merged_ids": [li] * len(chain)}})
        follow_merges([li], context=services.hours.context)
        return [balance for balance, _ in wallets(services)]

    assert merge([shen]) == [0, 0]  # Shen approved Li's
    assert merge([]) == [0, 70]
    services.apply(job, "reverse")
    job = services.upload(f"姓名,手机号,余额\n{SHEN},70\n{LI},70")
    services.apply(job)
    assert merge([shen]) == [70, 0]
    assert merge([]) == [70, 70]
    merge([shen])
    services.apply(job, "reverse")
    assert merge([]) == [0, 0]
    assert (services.balances(), faults(services)) == ([0, 0], set())


def test_a_reversal_that_overtakes_its_approval_leaves_the_wallet_empty(services):
    job = services.upload(TABLE)
    for action in ("approve", "reverse"):
        services.decide(job, action)
        services.imports.work()
        assert "I1" in faults(services)
    services.deliver(services.events()[::-1])
    assert (wallets(services), faults(services)) == ([(0, 0), (0, 0)], set())


def test_hours_that_have_earned_time_credits_are_not_paid_again(services):
    approve(services, services.upload(f"姓名,手机号,累计时长\n{SHEN},100"), time_credits=True)
    services.apply(services.upload(f"{SUMMARY}{SHEN},100,30,70"))
    assert (services.balances()[0], wallets(services)[0]) == (6_000, (70, 30))


def list_held(services):
    """Return the open findings about self-approved hours."""
    return list(services.hours.database["findings"].find({"status": "open"}))


@pytest.mark.parametrize("is_approver_kept", [True, False])
def test_a_merge_holds_what_she_approved_until_a_colleague_confirms_it(services, is_approver_kept):
    shen, li = (person["_id"] for person in services.people[:2])
    duplicate, kept = (li, shen) if is_approver_kept else (shen, li)
    service = services.hours
    services.apply(services.upload(f"{SUMMARY}{LI},100,30,70"), by=shen)

    def hours_and_credits():
        assert faults(services) == set()
        return sum(services.balances()) / 60, sum(balance for balance, _ in wallets(services))

    set_merged(service, duplicate, kept, path=f"/{TOWN}/")
    assert hours_and_credits() == (0, 0)
    set_merged(service, duplicate, kept, is_merged=False, path=f"/{TOWN}/")
    assert (hours_and_credits(), list_held(services)) == ((100, 70), [])

    set_merged(service, duplicate, kept, path=f"/{TOWN}/")
    [finding] = list_held(services)
    assert (finding["facts"]["minutes"], finding["facts"]["balance"]) == (6_000, 4_200)
    colleague = Identity("d" * 24, "V9", (Grant("coordinator", f"/{TOWN}/"),))
    values = {"reason": "已核对台账"}
    decide_finding(finding["_id"], "dismiss", values, by=colleague, context=service.context)
    assert hours_and_credits() == (100, 70)
    assert service.minutes(kept) == 6_000


def test_reversing_an_import_ends_the_review_of_its_held_hours(services):
    shen, li = (person["_id"] for person in services.people[:2])
    job = services.upload(f"{SUMMARY}{LI},100,30,70")
    services.apply(job, by=shen)
    set_merged(services.hours, shen, li, path=f"/{TOWN}/")
    assert len(list_held(services)) == 1
    services.apply(job, "reverse")
    assert list_held(services) == []
    set_merged(services.hours, shen, li, is_merged=False, path=f"/{TOWN}/")
    assert (services.balances(), faults(services)) == ([0, 0], set())
