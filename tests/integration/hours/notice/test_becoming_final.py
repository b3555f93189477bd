"""Credits stand in public notice and then earn time currency, each once, whatever dies."""

from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

import pytest

from services.hours.notices.operations import finalise_notices, open_new_notices
from services.hours.rules.domain.values import Rules
from services.hours.settings import HoursSettings
from services.hours.store import Store
from services.hours.time_credits.domain.journals import pool_wallet, volunteer_wallet
from shared.replicas.office_calendar import Calendar
from shared.storage.outbox import unpack_events
from tests.conftest import SettableClock
from tests.contexts import context_of
from tests.integration.hours.conftest import Bank
from tests.unit.hours.attendances import ORGANISATION, VOLUNTEER, ZONE, attendance

PURSE = volunteer_wallet(VOLUNTEER)


@dataclass
class Office:
    """The bank with its jobs."""

    bank: Bank
    store: Store

    def show(self) -> None:
        while open_new_notices(
            context=context_of(store=self.store, clock=self.bank.clock, zone=ZONE)
        ):
            pass

    def settle(self) -> None:
        while finalise_notices(
            context=context_of(store=self.store, clock=self.bank.clock, zone=ZONE)
        ):
            pass

    def wallet(self, name: str = PURSE) -> int:
        return int(self.store.wallets.find(name)["minutes"])

    def batches(self) -> list[dict[str, Any]]:
        return list(self.bank.database["notices"].find())

    def until(self, year: int, month: int, day: int, hour: int = 0) -> None:
        self.bank.clock.now = datetime(year, month, day, hour, tzinfo=ZONE)


@pytest.fixture
def office(bank: Bank, clock: SettableClock) -> Office:
    clock.now = datetime(2026, 5, 8, 15, tzinfo=ZONE)  # a Friday; Saturday the 9th is worked
    return Office(bank, bank.store)


def ruled(office: Office, **rules: Any) -> None:
    office.bank.settings = HoursSettings(rules=Rules(**rules))
    office.store = Store(office.bank.database, rules=office.bank.settings.rules)


def test_a_credit_becomes_final_after_three_working_days(office: Office) -> None:
    office.bank.hear(attendance())
    office.show()
    [batch] = office.batches()
    assert batch["due"] == datetime(2026, 5, 13, tzinfo=ZONE), "Saturday, Monday and Tuesday"
    office.until(2026, 5, 12, 23)
    office.settle()
    assert office.wallet() == 0
    office.until(2026, 5, 13)
    office.settle()
    assert office.wallet() == 148
    assert office.batches() == []
    assert office.wallet(f"minted:{ORGANISATION}:2026-05") == -148


def test_an_open_notice_follows_calendar_changes_but_not_rule_changes(office: Office) -> None:
    office.bank.hear(attendance())
    office.show()
    ruled(office, notice_days=1)
    monday = date(2026, 5, 11)
    office.store.calendar.set_override(
        monday, working=False, by="a", at=office.bank.clock(), reason="台风"
    )
    office.until(2026, 5, 13)
    office.settle()
    assert office.wallet() == 0
    assert office.batches()[0]["due"] == datetime(2026, 5, 14, tzinfo=ZONE)
    office.store.calendar.delete_override(monday)
    office.settle()
    assert office.wallet() == 148


def test_calendar_changes_reach_other_services_in_any_order(office: Office, make_database) -> None:
    calendar, monday, tuesday = office.store.calendar, date(2026, 5, 11), date(2026, 5, 12)
    for day in (monday, tuesday):
        calendar.set_override(day, working=False, by="a", at=office.bank.clock(), reason="台风")
    office.settle()
    calendar.delete_override(monday)
    office.settle()
    office.settle()
    outbox = calendar.replica.rows.find_one()["outbox"]
    states = [event["data"] for event in unpack_events(outbox)]
    assert len(states) == 2
    elsewhere = Calendar(make_database("registers"))
    elsewhere.replica.keep(reversed(states))
    assert elsewhere.days().overrides == {tuesday: False}


def test_a_notice_opened_without_the_2027_schedule_is_extended(office: Office) -> None:
    office.until(2027, 2, 4, 15)  # the last working day before the Spring Festival
    office.bank.hear(attendance())
    office.show()
    as_released = {
        "$set": {"due": datetime(2027, 2, 10, tzinfo=ZONE)},
        "$unset": {"calendar": "", "notice_days": ""},
    }
    office.bank.database["notices"].update_many({}, as_released)
    office.until(2027, 2, 10)
    office.settle()
    assert office.wallet() == 0
    assert office.batches()[0]["due"] == datetime(2027, 2, 17, tzinfo=ZONE)


