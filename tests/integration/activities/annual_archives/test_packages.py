"""The annual archive package of activities, including the shared package writer.

``archivist`` is a county coordinator in January 2027. Its ``activity`` logs a past activity,
``change`` edits the stored record, and ``export`` requests the package for 2026, runs the build job
and returns the ZIP (a BagIt bag). A fonds is the archive's code for an organisation. An item number
such as J001-WS·2026-D30-ZYF-0001 includes the fonds, the year, the retention period (D30 is 30
years, Y permanent) and a serial number.
"""

import hashlib
import io
import json
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from unittest.mock import patch

import bagit
import pytest
from PIL import Image
from pypdf import PdfReader

from services.activities.archiver import build
from services.activities.store.inventory import INVENTORY
from shared.annual_archives.builder import MAX_ATTEMPTS
from shared.ids import id_from, new_id
from shared.privacy.erasure import ServiceData, erase
from shared.privacy.redaction import Redactor
from shared.storage.archives import ArchiveStore
from tests.integration.activities.samples import COUNTY, OTHER, PATHS, problem_type
from tests.support.archives import catalogue, check_access_and_retries, item_text, pdf_text, unpack
from tests.support.database_commands import count_queries
from tests.support.pages import open_browser

pytestmark = pytest.mark.slow

URL = "/api/v1/archives/activities"
REQUEST = {"organisation_id": COUNTY, "year": 2026, "fonds": "J001"}


class Archivist:
    def __init__(self, service):
        self.service, self.database = service, service.store.database

    def headers(self, organisation_id=COUNTY):
        return self.service.bearer(id_from("archivist"), [("coordinator", PATHS[organisation_id])])

    def get(self, path):
        return self.service.client.get(path, headers=self.headers())

    def request(self, **changes):
        client = self.service.client.application.test_client()
        return client.post(URL, json=REQUEST | changes, headers=self.headers())

    def export(self, **changes):
        self.service.clock.advance(seconds=1)
        self.path = f"{URL}/{self.request(**changes).json['archive_id']}"
        build(self.service.context)
        return self.get(f"{self.path}/package.zip").data

    def activity(self, title, day="2026-12-20", **stored):
        times = {"start": f"{day}T01:00+08:00", "end": f"{day}T03:00+08:00"}
        body = {"title": title, "kind": "宣讲", "organisation_id": COUNTY, **times}
        body["results"] = {"guests": 60, "goods": {"宣传册": 60}, "fen": 12050}
        response = self.service.request(
            "POST", "/activities/held", body, by=self.service.organiser_headers()
        )
        self.change(response.json["activity_id"], **stored)
        return response.json["activity_id"]

    def change(self, activity_id, **stored):
        self.database.activities.update_one({"_id": activity_id}, {"$set": stored})

    def photos(self, activity_id, *images):
        for place, data in enumerate(images):
            photo = {"_id": new_id(), "activity_id": activity_id, "place": place, "digest": place}
            photo |= {"about": "合影", "data": data, "added_at": self.service.clock()}
            self.service.store.photos.insert(photo)

    def stored_files(self):
        return self.database["archive_files.files"].count_documents({})


@pytest.fixture
def archivist(service):
    service.clock.now = datetime(2027, 1, 10, tzinfo=UTC)
    return Archivist(service)


def jpeg(mode="RGB"):
    out = io.BytesIO()
    Image.radial_gradient("L").convert(mode).save(out, "JPEG")
    return out.getvalue()


def before_second_item(action):
    add_part = ArchiveStore.add_part

    def interrupted(store, package, part, values):
        if part["name"].endswith("0002") and package["run"] == 0:
            action()
        add_part(store, package, part, values)

    return patch.object(ArchiveStore, "add_part", interrupted)


def crash():
    raise SystemExit


def test_a_year_exported_twice_is_identical_and_a_changed_byte_fails(archivist, service, tmp_path):
    title = "=<b>𠮷家村&讲座😀"
    activity = archivist.activity(
        title, summary="反响很好。", description="普法宣讲。" * 700 + "完"
    )
    archivist.photos(activity, jpeg(), jpeg("CMYK"))
    archivist.activity("元旦慰问", "2027-01-01")
    first, first_path = archivist.export(), archivist.path
    service.clock.advance(days=3)
    assert archivist.export(fonds=" ｊ００１ ") == first
    assert archivist.get(first_path).json["state"] == "replaced"

    root = unpack(first, tmp_path)
    [item] = catalogue(root)
    assert (item["number"], item["day"]) == ("J001-WS·2026-D30-ZYF-0001", "20261220")
    pdf, record = (root / "data" / path for path in item["files"])
    assert all(text in item_text(root, item) for text in ("反响很好", "120.50", "。完"))
    assert item["pages"] == len(PdfReader(pdf).pages)
    assert jpeg() in pdf.read_bytes()
    assert b"Date" not in pdf.read_bytes()
    assert json.loads(record.read_bytes())["title"] == title
    assert "<b>" not in (root / "data/index.html").read_text()
    assert ",=" not in (root / "data/归档文件目录.csv").read_text()
    digest = hashlib.sha256((root / "tagmanifest-sha256.txt").read_bytes()).hexdigest()
    assert digest in pdf_text(archivist.get(f"{first_path}/transfer-form.pdf").data)

    pdf.write_bytes(b"!" + pdf.read_bytes()[1:])
    with pytest.raises(bagit.BagValidationError):
        bagit.Bag(str(root)).validate()


