"""Coordinators print certificates at the counter.

``client.credit_attendance()`` credits VOLUNTEER (王秀英 of TOWN) with 148 minutes on 3 May 2026.
LEADER (李桂兰) has no hours. The coordinator is 周雅静. Today is 21 November 2026.
"""

from io import BytesIO
from typing import Any

import pytest
from pypdf import PdfReader
from werkzeug.test import TestResponse

from services.hours.core.ledger.domain.imported import build_import
from shared.contracts.volunteers import VolunteerRegistered
from shared.ids import id_from
from shared.storage.outbox import unpack_events
from tests.integration.hours.certificates.client import (
    COORDINATOR,
    LEADER,
    OTHER,
    PATHS,
    TOWN,
    CertificateClient,
    text_of,
)
from tests.integration.hours.service import person
from tests.support.database_commands import count_queries
from tests.unit.hours.attendances import VOLUNTEER

PRINTS = "/api/v1/certificates/prints"
IMPORTED = id_from("imported")


@pytest.fixture(autouse=True)
def staff_and_imported_volunteer(client: CertificateClient) -> None:
    client.service.replicate(
        VolunteerRegistered,
        person(COORDINATOR, PATHS[TOWN], name="周雅静", number="V3"),
        person(IMPORTED, PATHS[TOWN], name="赵春梅", number="V4", identified=False),  # no ID number
    )


def import_hours(client: CertificateClient, day: str | None, minutes: int) -> None:
    decision = {
        "volunteer_id": IMPORTED,
        "import_id": "i",
        "organisation_id": TOWN,
        "organisation_path": PATHS[TOWN],
        "submitted_by": LEADER,
        "approved_by": COORDINATOR,
    }
    row = {"key": day, "date": day, "title": None, "source": "台账", "honorary": False}
    at = client.service.clock()
    journal = build_import(
        id_from(str(day)), decision, {**row, "minutes": minutes}, at, client.service.context.zone
    )
    client.service.database["journals"].insert_one(dict(journal))


def request_print(
    client: CertificateClient, *ids: str, path: str = PATHS[TOWN], **body: Any
) -> TestResponse:
    headers = client.coordinator(path)
    return client.api.post(PRINTS, json={"volunteer_ids": ids, **body}, headers=headers)


def download(client: CertificateClient, response: TestResponse) -> TestResponse:
    url = f"{PRINTS}/{response.get_json()['print_id']}.pdf"
    return client.api.get(url, headers=client.coordinator())


def test_selection_gives_one_pdf_and_names_the_person_without_hours(
    client: CertificateClient,
) -> None:
    client.credit_attendance()
    import_hours(client, "2009", 600)
    response = request_print(client, IMPORTED, LEADER, VOLUNTEER, IMPORTED)
    assert response.status_code == 201, response.text
    body = response.get_json()
    assert [(row["name"], row["from"], row["to"], row["minutes"]) for row in body["items"]] == [
        ("赵春梅", "2009-01-01", "2026-11-21", 600),
        ("王秀英", "2026-05-03", "2026-11-21", 148),
    ]
    assert body["skipped"] == [{"volunteer_id": LEADER, "name": "李桂兰", "reason": "no_hours"}]
    pages = PdfReader(BytesIO(download(client, response).data)).pages
    for page, name in zip(pages[::2], ("赵春梅", "王秀英"), strict=True):
        for text in (name, "由 周雅静 代为开具", "第 1 页，共 2 页"):
            assert text in page.extract_text()
    [record] = client.service.database["certificate_prints"].find()
    assert [event["data"] for event in unpack_events(record["outbox"])] == [
        {
            "reader_id": COORDINATOR,
            "volunteer_ids": sorted([IMPORTED, VOLUNTEER]),
            "action": "certificate",
        }
    ]


