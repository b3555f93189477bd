"""The office's note: who reads it, and what lists, moves, merges and an erasure do to it."""

import json

from services.volunteers.store.inventory import INVENTORY
from shared.privacy import download
from tests.integration.volunteers.browsing import browser_as, form_with
from tests.integration.volunteers.claimants import add_listed
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.people.importing_helpers import import_list, run_import
from tests.unit.volunteers.samples import card


def write(service: VolunteersService, key: str, note: str, as_: str = "coordinator") -> int:
    return service.call("PUT", f"/volunteers/{key}/note", as_, json={"note": note}).status_code


def read(service: VolunteersService, key: str, as_: str = "coordinator") -> str:
    return service.call("GET", f"/volunteers/{key}/note", as_).json["note"]


def test_a_later_list_adds_to_the_note_and_brings_no_deleted_line_back(service):
    table = "姓名,手机号,同意,备注\n钱春花,13900001201,是,{}\n"
    assert import_list(service, table.format("周三不行")) == 1
    key = service.store.people.collection.find_one({"name": "钱春花"})["_id"]
    assert read(service, key) == "周三不行"
    write(service, key, "会开车")
    assert import_list(service, table.format("周三不行")) == 0
    assert import_list(service, table.format("")) == 0
    assert import_list(service, table.format(f"旧证{card()}")) == 1
    assert read(service, key) == "会开车\n旧证***"
    assert "周三" not in json.dumps(service.events(), ensure_ascii=False)


def test_a_remark_that_does_not_fit_the_note_is_refused_and_never_cut(service):
    table = "姓名,手机号,同意,备注\n钱春花,13900001201,是,{}\n"

    def assert_refused(remark: str) -> None:
        job = run_import(service, table.format(remark))
        assert (job["accepted"], job["refused"]) == (0, 1)
        assert "2000" in str(job["problems"])

    assert_refused("甲" * 2001)
    assert import_list(service, table.format("甲" * 1990)) == 1
    key = service.store.people.collection.find_one({"name": "钱春花"})["_id"]
    assert_refused("乙" * 10)
    assert import_list(service, table.format("乙" * 9)) == 1
    assert_refused("丙")
    assert import_list(service, table.format("乙" * 9)) == 0
    assert read(service, key) == "甲" * 1990 + "\n" + "乙" * 9


def test_of_two_rows_that_overfill_her_note_together_the_second_is_reported(service):
    person = service.person("volunteer")
    rows = "".join(f"王小芳,{person['phone']},是,{letter * 1500}\n" for letter in "甲乙")
    job = run_import(service, f"姓名,手机号,同意,备注\n{rows}")
    assert (job["accepted"], job["refused"]) == (1, 1), job["problems"]
    assert read(service, person["_id"]) == "甲" * 1500


def test_a_deleted_line_stays_away_after_hundreds_of_others(service):
    lines = "\n".join(f"第{number}条" for number in range(250))
    table = f'姓名,手机号,同意,备注\n钱春花,13900001201,是,"{lines}"\n'
    assert import_list(service, table) == 1
    write(service, service.store.people.collection.find_one({"name": "钱春花"})["_id"], "")
    assert import_list(service, table) == 0


def test_a_remark_reaches_someone_with_an_account_and_changes_nothing_else(service):
    before = service.person("volunteer")
    table = f"姓名,手机号,同意,特长,备注\n王小芳,{before['phone']},是,剪纸,周末有空\n"
    assert import_list(service, table) == 1
    after = service.person("volunteer")
    changed = {name for name in after if after[name] != before.get(name)}
    assert changed - {"commands"} == {"sealed_notes", "revision"}


def test_neither_her_own_account_nor_an_event_has_the_note(service):
    key = service.person("volunteer")["_id"]
    events = service.events()
    assert write(service, key, "遭受家暴") == 200
    assert service.events() == events
    assert service.call("GET", f"/volunteers/{key}/note", "volunteer").status_code == 403
    own = service.call("GET", "/volunteers/me", "volunteer").json
    sections = download.collect("volunteers", service.store.database, INVENTORY, [key])
    assert "家暴" not in str([own, sections])

    body = {"number": service.person("volunteer")["number"], "received": "in_person"}
    service.call("POST", f"/volunteers/{key}/erasure", "coordinator", json=body)
    assert "家暴" not in str(service.person("volunteer"))
    assert write(service, key, "周末有空") == 409


