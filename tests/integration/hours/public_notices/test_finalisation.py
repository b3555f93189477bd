"""Hours served earn spendable minutes exactly once, when their public notice ends.

``jobs.service.credit(attendance())`` records a volunteer's hours in the ledger. The job
``jobs.open_notices()`` then displays them for three working days, during which members may object.
After that, the job ``jobs.finalise()`` pays the same minutes into the volunteer's wallet as time
credits, which ``jobs.balance()`` reads.

Attendances with the same ``name`` are the same record, and a higher ``revision`` corrects it. The
clock starts on Friday 8 May 2026; Saturday the 9th is a working day in China.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date, datetime
from typing import Any

import pytest

from services.hours.core.rules.domain.values import Rules
from services.hours.core.time_credits.domain.journals import pool_wallet
from services.hours.settings import HoursSettings
from services.hours.store import Store
from shared.replicas.office_calendar import Calendar
from shared.storage.outbox import unpack_events
from tests.integration.hours.public_notices.jobs import NoticeJobs
from tests.unit.hours.attendances import ORGANISATION, ZONE, attendance

MINUTES = 148  # the default attendance counts from 09:02 to 11:30
# Wallets are double-entry: May's earnings are taken from this one, which goes negative.
SOURCE_WALLET = f"minted:{ORGANISATION}:2026-05"
DONATIONS_WALLET = pool_wallet(ORGANISATION)


def set_rules(jobs: NoticeJobs, **rules: Any) -> None:
    jobs.service.settings = HoursSettings(rules=Rules(**rules))
    jobs.store = Store(jobs.service.database, rules=jobs.service.settings.rules)


def credit_two_attendances(jobs: NoticeJobs) -> None:
    jobs.service.credit(attendance(name="1"), attendance(name="2", day=1))


def void_first_attendance(jobs: NoticeJobs) -> None:
    jobs.service.credit(attendance(name="1", revision=2, void=True, reason="did not come"))


def test_a_credit_becomes_final_after_three_working_days(jobs: NoticeJobs) -> None:
    jobs.service.credit(attendance())
    jobs.open_notices()
    [notice] = jobs.pending_notices()
    assert notice["due"] == datetime(2026, 5, 13, tzinfo=ZONE), "Saturday, Monday and Tuesday"
    jobs.set_time(2026, 5, 12, 23)
    jobs.finalise()
    assert jobs.balance() == 0
    jobs.set_time(2026, 5, 13)
    jobs.finalise()
    assert jobs.balance() == MINUTES
    assert jobs.pending_notices() == []
    assert jobs.balance(SOURCE_WALLET) == -MINUTES


def test_an_open_notice_follows_calendar_changes_but_not_rule_changes(jobs: NoticeJobs) -> None:
    jobs.service.credit(attendance())
    jobs.open_notices()
    set_rules(jobs, notice_days=1)
    monday = date(2026, 5, 11)
    jobs.store.calendar.set_override(
        monday, working=False, by="coordinator", at=jobs.service.clock(), reason="typhoon"
    )
    jobs.set_time(2026, 5, 13)
    jobs.finalise()
    assert jobs.balance() == 0
    assert jobs.pending_notices()[0]["due"] == datetime(2026, 5, 14, tzinfo=ZONE)
    jobs.store.calendar.delete_override(monday)
    jobs.finalise()
    assert jobs.balance() == MINUTES


def test_calendar_changes_reach_other_services_in_any_order(
    jobs: NoticeJobs, make_database
) -> None:
    """``finalise`` also publishes the working-day calendar as an event when it has changed."""
    calendar, monday, tuesday = jobs.store.calendar, date(2026, 5, 11), date(2026, 5, 12)
    for day in (monday, tuesday):
        calendar.set_override(
            day, working=False, by="coordinator", at=jobs.service.clock(), reason="typhoon"
        )
    jobs.finalise()
    calendar.delete_override(monday)
    jobs.finalise()
    jobs.finalise()

    outbox = calendar.replica.rows.find_one()["outbox"]
    published_calendars = [event["data"] for event in unpack_events(outbox)]
    assert len(published_calendars) == 2, "the third run had no change to publish"
    copy_in_another_service = Calendar(make_database("registers"))
    copy_in_another_service.replica.keep(reversed(published_calendars))
    assert copy_in_another_service.days().overrides == {tuesday: False}


def test_a_notice_opened_without_the_2027_schedule_is_extended(jobs: NoticeJobs) -> None:
    """An earlier release did not know the 2027 holidays, and stored a due date within them."""
    jobs.set_time(2027, 2, 4, 15)  # the last working day before the Spring Festival
    jobs.service.credit(attendance())
    jobs.open_notices()
    as_stored_by_an_earlier_release = {
        "$set": {"due": datetime(2027, 2, 10, tzinfo=ZONE)},
        "$unset": {"calendar": "", "notice_days": ""},
    }
    jobs.service.database["notices"].update_many({}, as_stored_by_an_earlier_release)
    jobs.set_time(2027, 2, 10)
    jobs.finalise()
    assert jobs.balance() == 0
    assert jobs.pending_notices()[0]["due"] == datetime(2027, 2, 17, tzinfo=ZONE)


def test_credit_is_final_at_once_with_zero_notice_days(jobs: NoticeJobs) -> None:
    set_rules(jobs, notice_days=0)
    jobs.service.credit(attendance())
    jobs.open_notices()
    jobs.finalise()
    assert jobs.balance() == MINUTES


def test_earnings_are_weighted_by_activity_kind_and_rounded_down(jobs: NoticeJobs) -> None:
    set_rules(jobs, notice_days=0, weights={"elderly": 150, "other": 10})
    jobs.service.credit(attendance("09:00", "09:01", kind="elderly"))
    jobs.open_notices()
    jobs.finalise()
    assert jobs.balance() == 1, "1 minute at 150%, rounded down"


def test_earnings_over_the_cap_are_donated(jobs: NoticeJobs) -> None:
    set_rules(jobs, notice_days=0, cap_minutes=200)
    credit_two_attendances(jobs)
    jobs.open_notices()
    jobs.finalise()
    assert jobs.balance() == 200
    assert jobs.balance(DONATIONS_WALLET) == 2 * MINUTES - 200


def test_credit_reversed_during_the_notice_earns_nothing(jobs: NoticeJobs) -> None:
    jobs.service.credit(attendance())
    jobs.open_notices()
    void_first_attendance(jobs)
    jobs.open_notices()
    jobs.set_time(2026, 5, 20)
    jobs.finalise()
    assert jobs.balance() == 0
    assert jobs.pending_notices() == []
    assert jobs.service.database["currency_journals"].count_documents({}) == 0


def test_credit_with_an_unprocessed_reversal_earns_nothing(jobs: NoticeJobs) -> None:
    """The attendance is voided in the ledger, but ``open_notices`` has not yet seen that."""
    jobs.service.credit(attendance())
    jobs.open_notices()
    void_first_attendance(jobs)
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
    jobs.service.credit(attendance(check_out="10:00", revision=2, reason="left early"))
    jobs.open_notices()
    jobs.finalise()
    assert jobs.balance() == 58, "09:02 to 10:00"
    assert jobs.balance(DONATIONS_WALLET) == 0
    assert jobs.balance(SOURCE_WALLET) == -58


@contextmanager
def losing_job_progress(jobs: NoticeJobs) -> Iterator[None]:
    """Reset the jobs' position in the ledger on exit, as if they died before saving it."""
    positions = jobs.service.database["followed"]
    saved_positions = list(positions.find())
    yield
    positions.delete_many({})
    if saved_positions:
        positions.insert_many(saved_positions)