def test_numbers_are_never_changed_or_reused(archivist, tmp_path):
    voided, moved = archivist.activity("甲"), archivist.activity("乙", "2026-12-21")
    late = archivist.activity("丙", "2026-12-01", status="ended")
    archivist.export()
    assert "not closed yet: 1" in archivist.get(archivist.path).json["notices"][0]["en"]
    archivist.change(voided, voided={"status": "closed"})
    archivist.change(moved, ends_at=datetime(2027, 1, 2, tzinfo=UTC))
    archivist.change(late, status="closed")
    archivist.export()
    archivist.activity("丁")
    items = catalogue(unpack(archivist.export(retention={"activities": "Y"}), tmp_path))
    assert [(item["number"][13:], item["title"]) for item in items] == [
        ("D30-ZYF-0001", ""),
        ("D30-ZYF-0002", "乙"),
        ("D30-ZYF-0003", "丙"),
        ("Y-ZYF-0001", "丁"),
    ]
    assert catalogue(unpack(archivist.export(year=2027), tmp_path)) == []


def test_damaged_photos_and_records_are_reported_and_the_rest_is_exported(archivist, tmp_path):
    archivist.photos(archivist.activity("讲座"), b"lost", jpeg()[:-900], b"no image", jpeg())
    archivist.database["photo_files.chunks"].delete_one({"data": b"lost"})
    archivist.activity("坏记录", "2026-12-21", shifts=None)
    root = unpack(archivist.export(), tmp_path)
    *photos, record = archivist.get(archivist.path).json["notices"]
    assert [notice["en"].partition(" is damaged")[0] for notice in photos] == [
        f"J001-WS·2026-D30-ZYF-0001 讲座: Photo {index}" for index in (1, 2, 3)
    ]
    assert "坏记录: The record could not be read" in record["en"]
    assert "照片4合影备考照片1已损坏" in item_text(root, catalogue(root)[0])


def test_a_build_resumes_and_its_files_expire(archivist, service, tmp_path):
    archivist.activity("甲"), archivist.activity("乙")
    with before_second_item(crash), pytest.raises(SystemExit):
        archivist.export()
    package, stored = (
        archivist.get(archivist.path).json,
        archivist.database.archive_parts.find_one(),
    )
    assert (package["state"], package["done"], package["total"]) == ("building", 1, 2)
    assert problem_type(archivist.get(f"{archivist.path}/package.zip")) == "archive-unavailable"
    resumed = archivist.export()
    assert archivist.database.archive_parts.find_one(stored["_id"]) == stored
    assert archivist.stored_files() == len([*unpack(resumed, tmp_path).rglob("*.*")])
    assert archivist.export() == resumed

    store = ArchiveStore(archivist.database)
    assert not store.has_work(service.clock())
    service.clock.advance(days=14)
    assert store.has_work(service.clock())
    build(service.context)
    assert (archivist.get(archivist.path).json["state"], archivist.stored_files()) == ("expired", 0)


def test_a_build_that_keeps_crashing_fails(archivist, service):
    for _ in range(MAX_ATTEMPTS):
        with patch.object(ArchiveStore, "numbers", side_effect=OSError), pytest.raises(OSError):
            archivist.export()
    build(service.context)
    assert archivist.get(archivist.path).json["state"] == "failed"


def test_erasure_deletes_packages_and_restarts_builds(archivist, service):
    def erase_person():
        data = ServiceData("activities", archivist.database, INVENTORY, (), "")
        erase(data, Redactor([new_id()], ["+8613800138000"]))

    archivist.activity("甲", summary="联系13800138000"), archivist.activity("乙", "2026-12-21")
    assert b"13800138000" in archivist.export()
    with before_second_item(erase_person):
        assert "联系***".encode() in archivist.export()
    erase_person()
    assert (archivist.get(archivist.path).json["state"], archivist.stored_files()) == ("erased", 0)


