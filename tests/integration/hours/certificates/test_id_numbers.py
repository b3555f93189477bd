"""An ID number is printed on the one download that brings a ticket, and is nowhere else.

``client.credit_attendance()`` credits VOLUNTEER (王秀英 of TOWN) with 148 minutes. LEADER is the
administrator at the counter.
"""

from typing import Any

import pytest
from werkzeug.test import TestResponse

from services.hours.benefits.certificates.views.signatures import read_key, verify_file
from shared.security.identity_tickets import RELEASE_URL
from tests.integration.hours.certificates.client import (
    ID_NUMBER,
    LEADER,
    URL,
    CertificateClient,
    text_of,
)
from tests.unit.hours.attendances import VOLUNTEER

ENDING = ID_NUMBER[-6:]  # which proves who she is at sign-in
WECHAT = {"User-Agent": "MicroMessenger/8.0"}


def download(client: CertificateClient, number: str, ticket: str) -> TestResponse:
    headers = client.bearer(VOLUNTEER) | {"Idempotency-Key": "k"}
    url = f"/api/v1/certificates/{number}.pdf"
    return client.api.post(url, json={"identity_ticket": ticket}, headers=headers)


def release_form(page: Any) -> Any:
    return next((form for form in page.forms.values() if form.action == RELEASE_URL), None)


def dump(client: CertificateClient) -> str:
    database = client.service.database
    return str([list(database[name].find()) for name in database.list_collection_names()])


def test_only_the_signed_file_of_that_download_has_the_number(client: CertificateClient) -> None:
    client.credit_attendance()
    certificate = client.issue()
    ticket = client.sign_ticket()
    pdf = download(client, certificate["number"], ticket).data
    assert f"公民身份号码：{ID_NUMBER}" in text_of(pdf)
    key = read_key(client.api.get(f"/api/v1/certificates/keys/{certificate['key_id']}.pem").data)
    elsewhere = [
        verify_file(pdf, key),
        text_of(client.download(certificate["number"]).data),
        str(client.verify(certificate)),
        client.api.get(certificate["check_url"].removeprefix(URL)).text,
        dump(client),
    ]
    for text in elsewhere:
        assert "王秀英" in text
        assert ENDING not in text
        assert ticket not in text


@pytest.mark.parametrize(
    ("ticket", "problem"),
    [
        ({"by": LEADER}, "identity-ticket-invalid"),
        ({"purpose": "handover"}, "identity-ticket-invalid"),
        ({"holder": LEADER}, "holder-not-in-ticket"),
    ],
)
def test_ticket_of_another_caller_purpose_or_holder_is_refused(
    client: CertificateClient, ticket: dict[str, Any], problem: str
) -> None:
    client.credit_attendance()
    response = download(client, client.issue()["number"], client.sign_ticket(**ticket))
    assert response.get_json()["type"] == f"/problems/{problem}"


def test_ticket_expires_and_opens_no_invalid_certificate(client: CertificateClient) -> None:
    client.credit_attendance()
    number = client.issue()["number"]
    ticket = client.sign_ticket()
    client.reverse()
    assert download(client, number, ticket).status_code == 409
    client.service.clock.advance(seconds=601)
    assert download(client, number, ticket).status_code == 422


def test_her_list_leads_to_the_ticket_and_wechat_gets_a_link_to_the_file(
    client: CertificateClient,
) -> None:
    client.credit_attendance()
    client.issue()
    browser = client.browse(client.bearer(VOLUNTEER))
    form = release_form(browser.get("/my/certificates"))
    assert (form["purpose"].value, form["volunteer_ids"].value) == ("certificate", VOLUNTEER)
    fields = {"csrf": form["csrf"].value}
    browser.post(form["next"].value, fields, status=422)
    fields["identity_ticket"] = client.sign_ticket()
    link = browser.post(form["next"].value, fields, headers=WECHAT, status=303).location
    assert ID_NUMBER in text_of(client.api.get(link).data)
    assert ENDING not in dump(client)


@pytest.mark.parametrize("role", ["administrator", "coordinator"])
def test_counter_offers_id_numbers_to_an_administrator(
    client: CertificateClient, role: str
) -> None:
    client.credit_attendance()
    who = (LEADER, [(role, "/")])
    record = client.api.post(
        "/api/v1/certificates/prints",
        json={"volunteer_ids": [VOLUNTEER]},
        headers=client.bearer(*who),
    ).get_json()
    browser = client.browse(client.bearer(*who))
    page = browser.get(f"/office/hours/certificates/prints/{record['print_id']}")
    form = release_form(page)
    if role == "coordinator":
        assert form is None
        assert "请系统管理员代为开具" in page
        return
    assert form["volunteer_ids"].value == VOLUNTEER
    fields = {"csrf": form["csrf"].value, "identity_ticket": client.sign_ticket(by=LEADER)}
    assert ID_NUMBER in text_of(browser.post(form["next"].value, fields).body)
    assert ENDING not in text_of(page.click("下载 PDF").body)
