"""An import recognises the rows that a register has: by their id, or else by their values."""

import json

import pytest

from services.registers.records.custom_registers.cases.rows import RegisterRows
from services.registers.records.custom_registers.domain.errors import OutsideRegister
from tests.integration.registers.custom_registers.conftest import Workshops

GIFTS = "序号,名称,成立日期,产值\n1,爱心人士,2026-06-01,2\n2,爱心人士,2026-06-01,2\n"


def export(register):
    return register.county.ok("County", f"{register.path}/export?format=csv").decode("utf-8-sig")


def bring(register, text):
    """Import a file. If it asks about a changed row, choose to update that."""
    county = register.county
    job = register.import_table(text, preview="true")
    path = f"imports/{register.path}"
    if job["questions"]:
        choices = job["questions"][0]["options"][0]["choices"]
        job = register.finish(
            county.call("County", f"{path}/{job['id']}/choices", {"choices": choices})
        )
    if job["accepted"] and not job["refused"]:
        job = register.finish(county.call("County", f"{path}/{job['id']}/decision", {}))
    return job


def define(county, counting, *columns):
    register = Workshops(county)
    body = {"organisation_id": county.ids["County"], "title": "另一台账", "unit": "项"}
    created = county.ok(
        "County", "custom-registers", body | {"counting": counting, "columns": columns}
    )
    register.path = f"custom-registers/{created['custom_register_id']}"
    register.indicators = created["indicators"]
    register.columns = {column["key"]: column for column in created["columns"]}
    register.settings = {"title": "另一台账", "unit": "项", "counting": counting}
    return register


def test_a_corrected_export_updates_its_row_even_in_name_place_and_end(workshops, county):
    row = workshops.add(c2="2019-05", c3=3)
    county.ok("County", f"{row}/end", {"day": "2026-01-05"})
    text = export(workshops).replace("竹编坊", "竹艺坊").replace("Hill", "Lake")

    bring(workshops, text.replace("2026-01-05", "2026-02-05"))

    updated = county.ok("County", row)
    assert (updated["organisation_id"], updated["until"]) == (county.ids["Lake"], "2026-02-05")
    assert workshops.names() == ["竹艺坊"]


def test_an_end_before_the_stored_date_is_refused_in_the_preview(workshops, county):
    row = workshops.add(c2="2020-05-06")
    county.ok("County", f"{row}/end", {"day": "2024-06-01"})
    text = export(workshops).replace("2020-05-06", "").replace("2024-06-01", "2019-06-01")

    job = bring(workshops, text)

    assert county.ok("County", row)["until"] == "2024-06-01"
    assert "from 6 May 2020" in job["problems"][0]["en"]


def test_an_ended_row_keeps_its_end_if_its_update_is_refused(workshops, county, monkeypatch):
    def refuse(*arguments, **options):
        raise OutsideRegister(field="organisation_id")

    row = workshops.add(c2="2020-05-06")
    county.ok("County", f"{row}/end", {"day": "2024-06-01"})
    monkeypatch.setattr(RegisterRows, "edit", refuse)

    job = bring(workshops, export(workshops).replace("2024-06-01", "2025-06-01"))

    assert (job["refused"], county.ok("County", row)["until"]) == (1, "2024-06-01")


@pytest.mark.parametrize("has_ids", [True, False])
def test_a_row_that_a_volunteer_names_is_not_doubled(county, has_ids):
    lessons = {"name": "授课", "kind": "number", "unit": "次"}
    pool = define(county, "stock", {"name": "人才", "kind": "volunteer"}, lessons)
    pool.add(pool.add_person("王芳"), c2=3)
    lines = export(pool).replace(",3,", ",5,").splitlines()

    bring(pool, "\n".join(line if has_ids else line.rpartition(",")[0] for line in lines))

    assert (pool.figure(), pool.figure("c2")) == (1, 5)


def test_a_copied_line_must_lose_its_id(workshops):
    workshops.add()
    text = export(workshops)

    job = bring(workshops, text + text.splitlines()[1].replace("竹编坊", "茶园"))

    assert "has the same ID" in job["problems"][0]["en"]


def test_equal_gifts_are_two_rows_and_stay_two(county):
    gifts = Workshops(county, counting="amount")
    assert bring(gifts, GIFTS)["accepted"] == 2
    assert bring(gifts, GIFTS)["repeated"] == 2
    assert bring(gifts, export(gifts))["repeated"] == 2

    job = bring(gifts, GIFTS + "3,爱心人士,2026-06-01,2\n")

    assert (job["accepted"], gifts.figure("c3")) == (1, 6)


def test_rows_without_a_name_are_recognised_after_a_column_is_removed(county):
    talks = define(
        county,
        "amount",
        {"name": "日期", "kind": "counting_date"},
        {"name": "人数", "kind": "number", "unit": "人"},
        {"name": "场地", "kind": "choice", "choices": ["室内", "室外"]},
    )
    sheet = "日期,人数,场地\n2026-03-01,30,室内\n2026-03-01,20,室内\n"
    talks.import_table(sheet)
    assert talks.change_column("c3", is_hidden=True).status_code == 200

    assert talks.import_table(sheet)["repeated"] == 2


def test_an_earlier_export_does_not_bring_back_what_was_erased(workshops, county):
    row = workshops.add(c5="王芳家")
    text = export(workshops)
    county.ok("County", f"{row}/erase", {"columns": ["c5"]})

    assert bring(workshops, text)["repeated"] == 1
    assert not workshops.values(row).get("c5")


def test_an_undated_row_keeps_the_end_that_was_typed(workshops, county):
    row = workshops.add()

    assert county.ok("County", f"{row}/end", {"day": "2024-06-01"})["until"] == "2024-06-01"
    assert "2024-06-01" in export(workshops)
    assert (workshops.figure(), workshops.figure(half=1) or 0) == (0, 0)


def test_equal_lines_of_a_stock_are_one_row_or_two_as_she_answers(workshops):
    [question] = workshops.import_table(GIFTS)["questions"]
    once, twice = (json.dumps(option["choices"]).encode() for option in question["options"])

    jobs = [workshops.import_table(GIFTS, mapping=mapping) for mapping in (once, twice, twice)]

    assert [(job["accepted"], job["repeated"]) for job in jobs] == [(1, 0), (1, 1), (0, 2)]


def test_an_exported_row_needs_no_value_that_became_required_after_it(workshops):
    workshops.add()
    text = export(workshops).replace("竹编坊", "竹艺坊")
    assert workshops.change_column("c5", required=True).status_code == 200

    bring(workshops, text)
    assert workshops.names() == ["竹艺坊"]

    headings, line = text.splitlines()
    without_id = line.replace("竹艺坊", "藤编坊").rpartition(",")[0]
    assert bring(workshops, f"{headings}\n{without_id},\n")["refused"] == 1
