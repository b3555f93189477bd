"""Credits earn time credits exactly once when their public notice ends.

A credit is a ledger entry of hours served. New hours are on public notice for some working days,
during which members of the organisation may object. It then becomes final and earns time
credits, which are spendable minutes in a wallet.

``attendance(check_in, check_out, shift)`` builds an attendance event, by default of 148
creditable minutes on 3 May 2026; ``name`` determines its id. ``jobs.open_notices()`` and
``jobs.finalise()`` run the two periodic jobs. ``jobs.pending_notices()`` returns the open notices,
and ``jobs.balance()`` the volunteer's balance. A "minted" wallet is the source of earnings, and the
pool receives donations. The clock starts on Friday 8 May 2026; Saturday the 9th is a working day.
"""

from datetime import date, datetime
from typing import Any

import pytest

from services.hours.rules.domain.values import Rules
from services.hours.settings import HoursSettings
from services.hours.store import Store
from services.hours.time_credits.domain.journals import pool_wallet
from shared.replicas.office_calendar import Calendar
from shared.storage.outbox import unpack_events
from tests.integration.hours.notices.jobs import NoticeJobs
from tests.unit.hours.attendances import ORGANISATION, ZONE, attendance


def set_rules(jobs: NoticeJobs, **rules: Any) -> None:
    jobs.service.settings = HoursSettings(rules=Rules(**rules))
    jobs.store = Store(jobs.service.database, rules=jobs.service.settings.rules)


def test_a_credit_becomes_final_after_three_working_days(jobs: NoticeJobs) -> None:
    jobs.service.credit(attendance())
    jobs.open_notices()
    [batch] = jobs.pending_notices()
    assert batch["due"] == datetime(2026, 5, 13, tzinfo=ZONE), "Saturday, Monday and Tuesday"
    jobs.set_time(2026, 5, 12, 23)
    jobs.finalise()
    assert jobs.balance() == 0
    jobs.set_time(2026, 5, 13)
    jobs.finalise()
    assert jobs.balance() == 148
    assert jobs.pending_notices() == []
    assert jobs.balance(f"minted:{ORGANISATION}:2026-05") == -148


def test_an_open_notice_follows_calendar_changes_but_not_rule_changes(jobs: NoticeJobs) -> None:
    jobs.service.credit(attendance())
    jobs.open_notices()
    set_rules(jobs, notice_days=1)
    monday = date(2026, 5, 11)
    jobs.store.calendar.set_override(
        monday, working=False, by="a", at=jobs.service.clock(), reason="台风"
    )
    jobs.set_time(2026, 5, 13)
    jobs.finalise()
    assert jobs.balance() == 0
    assert jobs.pending_notices()[0]["due"] == datetime(2026, 5, 14, tzinfo=ZONE)
    jobs.store.calendar.delete_override(monday)
    jobs.finalise()
    assert jobs.balance() == 148


def test_calendar_changes_reach_other_services_in_any_order(
    jobs: NoticeJobs, make_database
) -> None:
    calendar, monday, tuesday = jobs.store.calendar, date(2026, 5, 11), date(2026, 5, 12)
    for day in (monday, tuesday):
        calendar.set_override(day, working=False, by="a", at=jobs.service.clock(), reason="台风")
    jobs.finalise()
    calendar.delete_override(monday)
    jobs.finalise()
    jobs.finalise()
    outbox = calendar.replica.rows.find_one()["outbox"]
    states = [event["data"] for event in unpack_events(outbox)]
    assert len(states) == 2
    elsewhere = Calendar(make_database("registers"))
    elsewhere.replica.keep(reversed(states))
    assert elsewhere.days().overrides == {tuesday: False}


def test_a_notice_opened_without_the_2027_schedule_is_extended(jobs: NoticeJobs) -> None:
    jobs.set_time(2027, 2, 4, 15)  # the last working day before the Spring Festival
    jobs.service.credit(attendance())
    jobs.open_notices()
    as_released = {
        "$set": {"due": datetime(2027, 2, 10, tzinfo=ZONE)},
        "$unset": {"calendar": "", "notice_days": ""},
    }
    jobs.service.database["notices"].update_many({}, as_released)
    jobs.set_time(2027, 2, 10)
    jobs.finalise()
    assert jobs.balance() == 0
    assert jobs.pending_notices()[0]["due"] == datetime(2027, 2, 17, tzinfo=ZONE)


def test_credit_is_final_at_once_with_zero_notice_days(jobs: NoticeJobs) -> None:
    set_rules(jobs, notice_days=0)
    jobs.service.credit(attendance())
    jobs.open_notices()
    jobs.finalise()
    assert jobs.balance() == 148