def run_both_jobs_twice(jobs: NoticeJobs) -> None:
    for _ in range(2):
        jobs.open_notices()
        jobs.finalise()


@pytest.mark.parametrize("was_finalised", [False, True])
def test_credits_earn_once_when_the_jobs_rerun_after_a_crash(
    jobs: NoticeJobs, was_finalised: bool
) -> None:
    set_rules(jobs, notice_days=0)
    credit_two_attendances(jobs)
    with losing_job_progress(jobs):
        jobs.open_notices()
        if was_finalised:
            jobs.finalise()
    run_both_jobs_twice(jobs)
    assert jobs.balance() == 2 * MINUTES
    assert jobs.pending_notices() == []


def test_an_attendance_voided_after_a_crash_is_deducted_once(jobs: NoticeJobs) -> None:
    set_rules(jobs, notice_days=0)
    credit_two_attendances(jobs)
    with losing_job_progress(jobs):
        jobs.open_notices()
        jobs.finalise()
    void_first_attendance(jobs)
    run_both_jobs_twice(jobs)
    assert jobs.balance() == MINUTES
    assert jobs.pending_notices() == []


def test_credit_under_objection_is_held_until_the_decision(jobs: NoticeJobs) -> None:
    credit_two_attendances(jobs)
    jobs.open_notices()
    [notice] = jobs.pending_notices()
    entry_id = notice["lines"][0]["journal_id"]

    def add_objections(count: int) -> None:
        jobs.store.transaction(lambda session: jobs.store.notices.hold(entry_id, count, session))

    add_objections(1)
    jobs.set_time(2026, 5, 20)
    jobs.finalise()
    assert jobs.balance() == MINUTES
    jobs.finalise()
    add_objections(-1)  # the objection is decided
    jobs.finalise()
    assert jobs.balance() == 2 * MINUTES
    assert jobs.pending_notices() == []


def test_restored_attendance_earns_time_credits_again(jobs: NoticeJobs) -> None:
    recorded, voided, restored = (1, False, MINUTES), (2, True, 0), (3, False, MINUTES)
    for revision, is_void, balance in (recorded, voided, restored):
        jobs.service.credit(attendance(revision=revision, void=is_void))
        jobs.open_notices()
        jobs.service.clock.advance(days=9)  # past the end of the notice
        jobs.finalise()
        assert jobs.balance() == balance
