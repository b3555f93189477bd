"""Issuing certificates: the legally required contents, the issuer, and refusals.

Order 67 is the Ministry of Civil Affairs' regulation on volunteer service records and
certificates. Notice 149 is 民发〔2015〕149号, on issuing such certificates.

``client.credit_attendance()`` credits VOLUNTEER with 148 minutes in TOWN, and ``client.issue()``
requests that volunteer's certificate for May 2026. ``client.verify`` returns the result of the
public check. TOWN and OTHER are organisations under COUNTY. Signatories are the responsible person,
the handler and the contact printed on a certificate. Today is 21 November 2026.
"""

from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from zoneinfo import ZoneInfo

import pytest

from services.hours.benefits.certificates.domain.certificate import CertificateRequest
from services.hours.benefits.certificates.operations.issuing import issue_certificates
from services.hours.oversight.public_notices.operations import open_new_notices
from shared.context import command_key
from shared.contracts.volunteers import OrganisationChanged
from shared.ids import id_from
from shared.security.auth import Identity
from shared.storage.kernel import RESPONSES
from tests.integration.hours.certificates.client import (
    COUNTY,
    NAMES,
    OTHER,
    PATHS,
    SIGNATORIES,
    TOWN,
    CertificateClient,
    text_of,
)
from tests.integration.hours.service import organisation
from tests.support.contexts import make_context
from tests.support.settable_clock import SettableClock
from tests.unit.hours.attendances import VOLUNTEER


def test_order_67_article_14_volunteer_gets_a_certificate_free_of_charge(
    client: CertificateClient,
) -> None:
    client.credit_attendance()
    certificate = client.issue()
    assert certificate["minutes"] == 148
    assert not {"price", "fee"} & certificate.keys()
    assert client.request_issue(volunteer_id="b" * 24).status_code == 422


def test_order_67_article_14_only_the_owner_gets_a_certificate(client: CertificateClient) -> None:
    """Callers can neither issue nor download another volunteer's certificate."""
    client.credit_attendance()
    certificate = client.issue()
    other = id_from("somebody else")
    assert client.request_issue(by=other).status_code == 503, "this volunteer is not replicated yet"
    assert client.download(certificate["number"], by=other).status_code == 404
    assert client.api.post("/api/v1/certificates", json={}).status_code == 401


def test_order_67_article_5_the_person(client: CertificateClient) -> None:
    """The certificate states the name, sex and volunteer number, but no identity number."""
    client.credit_attendance()
    facts = client.verify(client.issue())["certificate"]
    assert facts["person"] == {"name": "王秀英", "sex": "female", "number": "V000123"}
    assert client.verify(client.issue(show_sex=False))["certificate"]["person"]["sex"] is None


def test_order_67_articles_7_and_15_the_services(client: CertificateClient) -> None:
    """Each service lists its activity, date, place, role, time, unit and person in charge."""
    client.credit_attendance()
    [line] = client.verify(client.issue())["certificate"]["services"]
    assert line == {
        "date": "2026-05-03",
        "spans": [["2026-05-03T01:02:00.000+00:00", "2026-05-03T03:30:00.000+00:00"]],
        "title": "敬老院陪伴",
        "role": "陪伴",
        "place": "城东街道敬老院",
        "in_charge": "李桂兰",
        "unit": NAMES[TOWN],
        "minutes": 148,
        "back_entry": False,
        "in_notice": True,
    }


def test_notice_149_number_issuer_persons_contact_and_date(client: CertificateClient) -> None:
    """民发〔2015〕149号. Signatories are the organisation's own, or inherited from its parent."""
    client.credit_attendance()
    certificate = client.issue()
    assert certificate["issuer"] == {"name": NAMES[TOWN], **SIGNATORIES}
    assert certificate["issued_on"] == "2026-11-21"
    assert certificate["number"].startswith("20261121-")
    own = {"responsible": "赵敏芝", "handler": "孙红", "contact": "城东街 1 号", "name": "城东妇联"}
    assert client.set_signatories(TOWN, **own).status_code == 200
    assert client.issue()["issuer"] == own
    assert client.verify(certificate)["certificate"]["issuer"]["responsible"] == "陈月华", (
        "issued certificates do not change"
    )


def test_notice_149_the_recording_organisation_certifies(client: CertificateClient) -> None:
    client.credit_attendance(name="1", unit=TOWN)
    client.credit_attendance(name="2", day=1, unit=OTHER)
    certificate = client.request_issue().get_json()["items"]
    assert {(item["issuer_id"], item["minutes"]) for item in certificate} == {
        (TOWN, 148),
        (OTHER, 148),
    }
    assert len({item["key_id"] for item in certificate}) == 2
    assert client.issue(organisation_id=OTHER)["issuer_id"] == OTHER


