"""A ledger's 参加人数 is read as the people reached."""

import io

from services.activities.workspace.import_export.operations.importer import import_activities
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, ORGANISER, PATHS, TOWN


def import_ledger(service: ActivitiesService, bearer, heading: str, figure: str = "85") -> dict:
    table = f"日期,活动名称,类别,已结束的活动,{heading}\n2019年3月5日,义诊,健康,归档,{figure}\n"
    form = {"organisation_id": TOWN, "file": (io.BytesIO(table.encode()), "list.csv")}
    headers = bearer(ORGANISER, [("coordinator", PATHS[COUNTY])])
    job = service.client.post("/api/v1/imports/activities", data=form, headers=headers).json
    import_activities(context=service.context)
    return service.client.get(f"/api/v1/imports/activities/{job['id']}", headers=headers).json


def test_the_people_who_came_are_stored(service: ActivitiesService, bearer) -> None:
    import_ledger(service, bearer, "参加人数（人）")
    assert service.store.activities.rows.find_one({})["results"]["guests"] == 85


def test_a_rounded_count_is_read_as_in_the_form(service: ActivitiesService, bearer) -> None:
    import_ledger(service, bearer, "参与人次", "80余人")
    assert service.store.activities.rows.find_one({})["results"]["guests"] == 80


def test_a_ledger_imported_without_them_is_a_repeat(service: ActivitiesService, bearer) -> None:
    import_ledger(service, bearer, "未读取的列")
    assert import_ledger(service, bearer, "参加人数")["problems"] == []
    assert service.store.activities.rows.count_documents({}) == 1


def test_an_inexact_figure_refuses_no_row(service: ActivitiesService, bearer) -> None:
    assert import_ledger(service, bearer, "参加人数", "两三百")["ignored"] == ["参加人数"]
    assert service.store.activities.rows.count_documents({}) == 1
