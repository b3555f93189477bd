"""A preview shows what would be issued, and issues nothing.

``client.credit_attendance()`` credits VOLUNTEER (王秀英 of TOWN) with 148 minutes on 3 May 2026.
LEADER (李桂兰) has no hours, and is the coordinator at the counter.
"""

from typing import Any

import pytest
from werkzeug.test import TestResponse

from shared.storage.outbox import unpack_events
from tests.integration.hours.certificates.client import (
    LEADER,
    MAY,
    OTHER,
    PATHS,
    TOWN,
    CertificateClient,
    text_of,
)
from tests.integration.shared.retries import state
from tests.unit.hours.attendances import VOLUNTEER

PRINTS = "/api/v1/certificates/prints"
OWN_FORM = "/my/certificates/new?from=2026-05-01&to=2026-05-31"
COUNTER_FORM = f"/office/hours/certificates/print?volunteer_ids={VOLUNTEER},{LEADER}"


def preview(client: CertificateClient, **body: Any) -> TestResponse:
    headers = client.bearer(VOLUNTEER) | {"Idempotency-Key": "k"}
    return client.api.post("/api/v1/certificates/preview", json=MAY | body, headers=headers)


def counter(client: CertificateClient, unit: str = TOWN) -> dict[str, str]:
    return client.bearer(LEADER, [("coordinator", PATHS[unit])])


def form_with(page: Any, field: str) -> Any:
    return next(form for form in page.forms.values() if field in form.fields)


def test_preview_writes_nothing_and_equals_the_certificate(client: CertificateClient) -> None:
    client.credit_attendance()
    before = state(client.service.database)
    shown = preview(client, language="en").get_json()
    assert state(client.service.database) == before
    [draft] = shown["items"]
    assert (draft.pop("volunteer_id"), draft.pop("issuer_id")) == (VOLUNTEER, TOWN)
    assert draft["summary"] == [{"title": "敬老院陪伴", "times": 1, "minutes": 148}]
    client.service.clock.advance(seconds=90)
    issued = client.verify(client.issue(language="en", fingerprint=shown["fingerprint"]))
    assert issued["certificate"].items() > draft.items()
    assert issued["certificate"].keys() - draft.keys() == {"number", "key_id", "text"}


@pytest.mark.parametrize("change", ["hours", "signatories"])
def test_change_after_the_preview_stops_the_issue(client: CertificateClient, change: str) -> None:
    client.credit_attendance()
    own = {"fingerprint": preview(client).get_json()["fingerprint"]}
    body = {"volunteer_ids": [VOLUNTEER]}
    shown = client.api.post(f"{PRINTS}/preview", json=body, headers=counter(client)).get_json()
    if change == "hours":
        client.credit_attendance(name="2", day=1)
    else:
        client.set_signatories(handler="周敏")
    body["fingerprint"] = shown["fingerprint"]
    for response in (
        client.request_issue(**own),
        client.api.post(PRINTS, json=body, headers=counter(client)),
    ):
        assert response.get_json()["type"] == "/problems/certificate-preview-outdated"
    assert not client.service.database["certificates"].count_documents({})


def test_preview_is_refused_where_the_issue_would_be(client: CertificateClient) -> None:
    assert preview(client).get_json()["type"] == "/problems/nothing-to-certify"
    client.credit_attendance()
    assert preview(client, to="2027-01-01").status_code == 422
    client.service.database["people"].update_one({"_id": VOLUNTEER}, {"$set": {"status": "left"}})
    assert preview(client).get_json()["type"] == "/problems/not-active"


def test_counters_preview_only_logs_the_read(client: CertificateClient) -> None:
    client.credit_attendance()
    database = client.service.database
    before = state(database, ["reads"])
    body = {"volunteer_ids": [VOLUNTEER, LEADER]}
    refused = client.api.post(f"{PRINTS}/preview", json=body, headers=counter(client, OTHER))
    assert refused.status_code == 403
    shown = client.api.post(f"{PRINTS}/preview", json=body, headers=counter(client)).get_json()
    assert [(row["minutes"], row["printed_by"]) for row in shown["items"]] == [(148, "李桂兰")]
    assert shown["skipped"] == [{"volunteer_id": LEADER, "name": "李桂兰", "reason": "no_hours"}]
    assert state(database, ["reads"]) == before
    [read] = database["reads"].find()
    assert unpack_events(read["outbox"])[0]["data"]["volunteer_ids"] == [VOLUNTEER]


def test_page_previews_in_the_words_of_the_pdf_and_keeps_her_choices(
    client: CertificateClient,
) -> None:
    client.credit_attendance(activity_title="<b>春游</b>😀\U00030000")
    form = form_with(client.browse(client.bearer(VOLUNTEER)).get(OWN_FORM), "show_sex")
    form["show_sex"].checked = False
    page = form.submit("step", value="preview")
    assert not client.service.database["certificates"].count_documents({})
    assert not page.html.select(".paper img, .paper svg, .paper b")
    assert page.html.select_one(".paper-mark").extract().text == "预览，不作证明使用"
    edited = form_with(page, "fingerprint").submit("step", value="edit")
    assert not form_with(edited, "show_sex")["show_sex"].checked

    listing = form_with(page, "fingerprint").submit().follow()
    printed = "".join(text_of(listing.click("下载 PDF").body).split())
    for part in page.html.select(".paper, .paper-annex"):
        for text in part.stripped_strings:
            assert "".join(text.split()) in printed
    assert "性别" not in printed


def test_form_covers_all_her_hours_unless_she_chooses_a_period(client: CertificateClient) -> None:
    client.credit_attendance()
    browser = client.browse(client.bearer(VOLUNTEER))
    client.service.clock.advance(days=45)  # 5 January 2027
    client.credit_attendance(name="3", day=246)  # the day before
    page = browser.get("/my/certificates/new")
    assert page.html.select_one(".period-presets [aria-current]").text == "全部时长"
    assert page.html.select_one("#period .duration").text == "4小时56分"
    assert page.click("去年").html.select_one("#period .duration").text == "2小时28分"
    form_with(page, "show_sex").submit()
    [certificate] = client.service.database["certificates"].find()
    assert certificate["minutes"] == 296
    client.credit_attendance(name="2", day=5)
    label = page.click("去年").html.select_one("#f-activity_ids label")
    assert label.text.count("2026") == 2, "hours of several days stand beside their period"


def test_counters_page_names_who_is_left_out_and_issues_what_it_showed(
    client: CertificateClient,
) -> None:
    client.credit_attendance()
    client.credit_attendance(name="2", day=5)
    form = form_with(client.browse(counter(client)).get(COUNTER_FORM), "shown_period")
    form["to"] = "2026-05-04"
    page = form.submit("step", value="preview")
    page.mustcontain("李桂兰：没有可证明的时长", "不在所选期间内，未列入证明", "由 李桂兰 代为开具")
    assert "已开具 1 份证明" in form_with(page, "fingerprint").submit().follow()
    [certificate] = client.service.database["certificates"].find()
    assert certificate["minutes"] == 148
