"""Importing activities through the API.

The ``activities`` fixture is an ``ImportClient``: a coordinator of the town ``TOWN`` (幸福镇) who
uploads tables of activities. Its ``run_import`` uploads a table, runs the worker and returns the
job. ``VILLAGE`` (和平村) is a closed village in that town, and ``OTHER`` (别的镇) is another town.

``counts(job)`` is (state, accepted rows, duplicate rows, refused rows). A job with an invalid row
ends as "refused" and writes nothing, unless ``accept_valid`` is set. Rows with the same id (编号)
form one activity. A past activity is accepted only when marked for the archive (归档), and is then
stored as closed.
"""

import io
from collections.abc import Callable
from typing import Any

import pytest

from shared.spreadsheets import write_xlsx
from shared.spreadsheets.writing import fill_sheet, workbook
from shared.storage.outbox import unpack_events
from tests.integration.imports.conftest import ImportClient
from tests.integration.imports.lists import OTHER, TOWN, VILLAGE, counts
from tests.support.tables import read_table

VALID_TABLE = (
    "编号,活动名称,活动类别,日期,起止时间,岗位,人数,活动地点\n"
    "1,春季义诊,健康,2027-03-01,09:00-12:00,引导,3,文化广场\n"
    "1,春季义诊,健康,2027-03-01,09:00-12:00,量血压,2,文化广场\n"
    "1,春季义诊,健康,2027-03-02,9am-1pm,引导,3,文化广场\n"
    "2,讲座,教育,2027年4月1日,14:00-16:00,,20,\n"
)
TABLE_WITH_ERRORS = (
    VALID_TABLE + "3,旧活动,健康,2020-01-01,09:00-12:00,,5,\n4,,健康,2027-02-30,,,5,\n"
)


def test_activities_are_imported_once_as_drafts(activities: ImportClient) -> None:
    assert counts(activities.run_import(VALID_TABLE, dry_run="true")) == ("done", 4, 0, 0)
    assert activities.store.activities.rows.count_documents({}) == 0
    assert counts(activities.run_import(VALID_TABLE)) == ("done", 4, 0, 0)
    assert counts(activities.run_import(VALID_TABLE)) == ("done", 0, 4, 0)
    first, second = activities.store.activities.rows.find().sort("starts_at")
    assert [[r["name"] for r in s["roles"]] for s in first["shifts"]] == [
        ["引导", "量血压"],
        ["引导"],
    ]
    assert (first["status"], first["organisation_path"]) == ("draft", f"/{TOWN}/")
    assert first["outbox"] == []
    assert second["shifts"][0]["roles"][0]["places"] == 20
    assert "jiangzuo" in second["search"]


def test_the_review_names_the_cells_that_an_activity_without_times_cannot_keep(
    activities: ImportClient,
) -> None:
    rows = "义诊,健康,2020-01-01,,2,5,归档\n讲座,教育,2020-01-02,9:00-11:00,2,5,归档"
    table = f"活动名称,活动类别,日期,起止时间,时长,人数,已结束的活动\n{rows}"
    job = activities.run_import(table, preview="true")
    untimed, timed = (
        row["text"]["en"] for row in activities.get(f"{job['id']}/review").json["rows"]
    )
    assert untimed.endswith("not used without times: Hours, Places")
    assert "not used" not in timed


def test_invalid_rows_block_the_import_and_are_listed_with_reasons(
    activities: ImportClient,
) -> None:
    job = activities.run_import(TABLE_WITH_ERRORS)
    assert counts(job) == ("refused", 4, 0, 2)
    assert [(p["row"], p["column"], p["value"]) for p in job["problems"]] == [
        (6, "日期", "2020-01-01"),
        (7, "活动名称", ""),
        (7, "日期", "2027-02-30"),
    ]
    assert activities.store.activities.rows.count_documents({}) == 0
    for kind in ("xlsx", "csv"):
        sheet = read_table("x", activities.get(f"{job['id']}/problems?format={kind}").data)
        assert sheet.rows[0].cells["行 Row"] == "6"
        assert "将来的活动" in sheet.rows[0].cells["原因"]
    assert counts(activities.run_import(TABLE_WITH_ERRORS, accept_valid="true")) == (
        "done",
        4,
        0,
        2,
    )
    assert activities.store.activities.rows.count_documents({}) == 2


def test_archived_activity_keeps_its_head_counts_goods_and_money(activities: ImportClient) -> None:
    head = "编号,日期,名称,类型,What is over,时间,志愿者人数,受益人数,发放物资,慰问金\n"
    rows = [
        ("1", "09:00-11:00,12人,80人次,大米20袋、N95口罩×50,1.2万元"),
        ("1", "14:00-16:00,5,,,"),
        ("2", ",,两三百,,"),
        ("3", ",,,大米若干,"),
        ("4", "09:00-11:00,,30,,"),
        ("4", "14:00-16:00,,30,,"),
    ]
    text = head + "".join(f"{key},2019-03-05,敬老,助老,归档,{cells}\n" for key, cells in rows)
    job = activities.run_import(text, accept_valid="true")
    assert [row["column"] for row in job["problems"]] == ["受益人数", "发放物资", "受益人数", ""]
    [activity] = activities.store.activities.rows.find()
    data = unpack_events(activity["outbox"])[0]["data"]
    assert data["results"] == {"guests": 80, "goods": {"大米": 20, "N95口罩": 50}, "fen": 1_200_000}
    assert [session["count"] for session in data["head_counts"]] == [12, 5]


