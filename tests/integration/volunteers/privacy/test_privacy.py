"""Data downloads, account deletion and deaths. tests/releases/erasure.py covers all services.

A download or an erasure is a request that every service answers with an event; ``reply`` supplies
those answers. ``person`` is a volunteer registered with ``NAME``, ``PHONE`` and ``EMAIL``.

``service`` is the volunteers service (see conftest.py). Its accounts include "root" (administrator
of the whole city 试点市) and "coordinator" (of the county 东区). The third argument of ``call`` is
the account that sends the request.
"""

from datetime import UTC, datetime

import pytest
from pymongo.errors import AutoReconnect

from services.volunteers.membership.privacy.store import DataRequests
from services.volunteers.membership.privacy.views import archived_identity
from services.volunteers.store.format import STEPS
from services.volunteers.store.inventory import INVENTORY
from services.volunteers.store.migrations import publish_closures
from shared.contracts.catalogue import CONTRACTS
from shared.privacy import download, erasure
from shared.refusal import NotYet
from shared.storage import outbox
from shared.storage.outbox import unpack_events
from tests.integration.volunteers.access_matrix import Factory
from tests.integration.volunteers.privacy.privacy_helpers import publish, reply
from tests.support.gathering import search
from tests.support.migrations import check_migration
from tests.support.pages import open_browser
from tests.support.tables import read_table
from tests.unit.volunteers.samples import PASSWORD, registration_body

PHONE, EMAIL, NAME = "13755501234", "lanxin@example.org", "欧阳兰心"


@pytest.fixture
def registration(service):
    return registration_body(
        service.organisation_id("东一镇"), name=NAME, phone=PHONE, email=EMAIL, skills=["古琴"]
    )


@pytest.fixture
def person(service, registration):
    return service.store.people.get(
        service.call("POST", "/volunteers", json=registration).json["volunteer_id"]
    )


def browser(service, headers):
    return open_browser(service.app, headers["Authorization"].removeprefix("Bearer "))


def form_with(page, field):
    return next(form for form in page.forms.values() if field in form.fields)


def delete(service, person, as_="coordinator", **changes):
    """Delete the person's account at her request, as the account ``as_``."""
    body = {"number": person["number"], "received": "in_person", **changes}
    return service.call("POST", f"/volunteers/{person['_id']}/erasure", as_, json=body)


def leftovers(service):
    """Return the person's details that are still in any record or event.

    A phone is also stored reversed, for searching by its last digits.
    """
    database = service.store.database
    events = list(outbox.history(database, list(CONTRACTS)))
    assert not any(CONTRACTS[event["type"]].fault(event["data"]) for event in events)
    stored = repr(
        [events, *(list(database[name].find()) for name in database.list_collection_names())]
    )
    return [text for text in (PHONE, PHONE[::-1], EMAIL, "兰心", "古琴") if text in stored]


def test_wechat_link_is_in_her_download_and_nowhere_after_erasure(service, person):
    store, key = service.store, person["_id"]
    store.transaction(
        lambda session: store.wechat_links.link(key, "a", "oHerOpenId", service.clock.now, session)
    )
    assert "oHerOpenId" in repr(download.collect("volunteers", store.database, INVENTORY, [key]))
    delete(service, person)
    publish(service)
    reply(service, person, retained=0)
    events = list(outbox.history(store.database, list(CONTRACTS)))
    assert "oHerOpenId" not in repr([events, list(store.database["wechat_links"].find())])


def test_undoing_a_merge_discards_the_download_that_holds_both_people(service, person):
    other = registration_body(
        service.organisation_id("东一镇"), name="欧阳兰欣", phone="13755504321"
    )
    url = "/volunteers/" + service.call("POST", "/volunteers", json=other).json["volunteer_id"]
    merge = {
        "into": person["_id"],
        "reason": "重复",
        "documents_checked": True,
        "phone_checked": True,
    }
    assert service.call("POST", f"{url}/merge", "coordinator", json=merge).status_code == 200
    visitor = browser(service, service.sign_in(PHONE))
    forms = visitor.get("/me/data").forms.values()
    next(form for form in forms if form.action == "/me/data").submit()
    key = service.events(_id=person["_id"])[-1]["data"]["public_key"]
    reply(service, person, "download", content=download.encrypt([], key))
    assert other["phone"] in visitor.get("/me/data?format=json")

    service.call("POST", f"{url}/unmerge", "coordinator", json={"reason": "不是同一人"})

    visitor.get("/me/data?format=json", status=404)


