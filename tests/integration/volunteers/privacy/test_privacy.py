"""Data downloads, account deletion and deaths. tests/releases/erasure.py covers all services."""

from datetime import UTC, datetime

import pytest
from pymongo.errors import AutoReconnect

from services.volunteers.privacy.consumers import collect_replies
from services.volunteers.privacy.store import DataRequests
from services.volunteers.privacy.views import archived_identity
from services.volunteers.store import OUTBOXES
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.privacy import REPLIES
from shared.privacy import download, erasure
from shared.refusal import NotYet
from shared.storage import outbox
from shared.tables.simple import read_table
from tests.integration.volunteers.access_matrix import Scene
from tests.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD, typed

PHONE, EMAIL, NAME = "13755501234", "lanxin@example.org", "欧阳兰心"


@pytest.fixture
def registration(house):
    return typed(house.org("东一镇"), name=NAME, phone=PHONE, email=EMAIL, skills=["古琴"])


@pytest.fixture
def person(house, registration):
    return house.store.people.get(
        house.call("POST", "/volunteers", json=registration).json["volunteer_id"]
    )


def browser(house, headers):
    return open_browser(house.app, headers["Authorization"].removeprefix("Bearer "))


def form_with(page, field):
    return next(form for form in page.forms.values() if field in form.fields)


def delete(house, person, as_="coordinator", **changes):
    body = {"number": person["number"], "received": "in_person", **changes}
    return house.call("POST", f"/volunteers/{person['_id']}/erasure", as_, json=body)


def publish(house):
    database = house.store.database
    for name in OUTBOXES:
        if records := outbox.pending(database, name, 1000):
            outbox.archive_messages(database, outbox.build_messages(records))
            outbox.clear(database, name, records)


def reply(house, person, kind="erasure", **data):
    data["request_id"] = house.store.data_requests.find(person["_id"], kind)["_id"]
    events = [{"type": contract.type, "data": data} for contract in REPLIES.values()]
    collect_replies(events, context=house.context, amqp_uri="")


def leftovers(house):
    database = house.store.database
    events = list(outbox.history(database, list(CONTRACTS)))
    assert not any(CONTRACTS[event["type"]].fault(event["data"]) for event in events)
    stored = repr(
        [events, *(list(database[name].find()) for name in database.list_collection_names())]
    )
    return [text for text in (PHONE, PHONE[::-1], EMAIL, "兰心", "古琴") if text in stored]


def test_undoing_a_merge_discards_the_download_that_holds_both_people(house, person):
    other = typed(house.org("东一镇"), name="欧阳兰欣", phone="13755504321")
    url = "/volunteers/" + house.call("POST", "/volunteers", json=other).json["volunteer_id"]
    merge = {"into": person["_id"], "reason": "重复", "documents_checked": True}
    assert house.call("POST", f"{url}/merge", "coordinator", json=merge).status_code == 200
    visitor = browser(house, house.sign_in(PHONE))
    forms = visitor.get("/me/data").forms.values()
    next(form for form in forms if form.action == "/me/data").submit()
    key = house.events(_id=person["_id"])[-1]["data"]["public_key"]
    reply(house, person, "download", content=download.encrypt([], key))
    assert other["phone"] in visitor.get("/me/data?format=json")

    house.call("POST", f"{url}/unmerge", "coordinator", json={"reason": "不是同一人"})

    visitor.get("/me/data?format=json", status=404)


def test_download_and_delete_on_the_pages(house, person, registration):
    headers = house.sign_in(PHONE)
    visitor = browser(house, headers)
    forms = visitor.get("/me/data").forms.values()
    assert "正在处理" in next(form for form in forms if form.action == "/me/data").submit().follow()
    visitor.get("/me/data?format=json", status=404)
    key = house.events(_id=person["_id"])[-1]["data"]["public_key"]
    reply(house, person, "download", content=download.encrypt([], key))
    page = visitor.get("/me/data")
    assert page.click("JSON").json["sections"][0]["records"][0]["email"] == EMAIL
    sheet = read_table("my-data.xlsx", page.click("Excel").body)
    cells = sheet.rows[0].cells
    assert cells["特长"] == "古琴"
    assert [heading for heading in cells if heading.isascii()] == []
    assert cells["同意记录 1 · 版本"]
    assert "organisation_id: " in cells["其他系统数据"]

    form = form_with(visitor.get("/me/delete"), "password")
    form["password"] = "wrong"
    form = form_with(form.submit(status=422), "password")
    form["password"] = PASSWORD
    assert "账号已注销" in form.submit().follow()
    publish(house)
    reply(house, person, retained=0)
    assert leftovers(house) == []
    assert house.store.data_requests.find(person["_id"], "download") is None
    assert archived_identity(house.store.people.get(person["_id"]), house.store) is None
    assert house.call("POST", "/volunteers", json=registration).status_code == 201


