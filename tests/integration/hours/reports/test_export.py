"""The export of records and the annual statistics (order 67, articles 4 and 18).

Order 67 is the Ministry of Civil Affairs' regulation on volunteer service records and
certificates. ``town`` is an API client with the sample records; ``town.officer`` and
``town.organiser`` are a coordinator's and an organiser's headers. VOLUNTEER, OTHER and THIRD are
volunteers. A back-entry records hours afterwards for a volunteer who did not check in. Its
minutes are reported as ``back_minutes``. SHEETS are the export's tables: volunteers, services,
trainings, honours and evaluations.
"""

import io
import zipfile
from datetime import UTC, datetime
from typing import Any

import pytest

from services.hours.core.ledger.operations.reversal import reverse_journal
from services.hours.oversight.corrections.operations.back_entries import credit_back_entries
from shared.security.auth import Grant, Identity
from tests.integration.hours.access_matrix.callers import (
    COUNTY,
    ELSEWHERE,
    OTHER,
    PATH,
    TOWN,
    VOLUNTEER,
)
from tests.integration.hours.rewards.shop import (
    ACTIVITY,
    OFFICER,
    TRAINING,
    Shop,
    attend,
    replicate_activity,
)
from tests.integration.hours.time_credits.wallets import NUMBERS, THIRD
from tests.support.contexts import make_context
from tests.support.tables import read_table
from tests.unit.hours.attendances import ZONE, attendance

MAY = f"records/export?organisation_id={TOWN}&from=2026-05-01&to=2026-05-31"
SHEETS = ("志愿者信息", "服务信息", "培训信息", "表彰奖励", "服务评价")


@pytest.fixture
def town(shop: Shop) -> Shop:
    """Credit 148 minutes each to VOLUNTEER, THIRD and (as a back-entry) OTHER.

    VOLUNTEER also has a reversed credit and one in another county.
    """
    service = shop.service
    replicate_activity(service)
    own = {"organisation_id": TOWN, "organisation_path": PATH}
    service.credit(attend(VOLUNTEER), attend(THIRD))
    service.credit(
        {**attendance(day=1, volunteer_id=VOLUNTEER, name="again"), **own, "kind": "park"}
    )
    enter_afterwards(shop, OTHER)
    far = {"organisation_id": ELSEWHERE, "organisation_path": f"/{ELSEWHERE}/"}
    service.credit({**attendance(day=2, volunteer_id=VOLUNTEER, name="far"), **far})
    by = Identity(OFFICER, "V9", (Grant("coordinator", f"/{COUNTY}/"),))
    [again] = service.journals(activity_kind="park")
    reverse_journal(
        again["_id"], "不在现场", by=by, context=service.context)  # fmt: skip
    service.clock.now = datetime(2026, 5, 10, tzinfo=UTC)
    shop.request(
        "POST", "trainings", {**TRAINING, "volunteer_ids": [VOLUNTEER, THIRD]}, by=shop.organiser
    )
    honour = {"volunteer_id": VOLUNTEER, "title": "=优秀志愿者", "date": "2026-05-09"}
    shop.request("POST", "honours", honour, by=shop.officer)
    for score, who in ((5, VOLUNTEER), (4, THIRD)):
        evaluation = {
            "activity_id": ACTIVITY,
            "volunteer_id": who,
            "kind": "organiser",
            "score": score,
        }
        assert shop.request("POST", "evaluations", evaluation, by=shop.organiser).status_code == 201
    return shop


def enter_afterwards(shop: Shop, who: str) -> None:
    """Credit an approved back-entry for the activity."""
    service, data = shop.service, attend(who)
    times = ("shift_start", "shift_end", "check_in_at", "check_out_at")
    entry = {
        **data,
        **{name: datetime.fromisoformat(data[name]) for name in times},
        "_id": data["attendance_id"],
        "activity_kind": data["kind"],
        "filed_by": "f",
        "filed_number": "V7",
        "decision": {"by": "d", "number": "V8"},
        "proof": {"sha256": "0" * 64},
    }
    settings, at = service.settings, service.clock()
    service.store.transaction(
        lambda session: credit_back_entries(
            [entry],
            context=make_context(store=service.store, settings=settings, zone=ZONE),
            session=session,
            at=at,
        )
    )


def tables(data: bytes) -> dict[str, list[dict[str, str]]]:
    """The rows of the five CSV tables, by their titles."""
    with zipfile.ZipFile(io.BytesIO(data)) as packed:
        sheets = {name[2:-4]: packed.read(name) for name in packed.namelist()}
    return {
        name: [row.cells for row in read_table(name, table).rows] for name, table in sheets.items()
    }


