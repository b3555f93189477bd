"""Leaving a name off shared lists: who decides it, and what merges and moving do to it."""

import io
from datetime import UTC, datetime
from zipfile import ZipFile

import pytest

from services.volunteers.consumers import handlers
from services.volunteers.core.people.views import load_team_censor
from services.volunteers.membership.name_choices import operations
from shared.contracts.activities_names import NameChoiceRequested
from shared.health import bus_store
from shared.messaging.batch import process_events
from shared.security.auth import Identity, PasswordSignInNeeded
from shared.spreadsheets import read_sheets
from shared.storage import kernel
from shared.time.clock import system_clock
from tests.integration.volunteers.browsing import browser_as, form_with
from tests.integration.volunteers.claimants import add_listed
from tests.integration.volunteers.people.importing_helpers import import_list
from tests.unit.notifications.events import event


def choose(service, key, is_left_off, as_="coordinator"):
    body = {"is_left_off": is_left_off}
    return service.call("PUT", f"/volunteers/{key}/name-choice", as_, json=body).status_code


def is_left_off(service, key):
    return service.call("GET", f"/volunteers/{key}/name-choice", "coordinator").json["is_left_off"]


def list_told(service):
    restored = (row for row in service.events() if row["type"] == "volunteers.name_restored")
    return [row["data"]["volunteer_id"] for row in restored]


def merge(service, duplicate, kept):
    body = {"into": kept, "reason": "同一人", "phone_checked": True}
    response = service.call("POST", f"/volunteers/{duplicate}/merge", "coordinator", json=body)
    assert response.status_code == 200


def unmerge(service, duplicate):
    path = f"/volunteers/{duplicate}/unmerge"
    assert service.call("POST", path, "coordinator", json={"reason": "错了"}).status_code == 200


def test_she_leaves_her_name_off_and_is_told_when_the_office_ends_it(service):
    key = service.person("volunteer")["_id"]
    own = browser_as(service, "volunteer").get("/me").click("名单上的姓名")
    form_with(own, "is_left_off").submit().follow().mustcontain("恢复显示姓名")
    assert service.store.left_off_names.ids() == {key}
    assert choose(service, key, False, "organiser") == 403
    assert list_told(service) == []

    record = browser_as(service, "coordinator").get(f"/office/people/{key}")
    record.mustcontain("不列姓名")
    form_with(record.click(href="/name$"), "is_left_off").submit()
    assert service.store.left_off_names.ids() == set()
    assert list_told(service) == [key]


def test_whoever_holds_her_phone_can_leave_her_name_off_but_not_end_that(service):
    key = service.person("volunteer")["_id"]
    by_phone = Identity(key, service.person("volunteer")["number"], limited=True)
    operations.choose(key, is_left_off=True, actor=by_phone, context=service.context)
    with pytest.raises(PasswordSignInNeeded):
        operations.choose(key, is_left_off=False, actor=by_phone, context=service.context)
    assert is_left_off(service, key)


def test_a_choice_during_a_merge_protects_both_women_after_its_undo(service):
    kept = service.person("volunteer")["_id"]
    duplicate = add_listed(service)
    merge(service, duplicate, kept)
    choose(service, kept, True, "volunteer")
    unmerge(service, duplicate)
    assert service.store.left_off_names.ids() == {kept, duplicate}


def test_an_undone_merge_takes_back_the_other_womans_ending(service):
    kept = service.person("volunteer")["_id"]
    duplicate = add_listed(service)
    choose(service, duplicate, True)
    merge(service, duplicate, kept)
    assert is_left_off(service, kept)
    choose(service, kept, False, "volunteer")
    assert (is_left_off(service, kept), list_told(service)) == (False, [kept])
    unmerge(service, duplicate)
    assert service.store.left_off_names.ids() == {duplicate}


def test_a_sheets_choice_is_stored_and_its_repeat_changes_nothing(service):
    key = service.person("volunteer")["_id"]
    name = "volunteers.accept_name_choice"
    request = event(NameChoiceRequested, volunteer_id=key, is_left_off=True, revision=1, by=None)
    process_events(name, handlers(service.context)[name], [request])
    assert is_left_off(service, key)
    choose(service, key, False, "volunteer")
    process_events(name, handlers(service.context)[name], [request])
    assert not is_left_off(service, key)


