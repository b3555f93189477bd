"""Roster, account, statement, certificate, annual totals and export agree on weeks of service.

``county`` runs the activities and hours services together; ``scenario`` is an activity with DAYS
shifts and PEOPLE volunteers. Each ``*_totals`` helper reads (credited minutes, attendances) from
one view. GRACE is the time before a shift that still counts.
"""

import io
import re
import zipfile
from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from random import Random
from typing import Any

import pytest

from services.activities.core.attendance import views as attendance_views
from shared.ids import id_from
from shared.settings import Settings
from tests.integration.activities.samples import TOWN, shift_fields
from tests.integration.activities.scenario import ShiftScenario
from tests.integration.hour_totals.county import County
from tests.support.settable_clock import SettableClock
from tests.support.tables import read_table

DAYS, PEOPLE = 16, 4
GRACE = timedelta(minutes=15)


@pytest.fixture(scope="module")
def random() -> Random:
    return Random(2026)


@pytest.fixture
def county(
    make_settings: Callable[..., Settings],
    clock: SettableClock,
    bearer: Callable[..., dict[str, str]],
) -> Iterator[County]:
    services = County(make_settings, clock, bearer)
    yield services
    services.activities.store.database.client.close()
    services.ledger.database.client.close()


@pytest.fixture
def scenario(county: County, random: Random) -> ShiftScenario:
    """Publish a daily shift at varying times over the end of a month, and sign everyone up."""
    held = [
        shift_fields(
            county.activities, hours=49 + 24 * day + random.choice((0, 5, 13, 20)), places=PEOPLE
        )
        for day in range(DAYS)
    ]
    shift_scenario = ShiftScenario(county.activities, PEOPLE, shifts=held)
    county.replicate_people(shift_scenario.people)
    return shift_scenario


def serve(scenario: ShiftScenario, shift: dict[str, Any], random: Random) -> None:
    """Check each volunteer in and out at random times: once, twice or not at all."""
    starts = datetime.fromisoformat(shift["start"]).astimezone(UTC)
    taps = []
    for volunteer_id in scenario.people:
        pairs = random.choices((0, 1, 2), (1, 6, 3))[0]
        times = sorted(random.sample(range(-1200, 7200), 2 * pairs))
        if pairs and random.random() < 0.2:
            times[1] = times[0] + random.randrange(60)  # a slip, or just over a full minute
        if pairs and random.random() < 0.3:
            times[-1] += 1800  # later than the shift
        taps += [
            (second, volunteer_id, ("in", "out")[turn % 2]) for turn, second in enumerate(times)
        ]
    for second, volunteer_id, action in sorted(taps):
        scenario.service.clock.now = starts + timedelta(
            seconds=second, milliseconds=random.randrange(1000)
        )
        call = {"sign_up_id": id_from(shift["shift_id"], volunteer_id), "action": action}
        response = scenario.roll_call(call, shift_id=shift["shift_id"])
        assert response.json["done"] == 1, response.json


def correct_attendances(scenario: ShiftScenario, shift: dict[str, Any], random: Random) -> None:
    """Void or correct some of the shift's attendances at random."""
    scenario.service.clock.now = datetime.fromisoformat(shift["end"]) + timedelta(hours=4)
    rows = scenario.service.store.sign_ups.rows.find({"shift_id": shift["shift_id"]})
    for row in rows:
        for interval in row["intervals"]:
            if random.random() < 0.15:
                body: dict[str, Any] = {"reason": "核对签到表"}
                if random.random() < 0.5:
                    body["void"] = True
                else:
                    left = interval["check_out_at"] - timedelta(seconds=random.randrange(30))
                    body["check_out_at"] = max(left, interval["check_in_at"]).isoformat()
                path = f"/attendances/{interval['attendance_id']}/correct"
                assert (
                    scenario.service.request(
                        "POST", path, body, by=scenario.organiser_headers()
                    ).status_code
                    == 200
                )


