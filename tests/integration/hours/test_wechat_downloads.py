"""WeChat hands a download's URL to a browser that has none of its cookies.

The service therefore redirects WeChat to a short-lived link that works without signing in.
``office_site.open()`` returns a browser signed in as the coordinator APPROVER;
``office_site.api`` has no cookies and stands for the external browser. ``path`` is the URL of an
uploaded PDF (PROOF).
"""

import io
import zipfile
from datetime import timedelta

import pytest

from shared.storage import downloads, revocations
from shared.web import revocation_cache
from tests.integration.hours.office_api import APPROVER, PDF

WECHAT = {"User-Agent": "Mozilla/5.0 (Linux; Android 14) Mobile MicroMessenger/8.0.50"}
PROOF = PDF + bytes(range(251)) * 9_000  # large enough to be stored in three chunks


@pytest.fixture
def path(office_site):
    back_entry_id = office_site.file().json["back_entry_id"]
    office_site.upload_proof(back_entry_id, PROOF)
    return f"/office/back-entries/batches/{back_entry_id}/photos/1"


def test_link_downloads_the_file_without_cookies_and_grants_no_other_access(office_site, path):
    wechat = office_site.open()
    link = wechat.get(path, headers=WECHAT, status=303).location
    button = wechat.get(link, headers=WECHAT).html.select_one("main a.btn")["href"]
    assert wechat.get(button, headers=WECHAT).body == PROOF
    handed_over = office_site.api.get(link)
    assert (handed_over.mimetype, handed_over.data) == ("application/pdf", PROOF)
    assert "sandbox" in handed_over.headers["Content-Security-Policy"]
    assert office_site.api.get(path).location.startswith("/sign-in")
    assert office_site.api.get(link[:-1]).status_code == 404
    stored = repr(list(office_site.service.database[downloads.COLLECTION].find()))
    assert "signatures" not in stored
    assert link.rpartition("=")[2] not in stored


def test_export_requested_by_a_form_gets_a_download_link(office_site):
    form = office_site.open().get("/office/reports/export").forms["export-form"]
    link = form.submit(headers=WECHAT, status=303).location
    assert (
        "xl/workbook.xml" in zipfile.ZipFile(io.BytesIO(office_site.api.get(link).data)).namelist()
    )


def test_other_browsers_and_embedded_pictures_get_the_file_directly(office_site, path):
    for headers in ({}, {**WECHAT, "Accept": "image/webp,*/*"}):
        assert office_site.open().get(path, headers=headers).body == PROOF


def test_links_expire_and_only_the_latest_are_kept(office_site, path, monkeypatch):
    monkeypatch.setattr(downloads, "MAX_FILES_PER_PERSON", 1)
    links = [office_site.open().get(path, headers=WECHAT).location for _ in range(2)]
    assert [office_site.api.get(link).status_code for link in links] == [404, 200]
    office_site.service.clock.advance(minutes=5)
    assert "下载链接已失效" in office_site.api.get(links[1]).text


def test_link_stops_working_when_its_owners_sessions_are_revoked(office_site, path, monkeypatch):
    monkeypatch.setattr(revocation_cache, "RELOAD_SECONDS", 0)
    link = office_site.open(APPROVER).get(path, headers=WECHAT).location
    soon = (office_site.service.clock() + timedelta(seconds=1)).isoformat()
    ended = {
        "volunteer_id": APPROVER,
        "session_id": None,
        "before": soon,
        "until": "2099-01-01T00:00Z",
    }
    revocations.save_revocations(office_site.service.database, [ended])
    assert office_site.api.get(link).status_code == 404
    office_site.service.database[revocations.COLLECTION].delete_many({})
    assert office_site.api.get(link).status_code == 200
