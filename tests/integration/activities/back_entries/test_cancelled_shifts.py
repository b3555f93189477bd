"""A cancellation ends the check-ins of a shift, and its undo brings them back, up to the ledger."""

from datetime import timedelta

import pytest

from tests.simulation.features.ledger import account_of
from tests.simulation.features.programme import build_shift, publish

_MINUTE = timedelta(minutes=1)


class Running:
    """A shift of two hours, at which the cadre has checked Lan in ten minutes early."""

    def __init__(self, town):
        self.town = town
        county = town.county
        self.start = county.from_now(minutes=11).replace(second=0, microsecond=0)
        host = county.organisation("East Town")
        activity = publish(county, town.cadre, host, shifts=[build_shift(self.start)])
        self.route = f"activities/{activity['activity_id']}"
        self.shift_id = activity["shifts"][0]["shift_id"]
        county.wait_until(self.start - 10 * _MINUTE)
        self.tap("in", walk_in=True)

    def tap(self, action, **fields):
        line = {"volunteer_id": self.town.lan.id, "action": action, **fields}
        [row] = self.town.call(f"POST shifts/{self.shift_id}/roll-call", rows=[line])["rows"]
        assert row["outcome"] != "refused", row

    def wait(self, minutes):
        """Wait until this long after the start."""
        self.town.county.wait_until(self.start + minutes * _MINUTE)

    def cancel(self):
        self.town.call(f"POST {self.route}/cancel", reason="下雨")

    def undo(self):
        self.town.call(f"POST {self.route}/take-back")

    def credit(self):
        account = account_of(self.town.county, self.town.lan.id)
        return account["minutes"], account["attendances"]


@pytest.mark.parametrize(("cancelled_at", "meanwhile"), [(-5, (0, 0)), (30, (40, 1))])
def test_undoing_a_cancellation_reopens_her_check_in(town, cancelled_at, meanwhile):
    shift = Running(town)
    shift.wait(cancelled_at)
    shift.cancel()
    assert shift.credit() == meanwhile

    shift.undo()
    shift.wait(120)
    shift.tap("out")

    assert shift.credit() == (130, 1)
    town.verify()


def test_a_shift_that_is_cancelled_before_its_start_was_not_attended(town):
    shift = Running(town)
    shift.wait(-7)
    shift.tap("out")
    assert shift.credit() == (3, 1)
    shift.wait(-5)

    shift.cancel()

    assert shift.credit() == (0, 0)
    row = town.county.db.activities["sign_ups"].find_one({"shift_id": shift.shift_id})
    assert "first_in_at" not in row
    town.verify()

    shift.undo()

    assert shift.credit() == (3, 1)
    town.verify()


def test_a_second_cancellation_and_its_undo_reopen_only_the_latest_check_in(town):
    shift = Running(town)
    for minute in (20, 40):
        shift.wait(minute)
        shift.cancel()
        shift.undo()
    shift.wait(60)
    shift.tap("out")
    assert shift.credit() == (70, 1)
    town.verify()