def test_without_notice_it_is_final_at_once(office: Office) -> None:
    ruled(office, notice_days=0)
    office.bank.hear(attendance())
    office.show()
    office.settle()
    assert office.wallet() == 148


def test_a_kind_has_its_weight_and_parts_of_a_minute_are_cut_off(office: Office) -> None:
    ruled(office, notice_days=0, weights={"elderly": 150, "other": 10})
    office.bank.hear(attendance("09:00", "09:01"))
    office.show()
    office.settle()
    assert office.wallet() == 1


def test_what_passes_the_cap_is_donated(office: Office) -> None:
    ruled(office, notice_days=0, cap_minutes=200)
    office.bank.hear(attendance(name="1"), attendance(name="2", day=1))
    office.show()
    office.settle()
    assert office.wallet() == 200
    assert office.wallet(pool_wallet(ORGANISATION)) == 96


def test_a_reversal_during_the_notice_leaves_nothing(office: Office) -> None:
    office.bank.hear(attendance())
    office.show()
    office.bank.hear(attendance(revision=2, void=True, reason="没有来"))
    office.show()
    office.until(2026, 5, 20)
    office.settle()
    assert office.wallet() == 0
    assert office.batches() == []
    assert office.bank.database["currency_journals"].count_documents({}) == 0


def test_a_reversal_that_was_not_seen_yet_earns_nothing(office: Office) -> None:
    """It may stand on another chain, whose blocks come later."""
    office.bank.hear(attendance())
    office.show()
    office.bank.hear(attendance(revision=2, void=True, reason="没有来"))
    office.until(2026, 5, 20)
    office.settle()
    assert office.wallet() == 0
    office.show()
    assert office.wallet() == 0


def test_a_reversal_afterwards_takes_back_what_was_earned_and_capped(office: Office) -> None:
    ruled(office, notice_days=0, cap_minutes=100)
    office.bank.hear(attendance())
    office.show()
    office.settle()
    assert office.wallet() == 100
    office.bank.hear(attendance(check_out="10:00", revision=2, reason="早退"))
    office.show()
    office.settle()
    assert office.wallet() == 58
    assert office.wallet(pool_wallet(ORGANISATION)) == 0
    assert office.wallet(f"minted:{ORGANISATION}:2026-05") == -58


@pytest.mark.parametrize("dies_after", ["open", "close", "follow"])
def test_dying_anywhere_earns_once(office: Office, dies_after: str) -> None:
    """Each step is done again from where the last one that was noted ended."""
    ruled(office, notice_days=0)
    office.bank.hear(attendance(name="1"), attendance(name="2", day=1))
    marks = list(office.bank.database["followed"].find())
    office.show()
    if dies_after != "open":
        office.settle()
    office.bank.database["followed"].delete_many({})  # the note of what was followed is lost
    office.bank.database["followed"].insert_many(marks) if marks else None
    if dies_after == "follow":
        office.bank.hear(attendance(name="1", revision=2, void=True, reason="没有来"))
    office.show()
    office.settle()
    office.show()
    office.settle()
    assert office.wallet() == (148 if dies_after == "follow" else 296)
    assert office.batches() == []


def test_a_line_under_objection_stays_until_it_is_decided(office: Office) -> None:
    office.bank.hear(attendance(name="1"), attendance(name="2", day=1))
    office.show()
    [batch] = office.batches()
    held = batch["lines"][0]["journal_id"]
    office.store.transaction(lambda session: office.store.notices.hold(held, 1, session))
    office.until(2026, 5, 20)
    office.settle()
    assert office.wallet() == 148
    office.settle()
    office.store.transaction(lambda session: office.store.notices.hold(held, -1, session))
    office.settle()
    assert office.wallet() == 296
    assert office.batches() == []


def test_a_restored_attendance_earns_its_currency_again(office: Office) -> None:
    for revision, is_void, balance in ((1, False, 148), (2, True, 0), (3, False, 148)):
        office.bank.hear(attendance(revision=revision, void=is_void))
        office.show()
        office.bank.clock.advance(days=9)
        office.settle()
        assert office.wallet() == balance
