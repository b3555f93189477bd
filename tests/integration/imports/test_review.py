"""A coordinator reviews and repairs an import through the API, without uploading it again."""

import json
import zlib
from typing import Any

import pytest

from shared.storage.mongo import Document
from tests.integration.imports.conftest import ImportClient
from tests.integration.imports.lists import VILLAGE

HEAD = "姓名,性别,出生日期,手机号,同意\n"
FEMALE = {"values": {"sex": {"女士们": "female"}}}
PEOPLE = HEAD + (
    "王芳,女士们,1970-05-01,13800138001,是\n"
    "李梅,女,1971-06-02,13800138002,是\n"
    "赵兰,女士们,1972-07-03,13800138003,是\n"
)


def test_unknown_value_is_one_question_for_all_of_its_rows(volunteers: ImportClient) -> None:
    job = volunteers.run_import(PEOPLE)
    [question] = job["questions"]
    assert (job["state"], question["count"], question["rows"]) == ("refused", 2, "2, 4")
    assert FEMALE in [o["choices"] for o in question["options"]]


def preview(client: ImportClient, data: str | bytes, **form: str) -> Document:
    return client.run_once(data, preview="true", **form)


def post(client: ImportClient, job: Document, action: str, **body: Any) -> Any:
    url = f"{client.path}/{job['id']}/{action}"
    return client.client.post(url, json=body, headers=client.headers)


def choose(client: ImportClient, job: Document, **body: Any) -> Document:
    """Send choices, run the worker and return the new preview."""
    response = post(client, job, "choices", **body)
    assert response.status_code == 202, response.json
    client.work()
    return client.job(response.json["id"])


def confirm(client: ImportClient, job: Document) -> None:
    assert post(client, job, "decision", accept_valid=True).status_code == 202
    client.work()


def review(client: ImportClient, job: Document, query: str = "") -> Document:
    return dict(client.get(f"{job['id']}/review?{query}").json)


def test_review_shows_every_line_with_its_result_and_all_problems(volunteers: ImportClient) -> None:
    volunteers.run_import(HEAD + "李梅,女,1971-06-02,13800138002,是\n")
    rows = "王芳,女士们,某天,13800138001,是\n李梅,女,1971-06-02,13800138002,是\n"
    job = preview(
        volunteers, f"志愿者名单\n{HEAD}{rows}赵兰,女,1972-07-03,13800138003,是\n合计,3人\n"
    )
    shown = review(volunteers, job)
    assert [row["result"] for row in shown["tables"][0]["head"]] == ["title", "header"]
    wrong, _, new, _ = shown["rows"]
    assert [row["result"] for row in shown["rows"]] == ["refused", "repeated", "new", "unread"]
    assert {problem["cell"] for problem in wrong["problems"]} == {"B3", "C3"}
    assert {problem["cell"] for problem in job["problems"]} == {"B3", "C3"}
    assert "赵兰" in new["text"]["en"]
    assert review(volunteers, job, "only_problems=true")["rows"] == [wrong]


def test_refused_rows_of_a_long_file_are_paged_together(volunteers: ImportClient) -> None:
    rows = (f"王芳,{'女?'[n % 2]},1970-05-01,13800138{n:03},是\n" for n in range(130))
    job = preview(volunteers, HEAD + "".join(rows))
    last = review(volunteers, job, "only_problems=true&page=2")
    assert (last["pages"], [row["number"] for row in last["rows"]]) == (2, [*range(103, 132, 2)])
    assert len(review(volunteers, job, "page=3")["rows"]) == 30


def test_coordinator_repairs_a_preview_and_takes_a_choice_back(volunteers: ImportClient) -> None:
    first = preview(volunteers, PEOPLE)
    job = choose(
        volunteers, first, choices=FEMALE | {"cells": {"A3": "李枚"}, "rows": {"4": "skip"}}
    )
    assert (job["accepted"], job["questions"]) == (2, [])
    assert job["edits"][0]["en"] == "A3: 李梅 → 李枚"
    assert post(volunteers, first, "decision", accept_valid=True).status_code == 409
    assert post(volunteers, first, "choices").json["type"] == "/problems/preview-replaced"
    assert post(volunteers, job, "choices", choices={"cells": {"A99": "x"}}).status_code == 422
    job = choose(volunteers, job, remove=[["rows", "4"]])
    database = volunteers.store.database
    assert database["imports"].count_documents({"file": {"$exists": True}}) == 1
    assert database["imports_reviews"].distinct("job_id") == [job["id"]]
    assert volunteers.get(f"{job['id']}/mapping").json == FEMALE | {"cells": {"A3": "李枚"}}
    confirm(volunteers, job)
    assert sorted(database["people"].distinct("name")) == ["李枚", "王芳", "赵兰"]
    assert database["imports_reviews"].count_documents({}) == 0