def test_concurrent_requests_share_a_package_and_invalid_ones_are_refused(archivist):
    with ThreadPoolExecutor(4) as pool:
        assert len({*pool.map(lambda _: archivist.request().json["archive_id"], range(4))}) == 1
    for changes, expected in (
        ({"year": 2028}, "archive-year-not-begun"),
        ({"fonds": "J/001"}, "fonds-unreadable"),
        ({"fonds": "J002"}, "fonds-differs"),
        ({"retention": {"activities": "Y"}}, "archive-in-progress"),
    ):
        assert problem_type(archivist.request(**changes)) == expected
    assert archivist.request(year=2025, fonds="J002", correct_fonds=True).status_code == 202
    first = archivist.get(f"{URL}?limit=1").json
    second = archivist.get(f"{URL}?limit=1&cursor={first['next_cursor']}").json
    assert {first["items"][0]["year"], second["items"][0]["year"]} == {2025, 2026}
    assert second["next_cursor"] is None


def test_archive_routes_check_access_and_are_idempotent(archivist, service):
    callers = archivist.headers(), service.organiser_headers(), archivist.headers(OTHER)
    check_access_and_retries(service.client, URL, REQUEST, archivist.database, *callers)


def test_both_export_logs_name_the_coordinator(archivist, service, visitor):
    user = service.put_volunteer(id_from("archivist"), name="档案员")
    archivist.request(), archivist.get(f"/api/v1/exports/activities?organisation_id={COUNTY}")
    browser = visitor(service.client.application, user, [("coordinator", PATHS[COUNTY])])
    for name in ("archives", "move-outs"):
        assert "档案员" in browser.get(f"/activities/parts/{name}").text


def test_form_with_missing_fields_gets_a_message(service):
    token = Archivist(service).headers()["Authorization"].removeprefix("Bearer ")
    browser = open_browser(service.client.application, token, "en")
    csrf = browser.get("/organise").html.select_one("meta[name=csrf]")["content"]
    page = browser.post("/activities/archives/start", {"csrf": csrf}, status=422)
    page.mustcontain("required")


def duty_day(archivist, day, title="值班", duty="home", **stored):
    return archivist.activity(title, day, series=id_from(duty), duty_id=id_from(duty), **stored)


def test_a_duty_is_one_item_a_month_if_asked(archivist, tmp_path):
    duty_day(archivist, "2026-11-30")
    archivist.photos(duty_day(archivist, "2026-12-01", summary="来访两人。"), jpeg())
    duty_day(archivist, "2026-12-02", "接待")
    duty_day(archivist, "2026-12-03", voided={"status": "closed"})
    duty_day(archivist, "2026-12-04", duty="namesake")
    first_week = archivist.activity("课堂", "2026-12-05")
    archivist.activity("课堂", "2026-12-12", series=first_week)

    root = unpack(archivist.export(duties="monthly"), tmp_path)

    items = catalogue(root)
    assert [(item["title"], item["day"]) for item in items] == [
        ("值班（2026年11月）", "20261130"),
        ("值班、接待（2026年12月）", "20261202"),
        ("值班（2026年12月）", "20261204"),
        ("课堂（2026年12月）", "20261212"),
    ]
    text = item_text(root, items[1])
    for expected in ("受益群众120", "宣传册×120", "241.00", "来访两人", "2026-12-01合影"):
        assert expected in text
    assert "2026-12-03" not in text


def test_a_month_keeps_the_form_in_which_it_was_first_archived(archivist, tmp_path):
    duty_day(archivist, "2026-11-02"), duty_day(archivist, "2026-11-03")
    archivist.export()
    archivist.database.archives.update_many({}, {"$unset": {"duties": ""}})  # as 0.7 stored it
    assert archivist.get(archivist.path).json["duties"] == "daily"
    for day in ("2026-11-04", "2026-12-01", "2026-12-02"):
        duty_day(archivist, day)
    by_month = archivist.export(duties="monthly")

    titles = [item["title"] for item in catalogue(unpack(by_month, tmp_path))]
    assert titles == ["值班", "值班", "值班", "值班（2026年12月）"]
    assert archivist.export(duties="daily") == by_month


def test_an_office_without_a_fonds_number_can_add_one_later(archivist, tmp_path):
    archivist.activity("讲座")
    root = unpack(archivist.export(fonds=" "), tmp_path)
    assert root.name == "2026-activities"
    assert [item["number"] for item in catalogue(root)] == ["WS·2026-D30-ZYF-0001"]
    assert "全宗号内容" in pdf_text(archivist.get(f"{archivist.path}/transfer-form.pdf").data)

    [item] = catalogue(unpack(archivist.export(), tmp_path))
    assert item["number"] == "J001-WS·2026-D30-ZYF-0001"
    assert problem_type(archivist.request(fonds="")) == "fonds-differs"


def test_an_item_costs_few_commands_to_build_and_to_delete(archivist):
    def count_commands():
        archivist.export()
        archivist.service.clock.advance(seconds=1)
        archivist.request()
        # This build also deletes the package that it replaces.
        return count_queries(archivist.database, lambda: build(archivist.service.context))

    archivist.activity("讲座")
    for_one = count_commands()
    for number in range(4):
        archivist.activity(f"讲座{number}")
    assert (count_commands() - for_one) / 4 <= 15
