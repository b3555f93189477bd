"""The preview of an ending counts what only the ledger knew: home visits and raised limits."""

from datetime import timedelta

import pytest

from tests.integration.activities.back_entries.held_activity import attendance_id
from tests.integration.activities.back_entries.town import at

MORNING = at(2, 8).replace(month=4)


@pytest.fixture(autouse=True)
def morning(town):
    """Make Fang the coordinator of Hill Village, and wait until 08:00."""
    village_id = town.county.organisation("Hill Village").id
    town.call(
        "POST grants", volunteer_id=town.fang.id, role="coordinator", organisation_id=village_id
    )
    town.county.expire_tokens()
    town.county.wait_until(MORNING)


class Shift:
    """An activity of Hill Village, at which Mei is ticked as it begins."""

    def __init__(self, town):
        self.town = town
        self.organiser = town.fang
        activity = town.call(
            "POST activities/now",
            self.organiser,
            title="便民服务",
            kind="助老",
            address="文化广场",
            organisation_id=town.county.organisation("Hill Village").id,
            end=town.county.from_now(hours=11).isoformat(),
            places=5,
        )
        self.path = f"POST activities/{activity['activity_id']}/end"
        line = {"action": "in", "walk_in": True, "number": town.mei.number}
        self.id = activity["shifts"][0]["shift_id"]
        town.call(f"POST shifts/{self.id}/roll-call", self.organiser, rows=[line])

    def end(self):
        """Return the minutes that were previewed, and those that were credited."""
        town = self.town
        before = town.minutes(town.mei)
        preview = town.call(f"{self.path}/preview", self.organiser)
        town.call(self.path, self.organiser, at=preview["at"], fingerprint=preview["fingerprint"])
        return preview["minutes"], town.minutes(town.mei) - before

    def undo(self):
        self.town.call(f"{self.path}/undo", self.organiser)


def visit_for_three_hours(town):
    """Let Mei visit a family from 08:00, and return the visit's path and its confirmation."""
    director = town.fang
    family = {"name": "李桂芳", "types": ["elderly"], "consent": "self"}
    family["organisation_id"] = town.county.organisation("Hill Village").id
    family_id = town.call("POST families", director, **family)["family_id"]
    pairing = town.call("POST pairings", director, family_id=family_id, volunteer_id=town.mei.id)
    visit = town.call("POST visits/start", town.mei, pairing_id=pairing["pairing_id"])
    path = f"visits/{visit['visit_id']}"
    town.county.wait_until(MORNING + timedelta(hours=3))
    ended = town.call(f"POST {path}/end", town.mei, outcome="seen")
    times = {name: ended[name] for name in ("started_at", "ended_at")}
    town.call(f"POST {path}/confirm", director, **times)
    return path


@pytest.mark.parametrize(("is_voided", "minutes"), [(False, 300), (True, 420)])
def test_a_home_visit_uses_up_its_part_of_the_daily_limit(town, is_voided, minutes):
    path = visit_for_three_hours(town)
    shift = Shift(town)
    if is_voided:
        town.call(f"POST {path}/void", shift.organiser, reason="记错了人家")
    town.county.wait_until(MORNING + timedelta(hours=10))
    assert shift.end() == (minutes, minutes)


def test_an_approved_limit_counts_when_the_activity_is_ended_again(town):
    shift = Shift(town)
    town.county.wait_until(MORNING + timedelta(hours=10))
    assert shift.end() == (480, 480)
    town.call(
        f"POST approvals/{town.mei.id}/{MORNING.date()}", decision="approve", reason="情况属实"
    )
    shift.undo()
    assert shift.end() == (600, 600)


def test_the_preview_of_a_correction_counts_a_home_visit_too(town):
    visit_for_three_hours(town)
    shift = Shift(town)
    town.county.wait_until(MORNING + timedelta(hours=10))
    shift.end()
    # Six hours instead of seven are still more than the five that the visit leaves her.
    line = {"attendance_id": attendance_id(town, shift.id, town.mei)}
    line["check_out_at"] = (MORNING + timedelta(hours=9)).isoformat()
    body = {"shifts": [{"shift_id": shift.id}], "lines": [line]}
    preview = town.call("POST attendances/corrections/preview", shift.organiser, **body)
    assert [row["minutes"] for row in preview["lines"]] == [300]