@pytest.mark.parametrize("is_left_off", [False, True])
def test_a_download_hides_other_peoples_protected_names(service, person, is_left_off):
    body = registration_body(service.organisation_id("东一镇"), name="陈丽华", phone="13755509876")
    other_id = service.call("POST", "/volunteers", json=body).json["volunteer_id"]
    for key, choice in ((other_id, True), (person["_id"], is_left_off)):
        path = f"/volunteers/{key}/name-choice"
        service.call("PUT", path, "coordinator", json={"is_left_off": choice})
    visitor = browser(service, service.sign_in(PHONE))
    forms = visitor.get("/me/data").forms.values()
    next(form for form in forms if form.action == "/me/data").submit()
    # The id contains what could be an ID number.
    own = {"_id": "abc110105194912310021def", "name": NAME, "phone": f"+86{PHONE}"}
    record = own | {"texts": [{"title": "找陈丽华13755509876，司机13700001111"}]}
    section = {"name": "activities.sign_ups", "zh": "报名", "en": "Sign-ups", "records": [record]}
    key = service.events(_id=person["_id"])[-1]["data"]["public_key"]
    reply(service, person, "download", content=download.encrypt([section], key))

    sections = visitor.get("/me/data?format=json").json["sections"]

    assert sections[0]["records"][0]["name"] == NAME
    hidden = {"texts": [{"title": "找一名志愿者***，司机13700001111"}]}
    assert sections[-1]["records"] == [own | hidden]


def test_volunteer_downloads_her_data_and_deletes_her_account_in_the_browser(
    service, person, registration
):
    headers = service.sign_in(PHONE)
    visitor = browser(service, headers)
    forms = visitor.get("/me/data").forms.values()
    assert "正在处理" in next(form for form in forms if form.action == "/me/data").submit().follow()
    visitor.get("/me/data?format=json", status=404)
    key = service.events(_id=person["_id"])[-1]["data"]["public_key"]
    reply(service, person, "download", content=download.encrypt([], key))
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
    publish(service)
    reply(service, person, retained=0)
    assert leftovers(service) == []
    assert service.store.data_requests.find(person["_id"], "download") is None
    assert archived_identity(service.store.people.get(person["_id"]), service.store) is None
    assert service.call("POST", "/volunteers", json=registration).status_code == 201


def test_deleted_volunteer_with_retained_records_can_be_identified_only_by_the_office(
    service, person, registration
):
    office, url = (
        browser(service, service.signed_in("coordinator")),
        f"/office/people/{person['_id']}",
    )
    form = form_with(office.get(url).click("注销账号"), "received")
    form["received"], form["number"] = "in_writing", person["number"]
    assert "正在处理" in form.submit().follow()
    publish(service)
    reply(service, person, retained=1)
    assert leftovers(service) == []
    assert url in [hit["href"] for hit in search(office, "volunteers", person["number"])]
    for number, verdict in ((registration["identity"]["number"], "记录一致"), ("1", "记录不一致")):
        form = form_with(office.get(url).click("注销记录"), "identity_number")
        form["identity_number"] = number
        form.submit().follow().mustcontain(verdict, NAME)


def crash(*_):
    raise AutoReconnect


def test_a_crash_before_the_commit_deletes_nothing(service, person, monkeypatch):
    monkeypatch.setattr(DataRequests, "add", crash)
    assert delete(service, person).status_code == 503
    assert service.store.people.get(person["_id"]) == person


