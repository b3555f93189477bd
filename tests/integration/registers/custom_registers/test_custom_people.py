"""Registers that name people: access, the log, merges, downloads and erasure."""

from base64 import b64encode

import pytest

from services.registers.records.custom_registers.store.erasure import renew_outdated_digests
from services.registers.store import OUTBOXES
from services.registers.store.format import STEPS
from services.registers.store.inventory import INVENTORY
from shared.privacy.download import collect
from shared.privacy.erasure import ServiceData, erase
from shared.privacy.redaction import Redactor
from tests.integration.registers.custom_registers.conftest import Workshops, problem
from tests.support.migrations import check_migration

FILE = {"name": "简历.txt", "content": b64encode(b"text").decode()}


@pytest.fixture
def register(county):
    return Workshops(
        county, {"name": "档案", "kind": "volunteer"}, {"name": "材料", "kind": "file"}
    )


def stored_text(county):
    return str([*county.database.custom_rows.find(), *county.database.case_history.find()])


def test_naming_people_shuts_out_organisers_and_cannot_be_switched_off(workshops, county):
    row = workshops.add()
    paths = (row, f"{row}/history", *(workshops.path + part for part in ("", "/rows", "/export")))
    assert {county.call("County", path, role="organiser").status_code for path in paths} == {200}
    assert problem(workshops.post(c5="王芳 138 0013 8000")) == "register-takes-no-phones"

    assert workshops.change_column("c5", name="负责人").json["names_people"]
    assert {county.call("County", path, role="organiser").status_code for path in paths} == {403}
    assert "竹编坊" not in str(county.ok("County", "search/registers?word=竹编", role="organiser"))
    assert problem(workshops.change_column("c5")) == "register-still-names-people"
    for number in ("11010519491231002X", "110105 19491231 002X"):
        assert problem(workshops.post(c5=number)) == "register-takes-no-id-numbers"


def test_every_way_of_reading_is_logged(register, county):
    row = register.add(c7=FILE)
    file = f"attachments/{register.values(row)['c7']['attachment_id']}"
    page, browser, log = (
        f"{register.url}/{row[-24:]}",
        county.browser("East"),
        county.database.custom_reads,
    )
    for path in (
        *(row, f"{row}/history", f"{row}/{file}", f"{register.path}/rows"),
        *(f"{register.path}/export", "search/registers?word=竹编"),
        f"exports/registers?organisation_id={county.ids['East']}",
        *(register.url, f"{register.url}/export.csv"),
        *(page, f"{page}/change", f"{page}/erase", f"{page}/end", f"{page}/{file}"),
    ):
        log.delete_many({})
        browser.get(path) if path.startswith("/") else county.ok("East", path)
        assert log.count_documents({}) == 1, path
    county.browser("County").get(f"{register.url}/accesses").mustcontain("East coordinator")
    assert county.refusal("East", f"{register.path}/accesses") == "out-of-scope"


def test_a_row_follows_a_merge_and_its_undo_even_if_edited_meanwhile(register, county):
    duplicate, kept = register.add_person("王方"), register.add_person("王芳")
    row, people = register.add(c6=duplicate), county.database.people
    people.update_one({"_id": duplicate}, {"$set": {"merge_chain": [kept]}})
    people.update_one({"_id": kept}, {"$set": {"merged_ids": [duplicate]}})
    assert register.values(row)["c6"] == kept
    assert register.names("word=王芳") == ["竹编坊"]
    register.edit(row, c6=kept, c5="备注")
    people.update_many({}, {"$set": {"merge_chain": [], "merged_ids": []}})
    assert register.values(row)["c6"] == duplicate


def test_download_and_erasure_tell_her_own_row_from_one_that_mentions_her(register, county):
    person, namesake = register.add_person("王芳"), register.add_person("王芳")
    own = register.add("王 芳", c3=1, c5="住东街", c6=person, c7=FILE)
    register.edit(own, c5="住西街")
    mention = register.add(c3=2, c5="王芳 13800138000 与李梅", c6=person)
    corrected = register.add("王芳", c5="另一位", c6=person)
    register.edit(corrected, c6=namesake)
    download = str(collect("registers", county.database, INVENTORY, [person]))
    assert "备注: 住西街" in download
    assert not any(text in download for text in ("李梅", "另一位"))

    data = ServiceData("registers", county.database, INVENTORY, OUTBOXES, "")
    erase(data, Redactor([person], ["+8613800138000"]))
    assert [*filter(None, register.values(own).values())] == ["1"]
    assert [*filter(None, register.values(mention).values())] == ["竹编坊", "2", "*** *** 与李梅"]
    assert register.values(corrected)["c5"] == "另一位"
    assert not any(text in stored_text(county) for text in (person, "街", "简历", "王 芳"))
    assert county.database["case_files.chunks"].count_documents({}) == 0
    assert register.figure("c3") == 3
    county.browser("County").get(register.url).click(href=own[-24:])


def test_a_deleted_account_cannot_be_linked_afterwards(register, county):
    person = register.add_person("王芳")
    county.database.people.update_one({"_id": person}, {"$set": {"closed": "erased"}})
    assert problem(register.post(c6=person)) == "unknown-person"


def test_upgrade_marks_an_older_register_with_a_column_of_names(workshops, county, make_database):
    [plain] = county.database.custom_registers.find()
    columns = [
        column | {"name": "被走访人"} if column["key"] == "c5" else column
        for column in plain["columns"]
    ]
    before = {"custom_registers": [plain | {"_id": "a"}, plain | {"_id": "b", "columns": columns}]}
    [step] = (step for step in STEPS if "column of names" in step.says)
    after = check_migration(make_database("registers_before"), step, before)
    assert [row["names_people"] for row in after["custom_registers"]] == [False, True]


def test_erasure_leaves_no_digest_that_would_confirm_a_guess(register, county):
    person, rows = register.add_person("王芳"), county.database.custom_rows
    register.add("王芳", c5="住东街", c6=person)
    before = rows.find_one()["_digests"]
    data = ServiceData("registers", county.database, INVENTORY, OUTBOXES, "")
    erase(data, Redactor([person], []))
    after = rows.find_one()["_digests"]
    assert not {*before} & {*after}
    rows.update_one({}, {"$set": {"_digests": before}})  # as release 0.5 left it
    renew_outdated_digests(county.database)
    assert rows.find_one()["_digests"] == after


def test_someone_without_a_profile_is_erased_by_column_even_in_a_retired_register(register, county):
    row = register.add("李梅", c5="保留", c7=FILE)
    register.edit(row, c1="李小梅", c7=FILE)
    assert problem(register.post(c7=FILE | {"name": "a.exe"})) == "file-not-accepted"
    county.ok("County", f"{register.path}/retire", {})
    county.ok("County", f"{row}/erase", {"columns": ["c1", "c7"]})
    assert "梅" not in stored_text(county)
    assert register.values(row)["c5"] == "保留"
    assert county.database["case_files.files"].count_documents({}) == 0