def test_earnings_are_weighted_by_activity_kind_and_rounded_down(jobs: NoticeJobs) -> None:
    set_rules(jobs, notice_days=0, weights={"elderly": 150, "other": 10})
    jobs.service.credit(attendance("09:00", "09:01"))
    jobs.open_notices()
    jobs.finalise()
    assert jobs.balance() == 1


def test_earnings_over_the_cap_are_donated(jobs: NoticeJobs) -> None:
    set_rules(jobs, notice_days=0, cap_minutes=200)
    jobs.service.credit(attendance(name="1"), attendance(name="2", day=1))
    jobs.open_notices()
    jobs.finalise()
    assert jobs.balance() == 200
    assert jobs.balance(pool_wallet(ORGANISATION)) == 96


def test_credit_reversed_during_the_notice_earns_nothing(jobs: NoticeJobs) -> None:
    jobs.service.credit(attendance())
    jobs.open_notices()
    jobs.service.credit(attendance(revision=2, void=True, reason="没有来"))
    jobs.open_notices()
    jobs.set_time(2026, 5, 20)
    jobs.finalise()
    assert jobs.balance() == 0
    assert jobs.pending_notices() == []
    assert jobs.service.database["currency_journals"].count_documents({}) == 0


def test_credit_with_an_unprocessed_reversal_earns_nothing(jobs: NoticeJobs) -> None:
    """The reversal may be on another chain, which is processed later."""
    jobs.service.credit(attendance())
    jobs.open_notices()
    jobs.service.credit(attendance(revision=2, void=True, reason="没有来"))
    jobs.set_time(2026, 5, 20)
    jobs.finalise()
    assert jobs.balance() == 0
    jobs.open_notices()
    assert jobs.balance() == 0


def test_later_reversal_deducts_the_earning_and_its_cap_donation(jobs: NoticeJobs) -> None:
    set_rules(jobs, notice_days=0, cap_minutes=100)
    jobs.service.credit(attendance())
    jobs.open_notices()
    jobs.finalise()
    assert jobs.balance() == 100
    jobs.service.credit(attendance(check_out="10:00", revision=2, reason="早退"))
    jobs.open_notices()
    jobs.finalise()
    assert jobs.balance() == 58
    assert jobs.balance(pool_wallet(ORGANISATION)) == 0
    assert jobs.balance(f"minted:{ORGANISATION}:2026-05") == -58


@pytest.mark.parametrize("dies_after", ["open", "close", "follow"])
def test_credit_earns_once_after_a_crash_at_any_step(jobs: NoticeJobs, dies_after: str) -> None:
    """The jobs rerun from their last saved position."""
    set_rules(jobs, notice_days=0)
    jobs.service.credit(attendance(name="1"), attendance(name="2", day=1))
    marks = list(jobs.service.database["followed"].find())
    jobs.open_notices()
    if dies_after != "open":
        jobs.finalise()
    jobs.service.database["followed"].delete_many({})  # lose the saved position
    jobs.service.database["followed"].insert_many(marks) if marks else None
    if dies_after == "follow":
        jobs.service.credit(attendance(name="1", revision=2, void=True, reason="没有来"))
    jobs.open_notices()
    jobs.finalise()
    jobs.open_notices()
    jobs.finalise()
    assert jobs.balance() == (148 if dies_after == "follow" else 296)
    assert jobs.pending_notices() == []


def test_credit_under_objection_is_held_until_the_decision(jobs: NoticeJobs) -> None:
    jobs.service.credit(attendance(name="1"), attendance(name="2", day=1))
    jobs.open_notices()
    [batch] = jobs.pending_notices()
    held = batch["lines"][0]["journal_id"]
    jobs.store.transaction(lambda session: jobs.store.notices.hold(held, 1, session))
    jobs.set_time(2026, 5, 20)
    jobs.finalise()
    assert jobs.balance() == 148
    jobs.finalise()
    jobs.store.transaction(lambda session: jobs.store.notices.hold(held, -1, session))
    jobs.finalise()
    assert jobs.balance() == 296
    assert jobs.pending_notices() == []


def test_restored_attendance_earns_time_credits_again(jobs: NoticeJobs) -> None:
    for revision, is_void, balance in ((1, False, 148), (2, True, 0), (3, False, 148)):
        jobs.service.credit(attendance(revision=revision, void=is_void))
        jobs.open_notices()
        jobs.service.clock.advance(days=9)
        jobs.finalise()
        assert jobs.balance() == balance