def test_id_numbers_are_masked_and_never_written_back(volunteers: ImportClient, clock: Any) -> None:
    number = "330603197105011428"
    job = preview(
        volunteers, f"姓名,性别,身份证号,同意,其他\n王芳,{number},{number},是,旧证{number}\n"
    )
    job = choose(volunteers, job, choices={"cells": {"C2": "E12345678"}})
    shown = review(volunteers, job)
    texts = str([job, shown, volunteers.get(f"{job['id']}/mapping").json])
    assert "33060319" not in texts
    assert "E123" not in texts
    masked = {"cells": {"C2": shown["rows"][0]["cells"][2]}}
    assert post(volunteers, job, "choices", choices=masked).status_code == 422
    stored = volunteers.store.database["imports_reviews"]
    for part in stored.find():
        with pytest.raises(zlib.error):
            zlib.decompress(part["data"])
    clock.advance(hours=25)
    volunteers.work()
    assert stored.count_documents({}) == 0


def test_choices_about_the_layout_are_remembered_on_request(volunteers: ImportClient) -> None:
    choices = FEMALE | {"cells": {"A3": "李枚"}, "rows": {"4": "skip"}}
    first = preview(volunteers, PEOPLE, remembered="true")
    confirm(volunteers, choose(volunteers, first, choices=choices))
    later = HEAD + "孙桂花,女士们,1960-05-04,13800138009,是\n"
    assert preview(volunteers, later)["refused"] == 1
    assert preview(volunteers, later, remembered="true", organisation_id=VILLAGE)["refused"] == 1
    job = preview(volunteers, later, remembered="true")
    assert (job["accepted"], job["remembered"]) == (1, True)
    assert volunteers.get(f"{job['id']}/mapping").json == FEMALE
    assert choose(volunteers, job, forget=True)["refused"] == 1
    assert preview(volunteers, later, remembered="true")["refused"] == 1


def test_one_of_two_tables_on_a_sheet_is_skipped(volunteers: ImportClient) -> None:
    second = "姓名,出生日期,性别,同意,手机号\n孙桂花,1960-05-04,女,是,13800138009\n"
    job = preview(volunteers, f"{HEAD}李梅,女,1971-06-02,13800138002,是\n\n{second}")
    key = review(volunteers, job)["tables"][1]["key"]
    assert job["accepted"] == 2
    assert choose(volunteers, job, choices={"sheets": {key: "skip"}})["accepted"] == 1


def test_row_with_an_unreadable_cell_also_reports_its_other_problems(
    volunteers: ImportClient,
) -> None:
    job = preview(volunteers, "姓名,出生日期,手机号,所属组织,同意\n王芳,某天,139,桃源村,是\n")
    assert sorted(problem["cell"] for problem in job["problems"]) == ["B2", "C2", "D2"]


MARKED = "姓名,手机号,同意,状态\n王芳,13800138001,是,甲类\n李梅,13800138002,是,乙类\n"


def test_a_proposal_holds_up_the_file_until_the_mapping_answers_it(
    volunteers: ImportClient,
) -> None:
    held = volunteers.run_once(MARKED, accept_valid="true")
    assert (held["state"], held["written"], len(held["questions"])) == ("refused", 0, 1)
    previewed = preview(volunteers, MARKED)
    assert post(volunteers, previewed, "decision", accept_valid=True).status_code == 409
    [proposal] = held["proposals"]
    job = volunteers.run_once(MARKED, json.dumps(proposal["options"][0]["choices"]))
    assert (job["written"], job["questions"], job["proposals"]) == (2, [], [])


def test_what_is_applied_without_a_question_is_reported(volunteers: ImportClient) -> None:
    job = volunteers.run_once("姓名,手机号,同意\n王芳,138****8001,是\n")
    assert job["written"] == 1
    assert any("hidden digits (1) are left out" in line["en"] for line in job["defaults"])
    assert volunteers.store.database["imports"].find_one()["defaults"] == []


def test_counted_values_are_remembered_and_a_new_one_asks_again(volunteers: ImportClient) -> None:
    choices = {"counted": {"状态": {"甲类": "keep", "乙类": "skip"}}}
    first = preview(volunteers, MARKED, remembered="true")
    confirm(volunteers, choose(volunteers, first, choices=choices))
    [stored] = volunteers.store.database["imports_layouts"].find()
    assert "乙类" not in zlib.decompress(stored["choices"]).decode()
    again = preview(volunteers, MARKED, remembered="true")
    assert (again["total"], again["proposals"]) == (1, [])
    assert again["edits"][0]["en"] == "“状态”: some rows left out"
    later = preview(volunteers, MARKED.replace("甲类", "丙类"), remembered="true")
    assert later["proposals"][0]["ticks"][0]["en"] == "王芳: “丙类” under 状态"
