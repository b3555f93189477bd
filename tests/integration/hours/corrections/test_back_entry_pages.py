"""A single back-entry, as the API submits it, is reviewed on the page of its batch.

A back-entry records hours afterwards for a volunteer who did not check in. FILER, an organiser,
files it for VOLUNTEER (number Vaaa), and ``prove`` uploads its proof.
``office_site.open(who, grants)`` returns a signed-in browser, by default of a county
coordinator. That coordinator is APPROVER. ``#e-<field>`` selects a field's error message.
"""

from typing import Any

import pytest
from webtest import Upload

from shared.office.back_entry_links import BATCHES_URL
from tests.integration.hours.access_matrix.callers import COUNTY, VOLUNTEER
from tests.integration.hours.corrections.voiding import VOIDED, deliver
from tests.integration.hours.office_api import APPROVER, FILER, PDF, PNG
from tests.integration.hours.office_site import (
    ORGANISERS,
    OfficeSite,
    find_form,
    flash_message,
    submit,
)


def file(office_site: OfficeSite) -> Any:
    """File a back-entry for 09:30 to 11:00 and return its page."""
    key = office_site.file().json["back_entry_id"]
    return office_site.open(FILER, ORGANISERS).get(f"/office/back-entries/{key}").follow()


def prove(
    page: Any, name: str = "list.pdf", data: bytes = PDF, kind: str = "application/pdf"
) -> Any:
    form = find_form(page, "sheet")
    form["sheet"] = [Upload(name, data, kind)]
    return submit(form)


def test_organiser_files_a_back_entry_and_a_coordinator_approves_it(
    office_site: OfficeSite,
) -> None:
    page = prove(file(office_site))
    assert flash_message(page) == "Photos added."
    assert not page.html.select("input[name=proof_sha256]"), "the filer cannot approve"
    assert "Another coordinator must approve" in page.text
    browser = office_site.open()
    waiting = browser.get("/office/back-entries")
    assert "王秀英" in waiting.html.select_one("main tbody tr").text
    page = waiting.click(href=page.request.path)
    proof = page.click("Sheet, file 1")
    assert (proof.body, proof.headers["X-Content-Type-Options"]) == (PDF, "nosniff")
    assert proof.headers["Content-Security-Policy"] == "default-src 'none'; sandbox"
    page = submit(find_form(page, "proof_sha256"))
    assert flash_message(page) == "The approved hours are credited."
    assert office_site.service.minutes(VOLUNTEER) == 90


def test_photo_proof_is_shown_on_the_page(office_site: OfficeSite) -> None:
    page = prove(file(office_site), "list.png", PNG, "image/png")
    image = page.html.select_one("main img")
    assert image["src"] == f"{page.request.path}/photos/1"
    assert image["alt"]


def test_approval_is_refused_if_the_proof_changed(office_site: OfficeSite) -> None:
    own_page = prove(file(office_site))
    page = office_site.open().get(own_page.request.path)
    prove(own_page, "list.png", PNG, "image/png")
    page = submit(find_form(page, "proof_sha256"))
    assert page.status_int == 412
    assert "Someone else has changed this record" in page.text
    assert office_site.service.minutes(VOLUNTEER) == 0


@pytest.mark.parametrize(
    ("name", "data", "kind"),
    [
        ("list.pdf", b"not a pdf", "application/pdf"),
        ("list.exe", b"MZ\x90\x00", "application/pdf"),
        ("list.pdf", PDF + b"0" * (10 * 1024 * 1024), "application/pdf"),
        ("list.pdf", b"", "application/pdf"),
    ],
)
def test_invalid_proof_is_refused(
    office_site: OfficeSite, name: str, data: bytes, kind: str
) -> None:
    page = prove(file(office_site), name, data, kind)
    assert page.status_int in (413, 422)
    assert page.html.select_one("#e-sheet")
    assert page.html.select_one("input[type=file]"), "the upload form is shown again"


def find_action(page: Any, action: str) -> Any:
    """Return the form that takes this action on the batch."""
    return next(form for form in page.forms.values() if ("do", action) in form.submit_fields())


def test_declining_requires_a_reason(office_site: OfficeSite) -> None:
    path = prove(file(office_site)).request.path
    page = submit(find_action(office_site.open().get(path), "decline"), reason="")
    assert page.status_int == 422
    assert page.html.select_one("a[href$=reason], #e-reason")
    page = submit(find_action(page, "decline"), reason="名单上没有她的名字")
    assert flash_message(page) == "Rejected. The submitter will be notified."
    assert "名单上没有她的名字" in office_site.open().get(path).text
    assert office_site.service.minutes(VOLUNTEER) == 0


def test_filer_and_owner_cannot_decide(office_site: OfficeSite) -> None:
    path = prove(file(office_site)).request.path
    for who in (FILER, VOLUNTEER):
        page = office_site.open(who).get(path)
        assert not page.html.select("input[name=proof_sha256]")
        assert "No back-entries to approve" in office_site.open(who).get("/office/back-entries")
    page = office_site.open(VOLUNTEER).get(path)
    assert "Another coordinator must approve" in page.text
    page = office_site.open(APPROVER, ORGANISERS).get(path)
    assert "Another coordinator must approve" in page.text, "an organiser does not approve"


def test_without_a_proof_nobody_can_approve_and_the_filer_may_withdraw(
    office_site: OfficeSite,
) -> None:
    own_page = file(office_site)
    page = office_site.open().get(own_page.request.path)
    assert "Upload evidence first" in page.text
    assert submit(find_form(page, "proof_sha256")).status_int == 409
    page = submit(find_action(own_page, "withdraw"))
    assert flash_message(page) == "Back-entry withdrawn."
    waiting = office_site.open().get("/office/back-entries")
    assert "No back-entries to approve" in waiting.text
    withdrawn = office_site.open().get("/office/back-entries", {"state": "withdrawn"})
    assert len(withdrawn.html.select("main tbody tr")) == 1


def test_the_link_to_a_line_says_why_a_wider_sheet_stays_closed(office_site: OfficeSite) -> None:
    link = f"/office/back-entries/{office_site.file_with_proof()}"
    of_county = {"organisation_id": COUNTY, "organisation_path": f"/{COUNTY}/"}
    office_site.service.database["back_entry_batches"].update_one({}, {"$set": of_county})
    refused = office_site.open(FILER, ORGANISERS).get(link, status=403)
    refused.mustcontain("also covers other organisations")
    office_site.open().get(link).follow(status=200)


def test_batch_of_a_voided_activity_shows_that_nothing_counts(office_site: OfficeSite) -> None:
    key = office_site.file_with_proof()
    office_site.approve(key)
    batch_id = office_site.service.database["back_entries"].find_one(key)["batch_id"]

    def read_page() -> str:
        page = office_site.open().get(f"{BATCHES_URL}/{batch_id}")
        return " ".join(page.html.select_one("main").text.split())

    assert "1 line · 1 h 30 min" in read_page()
    deliver(office_site, VOIDED)
    assert "0 lines · 0 min · Not counted: 1" in read_page()