def test_move_out_states_the_choice_of_a_merged_profile(service):
    kept = service.person("volunteer")
    duplicate = add_listed(service)
    choose(service, duplicate, True)
    merge(service, duplicate, kept["_id"])
    path = f"/exports/volunteers?organisation_id={service.organisation_id('东一镇')}"
    package = ZipFile(io.BytesIO(service.call("GET", path, "administrator").data))
    [sheet] = read_sheets("volunteers.xlsx", package.read("volunteers.xlsx"))
    head, *rows = (line.cells for line in sheet.lines)
    people = [dict(zip(head, row, strict=False)) for row in rows]
    assert [row["姓名"] for row in people if row["不列姓名"] == "是"] == [kept["name"]]


def test_move_in_leaves_a_name_off_from_her_first_event_and_never_ends_that(service):
    table = "姓名,手机号,同意,不列姓名\n钱春花,13900001201,是,{}\n王小芳,{},是,{}\n"
    known = service.person("volunteer")
    assert import_list(service, table.format("是", known["phone"], "是")) == 2
    key = service.store.people.collection.find_one({"name": "钱春花"})["_id"]
    [registered] = [row for row in service.events() if row["data"].get("volunteer_id") == key]
    assert registered["data"]["name_choice"]["is_left_off"]
    assert import_list(service, table.format("否", known["phone"], "否")) == 0
    assert service.store.left_off_names.ids() == {key, known["_id"]}


@pytest.mark.parametrize("name", ["文化", "平安", "文化礼堂"])
def test_a_strangers_name_that_may_be_a_word_stays_in_texts_until_the_office_confirms(
    service, name
):
    key = service.register(name=name).json["volunteer_id"]
    stranger = service.sign_in(service.store.people.get(key)["phone"])
    path = f"/volunteers/{key}/name-choice"
    assert (
        service.call("PUT", path, headers=stranger, json={"is_left_off": True}).status_code == 200
    )
    assert service.store.left_off_names.ids() == {key}

    def read_team_name():
        team = f"{name}服务队"
        return load_team_censor(
            [team], {"elsewhere"}, service.context.today, service.store
        ).hide_names(team)

    assert read_team_name() == f"{name}服务队"
    page = browser_as(service, "root").get(f"/office/people/{key}/name")
    page.forms["confirm"].submit().follow().mustcontain(no="常用词语")
    assert read_team_name() == "一名志愿者服务队"
    assert list_told(service) == []


def test_move_out_is_refused_while_the_worker_that_stores_sheets_choices_is_down(service):
    database = service.store.database
    path = f"/exports/volunteers?organisation_id={service.organisation_id('东一镇')}"
    bus_store.save_snapshot(database, {"queues": []}, system_clock())
    kernel.record_heartbeat(database, "worker", {"broker": True})
    assert service.call("GET", path, "administrator").status_code == 200
    kernel.record_heartbeat(database, "worker", {"broker": False})
    assert service.call("GET", path, "administrator").status_code == 409
    kernel.remove_heartbeat(database, "worker")
    assert service.call("GET", path, "administrator").json["type"].endswith("export-incomplete")
    assert database["move_outs"].count_documents({}) == 1


def test_moving_keeps_the_version_and_time_of_a_consent(service):
    table = "姓名,手机号,同意,迁出时说明版本,迁出时说明接受时刻\n"
    table += "钱春花,13900001201,是,0.1,2024-03-08T02:30:00Z\n"
    assert import_list(service, table) == 1
    [consent] = service.store.people.collection.find_one({"name": "钱春花"})["consents"]
    assert (consent["version"], consent["at"]) == ("0.1", datetime(2024, 3, 8, 2, 30, tzinfo=UTC))
    path = f"/exports/volunteers?organisation_id={service.organisation_id('试点市')}"
    package = ZipFile(io.BytesIO(service.call("GET", path, "root").data))
    [sheet] = read_sheets("volunteers.xlsx", package.read("volunteers.xlsx"))
    head, *rows = (line.cells for line in sheet.lines)
    hers = next(dict(zip(head, row, strict=False)) for row in rows if "钱春花" in row)
    assert "2024-03-08T02:30:00" in hers["迁出时说明接受时刻"]


def test_her_profile_reads_the_same_to_whoever_holds_her_phone(service):
    browser = browser_as(service, "volunteer")
    for choice in (False, True):
        choose(service, service.person("volunteer")["_id"], choice)
        browser.get("/me").mustcontain("名单上的姓名", "查看或更改", no="不列姓名")
