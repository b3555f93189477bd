"""What phone, roster, account, record, certificate, year and exports say of weeks of service is the
same minutes, and the same number of attendances."""

import io
import re
import zipfile
from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from random import Random
from typing import Any

import pytest

from services.activities.attendance import views as attendance_views
from shared.ids import id_from
from shared.settings import Settings
from tests.conftest import SettableClock
from tests.integration.activities.samples import TOWN, shift_fields
from tests.integration.activities.scenario import Site
from tests.integration.hour_totals.county import County
from tests.tables import read_table

DAYS, PEOPLE = 16, 4
GRACE = timedelta(minutes=15)


@pytest.fixture(scope="module")
def drawn() -> Random:
    return Random(2026)


@pytest.fixture
def county(
    make_settings: Callable[..., Settings],
    clock: SettableClock,
    bearer: Callable[..., dict[str, str]],
) -> Iterator[County]:
    made = County(make_settings, clock, bearer)
    yield made
    made.office.store.database.client.close()
    made.bank.database.client.close()


@pytest.fixture
def site(county: County, drawn: Random) -> Site:
    """A shift a day, over the end of a month, each at another time; everybody signed up."""
    held = [
        shift_fields(
            county.office, hours=49 + 24 * day + drawn.choice((0, 5, 13, 20)), places=PEOPLE
        )
        for day in range(DAYS)
    ]
    made = Site(county.office, PEOPLE, shifts=held)
    county.know(made.people)
    return made


def serve(site: Site, shift: dict[str, Any], drawn: Random) -> None:
    """Everybody comes and goes at any second, once or twice, or not at all."""
    starts = datetime.fromisoformat(shift["start"]).astimezone(UTC)
    taps = []
    for who in site.people:
        pairs = drawn.choices((0, 1, 2), (1, 6, 3))[0]
        times = sorted(drawn.sample(range(-1200, 7200), 2 * pairs))
        if pairs and drawn.random() < 0.2:
            times[1] = times[0] + drawn.randrange(60)  # a slip, or just over a full minute
        if pairs and drawn.random() < 0.3:
            times[-1] += 1800  # later than the shift
        taps += [(at, who, ("in", "out")[turn % 2]) for turn, at in enumerate(times)]
    for at, who, way in sorted(taps):
        site.office.clock.now = starts + timedelta(seconds=at, milliseconds=drawn.randrange(1000))
        call = {"sign_up_id": id_from(shift["shift_id"], who), "action": way}
        answer = site.call(call, shift_id=shift["shift_id"])
        assert answer.json["done"] == 1, answer.json


def mend(site: Site, shift: dict[str, Any], drawn: Random) -> None:
    """An organiser takes some of it back, or corrects it."""
    site.office.clock.now = datetime.fromisoformat(shift["end"]) + timedelta(hours=4)
    rows = site.office.store.sign_ups.rows.find({"shift_id": shift["shift_id"]})
    for row in rows:
        for one in row["intervals"]:
            if drawn.random() < 0.15:
                body: dict[str, Any] = {"reason": "核对签到表"}
                if drawn.random() < 0.5:
                    body["void"] = True
                else:
                    left = one["check_out_at"] - timedelta(seconds=drawn.randrange(30))
                    body["check_out_at"] = max(left, one["check_in_at"]).isoformat()
                path = f"/attendances/{one['attendance_id']}/correct"
                assert site.office.ask("POST", path, body, by=site.chief()).status_code == 200


def of_activities(site: Site, who: str) -> tuple[int, int]:
    """(minutes that count, shifts she came to) as her phone and the roster say."""
    rows = list(site.office.store.sign_ups.rows.find({"volunteer_id": who}))
    given = {row["_id"]: attendance_views.summarise_attendance(row) for row in rows}
    for row in rows:
        for one in given[row["_id"]].intervals:
            if row["start"] - GRACE <= one["check_in_at"] and one["check_out_at"] <= row["end"]:
                assert one["minutes"] == one["credited"]
    path = f"/rosters?activity_id={site.activity_id}&limit=200"
    lines = site.office.ask("GET", path, by=site.chief()).json["items"]
    mine = [one for one in lines if one["volunteer_id"] == who and one["check_in_at"]]
    assert len(mine) == sum(bool(one.intervals) for one in given.values())
    for line in mine:
        hers = given[line["sign_up_id"]]
        assert (line["minutes_present"], line["minutes_credited"]) == hers[1:]
    return sum(one["minutes_credited"] for one in mine), len(mine)


def of_account(county: County, who: str) -> tuple[int, int]:
    found = county.ask("GET", f"hours/volunteers/{who}").json
    return found["minutes"], found["attendances"]


def of_statement(county: County, who: str) -> int:
    lines = county.ask("GET", f"hours/volunteers/{who}/statement?limit=200").json
    assert lines["next_cursor"] is None
    return sum(one["minutes"] for one in lines["items"])


def of_certificate(county: County, who: str) -> tuple[int, int]:
    asked = {"from": "2026-11-01", "to": "2026-12-20"}
    [made] = county.ask("POST", "certificates", asked, by=county.office.bearer(who)).json["items"]
    kept = county.bank.database["certificates"].find_one({"_id": made["number"]})
    assert kept
    minutes, times = re.findall(r"服务时间：(\d+) 分钟，(\d+) 次", kept["text"])[0]
    return int(minutes), int(times)


def of_export(county: County) -> dict[str, tuple[int, int]]:
    path = f"records/export?organisation_id={TOWN}&from=2026-11-01&to=2026-12-31&format=csv"
    with zipfile.ZipFile(io.BytesIO(county.ask("GET", path).data)) as packed:
        [name] = [one for one in packed.namelist() if "服务信息" in one]
        rows = read_table(name, packed.read(name)).rows
    found: dict[str, tuple[int, int]] = {}
    for row in rows:
        minutes, times = found.get(row.cells["志愿者编号"], (0, 0))
        more = int(row.cells["签到时长（分钟）"]) + int(row.cells["补录时长（分钟）"])
        found[row.cells["志愿者编号"]] = (minutes + more, times + 1)
    return found


def test_all_say_the_same_of_weeks_of_service(county: County, site: Site, drawn: Random) -> None:
    for shift in site.activity["shifts"]:
        serve(site, shift, drawn)
        mend(site, shift, drawn)
        county.tell()
    county.office.clock.now = datetime(2026, 12, 20, 9, tzinfo=UTC)
    exported = of_export(county)
    sums = []
    for at, who in enumerate(site.people):
        account = of_account(county, who)
        assert account == of_activities(site, who) == of_certificate(county, who)
        assert account == exported[f"{at:012}"]
        assert account[0] == of_statement(county, who)
        sums.append(account)
    together = tuple(map(sum, zip(*sums, strict=True)))
    year = county.ask("GET", f"records/year?organisation_id={TOWN}&year=2026").json
    assert (year["minutes"], year["attendances"]) == together
    file = site.office.store.organiser_queries.attendance_totals(
        site.activity_id, site.office.clock.now
    )
    assert (file["credited"], file["came"]) == together
    assert together[1] > DAYS * PEOPLE // 2
    county.bank.recount()
