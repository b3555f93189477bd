"""Pages on which a volunteer issues and downloads certificates.

``site.open(who, grants)`` returns a signed-in browser, by default of VOLUNTEER without roles.
OTHER is another user, and ``None`` an anonymous visitor. ``signed`` is the same site, ready to
issue certificates. MAY is the request page for 1 to 4 May; ``forms[1]`` is its form that issues
the certificate.
"""

from io import BytesIO
from typing import Any

import pytest
from pypdf import PdfReader

from shared.ids import id_from
from tests.integration.hours.access_matrix.callers import COUNTY, ELSEWHERE, OTHER, TOWN
from tests.integration.hours.volunteer_site import VolunteerSite

SIGNATORIES = {"responsible": "陈月华", "handler": "李敏", "contact": "人民路 12 号，0571-88001234"}
MAY = "/my/certificates/new?from=2026-05-01&to=2026-05-04"


@pytest.fixture
def signed(site: VolunteerSite, api: Any, bearer: Any) -> VolunteerSite:
    """Set the town's signatories and credit two attendances."""
    path = f"/api/v1/certificates/issuers/{TOWN}"
    county = bearer(OTHER, [("coordinator", f"/{COUNTY}/")])
    assert api.put(path, json=SIGNATORIES, headers=county).status_code == 200
    site.credit_attendance()
    site.credit_attendance(
        "13:00", "14:00", shift=("13:00", "14:00"), name="2",
        activity_id=id_from("activity", "b"), activity_title="社区清洁",
    )  # fmt: skip
    return site


def test_only_the_issuers_coordinator_finds_and_revokes_a_certificate(
    signed: VolunteerSite,
) -> None:
    signed.open().get(MAY).forms[1].submit()
    office, county = (
        "/office/hours/certificates",
        signed.open(OTHER, [("coordinator", f"/{COUNTY}/")]),
    )
    stranger = signed.open(OTHER, [("coordinator", f"/{ELSEWHERE}/")])
    [row] = county.get(office).html.select("#issued tbody tr")
    number = row.select_one("[name=number]")["value"]
    for term in (number.lower(), "王秀英"):
        assert len(county.get(office, {"number": term}).html.select("#issued tbody tr")) == 1
        assert not stranger.get(office, {"number": term}).html.select("#issued tbody tr")
    assert not county.get(office, {"number": "无此人"}).html.select("#issued tbody tr")

    form = next(form for form in county.get(office).forms.values() if "reason" in form.fields)
    form["reason"] = "单位名称有误"
    [row] = form.submit().follow().html.select("#issued tbody tr")
    assert row.select_one(".badge").text == "已撤销"
    assert "单位名称有误" in row.text
    assert not row.select("form")


def test_pages_say_when_there_are_no_certificates_or_hours(site: VolunteerSite) -> None:
    page = site.open().get("/my/certificates")
    assert "您还没有开具过证明" in page.text
    assert "没有可开具证明的服务" in page.click("开具新的证明").text


def test_volunteer_issues_and_downloads_a_certificate_that_anyone_can_verify(
    signed: VolunteerSite,
) -> None:
    page = signed.open().get(MAY)
    assert "敬老院陪伴" in page.text
    assert "2026年5月1日 – 2026年5月4日" in page.html.select_one("#period").text
    result_page = page.forms[1].submit().follow()
    assert "已开具 1 份证明" in result_page.text
    assert "2026年5月3日" in result_page.text
    assert "2026-05-0" not in result_page.html.get_text(), "dates are formatted as in the PDF"
    paper = result_page.click("下载 PDF")
    assert paper.content_type == "application/pdf"
    text = "".join(page.extract_text() for page in PdfReader(BytesIO(paper.body)).pages)
    assert "社区清洁" in text
    address = result_page.html.find("a", string="查验页面")["href"]
    checked = signed.open(None).get(address.removeprefix("http://kindhours.test"))
    assert "有效" in checked.text
    signed.open(OTHER).get(paper.request.path, status=404)


def test_main_button_downloads_the_certificate_that_she_has_just_issued(
    signed: VolunteerSite,
) -> None:
    browser = signed.open()
    page = browser.get(MAY).forms[1].submit().follow()
    [certificate] = signed.service.database["certificates"].find()
    [button] = page.html.select("main .btn-primary")
    assert button["href"] == f"/my/certificates/{certificate['_id']}.pdf"
    assert browser.get(button["href"]).content_type == "application/pdf"
    for visitor, path in (
        (browser, "/my/certificates"),
        (signed.open(OTHER), page.request.path_qs),
    ):
        [button] = visitor.get(path).html.select("main .btn-primary")
        assert button["href"] == "/my/certificates/new"


def test_unticked_items_are_left_off_the_certificate(signed: VolunteerSite) -> None:
    form = signed.open().get(MAY).forms[1]
    boxes = [box for box in form.fields["activity_ids"] if box.checked]
    assert len(boxes) == 2
    next(box for box in boxes if box._value == id_from("activity", "b")).checked = False
    form["language"] = "en"
    form["show_sex"].checked = False
    form.submit()
    stored = signed.service.database["certificates"].find_one() or {}
    assert [line["title"] for line in stored["services"]] == ["敬老院陪伴"]
    assert (stored["language"], stored["person"]["sex"]) == ("en", None)


def test_selecting_no_activity_shows_an_error(signed: VolunteerSite) -> None:
    form = signed.open().get(MAY).forms[1]
    for box in form.fields["activity_ids"]:
        box.checked = False
    page = form.submit(status=422)
    assert page.html.select_one("#e-activity_ids")
    assert not any(form.checked for form in page.forms[1].fields["activity_ids"])


@pytest.mark.parametrize(
    ("first", "last", "field"),
    [
        ("2026-05-04", "2026-05-01", "to"),
        ("2026-05-01", "2027-01-01", "to"),
        ("1000-01-01", "2026-05-01", "to"),
        ("x", "2026-05-01", "from"),
        ("2026-02-30", "2026-05-01", "from"),
    ],
)
def test_invalid_period_shows_an_error_beside_its_field(
    signed: VolunteerSite, first: str, last: str, field: str
) -> None:
    page = signed.open().get(f"/my/certificates/new?from={first}&to={last}", status=422)
    assert page.html.select_one(f"#e-{field}")


def test_superseded_certificate_links_to_a_replacement(signed: VolunteerSite) -> None:
    signed.open().get(MAY).forms[1].submit()
    change = {"$set": {"superseded_at": signed.service.clock.now}}
    signed.service.database["certificates"].update_one({}, change)
    page = signed.open().get("/my/certificates")
    assert "已失效" in page.text
    assert not page.html.find("a", string="下载 PDF")
    assert "敬老院陪伴" in page.click("重新开具").text


def test_double_submit_issues_one_certificate(signed: VolunteerSite) -> None:
    form = signed.open().get(MAY).forms[1]
    form.submit()
    form.submit()
    assert signed.service.database["certificates"].count_documents({}) == 1