def dump_database(service: VolunteersService) -> str:
    database = service.store.database
    return str([list(database[name].find()) for name in database.list_collection_names()])


def test_no_collection_has_a_note_or_a_remark_in_clear(service):
    known = service.person("volunteer")
    write(service, known["_id"], "正在化疗")
    rows = f"钱春花,13900001201,是,丈夫酗酒\n王小芳,{known['phone']},是,刚刚离异\n"
    assert import_list(service, f"姓名,手机号,同意,备注\n{rows}") == 2
    stored = dump_database(service)
    assert [word for word in ("化疗", "酗酒", "离异") if word in stored] == []
    assert read(service, known["_id"]) == "正在化疗\n刚刚离异"


def test_a_job_encrypts_a_note_that_was_stored_in_clear(service):
    person = service.person("volunteer")
    notes = [{"organisation_id": person["organisation_id"], "text": "正在化疗"}]
    service.store.people.collection.update_one(
        {"_id": person["_id"]}, {"$set": {"office_notes": notes}}
    )
    assert read(service, person["_id"]) == "正在化疗"
    assert [service.store.office_notes.seal_clear() for _ in range(2)] == [1, 0]
    assert "化疗" not in dump_database(service)
    assert read(service, person["_id"]) == "正在化疗"


def test_a_note_stays_with_the_office_that_wrote_it(service):
    key = service.person("stranger")["_id"]
    write(service, key, "西区写的", "root")
    move = {"organisation_id": service.organisation_id("东一镇")}
    assert service.call("PATCH", f"/volunteers/{key}", "root", json=move).status_code == 200
    assert read(service, key) == ""
    write(service, key, "东区写的")
    assert (read(service, key), read(service, key, "root")) == ("东区写的", "西区写的\n东区写的")


def test_a_merge_shows_both_notes_and_its_undo_parts_them(service):
    kept = service.person("volunteer")["_id"]
    duplicate = add_listed(service)
    write(service, kept, "会开车")
    write(service, duplicate, "周末有空")
    merge = {"into": kept, "reason": "同一人", "phone_checked": True}
    service.call("POST", f"/volunteers/{duplicate}/merge", "coordinator", json=merge)
    browser = browser_as(service, "coordinator")
    browser.get(f"/office/people/{kept}").mustcontain("会开车", "周末有空")
    service.call("POST", f"/volunteers/{duplicate}/unmerge", "coordinator", json={"reason": "错了"})
    browser.get(f"/office/people/{kept}").mustcontain("会开车", no="周末有空")
    assert read(service, duplicate) == "周末有空"


def test_the_page_refuses_a_stale_edit_and_an_id_number(service):
    key = service.person("volunteer")["_id"]
    browser = browser_as(service, "coordinator")
    form = form_with(browser.get(f"/office/people/{key}").click("添加备注"), "note")
    form["note"] = f"证件 {card()}"
    form.submit(status=422).mustcontain("请不要填写证件号码")
    write(service, key, "会开车", "administrator")
    form["note"] = "周末有空"
    form = form_with(form.submit(status=412), "note")
    form["note"] = ""
    form.submit()
    assert read(service, key) == ""


def test_a_rota_gets_the_notes_in_scope_and_no_delicate_words(service):
    notes = {"volunteer": "周末有空", "organiser": "正在化疗", "stranger": "西区写的"}
    ids = [service.person(role)["_id"] for role in notes]
    for key, note in zip(ids, notes.values(), strict=True):
        write(service, key, note, "root")
    url = f"/volunteers/parts/notes?ids={'.'.join(ids)}"
    fragment = browser_as(service, "coordinator").get(url)
    fragment.mustcontain("周末有空", "有备注，请在档案中查看", no=["化疗", "西区"])
    assert "周末" not in browser_as(service, "organiser").get(url, expect_errors=True).text