def roster_totals(scenario: ShiftScenario, volunteer_id: str) -> tuple[int, int]:
    """Return the credited minutes and attended shifts that the activities service shows."""
    rows = list(scenario.service.store.sign_ups.rows.find({"volunteer_id": volunteer_id}))
    summaries = {row["_id"]: attendance_views.summarise_attendance(row) for row in rows}
    for row in rows:
        for item in summaries[row["_id"]].intervals:
            if row["start"] - GRACE <= item["check_in_at"] and item["check_out_at"] <= row["end"]:
                assert item["minutes"] == item["credited"]
    path = f"/rosters?activity_id={scenario.activity_id}&limit=200"
    roster = scenario.service.request("GET", path, by=scenario.organiser_headers()).json["items"]
    attended = [
        item for item in roster if item["volunteer_id"] == volunteer_id and item["check_in_at"]
    ]
    assert len(attended) == sum(bool(item.intervals) for item in summaries.values())
    for roster_row in attended:
        summary = summaries[roster_row["sign_up_id"]]
        assert (roster_row["minutes_present"], roster_row["minutes_credited"]) == summary[1:]
    return sum(item["minutes_credited"] for item in attended), len(attended)


def account_totals(county: County, volunteer_id: str) -> tuple[int, int]:
    account = county.call_hours("GET", f"hours/volunteers/{volunteer_id}").json
    return account["minutes"], account["attendances"]


def statement_minutes(county: County, volunteer_id: str) -> int:
    statement = county.call_hours(
        "GET", f"hours/volunteers/{volunteer_id}/statement?limit=200"
    ).json
    assert statement["next_cursor"] is None
    return sum(entry["minutes"] for entry in statement["items"])


def certificate_totals(county: County, volunteer_id: str) -> tuple[int, int]:
    period = {"from": "2026-11-01", "to": "2026-12-20"}
    [certificate] = county.call_hours(
        "POST", "certificates", period, by=county.activities.bearer(volunteer_id)
    ).json["items"]
    stored = county.ledger.database["certificates"].find_one({"_id": certificate["number"]})
    assert stored
    minutes, times = re.findall(r"服务时间：(\d+) 分钟，(\d+) 次", stored["text"])[0]
    return int(minutes), int(times)


def export_totals(county: County) -> dict[str, tuple[int, int]]:
    path = f"records/export?organisation_id={TOWN}&from=2026-11-01&to=2026-12-31&format=csv"
    with zipfile.ZipFile(io.BytesIO(county.call_hours("GET", path).data)) as packed:
        [name] = [member for member in packed.namelist() if "服务信息" in member]
        rows = read_table(name, packed.read(name)).rows
    totals: dict[str, tuple[int, int]] = {}
    for row in rows:
        minutes, times = totals.get(row.cells["志愿者编号"], (0, 0))
        row_minutes = int(row.cells["签到时长（分钟）"]) + int(row.cells["补录时长（分钟）"])
        totals[row.cells["志愿者编号"]] = (minutes + row_minutes, times + 1)
    return totals


@pytest.mark.slow
def test_every_view_shows_the_same_minutes_and_attendances(
    county: County, scenario: ShiftScenario, random: Random
) -> None:
    for shift in scenario.activity["shifts"]:
        serve(scenario, shift, random)
        correct_attendances(scenario, shift, random)
        county.exchange_events()
    county.activities.clock.now = datetime(2026, 12, 20, 9, tzinfo=UTC)
    exported = export_totals(county)
    sums = []
    for index, volunteer_id in enumerate(scenario.people):
        account = account_totals(county, volunteer_id)
        assert (
            account
            == roster_totals(scenario, volunteer_id)
            == certificate_totals(county, volunteer_id)
        )
        assert account == exported[f"{index:012}"]
        assert account[0] == statement_minutes(county, volunteer_id)
        sums.append(account)
    totals = tuple(map(sum, zip(*sums, strict=True)))
    year = county.call_hours("GET", f"records/year?organisation_id={TOWN}&year=2026").json
    assert (year["minutes"], year["attendances"]) == totals
    file = scenario.service.store.organiser_queries.attendance_totals(
        scenario.activity_id, scenario.service.clock.now
    )
    assert (file["credited"], file["came"]) == totals
    assert totals[1] > DAYS * PEOPLE // 2
    county.ledger.verify_ledger()