def test_a_service_record_keeps_its_owner_encrypted(house, person, registration):
    office, url = browser(house, house.signed_in("coordinator")), f"/office/people/{person['_id']}"
    form = form_with(office.get(url).click("注销账号"), "received")
    form["received"], form["number"] = "in_writing", person["number"]
    assert "正在处理" in form.submit().follow()
    publish(house)
    reply(house, person, retained=1)
    assert leftovers(house) == []
    assert url in office.get(f"/volunteers/parts/search?q={person['number']}")
    for number, verdict in ((registration["identity"]["number"], "记录一致"), ("1", "记录不一致")):
        form = form_with(office.get(url).click("注销记录"), "identity_number")
        form["identity_number"] = number
        form.submit().follow().mustcontain(verdict, NAME)


def crash(*_):
    raise AutoReconnect


def test_a_crash_before_the_commit_deletes_nothing(house, person, monkeypatch):
    monkeypatch.setattr(DataRequests, "add", crash)
    assert delete(house, person).status_code == 503
    assert house.store.people.get(person["_id"]) == person


@pytest.mark.parametrize(
    "step", ["_erase_temporary_data", "_redact_history", "_redact_dead_letters"]
)
def test_redelivery_finishes_an_interrupted_erasure(house, person, monkeypatch, step):
    database, headers = (
        house.store.database,
        house.signed_in("coordinator") | {"Idempotency-Key": "1"},
    )
    house.call(
        "POST", f"/volunteers/{person['_id']}/suspend", headers=headers, json={"reason": NAME}
    )
    database["imports_staged"].insert_one({"record": person})
    preview = {
        "file": PHONE.encode(),
        "kept_until": datetime.now(UTC),
        "state": "done",
        "dry_run": True,
    }
    database["imports"].insert_one({**preview, "problems": [{"value": PHONE}]})
    delete(house, person)
    with pytest.raises(NotYet):
        reply(house, person, retained=0)
    publish(house)
    with monkeypatch.context() as patch:
        patch.setattr(erasure, step, crash)
        with pytest.raises(AutoReconnect):
            reply(house, person, retained=0)
    assert house.store.data_requests.find(person["_id"], "erasure")["completed_at"] is None
    reply(house, person, retained=0)
    assert leftovers(house) == []


def test_a_relative_keeps_the_shared_phone(house, person):
    relative = house.store.people.get(house.register(phone=PHONE).json["volunteer_id"])
    delete(house, person)
    publish(house)
    reply(house, person, retained=0)
    assert house.store.people.get(relative["_id"]) == relative
    assert leftovers(house) == [PHONE, PHONE[::-1]]


def test_a_deleted_account_cannot_be_revived(house, person):
    delete(house, person)
    erased, path = house.store.people.get(person["_id"]), f"/volunteers/{person['_id']}"
    assert house.call("PATCH", path, "coordinator", json={"phone": PHONE}).status_code == 409
    for action in ("return", "death", "sign-in-code"):
        assert house.call("POST", f"{path}/{action}", "coordinator", json={}).status_code == 409
    assert delete(house, person).status_code == 202
    assert house.store.people.get(person["_id"]) == erased


def test_refused_deletions_write_nothing(house, person):
    assert delete(house, person, number="1" * 12).status_code == 422
    assert delete(house, house.who("coordinator")).status_code == 403
    assert delete(house, house.who("root")).status_code == 403
    house.call("POST", f"/volunteers/{person['_id']}/suspend", "root", json={"reason": "核查"})
    for headers in (house.signed_in("root"), house.sign_in(PHONE)):
        body = {"password": PASSWORD}
        assert (
            house.call("POST", "/volunteers/me/erasure", headers=headers, json=body).status_code
            == 409
        )
    assert house.store.database["data_requests"].count_documents({}) == 0


def test_a_death_is_recorded_corrected_and_undone(house, person):
    team, path = Scene(house).team(person["_id"]), f"/volunteers/{person['_id']}"
    office, url = (
        browser(house, house.signed_in("coordinator")),
        f"/office/people/{person['_id']}/death",
    )
    for day, status in (("2099-01-01", 422), ("1901-01-01", 422), ("", 303), ("2026-10-02", 303)):
        form = form_with(office.get(url), "died_on")
        form["died_on"] = day
        form.submit(status=status)
    assert house.call("GET", f"{path}/death", "coordinator").json["died_on"] == "2026-10-02"
    assert house.events(_id=person["_id"])[-1]["data"]["closed"] == "deceased"
    credentials = {"phone": PHONE, "password": PASSWORD}
    assert house.call("POST", "/sessions", json=credentials).status_code == 401
    assert house.call("POST", f"{path}/return", "coordinator", json={}).status_code == 409

    next(form for form in office.get(url).forms.values() if form.action.endswith("undo")).submit()
    state = house.events(_id=person["_id"])[-1]["data"]
    assert (state["closed"], state["status"], state["team_ids"]) == (None, "active", [team])
    assert house.call("POST", "/sessions", json=credentials).status_code == 201
