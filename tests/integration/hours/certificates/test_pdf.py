"""The certificate's PDF: its text, layout and signature.

``client.credit_attendance()`` credits VOLUNTEER with 148 minutes in TOWN, and ``client.issue()``
requests that volunteer's certificate for May 2026. The volunteer is 王秀英, number V000123. Today
is 21 November 2026.
"""

from io import BytesIO
from pathlib import Path

import pytest
from click.testing import CliRunner
from pypdf import PdfReader

from deploy.commands.certificate import command
from services.hours.benefits.certificates.domain.signed_text import NotSigned
from services.hours.benefits.certificates.views.signatures import (
    Forged,
    read_key,
    verify_file,
    verify_text,
)
from shared.ids import id_from
from tests.integration.hours.certificates.client import NAMES, TOWN, URL, CertificateClient, text_of
from tests.support.pages import open_browser


def issue_pdf(client: CertificateClient, **body: object) -> bytes:
    response = client.download(client.issue(**body)["number"])
    assert (response.status_code, response.mimetype) == (200, "application/pdf")
    return response.data


def test_pdf_has_extractable_text_with_the_certified_details(client: CertificateClient) -> None:
    client.credit_attendance()
    text = text_of(issue_pdf(client))
    named = ("志愿服务记录证明", "王秀英", "女", "V000123", "敬老院陪伴", "陪伴", "李桂兰")
    for expected_text in (
        *named,
        "2 小时 28 分钟",
        NAMES[TOWN],
        "陈月华",
        "李敏",
        "2026年11月21日",
    ):
        assert expected_text in text, expected_text


def test_letterhead_is_that_of_the_issuers_branch(client: CertificateClient) -> None:
    client.service.database["site"].insert_one({"_id": TOWN, "name": "本级妇女联合会"})
    client.credit_attendance()
    assert "本级妇女联合会" in text_of(issue_pdf(client))


def test_pdf_is_available_in_english(client: CertificateClient) -> None:
    client.credit_attendance()
    text = text_of(issue_pdf(client, language="en"))
    for expected_text in (
        "Certificate of Volunteer Service",
        "Gender: female",
        "2 h 28 min",
        "once",
    ):
        assert expected_text in text, expected_text


def test_font_is_embedded_as_a_subset(client: CertificateClient) -> None:
    client.credit_attendance()
    pdf = issue_pdf(client)
    assert len(pdf) < 150_000
    page, _ = PdfReader(BytesIO(pdf)).pages
    assert [round(float(side)) for side in page.mediabox[2:]] == [595, 842], "A4"
    for font in page["/Resources"]["/Font"].values():
        [inner] = font.get_object()["/DescendantFonts"]
        descriptor = inner.get_object()["/FontDescriptor"].get_object()
        assert "+" in font.get_object()["/BaseFont"], "a subset"
        assert descriptor["/FontFile3"].get_object().get_data()


@pytest.mark.slow
def test_long_certificate_repeats_the_table_header_on_each_page(client: CertificateClient) -> None:
    for day in range(28):
        for name, clock in (("a", "09:00"), ("b", "14:00")):
            end = f"{int(clock[:2]) + 2}:00"
            client.credit_attendance(
                name=f"{name}{day}", day=day, check_in=clock, check_out=end, shift=(clock, end)
            )
    certificate = client.issue()
    pages = [
        page.extract_text()
        for page in PdfReader(BytesIO(client.download(certificate["number"]).data)).pages
    ]
    assert len(pages) > 2
    for number, text in enumerate(pages, start=1):
        assert f"第 {number} 页，共 {len(pages)} 页" in text
        assert certificate["number"] in text
    assert all("日期与时间" in text for text in pages[1:])
    assert sum(text.count("敬老院陪伴") for text in pages[1:]) == 56
    assert "112 小时" in "".join(pages)


def test_character_missing_from_the_font_is_marked_and_emoji_are_omitted(
    client: CertificateClient,
) -> None:
    client.credit_attendance(activity_title="春游😀\U00030000活动", role="领\n队\x07")
    text = text_of(issue_pdf(client))
    assert "春游〓活动" in text
    assert "领 队" in text


def test_the_qr_code_leads_to_the_check_page(client: CertificateClient) -> None:
    client.credit_attendance()
    certificate = client.issue()
    code = certificate["code"].replace(" ", "")
    assert certificate["check_url"] == f"{URL}/certificates/{certificate['number']}?c={code}"
    assert client.api.get(certificate["check_url"].removeprefix(URL)).status_code == 200