def test_notice_149_a_superior_unit_certifies_for_one_that_was_closed(
    client: CertificateClient,
) -> None:
    client.credit_attendance()
    closed = organisation(NAMES[TOWN], PATHS[TOWN], revision=2, status="closed")
    client.service.replicate(OrganisationChanged, closed)
    certificate = client.issue()
    assert (certificate["issuer_id"], certificate["issuer"]["name"]) == (COUNTY, NAMES[COUNTY])
    [line] = client.verify(certificate)["certificate"]["services"]
    assert line["unit"] == NAMES[TOWN], "the recording organisation is still named"


def test_notice_149_issuing_requires_signatories(client: CertificateClient) -> None:
    client.service.database["issuers"].delete_many({})
    client.credit_attendance()
    response = client.request_issue()
    assert response.status_code == 409
    assert NAMES[TOWN] in response.get_json()["detail"]


def test_certified_hours_match_the_account(client: CertificateClient) -> None:
    client.credit_attendance(name="1")
    client.credit_attendance(name="2", day=1)
    client.credit_attendance(
        name="3", day=2, check_in="13:00", check_out="14:00"
    )  # outside its shift: 0 minutes
    client.reverse("1")
    certificate = client.issue()
    lines = client.verify(certificate)["certificate"]["services"]
    assert [(line["date"], line["minutes"]) for line in lines] == [
        ("2026-05-04", 148),
        ("2026-05-05", 0),
    ]
    account = client.api.get("/api/v1/hours/me", headers=client.bearer(VOLUNTEER)).json
    assert (account["minutes"], account["attendances"]) == (certificate["minutes"], len(lines))


def test_certificate_is_refused_if_no_minute_was_credited(client: CertificateClient) -> None:
    client.credit_attendance(check_in="05:00", check_out="06:00")
    assert client.request_issue().status_code == 409


def test_hours_in_notice_are_marked_and_disputed_hours_are_omitted(
    client: CertificateClient,
) -> None:
    for day, name in enumerate("123"):
        client.credit_attendance(name=name, day=day)
    keys = [f"{id_from('attendance', name)}-000" for name in "12"]
    # Both are on public notice. ``held`` counts objections: none to the first, one to the second.
    held = [{"journal_id": key, "volunteer_id": VOLUNTEER, "held": n} for n, key in enumerate(keys)]
    open_new_notices(context=client.service.context)
    notices = client.service.database["notices"]
    notices.delete_many({})
    due = client.service.context.clock() + timedelta(days=1)
    notices.insert_one({"_id": "page:unit", "lines": held, "due": due})
    certificate = client.issue()
    assert (certificate["minutes"], certificate["left_out"]) == (2 * 148, 1)
    lines = client.verify(certificate)["certificate"]["services"]
    assert [(line["date"], line["in_notice"]) for line in lines] == [
        ("2026-05-03", True),
        ("2026-05-05", False),
    ]
    text = text_of(client.download(certificate["number"]).data)
    assert "公示期内" in text
    assert "另有 1 次服务因公示异议" in text


@pytest.mark.parametrize("is_opened", [False, True])
@pytest.mark.parametrize(("days", "is_marked"), [(0, True), (10, False)])
def test_the_mark_of_public_notice_does_not_wait_for_the_worker(
    client: CertificateClient, clock: SettableClock, is_opened: bool, days: int, is_marked: bool
) -> None:
    client.credit_attendance()
    if is_opened:
        open_new_notices(context=client.service.context)
    clock.advance(days=days)
    [line] = client.verify(client.issue())["certificate"]["services"]
    assert line["in_notice"] is is_marked


def test_several_in_and_out_pairs_of_a_shift_are_one_service(client: CertificateClient) -> None:
    pairs = (("a", "09:00", "10:00"), ("b", "10:30", "11:30"))
    for name, came, left in pairs:
        client.credit_attendance(name=name, check_in=came, check_out=left, shift_id="s" * 24)
    [line] = client.verify(client.issue())["certificate"]["services"]
    assert (line["minutes"], len(line["spans"])) == (120, 2)


def test_period_is_inclusive_and_in_local_time(client: CertificateClient) -> None:
    night = ("00:10", "01:10")
    client.credit_attendance(
        name="1", check_in="00:10", check_out="01:10", shift=night
    )  # 2 May, 16:10 in UTC
    assert client.issue(**{"from": "2026-05-03", "to": "2026-05-03"})["minutes"] == 60
    for first, last in (("2026-05-01", "2026-05-02"), ("2026-05-04", "2026-05-31")):
        assert client.request_issue(**{"from": first, "to": last}).status_code == 409