def test_archived_activity_is_closed_and_publishes_its_event(activities: ImportClient) -> None:
    mapping = """
        dates = ["%B %d %Y"]
        [fields]
        external_id = "{id}"
        title = "{t}"
        kind = ["{k}", "other"]
        date = "{d}"
        past = "archive"
        source = "elsewhere"
    """
    text = "id,t,k,d\n7,Set-up,,January 22 2011\n"
    assert counts(activities.run_import(text, mapping)) == ("done", 1, 0, 0)
    assert counts(activities.run_import(text, mapping)) == ("done", 0, 1, 0)
    activity = activities.store.activities.rows.find_one({})
    assert activity is not None
    assert (activity["status"], activity["kind"], activity["shifts"]) == ("closed", "other", [])
    assert (activity["imported"]["source"], activity["imported"]["id"]) == ("elsewhere", "7")
    [event] = unpack_events(activity["outbox"])
    assert (event["type"], event["data"]["imported"]) == ("activities.activity_closed", True)
    assert event["data"]["held_at"] == "2011-01-21T16:00:00.000+00:00", "registers count it"


ARCHIVE = 'constants = { past = "archive", kind = "慰问" }'


def workbook_of(sheets: dict[str, list[list[Any]]]) -> bytes:
    out = io.BytesIO()
    with workbook(out) as book:
        for name, (head, *rows) in sheets.items():
            fill_sheet(book, name, head, rows)
    return out.getvalue()


def test_numbers_that_restart_in_each_file_or_sheet_name_different_activities(
    activities: ImportClient,
) -> None:
    head = ["编号", "活动时间", "活动名称", "发放金额（单位：万元）"]
    first = ",".join(head) + "\n1,2018年1月25日上午,春节慰问,1.5\n"
    later = workbook_of(
        {f"{year}年": [head, [1, "1月25日", "春节慰问", 2]] for year in (2019, 2020)}
    )
    jobs = [activities.run_import(data, ARCHIVE) for data in (first, later, first, later)]
    assert [counts(job)[1:] for job in jobs] == [(1, 0, 0), (2, 0, 0), (0, 1, 0), (0, 2, 0)]
    stored = activities.store.activities.rows.find().sort("starts_at")
    assert [(row["starts_at"].year, row["results"]["fen"]) for row in stored] == [
        (2018, 1_500_000),
        (2019, 2_000_000),
        (2020, 2_000_000),
    ]


def test_a_namesake_on_the_same_day_is_new_or_refused_with_the_difference(
    activities: ImportClient,
) -> None:
    head, row = "日期,活动名称,地点,受益人数\n", "2019-03-08,义诊,{},{}\n".format
    first = head + row("东村", 80) + row("东村", 30)
    assert counts(activities.run_import(first, ARCHIVE)) == ("done", 2, 0, 0)
    assert counts(activities.run_import(head + row("西村", 80), ARCHIVE)) == ("done", 1, 0, 0)
    [problem] = activities.run_import(head + row("西村", 90), ARCHIVE)["problems"]
    assert "differs in: people reached" in problem["en"]
    edit = {"$set": {"title": "改名", "results.guests": 1, "revision": 2}}
    activities.store.activities.rows.update_many({}, edit)
    assert counts(activities.run_import(first, ARCHIVE)) == ("done", 0, 2, 0)


def test_answers_supply_the_kind_and_archive_or_skip_past_rows(activities: ImportClient) -> None:
    table = "日期,活动名称,类别\n2019-03-05,义诊,\n"
    choices = (
        'values = {{ kind = {{ "" = "其他" }} }}\nanswers = {{ "past activities" = "{}" }}'.format
    )
    assert activities.run_import(table, choices("skip"))["skipped"] == 1
    assert counts(activities.run_import(table, choices("archive"))) == ("done", 1, 0, 0)
    assert activities.store.activities.rows.find_one({"kind": "其他", "status": "closed"})


def test_organisation_is_matched_only_within_the_scope(activities: ImportClient) -> None:
    head = "Title,Kind,Date,Times,Places,Organisation\n"
    line = "Talk,x,2027-04-01,9am-1pm,3,"
    assert counts(activities.run_import(f"{head}{line}幸福镇\n")) == ("done", 1, 0, 0)
    for name in ("别的镇", "和平村", OTHER, "nowhere"):
        job = activities.run_import(f"{head}{line}{name}\n")
        assert (job["state"], job["problems"][0]["column"]) == ("refused", "Organisation")


