"""A sign-in sheet is printed, signed on site and entered afterwards."""

from datetime import datetime, timedelta
from io import BytesIO
from typing import Any

import pytest
from pypdf import PdfReader

from tests.integration.activities.browsers import organiser, words
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import shift_fields
from tests.integration.activities.scenario import Site

ROLES = [{"name": "引导", "places": 2}, {"name": "打扫", "places": 3}]


@pytest.fixture
def site(office: Office) -> Site:
    made = Site(office, people=0, shifts=[shift_fields(office) | {"roles": ROLES}])
    roles = made.activity["shifts"][0]["roles"]
    for at, her in enumerate(office.volunteers(3)):
        office.sign_up(made.shift_id, her, roles[at % 2]["role_id"])
    office.publish_events()
    return made


def text_of(answer: Any) -> str:
    assert (answer.status_code, answer.mimetype) == (200, "application/pdf"), answer.text
    return "".join(page.extract_text() for page in PdfReader(BytesIO(answer.data)).pages)


def printed(site: Site) -> str:
    return text_of(site.office.ask("GET", f"/shifts/{site.shift_id}/sheet", by=site.chief()))


def typed(site: Site, *rows: Any) -> list[Any]:
    path = f"/shifts/{site.shift_id}/sheet"
    answer = site.office.ask("POST", path, {"rows": list(rows)}, by=site.chief())
    assert answer.status_code == 200, answer.json
    return [row["problem"] or row["outcome"] for row in answer.json["rows"]]


def test_sheet_lists_each_role_and_has_a_signature_column(site: Site) -> None:
    text = printed(site)
    for word in ("引导", "打扫", "签名", "李000", "李002", "名单以外", site.activity["title"]):
        assert word in text, word
    assert "13800138000" not in text


def test_entered_sheet_records_attendance_with_its_times(site: Site) -> None:
    office = site.office
    printed(site)
    start = office.rows()[0]["start"]
    office.clock.now = office.at(hours=54)
    ids = [row["_id"] for row in office.rows()]

    def line(**more: Any) -> dict[str, Any]:
        at = {"came_at": start, "left_at": start.replace(hour=start.hour + 1)}
        return {
            name: t.isoformat() if isinstance(t, datetime) else t for name, t in (at | more).items()
        }

    rows = [
        line(sign_up_id=ids[0]),
        line(sign_up_id=ids[1], left_at=None),
        line(written="王桂花 女 62岁", role_id=site.role_id),
    ]
    assert typed(site, *rows) == ["done"] * 3
    before = office.rows()
    assert typed(site, *rows) == ["done"] * 3, "a resubmission replays the first outcomes"
    assert office.rows() == before
    recorded = [one["data"] for one in site.recorded()]
    assert [event["sign_up_id"] for event in recorded].count(ids[0]) == 1
    first = next(one for one in recorded if one["sign_up_id"] == ids[0])
    assert datetime.fromisoformat(first["check_in_at"]) == start


def test_sheet_must_be_printed_before_it_is_entered(site: Site) -> None:
    row = {"sign_up_id": site.office.rows()[0]["_id"], "came_at": site.office.at().isoformat()}
    assert (
        site.office.ask(
            "POST", f"/shifts/{site.shift_id}/sheet", {"rows": [row]}, by=site.chief()
        ).status_code
        == 409
    )


def test_organiser_prints_and_enters_the_sheet_on_the_pages(site: Site) -> None:
    office = site.office
    browser = organiser(office)
    page = browser.get(f"/onsite/{site.shift_id}/sheet")
    assert "签名" in words(page)
    office.clock.now = office.at(hours=51.5)
    form = browser.get(f"/onsite/{site.shift_id}/paper").forms["sheet"]
    for box in form.fields["signed"][:2]:
        box.checked = True
    form["more"] = "王桂花 女 62岁"
    preview = form.submit()
    assert not any(row["intervals"] for row in office.rows())
    told = preview.forms["sheet"].submit()
    assert "已录入 3 人" in words(told), words(told)
    assert sum(bool(row["intervals"]) for row in office.rows()) == 3


def test_poster_links_to_the_public_page(site: Site) -> None:
    path = f"/activities/{site.activity_id}/poster.pdf"
    text = text_of(site.office.client.get(path))
    assert site.activity["title"] in text
    assert f"/activities/{site.activity_id}" in text


def test_page_downloads_the_sheet_as_pdf(site: Site) -> None:
    """Also with somebody on it who has no phone."""
    body = {"people": [{"written": "王桂花 女 62岁"}], "word": "当面同意"}
    body["role_id"] = site.role_id
    path = f"/shifts/{site.shift_id}/entries"
    site.office.store.places.rows.update_many({}, {"$set": {"places": 9}})
    entered = site.office.ask("POST", path, body, by=site.chief()).json["rows"][0]
    assert entered["outcome"] == "done", entered
    answer = organiser(site.office).get(f"/onsite/{site.shift_id}/sheet.pdf")
    assert answer.content_type == "application/pdf"
    assert "签名" in "".join(p.extract_text() for p in PdfReader(BytesIO(answer.body)).pages)


def test_a_line_with_an_impossible_time_records_nothing(site: Site) -> None:
    office = site.office
    printed(site)
    before = office.rows()
    start = before[0]["start"]
    office.clock.now = start + timedelta(minutes=30)
    for hours, problem in ((1, "tap-after-sending"), (-0.1, "left-before-arrival")):
        times = {
            "came_at": start.isoformat(),
            "left_at": (start + timedelta(hours=hours)).isoformat(),
        }
        new = {"written": "王桂花 女 62", "role_id": site.role_id}
        assert typed(site, times | new, times | {"sign_up_id": before[0]["_id"]}) == [problem] * 2
    assert office.rows() == before
    assert office.store.people.rows.find_one({"name": "王桂花"}) is None