def test_article_4_export_contains_all_five_record_types(town: Shop) -> None:
    response = town.request(
        "GET", f"{MAY}&format=csv", by=town.bearer(OFFICER, [("coordinator", "/")])
    )
    assert response.status_code == 200, response.text
    sheets = tables(response.data)
    assert tuple(sheets) == SHEETS
    persons, services, trainings, awards, evaluations = sheets.values()
    assert [row["志愿者编号"] for row in persons] == sorted(NUMBERS.values())
    assert persons[0]["性别"] == "女"
    columns = ("签到时长（分钟）", "补录时长（分钟）")
    minutes = {row["志愿者编号"]: tuple(row[name] for name in columns) for row in services}
    assert minutes == {
        NUMBERS[VOLUNTEER]: ("148", "0"),
        NUMBERS[THIRD]: ("148", "0"),
        NUMBERS[OTHER]: ("0", "148"),
    }
    assert {row["服务时长（小时）"] for row in services} == {"2.47"}
    assert [row["单位"] for row in trainings] == ["湖镇", "湖镇"]
    assert [row["荣誉名称"] for row in awards] == ["=优秀志愿者"]
    assert sorted(row["评分"] for row in evaluations) == ["4", "5"]
    [noted] = list(town.service.database["exports"].find())
    assert (noted["by"], noted["from"], noted["format"]) == (OFFICER, "2026-05-01", "csv")


def test_export_has_no_identity_number(town: Shop) -> None:
    columns = {name for rows in tables(export(town)).values() for row in rows for name in row}
    assert not {name for name in columns if "身份证" in name or "证件" in name}


def test_export_lists_the_same_services_before_and_after_they_are_counted(town: Shop) -> None:
    before = tables(export(town))["服务信息"]
    assert town.service.store.counts.catch_up()
    assert len(before) == 3
    assert tables(export(town))["服务信息"] == before


def export(town: Shop) -> bytes:
    by = town.bearer(OFFICER, [("coordinator", "/")])
    data: bytes = town.request("GET", f"{MAY}&format=csv", by=by).data
    return data


def test_workbook_export_has_five_sheets(town: Shop) -> None:
    response = town.request("GET", MAY, by=town.officer)
    with zipfile.ZipFile(io.BytesIO(response.data)) as book:
        names = [name for name in book.namelist() if name.startswith("xl/worksheets/sheet")]
    assert len(names) == 5
    assert read_table("records.xlsx", response.data).columns[:2] == ("number", "name")


@pytest.mark.parametrize(
    "days",
    ["from=2026-05-02&to=2026-05-01", "from=2026-01-01&to=2027-01-02",
     "from=1026-01-01&to=2026-01-01", "from=x&to=2026-01-01", "to=2026-01-01"],
)  # fmt: skip
def test_an_impossible_period_is_refused(shop: Shop, days: str) -> None:
    """A period covers 366 days at most."""
    path = f"records/export?organisation_id={TOWN}&{days}"
    assert shop.request("GET", path, by=shop.officer).status_code == 422


def year(town: Shop, number: int = 2026) -> Any:
    path = f"records/year?organisation_id={TOWN}&year={number}"
    return town.request("GET", path, by=town.organiser).json


def test_article_18_the_figures_of_a_year(town: Shop) -> None:
    report = year(town)
    named = ("name", "registered", "new", "active", "activities", "minutes", "back_minutes")
    assert [report[name] for name in named] == ["湖镇", 3, 3, 3, 1, 444, 148]
    assert report["trainings"] == {"count": 1, "participants": 2, "minutes": 360}  # 2 * 180
    assert (report["honours"], report["evaluations"]) == (1, {"count": 2, "average": 4.5})
    assert report["by_month"] == [
        {"month": "2026-05", "minutes": 444, "back_minutes": 148, "attendances": 3}
    ]
    assert report["by_kind"] == [
        {"kind": "elderly", "activities": 1, "minutes": 444, "back_minutes": 148},
        # The only credit of this kind was reversed.
        {"kind": "park", "activities": 0, "minutes": 0, "back_minutes": 0},
    ]
    before = year(town, 2025)
    assert (before["minutes"], before["active"], before["new"], before["by_kind"]) == (0, 0, 0, [])


def test_the_figures_agree_with_the_totals_and_the_ledger(town: Shop) -> None:
    report = year(town)
    path = f"hours/totals?organisation_id={TOWN}&from=2026-01&to=2026-12"
    totals = town.request("GET", path, by=town.organiser).json["total"]
    names = ("minutes", "back_minutes", "attendances")
    assert {name: report[name] for name in names} == {name: totals[name] for name in names}
    for name in names[:2]:
        assert sum(row[name] for row in report["by_kind"]) == report[name]
    lines = [
        line["minutes"]
        for journal in town.service.journals(organisation_id=TOWN)
        for line in journal["lines"]
        if line["account"].startswith("volunteer:")
    ]
    assert sum(lines) == report["minutes"]
    taken = tables(export(town))["服务信息"]
    exported = sum(int(row["签到时长（分钟）"]) + int(row["补录时长（分钟）"]) for row in taken)
    assert exported == report["minutes"]
    town.service.verify_ledger()