@pytest.mark.parametrize(
    ("dates", "when"),
    [
        (["2009"], "于2009年"),
        (["2019-03", "2009", "2009-05-02"], "于2009年至2019年3月"),
        (["2009", None], ""),
    ],
)
def test_the_sentence_has_one_total_and_only_dates_that_were_recorded(
    client: CertificateClient, dates: list[str | None], when: str
) -> None:
    for day in dates:
        import_hours(client, day, 60)
    pdf = download(client, request_print(client, IMPORTED)).data
    text = "".join(PdfReader(BytesIO(pdf)).pages[0].extract_text().split())
    assert f"V4{when}参加志愿服务，服务时间共计{len(dates)}小时" in text
    assert "1月1日" not in text


def test_imported_days_are_times_served_except_on_a_certificate_issued_without_them(
    client: CertificateClient,
) -> None:
    """Up to release 0.5, imported lines had no ``attendances`` and the sentence no count."""
    for day in ("2019-03-05", "2019-03-06"):
        import_hours(client, day, 60)
    response = request_print(client, IMPORTED)

    def read_sentence() -> str:
        return "".join(text_of(download(client, response).data).split())

    assert "参加志愿服务2次，服务时间共计2小时" in read_sentence()
    certificates = client.service.database["certificates"]
    certificates.update_one({}, {"$unset": {"imported.$[].attendances": 1}})
    assert "参加志愿服务，服务时间共计2小时" in read_sentence()


def test_period_of_ten_years_leaves_out_older_hours(client: CertificateClient) -> None:
    import_hours(client, "2009", 600)
    import_hours(client, "2019-03", 90)
    [item] = request_print(client, IMPORTED, **{"from": "2016-11-21"}).get_json()["items"]
    assert (item["from"], item["minutes"]) == ("2016-11-21", 90)


def test_open_period_includes_undated_hours_and_names_the_coordinator_to_a_verifier(
    client: CertificateClient,
) -> None:
    import_hours(client, None, 300)
    request_print(client, IMPORTED)
    own = client.api.get("/api/v1/certificates", headers=client.bearer(IMPORTED))
    [certificate] = own.get_json()["items"]
    printed = client.verify(certificate)["certificate"]
    assert (printed["minutes"], printed["printed_by"]) == (300, "周雅静")


@pytest.mark.parametrize(
    ("ids", "more", "problem"),
    [
        ([VOLUNTEER], {"path": PATHS[OTHER]}, "out-of-scope"),
        ([LEADER], {}, "nothing-to-certify"),
        ([VOLUNTEER, "0" * 24], {}, "no-such-volunteer"),
        ([VOLUNTEER], {"to": "2026-11-22"}, "certificate-period-invalid"),
    ],
)
def test_refused_print_issues_nothing(
    client: CertificateClient, ids: list[str], more: dict[str, str], problem: str
) -> None:
    client.credit_attendance()
    assert request_print(client, *ids, **more).get_json()["type"] == f"/problems/{problem}"
    assert not client.service.database["certificates"].count_documents({})


def test_pdf_leaves_out_a_certificate_whose_hours_were_reversed(client: CertificateClient) -> None:
    client.credit_attendance()
    import_hours(client, "2009", 600)
    response = request_print(client, VOLUNTEER, IMPORTED)
    client.reverse()
    text = text_of(download(client, response).data)
    assert "赵春梅" in text
    assert "王秀英" not in text


def test_a_print_costs_the_same_commands_for_two_people_and_for_eight(
    client: CertificateClient,
) -> None:
    ids = [id_from("holder", str(index)) for index in range(8)]
    for index, key in enumerate(ids):
        profile = person(key, PATHS[TOWN], name="孙桂芳", number=f"V1{index}")
        client.service.replicate(VolunteerRegistered, profile)
        for day in range(index % 3 + 1):
            client.credit_attendance(name=f"{index}-{day}", day=day, volunteer_id=key)

    def print_and_download(holder_ids: list[str]) -> None:
        response = request_print(client, *holder_ids)
        assert [(row["volunteer_id"], row["minutes"]) for row in response.get_json()["items"]] == [
            (key, 148 * (index % 3 + 1)) for index, key in enumerate(holder_ids)
        ]
        assert download(client, response).status_code == 200

    print_and_download(ids)  # creates the signing key and fills the caches
    database = client.service.database
    few = count_queries(database, lambda: print_and_download(ids[:2]))
    assert count_queries(database, lambda: print_and_download(ids)) == few