@pytest.mark.slow
def test_changed_pdf_fails_verification(client: CertificateClient, tmp_path: Path) -> None:
    """Change every byte near both ends, and a sample of those between."""
    client.credit_attendance()
    certificate = client.issue()
    pdf = client.download(certificate["number"]).data
    pem = client.api.get(f"/api/v1/certificates/keys/{certificate['key_id']}.pem").data
    key = read_key(pem)
    assert "王秀英，V000123" in verify_file(pdf, key)
    places = [*range(300), *range(300, len(pdf) - 300, 211), *range(len(pdf) - 300, len(pdf))]
    for place in places:
        forged = pdf[:place] + bytes([pdf[place] ^ 1]) + pdf[place + 1 :]
        with pytest.raises((Forged, NotSigned)):
            verify_file(forged, key)
    for forged in (pdf[:-1], pdf + b"\n", pdf + pdf, b"", pdf[10:]):
        with pytest.raises((Forged, NotSigned)):
            verify_file(forged, key)


def test_pdf_is_verified_offline_with_the_public_key(
    client: CertificateClient, tmp_path: Path
) -> None:
    client.credit_attendance()
    certificate = client.issue()
    files = {
        "paper.pdf": client.download(certificate["number"]).data,
        "key.pem": client.api.get(f"/api/v1/certificates/keys/{certificate['key_id']}.pem").data,
        "other.pem": _other_key(client),
    }
    for name, content in files.items():
        (tmp_path / name).write_bytes(content)
    row = client.service.database["certificates"].find_one({"_id": certificate["number"]})
    assert row is not None
    (tmp_path / "text").write_text(row["text"] + "\n", encoding="utf-8")
    for what in (str(tmp_path / "paper.pdf"), str(tmp_path / "text"), row["text"]):
        result = CliRunner().invoke(command, ["check", what, "--key", str(tmp_path / "key.pem")])
        assert (result.exit_code, "GENUINE 真实" in result.output) == (0, True), result.output
        assert "服务时间：148 分钟" in result.output
    more = row["text"].replace("148", "948")
    for what, key in ((more, "key.pem"), (row["text"], "other.pem"), ("x", "key.pem")):
        result = CliRunner().invoke(command, ["check", what, "--key", str(tmp_path / key)])
        assert (result.exit_code, "NOT GENUINE" in result.output) == (1, True), result.output


def test_a_paper_copy_is_verified_offline_with_the_text_on_its_verification_page(
    client: CertificateClient,
) -> None:
    client.credit_attendance()
    url = client.issue()["check_url"].removeprefix(URL)
    offline = open_browser(client.api.application).get(url).html.find(id="offline")
    key = read_key(client.api.get(offline.a["href"]).data)
    assert "期间：2026-05-03 至 2026-05-03" in verify_text(offline.textarea.text, key)


def test_a_certificate_of_an_earlier_release_keeps_the_period_printed_on_it(
    client: CertificateClient,
) -> None:
    client.credit_attendance()
    certificate = client.issue()
    assert "于2026年5月3日参加" in text_of(client.download(certificate["number"]).data)
    client.service.database["certificates"].update_one({}, {"$unset": {"served": 1}})
    for text in (
        text_of(client.download(certificate["number"]).data),
        client.api.get(certificate["check_url"].removeprefix(URL)).text,
    ):
        assert "2026年5月1日至2026年5月31日" in text


def test_public_key_is_public_and_an_unknown_one_returns_404(client: CertificateClient) -> None:
    client.credit_attendance()
    certificate = client.issue()
    result = client.api.get(f"/api/v1/certificates/keys/{certificate['key_id']}").get_json()
    assert (result["organisation_id"], result["name"]) == (TOWN, NAMES[TOWN])
    assert result["pem"].startswith("-----BEGIN PUBLIC KEY-----")
    assert client.api.get("/api/v1/certificates/keys/0000").status_code == 404


def test_only_the_holder_downloads_the_pdf(client: CertificateClient) -> None:
    client.credit_attendance()
    number = client.issue()["number"]
    assert client.download(number, by=id_from("x")).status_code == 404
    assert client.api.get(f"/api/v1/certificates/{number}.pdf").status_code == 401
    assert client.download("20261121-0000000000").status_code == 404


def _other_key(client: CertificateClient) -> bytes:
    key_id = client.store.keys.signer("0" * 24).key_id
    return client.api.get(f"/api/v1/certificates/keys/{key_id}.pem").data