@pytest.mark.parametrize(
    "step", ["_erase_temporary_data", "_redact_history", "redact_dead_letters"]
)
def test_redelivery_finishes_an_interrupted_erasure(service, person, monkeypatch, step):
    database, headers = (
        service.store.database,
        service.signed_in("coordinator") | {"Idempotency-Key": "1"},
    )
    service.call(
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
    delete(service, person)
    with pytest.raises(NotYet):
        reply(service, person, retained=0)
    publish(service)
    with monkeypatch.context() as patch:
        patch.setattr(erasure, step, crash)
        with pytest.raises(AutoReconnect):
            reply(service, person, retained=0)
    assert service.store.data_requests.find(person["_id"], "erasure")["completed_at"] is None
    reply(service, person, retained=0)
    assert leftovers(service) == []


def test_her_phone_leaves_the_encrypted_note_on_somebody_else(service, person):
    path = f"/volunteers/{service.person('volunteer')['_id']}/note"
    service.call("PUT", path, "coordinator", json={"note": f"可找邻居 {PHONE}"})
    delete(service, person)
    publish(service)
    reply(service, person, retained=0)
    assert service.call("GET", path, "coordinator").json["note"] == "可找邻居 ***"


def test_a_relative_keeps_the_shared_phone(service, person):
    relative = service.store.people.get(service.register(phone=PHONE).json["volunteer_id"])
    delete(service, person)
    publish(service)
    reply(service, person, retained=0)
    assert service.store.people.get(relative["_id"]) == relative
    assert leftovers(service) == [PHONE, PHONE[::-1]]


def test_a_deleted_account_cannot_be_revived(service, person):
    delete(service, person)
    erased, path = service.store.people.get(person["_id"]), f"/volunteers/{person['_id']}"
    assert service.call("PATCH", path, "coordinator", json={"phone": PHONE}).status_code == 409
    for action in ("return", "death", "sign-in-code"):
        assert service.call("POST", f"{path}/{action}", "coordinator", json={}).status_code == 409
    assert delete(service, person).status_code == 202
    assert service.store.people.get(person["_id"]) == erased


def test_refused_deletions_write_nothing(service, person):
    assert delete(service, person, number="1" * 12).status_code == 422
    assert delete(service, service.person("coordinator")).status_code == 403
    assert delete(service, service.person("root")).status_code == 403
    service.call("POST", f"/volunteers/{person['_id']}/suspend", "root", json={"reason": "核查"})
    for headers in (service.signed_in("root"), service.sign_in(PHONE)):
        body = {"password": PASSWORD}
        assert (
            service.call("POST", "/volunteers/me/erasure", headers=headers, json=body).status_code
            == 409
        )
    assert service.store.database["data_requests"].count_documents({}) == 0


def test_a_coordinator_is_warned_of_hours_after_a_death(service, person):
    service.store.database["credits"].insert_many(
        {"volunteer_id": person["_id"], "day": day, "minutes": 60}
        for day in ("2026-10-02", "2026-10-03", "2026", None)
    )
    path = f"/volunteers/{person['_id']}/death"
    death = service.call("POST", path, "coordinator", json={"died_on": "2026-10-02"})
    assert death.json["minutes_after_death"] == 60
    office = browser(service, service.signed_in("coordinator"))
    page = office.get(f"/office/people/{person['_id']}/death")
    assert page.html.select_one(".alert-warning a")["href"] == f"/hours/people/{person['_id']}"


def test_a_coordinator_does_not_erase_the_date_of_a_death_by_saving_the_form(service, person):
    office = browser(service, service.signed_in("coordinator"))
    url, path = f"/office/people/{person['_id']}/death", f"/volunteers/{person['_id']}/death"
    opened_earlier = form_with(office.get(url), "died_on")
    service.call("POST", path, "coordinator", json={"died_on": "2026-10-02"})
    form_with(office.get(url), "died_on").submit(status=303)
    assert service.call("GET", path, "coordinator").json["died_on"] == "2026-10-02"
    opened_earlier.submit(status=412)
    assert service.call("GET", path, "coordinator").json["died_on"] == "2026-10-02"


def test_an_upgrade_publishes_the_date_of_an_earlier_death(service, person, make_database):
    path = f"/volunteers/{person['_id']}/death"
    service.call("POST", path, "coordinator", json={"died_on": "2026-10-02"})
    stored = [*service.store.database["people"].find({}, {"outbox": 0})]
    [step] = [step for step in STEPS if step.work is publish_closures]
    after = check_migration(make_database("volunteers"), step, {"people": stored})["people"]
    [event] = unpack_events([entry for row in after for entry in row.get("outbox", ())])
    assert (event["subject"], event["data"]["died_on"]) == (person["_id"], "2026-10-02")


def test_a_death_is_recorded_corrected_and_undone(service, person):
    team, path = Factory(service).team(person["_id"]), f"/volunteers/{person['_id']}"
    office, url = (
        browser(service, service.signed_in("coordinator")),
        f"/office/people/{person['_id']}/death",
    )
    for day, status in (("2099-01-01", 422), ("1901-01-01", 422), ("", 303), ("2026-10-02", 303)):
        form = form_with(office.get(url), "died_on")
        form["died_on"] = day
        form.submit(status=status)
    assert service.call("GET", f"{path}/death", "coordinator").json["died_on"] == "2026-10-02"
    assert service.events(_id=person["_id"])[-1]["data"]["closed"] == "deceased"
    credentials = {"phone": PHONE, "password": PASSWORD}
    assert service.call("POST", "/sessions", json=credentials).status_code == 401
    assert service.call("POST", f"{path}/return", "coordinator", json={}).status_code == 409

    next(form for form in office.get(url).forms.values() if form.action.endswith("undo")).submit()
    state = service.events(_id=person["_id"])[-1]["data"]
    assert (state["closed"], state["status"], state["team_ids"]) == (None, "active", [team])
    assert service.call("POST", "/sessions", json=credentials).status_code == 201