@pytest.mark.parametrize(
    ("data", "mapping", "field"),
    [
        (b"", None, "file"),
        (b"\x89PNG\x00\x01", None, "file"),
        (VALID_TABLE.splitlines()[0], None, "file"),
        ("a,b\n1,2\n", None, "file"),
        (VALID_TABLE, "[fields]\nprice = 'x'", "mapping"),
        (VALID_TABLE, "no mapping at all", "mapping"),
    ],
)
def test_unreadable_upload_is_refused_immediately(
    activities: ImportClient, data: Any, mapping: str | None, field: str
) -> None:
    response = activities.upload(data, mapping)
    assert response.status_code == 422
    assert response.get_json()["errors"][0]["field"] == field


def test_oversized_upload_is_refused_with_the_limit(activities: ImportClient) -> None:
    for data in ("a\n" + "1\n" * 100_000, b"x" * 10_500_000):
        response = activities.upload(data)
        assert response.status_code == 413
        assert "10,000 rows" in response.get_json()["detail"] or "10000 行" in response.text


def test_workbook_named_csv_is_read_and_formulas_stay_text(activities: ImportClient) -> None:
    columns = ("活动名称", "活动类别", "日期", "起止时间", "人数")
    data = write_xlsx(columns, [("=1+1", "@x", "2027-01-01", "09:00-10:00", 5.0)], "list")
    assert counts(activities.run_import(data)) == ("done", 1, 0, 0)
    activity = activities.store.activities.rows.find_one({})
    assert activity is not None
    assert activity["title"] == "=1+1"


def test_only_coordinators_in_scope_have_access(
    activities: ImportClient, bearer: Callable[..., Any]
) -> None:
    job = activities.run_import(VALID_TABLE)
    strangers = [
        ({}, 401),
        (bearer(), 403),
        (bearer(grants=[("organiser", f"/{TOWN}/")]), 403),
        (bearer(grants=[("coordinator", f"/{OTHER}/")]), 403),
    ]
    for headers, status in strangers:
        form = {"organisation_id": TOWN, "file": (io.BytesIO(VALID_TABLE.encode()), "list.csv")}
        response = activities.client.post(activities.path, data=form, headers=headers)
        assert response.status_code == status
        for path in (job["id"], f"{job['id']}/problems"):
            response = activities.client.get(f"{activities.path}/{path}", headers=headers)
            assert response.status_code == status
    assert activities.get("f" * 24).status_code == 404
    for unknown in (VILLAGE, "f" * 24):
        response = activities.upload(VALID_TABLE, organisation_id=unknown)
        assert response.get_json()["errors"][0]["field"] == "organisation_id"


def test_malformed_upload_gets_422(activities: ImportClient) -> None:
    requests: list[dict[str, Any]] = [
        {"json": {"$ne": None}},
        {"data": {"organisation_id": TOWN, "file": "text"}},
        {"data": {"organisation_id": TOWN, "word": "x", "file": (io.BytesIO(b"a"), "a")}},
        {"data": {"organisation_id": TOWN, "dry_run": "perhaps", "file": (io.BytesIO(b"a"), "a")}},
    ]
    for overrides in requests:
        response = activities.client.post(activities.path, headers=activities.headers, **overrides)
        assert response.status_code == 422
        assert response.mimetype == "application/problem+json"


@pytest.mark.parametrize("language", ["zh", "en"])
def test_filled_in_template_can_be_imported(activities: ImportClient, language: str) -> None:
    headers = {"Accept-Language": language}
    text = activities.get("template?format=csv", **headers).data.decode("utf-8-sig").strip()
    values = {
        "活动名称*": "义诊",
        "活动类别*": "健康",
        "日期*": "2027-01-01",
        "起止时间": "9-10",
        "人数": "5",
    }
    values |= {"Title*": "x", "Kind*": "y", "Date*": "2027-01-01", "Times": "9-10", "Places": "5"}
    line = ",".join(values.get(title, "") for title in text.split(","))
    assert counts(activities.run_import(f"{text}\n{line}\n")) == ("done", 1, 0, 0)
    assert activities.get("template", **headers).data.startswith(b"PK")
    assert "来源" not in text
    assert "Source" not in text


def test_openapi_document_names_every_field_of_the_upload_form(activities: ImportClient) -> None:
    document = activities.client.get("/api/activities/openapi.json").get_json()
    post = document["paths"]["/api/v1/imports/activities"]["post"]
    ((kind, body),) = post["requestBody"]["content"].items()
    name = body["schema"]["$ref"].rsplit("/", 1)[1]
    fields = document["components"]["schemas"][name]["properties"]
    assert kind == "multipart/form-data"
    known = [
        "accept_valid",
        "dry_run",
        "file",
        "mapping",
        "organisation_id",
        "preview",
        "remembered",
    ]
    assert sorted(fields) == known
    assert "parameters" not in post


def test_coordinates_from_amap_are_converted(activities: ImportClient) -> None:
    text = (
        "活动名称,活动类别,日期,起止时间,人数,纬度,经度,坐标来源\n"
        "义诊,健康,2027-03-01,09:00-12:00,5,39.916404,116.410244,高德\n"
    )
    assert counts(activities.run_import(text)) == ("done", 1, 0, 0)
    point = activities.store.activities.rows.find_one({})["point"]
    assert [round(degrees, 5) for degrees in point["coordinates"]] == [116.404, 39.915]