def test_volunteer_can_select_activities(client: CertificateClient) -> None:
    client.credit_attendance(name="1")
    client.credit_attendance(name="2", day=1, activity_id=id_from("activity", "b"))
    assert client.issue(activity_ids=[id_from("activity", "b")])["minutes"] == 148
    assert client.request_issue(activity_ids=["0" * 24]).status_code == 409


def test_retry_returns_the_same_certificate(client: CertificateClient) -> None:
    client.credit_attendance()
    first = client.issue(key="mine-1")
    assert client.issue(key="mine-1") == first
    client.service.database[RESPONSES].delete_many({})  # as after a crash before responding
    assert client.issue(key="mine-1") == first
    assert client.issue(key="mine-2")["number"] != first["number"]
    assert client.service.database["certificates"].count_documents({}) == 2


def test_concurrent_retries_issue_one_certificate(
    client: CertificateClient,
) -> None:
    client.credit_attendance()
    request = CertificateRequest(date(2026, 5, 1), date(2026, 5, 31), "zh")
    volunteer = Identity(VOLUNTEER, "V000123")

    def make(_: int) -> str:
        command_key.set("c" * 24)
        zone, clock = ZoneInfo("Asia/Shanghai"), client.service.clock
        [certificate] = issue_certificates(
            request, by=volunteer, context=make_context(store=client.store, zone=zone, clock=clock)
        )
        return str(certificate["code"])

    with ThreadPoolExecutor(8) as many:
        assert len(set(many.map(make, range(16)))) == 1
    assert client.service.database["certificates"].count_documents({}) == 1


@pytest.mark.parametrize(
    "body",
    [
        {"from": "1026-01-01", "to": "2026-05-31"},
        {"from": "2016-11-20", "to": "2026-11-20"},
        {"from": "2026-05-31", "to": "2026-05-01"},
        {"from": "2026-05-01", "to": "2026-11-22"},
        {"from": "0001-01-01", "to": "9999-12-31"},
        {"from": "May", "to": "2026-05-31"},
        {"from": "2026-05-01"},
        {"language": "fr"},
        {"activity_ids": []},
        {"activity_ids": ["x"]},
        {"show_sex": "yes"},
        {"minutes": 5},
    ],
)
def test_invalid_request_is_refused_and_issues_nothing(
    client: CertificateClient, body: dict[str, object]
) -> None:
    client.credit_attendance()
    base = {} if "from" in body and "to" not in body else {"from": "2026-05-01", "to": "2026-05-31"}
    response = client.api.post(
        "/api/v1/certificates", json={**base, **body}, headers=client.bearer(VOLUNTEER)
    )
    assert response.status_code == 422, response.text
    assert client.service.database["certificates"].count_documents({}) == 0


def test_period_of_ten_years_is_accepted(client: CertificateClient) -> None:
    client.credit_attendance()
    assert client.issue(**{"from": "2016-11-22", "to": "2026-11-21"})["minutes"] == 148


def test_period_without_hours_is_refused(client: CertificateClient) -> None:
    assert client.request_issue().status_code == 409
    assert client.request_issue(**{"from": "0002-01-01", "to": "0005-01-01"}).status_code == 409


@pytest.mark.slow
def test_issuing_is_rate_limited(client: CertificateClient) -> None:
    client.credit_attendance()
    statuses = [client.request_issue().status_code for _ in range(61)]
    assert statuses[:60] == [201] * 60
    assert statuses[60] == 429
    assert "Retry-After" in client.request_issue().headers


def test_own_certificates_are_paginated_newest_first(client: CertificateClient) -> None:
    client.credit_attendance()
    certificate = []
    for _ in range(3):
        certificate.append(client.issue()["number"])
        client.service.clock.advance(minutes=1)
    headers = client.bearer(VOLUNTEER)
    first = client.api.get("/api/v1/certificates?limit=2", headers=headers).get_json()
    cursor = {"cursor": first["next_cursor"]}
    rest = client.api.get("/api/v1/certificates", query_string=cursor, headers=headers).get_json()
    numbers = [item["number"] for item in first["items"] + rest["items"]]
    assert (numbers, rest["next_cursor"]) == (certificate[::-1], None)
    nobody = client.api.get("/api/v1/certificates", headers=client.bearer(id_from("x"))).get_json()
    assert nobody["items"] == []


def test_only_a_coordinator_in_scope_sets_signatories(client: CertificateClient) -> None:
    path = f"/api/v1/certificates/issuers/{TOWN}"
    for headers in (client.bearer(VOLUNTEER), client.coordinator(PATHS[OTHER])):
        assert client.api.put(path, json=SIGNATORIES, headers=headers).status_code == 403
    assert client.set_signatories("0" * 24).status_code == 404
    assert client.set_signatories(TOWN, contact="").status_code == 422
